package org.gavel.protocol.heartbeat;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.FailureCause;

/**
 * The case against one peer, from its cause until it answers. It counts unanswered rounds instead of time, so that a
 * stall of this node is not held against the peer (protocol.md section 5, rule 5).
 */
final class Suspicion {
    /** How strongly the cause points to a failure. Stronger evidence means shorter rounds. */
    enum Evidence {
        SILENCE,
        OVERDUE,
        CRASH
    }

    /** Who has raised the suspicion. */
    enum Source {
        THIS_NODE,
        QUESTION,
        NOTICE
    }

    private static final int QUIET_ROUNDS = 2;
    private static final int RELAYS_AFTER_CRASH = 2;

    /** A timer that is later than this may have unread answers behind it. */
    static final long PUNCTUAL_MS = 25;

    final Poll poll;
    final long beganMs;
    FailureCause cause;
    Evidence evidence;
    Source source;

    /** When the suspicion was reported, after its quiet rounds, or null. */
    Long reportedMs;
    /** Whether the peer has sent anything meanwhile. It is then either deaf or overloaded. */
    boolean sending;

    /** How many turns this node leaves to others before it polls, which is 0 unless another has asked it. */
    int turnsToWait;

    int probesTraced;
    int probesRelayed;

    private final Waits base;
    private final long lastHeardMs;
    private final Set<Source> crashReporters = EnumSet.noneOf(Source.class);
    private final Set<PeerId> relaysWithHints = new HashSet<>();
    private int rounds;
    private long roundMs;
    private long unansweredMs;
    /** How long the witnesses' answers have been collected. */
    private long polledMs;

    private boolean exhausted;
    private boolean silent;
    private long lastRoundEndMs;
    /** How many turns have passed since this node's patience ran out. A turn is half a patience. */
    private long turnsWaited;

    Suspicion(
            FailureCause cause, Evidence evidence, Source source, Poll poll, Waits base, long lastHeardMs, long nowMs) {
        this.cause = cause;
        this.evidence = evidence;
        this.source = source;
        this.poll = poll;
        this.base = base;
        this.lastHeardMs = lastHeardMs;
        beganMs = nowMs;
    }

    /** Takes up stronger evidence. Missed heartbeats stay the cause, unless the peer seems to have crashed. */
    void strengthen(FailureCause newCause, Evidence stronger) {
        evidence = stronger;
        if (stronger == Evidence.CRASH) {
            cause = newCause;
            unansweredMs = 0;
            crashReporters.clear();
        }
    }

    void onCrashReported(Source reporter) {
        crashReporters.add(reporter);
    }

    /** Begins a round, and returns its length. */
    long beginRound(boolean isDead, long patienceMs, long resendMs) {
        long shortestMs = Waits.overdueRoundMs(patienceMs);
        relaysWithHints.clear();
        if (isDead || exhausted && evidence == Evidence.OVERDUE && unansweredMs >= patienceMs + 2 * shortestMs) {
            roundMs = base.doubledRoundMs(roundMs, patienceMs, isDead);
        } else {
            roundMs = switch (evidence) {
                case SILENCE -> base.silenceRoundMs();
                case OVERDUE -> shortestMs;
                case CRASH -> base.crashRoundMs(resendMs);
            };
        }
        return roundMs;
    }

    /**
     * Notes that a relay has found the port closed too. Once all have, their reports show how quick the network is now,
     * which an idle link's estimate may not. The round then lasts only twice as long as they took.
     *
     * @return how much of the round remains, if that has changed
     */
    OptionalLong onRelaysHint(PeerId relay, long elapsedMs, long roundTripMs) {
        long shorterMs = Math.max(base.crashRoundMs(elapsedMs), roundTripMs);
        boolean isLast = relaysWithHints.add(relay) && relaysWithHints.size() == RELAYS_AFTER_CRASH;
        if (!isLast || evidence != Evidence.CRASH || shorterMs >= roundMs) {
            return OptionalLong.empty();
        }
        roundMs = shorterMs;
        return OptionalLong.of(shorterMs - elapsedMs);
    }

    /** Makes the rounds of a dead peer start short again. */
    void hurry() {
        roundMs = 0;
    }

    /** Returns true until the first probe. */
    boolean isWaiting() {
        return rounds == 0 && roundMs == 0;
    }

    void endRound(long nowMs, long timerLateMs, long patienceMs) {
        rounds++;
        lastRoundEndMs = nowMs;
        polledMs += roundMs;
        if (polledMs >= base.agreementMs(patienceMs)) {
            polledMs = 0;
            poll.expire();
        }
        unansweredMs += timerLateMs > PUNCTUAL_MS ? roundMs / 4 + 1 : roundMs;
        exhausted |= unansweredMs >= patienceMs;
        silent |= 4 * unansweredMs >= 3 * patienceMs;
        turnsWaited = Math.max(turnsWaited, 2 * (unansweredMs - patienceMs) / Math.max(1, patienceMs));
    }

    /** Most overdue answers are merely late, so the first rounds are not reported. */
    boolean isQuiet() {
        return evidence == Evidence.OVERDUE && rounds < QUIET_ROUNDS;
    }

    /** Returns true if three quarters of this node's patience have run out. */
    boolean isSilent() {
        return silent;
    }

    /** Returns true if this node's patience has run out. */
    boolean isExhausted() {
        return exhausted;
    }

    /**
     * The witnesses are asked at the start, so that they probe at the same time, and at the end for their answers. A
     * witness's suspicion is not passed on at the start, or two nodes would keep raising it in each other. Too few
     * witnesses for a majority are not asked at all.
     */
    boolean asksWitnesses(int responsive, int witnesses) {
        int roundsToAskAll = Math.max(QUIET_ROUNDS, (responsive + Poll.WINDOW - 1) / Poll.WINDOW);
        return turnsWaited >= turnsToWait
                && 2 * (1 + responsive) > 1 + witnesses
                && (exhausted || source != Source.QUESTION && rounds > 0 && rounds <= roundsToAskAll);
    }

    /** Returns how many probes other members should relay in this round, to rule out a single broken link. */
    int relayedProbes(long nowMs) {
        if (evidence == Evidence.CRASH) {
            return RELAYS_AFTER_CRASH;
        }
        return nowMs >= aloneAtMs() - base.aloneMs() && (exhausted || evidence == Evidence.SILENCE) ? 1 : 0;
    }

    private long aloneAtMs() {
        return Math.max(lastHeardMs + base.silenceMs(), beganMs + base.aloneMs()) + (sending ? base.silenceMs() : 0);
    }

    /**
     * Sums up the evidence. Time counts only up to the end of the last round, because this node may have stalled since.
     */
    SuspicionFacts facts(boolean hasExited, boolean isMonitored, List<NodeRef> witnesses) {
        long agreeing = witnesses.stream()
                .map(NodeRef::peer)
                .filter(poll.agreeing()::contains)
                .count();
        return new SuspicionFacts(
                evidence,
                hasExited,
                crashReporters.containsAll(Set.of(Source.THIS_NODE, Source.NOTICE)),
                unansweredMs > 0 && unansweredMs >= roundMs,
                isQuiet() ? 0 : agreeing + (exhausted ? 1 : 0),
                witnesses.size() + 1,
                exhausted && (lastRoundEndMs >= aloneAtMs() || source == Source.NOTICE && !isMonitored));
    }
}
