package org.gavel.protocol.membership;

import java.util.Optional;
import java.util.OptionalLong;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.link.Links;

/**
 * Decides what becomes of the ring's log on this node's disk. A log with users' data binds the node to its ring for
 * good, and is set aside when a new replica of that ring replaces it. Any other log is dropped when the node leaves.
 */
final class StoredRing {
    private final Store store;
    private final PersistentState state;
    private long boundTo;
    /** The lineage of a log that the node has left but not yet replaced. */
    private OptionalLong left = OptionalLong.empty();

    StoredRing(Store store) {
        this.store = store;
        state = new PersistentState(store);
        boundTo = state.boundTo();
    }

    /** Returns the replica that an earlier process stored. */
    Optional<PersistentState.Ring> stored() {
        return state.ring();
    }

    /** Returns the cluster instance ID of the only ring that this node may join, or 0 if it may join any. */
    long boundTo() {
        return boundTo;
    }

    /** Returns true if the node has left its ring, and a restart would resume from the log that it had. */
    boolean hasLeftLog() {
        return left.isPresent();
    }

    void enter(PersistentState.Ring replica) {
        left.ifPresent(lineage -> store.setAside(Links.RING_GROUP, lineage, () -> {}));
        left = OptionalLong.empty();
        state.enterRing(replica.foundation(), replica.logId());
    }

    void onChanged(RingGroup<?> ring) {
        if (boundTo == 0 && ring.state().hasUsersData()) {
            boundTo = ring.foundation();
            state.bindTo(boundTo);
        }
    }

    void leave(RingGroup<?> ring) {
        if (ring.mayHoldUsersData()) {
            left = OptionalLong.of(
                    ring.foundation() + EpochGeneration.of(ring.group().lastEpoch()));
        } else {
            state.leaveRing();
            store.drop(Links.RING_GROUP, () -> {});
        }
    }
}
