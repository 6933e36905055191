package org.gavel.protocol.replication;

import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/** Decides whom a doubtful replica follows, and when it is trusted again (protocol.md section 7, doubtful data). */
final class Refill {
    private final Replica replica;
    private final GroupListener listener;

    private final Host host;

    /** This process draws the number when it first reports its doubt. Until then, it is 0. */
    private long nonce;

    /** The last epoch that is known to have begun after this process did, or 0, and the node that asked for it. */
    private long askedEpoch;

    private PeerId askedBy = PeerId.UNKNOWN;

    private boolean completing;

    Refill(Replica replica, GroupListener listener, Host host) {
        this.host = host;
        this.replica = replica;
        this.listener = listener;
    }

    long nonce() {
        if (nonce == 0) {
            nonce = host.random() | 1;
        }
        return nonce;
    }

    /** A request without the nonce may have been in flight since before the restore. */
    void onAsked(Message.Prepare prepare, PeerId candidate) {
        if (nonce != 0 && prepare.nonce() == nonce) {
            onNewEpoch(prepare.epoch(), candidate);
        }
    }

    /** Notes an epoch that has begun after this process did, such as one for which this node is the candidate. */
    void onNewEpoch(long epoch, PeerId candidate) {
        if (epoch >= askedEpoch) {
            askedEpoch = epoch;
            askedBy = candidate;
        }
    }

    /** A doubtful replica may have forgotten a promise, so it follows only an epoch that began after it had started. */
    boolean mayFollow(long epoch, PeerId leader) {
        return epoch == askedEpoch && leader.equals(askedBy) || listener.trust() == Trust.TRUSTED;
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
