package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.text.Plurals;

/** Puts a {@link GroupAccount} into sentences, so that all screens say the same. */
public final class AccountWords {
    /** With more candidates than this, the advice names only as many as are needed. */
    private static final int CHOICE_MAX = 4;

    private static final String BEYOND_RESTART = "Too many logs are lost or doubtful for a restart to help. ";

    private AccountWords() {}

    /** Says why a group without a visible quorum does not serve, and what would help. */
    public static String troubleAndAdvice(GroupAccount account) {
        return (trouble(account) + " " + advice(account)).strip();
    }

    /** Describes a group that lacks a quorum, as far as the observer can see. */
    public static String trouble(GroupAccount account) {
        boolean paused = account.state() == GroupState.PAUSED;
        String state;
        if (account.isOfRing()) {
            state = paused ? "No auction can start" : "It is unknown whether the ring has a quorum";
        } else {
            state = paused
                    ? account.title() + " is paused"
                    : "It is unknown whether " + account.title() + " takes bids";
        }
        int present = account.present().size();
        return state + ": " + (present == 0 ? "none" : "only " + present) + " of "
                + (account.isOfRing() && paused ? "the ring's " : "its ")
                + Plurals.count(account.voters().size(), "vote") + (present > 1 ? " are" : " is")
                + " in reach, and " + Plurals.count(account.needed(), "is", "are") + " needed.";
    }

    /** Returns the remedy for a lab, or an empty string. */
    public static String advice(GroupAccount account) {
        Remedy remedy = account.remedy();
        if (remedy.giveUp()) {
            return BEYOND_RESTART + lastResort(account);
        }
        List<String> steps = new ArrayList<>();
        if (remedy.heal()) {
            steps.add("heal the network");
        }
        if (remedy.count() > 0) {
            steps.add((remedy.reconnect() ? "reconnect or restart " : "restart ") + choice(remedy));
        }
        if (!remedy.waitFor().isEmpty()) {
            steps.add("wait for " + list(names(remedy.waitFor())));
        }
        String text = String.join(", and ", steps);
        return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static String lastResort(GroupAccount account) {
        if (account.voters().stream().noneMatch(voter -> voter.vote() == GroupMember.Vote.LOST)) {
            List<GroupMember> doubtful = account.voters().stream()
                    .filter(voter -> voter.vote() == GroupMember.Vote.DOUBTFUL)
                    .toList();
            if (!doubtful.isEmpty()) {
                return "Run all voters, and start " + list(names(doubtful))
                        + " once with --moved, which may lose the latest changes.";
            }
        }
        return "The command 'gavel-node " + (account.isOfRing() ? "forget NODE" : "recover " + account.auctionId())
                + "' shows what may be lost, and continues without them.";
    }

    /** Returns the remedy for an event, whose members are named after their computers, or an empty string. */
    public static String eventAdvice(GroupAccount account) {
        Remedy remedy = account.remedy();
        if (remedy.giveUp()) {
            return "Too many of the computers' copies are damaged. The organiser can continue from the best ones, on the Overview or with 'event continue'.";
        }
        if (remedy.count() > 0) {
            return "Check the network, switch on " + choice(remedy) + ", and resume the event there.";
        }
        return remedy.heal() ? "Check the network." : advice(account);
    }

    /** Describes an auction without a quorum in one line, as the commands print it. */
    public static String notice(GroupAccount account) {
        int present = account.present().size();
        Map<Boolean, List<GroupMember>> missing = account.missing().stream()
                .collect(Collectors.partitioningBy(
                        voter -> voter.presence().isHeard() && voter.vote() != GroupMember.Vote.VOTES));
        return account.auctionId()
                + (account.state() == GroupState.PAUSED ? " is paused: " : " is out of reach and may be taking bids: ")
                + (present == 0 ? "none" : present) + " of " + account.voters().size() + " replicas reachable"
                + clause(missing.get(true), " has no trusted log", " have no trusted logs")
                + clause(missing.get(false), " is missing", " are missing");
    }

    private static String clause(List<GroupMember> subjects, String singular, String plural) {
        return subjects.isEmpty() ? "" : "; " + list(names(subjects)) + (subjects.size() == 1 ? singular : plural);
    }

    private static String choice(Remedy remedy) {
        List<String> names = names(remedy.candidates());
        if (remedy.count() == names.size() || names.size() > CHOICE_MAX) {
            return list(names.subList(0, remedy.count()));
        }
        return remedy.count() == 1 ? String.join(" or ", names) : remedy.count() + " of " + list(names);
    }

    private static List<String> names(List<GroupMember> members) {
        return members.stream().map(GroupMember::name).toList();
    }

    /** Joins at least one name, as in "amber, birch and cedar". */
    public static String list(List<String> names) {
        int last = names.size() - 1;
        return (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ") + names.get(last);
    }
}
