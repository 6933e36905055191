package org.gavel.node.server.replication;

import org.gavel.protocol.wire.Trust;

/** Decides whom a doubtful replica follows, and when it is trusted again (protocol.md section 7, doubtful data). */
final class Refill {
    private final Replica replica;
    private final GroupListener listener;

    /** The last epoch for which this process was asked, or has asked itself. It is 0 before the first. */
    private long askedEpoch;

    private boolean completing;

    Refill(Replica replica, GroupListener listener) {
        this.replica = replica;
        this.listener = listener;
    }

    void onAsked(long epoch) {
        askedEpoch = Math.max(askedEpoch, epoch);
    }

    /** A doubtful replica may have forgotten a promise, so it follows only a leader that has asked this process. */
    boolean mayFollow(long epoch) {
        return epoch == askedEpoch || listener.trust() == Trust.TRUSTED;
    }

    /** An epoch's first entry follows all that was committed before it, so it completes the refill. */
    void onProgress() {
        if (!completing
                && listener.trust() != Trust.TRUSTED
                && askedEpoch > 0
                && replica.knowsConfiguration()
                && replica.log().epochAt(replica.committedIndex()) == askedEpoch) {
            completing = true;
            replica.whenAppliedIsStored(listener::onRefilled);
        }
    }
}
