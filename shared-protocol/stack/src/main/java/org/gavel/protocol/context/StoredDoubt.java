package org.gavel.protocol.context;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Trust;

/**
 * Stores that a node's data folder was found doubtful, and which of its replicas have been refilled since (protocol.md
 * section 7). A restart therefore never turns doubtful data into trusted data.
 */
public final class StoredDoubt {
    /** The fact holds the trust, followed by the log IDs of the refilled replicas. */
    private static final String KEY = "doubt";

    /** A node has at most 65 replicas, and a forgotten one is merely refilled again. */
    private static final int REFILLED_MAX = 128;

    private final Store store;
    private final List<String> refilled = new ArrayList<>();
    private Trust trust = Trust.TRUSTED;

    public StoredDoubt(Store store) {
        this.store = store;
        store.fact(KEY)
                .map(text -> List.of(text.split(PersistentState.SEPARATOR)))
                .ifPresent(words -> {
                    trust = words.get(0).equals(Trust.CONFIRMED.word()) ? Trust.CONFIRMED : Trust.DOUBTFUL;
                    refilled.addAll(words.subList(1, words.size()));
                });
    }

    /**
     * Makes every replica of a node that has not started yet doubtful.
     *
     * @param confirmed whether the user has given {@code --moved}
     */
    public static void raise(Store store, boolean confirmed, Runnable onStored) {
        store.storeFact(KEY, (confirmed ? Trust.CONFIRMED : Trust.DOUBTFUL).word(), onStored);
    }

    /** Returns the trust in the folder as a whole. */
    public Trust trust() {
        return trust;
    }

    /** Returns the trust in one replica. */
    public Trust of(long logId) {
        return trust == Trust.TRUSTED || refilled.contains(PersistentState.hex(logId)) ? Trust.TRUSTED : trust;
    }

    /** Records that a replica has everything that its group has committed, or has never been counted. */
    public void onRefilled(long logId) {
        if (of(logId) != Trust.TRUSTED) {
            refilled.add(PersistentState.hex(logId));
            if (refilled.size() > REFILLED_MAX) {
                refilled.remove(0);
            }
            store.storeFact(
                    KEY,
                    trust.word() + PersistentState.SEPARATOR + String.join(PersistentState.SEPARATOR, refilled),
                    () -> {});
        }
    }

    /** Trusts the whole folder again. */
    public void lift() {
        trust = Trust.TRUSTED;
        refilled.clear();
        store.storeFact(KEY, null, () -> {});
    }
}
