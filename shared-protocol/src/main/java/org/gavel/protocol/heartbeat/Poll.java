package org.gavel.protocol.heartbeat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/**
 * Counts the unanswered rounds of probes to an overdue peer, and the witnesses that cannot reach it either. Counting
 * rounds rather than time means that a stall of this node is not held against the peer.
 */
final class Poll {
    /** The number of rounds in the shortest patience. */
    static final int ROUNDS = 8;

    /** Most overdue answers are merely late, so a suspicion is reported only after this many unanswered rounds. */
    private static final int QUIET_ROUNDS = 2;

    /** Identifies the witnesses' answers. */
    final long nonce;

    /** The time from which this node decides without a majority, because the witnesses may be dead or cut off. */
    long aloneAtMs;
    /** Whether the peer has sent anything during this poll. It is then either deaf or overloaded. */
    boolean isSending;

    private final boolean firstHand;
    private final Set<PeerId> agreeing = new LinkedHashSet<>();
    private int rounds;
    private long unansweredMs;
    private int exhaustedRounds;

    /**
     * Starts a poll.
     *
     * @param firstHand false if another node raised the suspicion
     */
    Poll(long nonce, boolean firstHand, long aloneAtMs) {
        this.nonce = nonce;
        this.firstHand = firstHand;
        this.aloneAtMs = aloneAtMs;
    }

    /** Records a round without an answer. */
    void endRound(long roundMs, long patienceMs) {
        rounds++;
        unansweredMs += roundMs;
        if (isExhausted() || unansweredMs >= patienceMs) {
            exhaustedRounds++;
        }
    }

    /** Returns the length of the rounds without an answer. */
    long unansweredMs() {
        return unansweredMs;
    }

    /** Returns the pause before the next round. It grows while no majority forms, as on a node that is cut off. */
    long pauseMs(long roundMs) {
        return Math.min(exhaustedRounds / 2, ROUNDS - 1) * roundMs;
    }

    boolean isQuiet() {
        return rounds < QUIET_ROUNDS;
    }

    /** Returns true if this node has waited long enough to say that it cannot reach the peer. */
    boolean isExhausted() {
        return exhaustedRounds > 0;
    }

    /**
     * The witnesses are asked at the start, so that they probe at the same time, and at the end for their answers. A
     * second-hand suspicion is not passed on at the start, or two nodes would keep raising it in each other.
     */
    boolean asksWitnesses() {
        return firstHand && rounds <= QUIET_ROUNDS || isExhausted();
    }

    void agree(PeerId witness) {
        agreeing.add(witness);
    }

    Set<PeerId> agreeing() {
        return agreeing;
    }

    boolean hasAgreed(NodeRef witness) {
        return agreeing.contains(witness.peer());
    }

    /** Returns how many nodes cannot reach the peer, among the witnesses and this node. */
    int votes(List<NodeRef> witnesses) {
        return (isExhausted() ? 1 : 0)
                + (int) witnesses.stream().filter(this::hasAgreed).count();
    }

    /** A majority of witnesses suffices, so a slow node does not hold up an election that the others have begun. */
    boolean hasMajority(List<NodeRef> witnesses) {
        return !isQuiet() && 2 * votes(witnesses) > witnesses.size() + 1;
    }
}
