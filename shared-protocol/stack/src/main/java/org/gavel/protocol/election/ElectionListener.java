package org.gavel.protocol.election;

import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;

/** What an election tells the role above it. Called on the host's thread, never from within {@link LcrElection#start}. */
public interface ElectionListener {
    /** The own token came home: LCR nominates this member for {@code epoch}. Promises make it a leader. At most once per (view, epoch). */
    void onNominated(long epoch);

    /** Elected arrived: {@code leader}, another member, was nominated for {@code epoch}. At most once per (view, epoch). */
    default void onElected(long epoch, Uid leader) { }

    /** {@code epoch} brought no serving leader; the election was restarted with a higher one. */
    default void onNoResult(long epoch) { }

    /**
     * The highest epoch that this member has heard of outside of the election, as by promising it to a candidate of another view: none at or below it can bring a
     * leader, so a restart asks for one above.
     */
    default long highestEpoch() {
        return 0;
    }

    /** Returns why this member thinks that an election is held, or null if no record is to be kept. */
    default ElectionCause cause() {
        return ElectionCause.NONE;
    }

    /** Returns the table that says which members the tokens skip. */
    default PeerHealth health() {
        return PeerHealth.ALL_ALIVE;
    }

    /** Returns how long each step may take in a ring of this size. */
    default Waits waits(int members) {
        return Waits.unmeasured(members);
    }

    /** Returns true if this member has left probes unanswered for so long that a token need not try it. */
    default boolean isSilent(NodeRef member) {
        return false;
    }

    /** Runs {@code retry}, now or soon, if another election could succeed. Otherwise this is called again later. */
    default void beforeRetry(Runnable retry) {
        retry.run();
    }

    /** A successor that acknowledged nothing was passed over: a reason to verify it, no more. */
    default void onSkipped(NodeRef successor) { }
}
