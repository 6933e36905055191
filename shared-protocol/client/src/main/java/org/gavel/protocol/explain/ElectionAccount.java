package org.gavel.protocol.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Phases;

/**
 * Describes how one group got its leader.
 *
 * @param group {@link Links#RING_GROUP}, or the group of an auction
 * @param log identifies the group's log, because events of two rings may be received at once
 * @param epoch the epoch of the new leader
 * @param leader the new leader
 * @param former the previous leader; NOBODY if there was none or no record names it
 * @param formerEpoch the epoch of the previous leader, or 0
 * @param cause what happened to the previous leader
 * @param sinceMs when the previous leader was first suspected, or else when the election began, by the wall clock of
 *     the reporting node
 * @param atMs when the new leader began to serve
 * @param durationMs the sum of the recorded phases, which includes the silence. Only JSON has these two
 * @param time the figures that people read
 * @param candidates the candidates that the winning token has passed; empty if there was no election
 * @param lcr the tokens and announcements
 * @param rounds the number of elections needed; only the last one produced a leader
 * @param lost the number of entries that were known to be committed and that the new leader lacks
 * @param forgotten true if an operator removed replicas from the quorum. Entries that only they held are lost, and
 *     nobody can know which those were
 * @param another true for the first leader of a ring that was bootstrapped beside or after another ring
 * @param shutDown true if the previous leader announced a graceful shutdown
 * @param trigger what raised the suspicion against a silent leader, or null if no event shows it
 * @param reelection why the previous leader was elected again, or null if it was not or no event shows why
 * @param higher why the nodes with higher IDs did not win, apart from a previous leader that failed
 */
public record ElectionAccount(
        long group,
        long log,
        long epoch,
        Uid leader,
        Uid former,
        long formerEpoch,
        Cause cause,
        long sinceMs,
        long atMs,
        long durationMs,
        Phases phases,
        FailoverTime time,
        List<Uid> candidates,
        ElectionMessages lcr,
        int rounds,
        long lost,
        boolean forgotten,
        boolean another,
        boolean shutDown,
        Trigger trigger,
        Reelection reelection,
        HigherIds higher) {
    public static final long LOST_UNKNOWN = -1;

    /** From this time on, a duration is given in tenths of a second. */
    static final long TENTHS_FROM_MS = 500;

    /** What happened to the previous leader. */
    public enum Cause {
        /** There was no previous leader. */
        FIRST,
        /** It crashed or shut down: its process or its port is gone. */
        ENDED,
        /** It stopped responding. It may have crashed, been frozen or been cut off by a network partition. */
        SILENT,
        /** It stepped down in favour of another node. */
        YIELDED,
        /** It is still the leader, in a new epoch. */
        ITSELF,
        /** The events do not show what happened. */
        UNKNOWN;

        /** Returns whether the previous leader crashed, shut down or stopped responding. */
        public boolean isFailure() {
            return this == ENDED || this == SILENT;
        }
    }

    /** Supplies the names under which users know nodes and auctions. */
    public interface Names {
        /** Returns the node's name, or the short form of its ID if it has none. */
        String node(Uid uid);

        /** Returns the name of the auction that has this group. */
        String auction(long group);
    }

    public int messages() {
        return lcr.all().size();
    }

    /** Returns true if the counts are exact, and false if they are lower bounds. */
    public boolean isWhole() {
        return lcr.isWhole();
    }

    public boolean isOfRing() {
        return group == Links.RING_GROUP;
    }

    /**
     * Returns the account as one line of full sentences, such as "amber crashed. fjord (b04f) took over lamp-1 in 1.5 s
     * (highest ID of 3 candidates, 8 messages). No bids lost."
     */
    public String sentence(Names names) {
        String others = higher.sentence(names::node);
        return formerLeader(names) + withId(leader, names) + " " + change(names) + details(names) + "." + losses()
                + (others.isEmpty() ? "" : " " + others);
    }

    private String formerLeader(Names names) {
        String name = names.node(former);
        return switch (cause) {
            case FIRST, UNKNOWN -> "";
            case ITSELF -> reelection == null ? "" : reelection.sentence(leader, names) + " " + delay();
            case ENDED -> name + (shutDown ? " shut down. " : " crashed. ");
            case SILENT -> name + " stopped responding" + (trigger == null ? "" : " (" + trigger.clause() + ")") + ". ";
            case YIELDED -> name + " stepped down. ";
        };
    }

    /** The time since a node lost contact is not the election's duration, because the leader may have kept serving. */
    private String delay() {
        boolean suspected = reelection != null && reelection.reason() == Reelection.Reason.LOST_CONTACT;
        return suspected ? "After " + time.total() + ", " : "";
    }

    private String change(Names names) {
        String role = isOfRing() ? "manager" : "auctioneer of " + names.auction(group);
        String tookOver = isOfRing() ? "took over as manager" : "took over " + names.auction(group);
        return switch (cause) {
            case FIRST -> "is the first " + role + (isOfRing() && another ? " of another ring" : "");
            case ITSELF -> "was re-elected " + role + (delay().isEmpty() ? " in " + time.total() : "");
            case UNKNOWN -> tookOver; // No event shows when the previous leader was first suspected.
            case ENDED, SILENT, YIELDED -> tookOver + " in " + time.total();
        };
    }

    private String details(Names names) {
        List<String> details = new ArrayList<>();
        if (!candidates.isEmpty()) {
            details.add(why());
        }
        if (messages() > 0) {
            details.add(lcr.figure() + (messages() == 1 ? " message" : " messages"));
        }
        return details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
    }

    private String losses() {
        if (isOfRing() || cause == Cause.FIRST || !forgotten && lost == LOST_UNKNOWN) {
            return "";
        }
        if (lost > 0) {
            return " " + Plurals.count(lost, "committed entry", "committed entries") + " lost.";
        }
        return forgotten ? " Any bids stored only on the removed machines are lost." : " No bids lost.";
    }

    /** Returns the node's name together with its ID, because the ID decides elections. */
    private static String withId(Uid node, Names names) {
        String name = names.node(node);
        return name.endsWith(node.shortForm()) ? name : name + " (" + node.shortForm() + ")";
    }

    /** Returns the phases and the silence before them as sentences, or an empty string if none was measured. */
    public String phasesSentence(Names names) {
        List<String> known = new ArrayList<>();
        if (hasSuspicionPhase()) {
            known.add(firstPhase().toLowerCase(Locale.ROOT) + " " + time.suspicion());
        }
        if (!candidates.isEmpty()) {
            known.add("election " + time.election());
        }
        known.add("promises and log " + time.recovery());
        return time.recoveryMs() == Succession.UNKNOWN
                ? ""
                : ("The phases: " + String.join(", ", known) + ". " + lastHeard(names.node(former))).strip();
    }

    /** Returns a sentence about the silence before the first suspicion, or an empty string if there was none. */
    public String lastHeard(String formerName) {
        return isVoluntary() ? "" : time.lastHeard(formerName);
    }

    /** Returns whether any time before the election belongs to the change. */
    public boolean hasSuspicionPhase() {
        return cause.isFailure() || time.suspicionMs() > 0;
    }

    /** Returns whether the previous leader gave notice, so that nobody had to suspect it. */
    public boolean isVoluntary() {
        return shutDown || cause == Cause.YIELDED;
    }

    /** Returns the title of the phase before the election. */
    public String firstPhase() {
        return isVoluntary() ? "Notice" : "Suspicion";
    }

    /** Returns why this candidate won, or an empty string if there was no election. */
    public String why() {
        if (candidates.isEmpty()) {
            return "";
        }
        String attempts = rounds <= 1 ? "" : isWhole() ? ", " + ordinal(rounds) + " attempt" : ", several attempts";
        return (candidates.size() == 1 ? "only candidate" : "highest ID of " + candidates.size() + " candidates")
                + attempts;
    }

    private static String ordinal(int number) {
        boolean teens = number % 100 >= 11 && number % 100 <= 13;
        return number == 2
                ? "second"
                : number == 3
                        ? "third"
                        : number
                                + (teens
                                        ? "th"
                                        : switch (number % 10) {
                                            case 1 -> "st";
                                            case 2 -> "nd";
                                            case 3 -> "rd";
                                            default -> "th";
                                        });
    }

    /** Formats tenths of a second, or milliseconds where a tenth would be too coarse. */
    public static String duration(long ms) {
        return ms < TENTHS_FROM_MS ? Math.max(0, ms) + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
    }
}
