package org.gavel.protocol.election;

import java.util.HashSet;
import java.util.Set;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.Succession.Effort;

/** What one member has spent on electing the next leader, over all attempts. Tokens add these tallies up. */
final class ElectionTally {
    private final Host host;

    /** The members that this one has lost during the election. What they have sent reaches no sum. */
    private final Set<Uid> lost = new HashSet<>();

    private boolean isRunning;
    private boolean isWhole = true;
    private boolean hadNoQuorum;
    private long epoch;
    private long firstEpoch;
    private long attemptMs;
    /** When this member sent or received its first token. Another one may have begun earlier. */
    private long joinedMs;

    private long beganMs;
    private int sent;
    private int rounds;

    ElectionTally(Host host) {
        this.host = host;
    }

    /** Begins an attempt, which continues the tally of the earlier ones. */
    void onAttempt(long attemptEpoch) {
        epoch = attemptEpoch;
        attemptMs = host.nowMs();
        if (!isRunning) {
            restart();
        }
    }

    /** Ends the tally, because the group has a leader. */
    void end() {
        isRunning = false;
        isWhole = true;
    }

    /**
     * Drops what this member spent before the others lost their last leader. It may have missed that leader, or have
     * been behind a partition. A token's ages lack its time on the network, so the current attempt's own duration
     * proves nothing.
     */
    void onCause(ElectionCause cause, long ownFormerEpoch) {
        boolean hasLedSince = cause.kind() == ElectionCause.Kind.FAILED && attemptMs - joinedMs > cause.ledAgoMs();
        if (hasLedSince || cause.formerEpoch() > ownFormerEpoch) {
            dropEarlierAttempts();
        }
    }

    void dropEarlierAttempts() {
        isWhole &= sent == 0;
        restart();
    }

    private void restart() {
        isRunning = true;
        firstEpoch = epoch;
        joinedMs = attemptMs;
        beganMs = attemptMs;
        hadNoQuorum = false;
        sent = 0;
        rounds = 0;
        lost.clear();
    }

    /** Learns that another member began the election so long ago. */
    void onAge(long ageMs) {
        beganMs = Math.min(beganMs, host.nowMs() - ageMs);
    }

    long firstEpoch() {
        return firstEpoch;
    }

    long ageMs() {
        return host.nowMs() - beganMs;
    }

    long joinedAgoMs() {
        return host.nowMs() - joinedMs;
    }

    void onSent() {
        sent++;
    }

    void onNomination() {
        rounds++;
    }

    void onNoQuorum() {
        hadNoQuorum = true;
    }

    void onLost(Uid member) {
        lost.add(member);
    }

    /** Notes that the election involves another view, whose members may reach no sum. */
    void onOtherView() {
        isWhole = false;
    }

    /**
     * Adds this tally to a token's. The loss of the former leader is the election's cause, and spoils no count.
     *
     * @param leaving 1 if the token is about to leave, and so has not been counted yet
     */
    Effort addedTo(Effort others, int leaving, Uid former) {
        return new Effort(
                others.messages() + sent + leaving,
                Math.max(others.rounds(), rounds),
                others.isWhole() && isWhole && Set.of(former).containsAll(lost),
                others.hadNoQuorum() || hadNoQuorum);
    }
}
