package org.gavel.protocol.context;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.link.Links;

/**
 * What a node stores beside its logs so that it can resume after a restart: its incarnation and the ring that it
 * belongs to. An in-memory store holds the same facts and loses them when the process exits.
 */
public final class PersistentState {
    private static final String INCARNATION = "life";
    private static final String ADDRESS = "address";
    private static final String MOVED = "moved";
    private static final String RING = "ring";
    private static final String DROPPED = "left";
    private static final String BOUND = "bound";
    private static final String ERASURES = "erasures";
    /**
     * This many dropped replicas, and erasures, are remembered. A partitioned manager may repeat an old assignment, but
     * none this old.
     */
    private static final int MAX_LISTED = 64;

    public static final String SEPARATOR = " ";

    /** Identifies a replica of a ring's log. */
    public record Ring(long foundation, long logId) {}

    private final Store store;

    public PersistentState(Store store) {
        this.store = store;
    }

    /**
     * Returns the node's incarnation (protocol.md section 1). A process that finds stored state continues the same
     * incarnation. A process that finds none starts a new incarnation, even if its node ID is still known.
     *
     * @param start the number of this process, higher than that of every earlier one
     */
    public static long incarnation(Store store, long start) {
        Optional<String> stored = store.fact(INCARNATION);
        if (stored.isEmpty()) {
            store.storeFact(INCARNATION, Long.toString(start), () -> {});
        }
        return stored.map(Long::parseLong).orElse(start);
    }

    /**
     * Records the address, and returns true if this incarnation ever had another one, which views and logs still list.
     */
    public boolean hasMoved(Address now) {
        String before = store.fact(ADDRESS).orElse("");
        String after = before.isEmpty() || before.equals(now.toString()) ? now.toString() : MOVED;
        if (!after.equals(before)) {
            store.storeFact(ADDRESS, after, () -> {});
        }
        return after.equals(MOVED);
    }

    /** Returns true if a node could read its stored facts. */
    public static boolean isReadable(Store store) {
        try {
            store.fact(INCARNATION).ifPresent(Long::parseLong);
            PersistentState state = new PersistentState(store);
            store.fact(RING).ifPresent(PersistentState::parseRing);
            state.boundTo();
            state.left();
            return true;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    public void enterRing(long foundation, long logId) {
        store.storeFact(RING, hex(foundation) + SEPARATOR + hex(logId), () -> {});
    }

    public void leaveRing() {
        store.storeFact(RING, null, () -> {});
    }

    /**
     * Returns the stored ring. The result is empty if the log is lost, because a replica without its promises must not
     * vote.
     */
    public Optional<Ring> ring() {
        return store.fact(RING)
                .filter(text -> store.recover(Links.RING_GROUP).isPresent())
                .map(PersistentState::parseRing);
    }

    private static Ring parseRing(String text) {
        String[] parts = text.split(SEPARATOR);
        return new Ring(number(parts[0]), number(parts[1]));
    }

    /** Records that this node has stored users' data of the ring with this cluster instance ID. */
    public void bindTo(long foundation) {
        store.storeFact(BOUND, hex(foundation), () -> {});
    }

    /** Returns the ring that {@link #bindTo} recorded, or 0. */
    public long boundTo() {
        return store.fact(BOUND).map(PersistentState::number).orElse(0L);
    }

    public void storeErasure(String erasure) {
        addToList(ERASURES, erasure);
    }

    /** Returns true if this erasure of names has been completed on this disk. */
    public boolean hasErased(String erasure) {
        return list(ERASURES).contains(erasure);
    }

    /**
     * Records that the replica is dropped or lost, so that no later process creates another one with the same log ID.
     */
    public void storeLeft(long logId) {
        addToList(DROPPED, hex(logId));
    }

    /** Does the same, and runs the action once the record is on disk, even if an earlier call has written it. */
    public void storeLeft(long logId, Runnable onStored) {
        store.storeFact(DROPPED, listWith(DROPPED, hex(logId)), onStored);
    }

    /** Returns the log IDs that {@link #storeLeft} has recorded, the oldest first. */
    public List<Long> left() {
        return list(DROPPED).stream().map(PersistentState::number).toList();
    }

    public boolean hasLeft(long logId) {
        return list(DROPPED).contains(hex(logId));
    }

    private void addToList(String key, String value) {
        if (!list(key).contains(value)) {
            store.storeFact(key, listWith(key, value), () -> {});
        }
    }

    private String listWith(String key, String value) {
        List<String> all =
                Stream.concat(list(key).stream(), Stream.of(value)).distinct().toList();
        return String.join(SEPARATOR, all.subList(Math.max(0, all.size() - MAX_LISTED), all.size()));
    }

    private List<String> list(String key) {
        return store.fact(key).map(text -> List.of(text.split(SEPARATOR))).orElse(List.of());
    }

    public static String hex(long value) {
        return Long.toHexString(value);
    }

    public static long number(String hex) {
        return Long.parseUnsignedLong(hex, 16);
    }
}
