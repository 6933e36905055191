package org.gavel.node.catalogue.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.Item;

/**
 * A database of items that several clusters may share. Calls block, may run on several threads at once, and are atomic.
 * A call that failed or timed out may still take effect, even after later calls. {@link #claim}, {@link #release},
 * {@link #record} and {@link #revise} are therefore safe to repeat and to reorder.
 *
 * <p>An item is available if its row is valid, it has no result and nobody holds a claim on it.
 */
public interface ItemStore {
    /** What became of a call that changes something. */
    enum Status {
        /** The change has been made, by this call or by an identical earlier one. */
        DONE,
        /** There is no item with this ID. */
        MISSING,
        /** An item with this ID already exists. */
        EXISTS,
        /** Another auction holds the item. */
        CLAIMED,
        /** The item has the result of another auction. */
        SOLD,
        /** This claim has been released, and can never be taken again. */
        RELEASED,
        /** The item belongs to another user. */
        NOT_OWNER,
        /** The items cannot be written, for example because they are a view. */
        READ_ONLY,
        /** The item has a buy-now price, but the table has no column for it. */
        NO_BUY_NOW_COLUMN
    }

    /**
     * One row of the items, which need not be valid: see {@link Item#fault}.
     *
     * @param owner the user who added it, or an empty string
     * @param claim the claim that is held on it, or null
     * @param soldIn the ID of the auction that sold it, or null
     */
    record Row(Item item, String owner, ItemClaim claim, String soldIn) {}

    /**
     * The state of a database that can be reached.
     *
     * @param invalidRows the number of rows that searches skip; it may be a few seconds old
     * @param firstInvalid one such row, without its reserve, because every client can read the status and the trace
     */
    record Health(long invalidRows, Optional<InvalidRow> firstInvalid) {
        public Health {
            firstInvalid = firstInvalid.map(InvalidRow::withoutReserve);
        }
    }

    /** Confirms that the tables can be read and that no write would hang. It has to be cheap: it runs every second. */
    Health check() throws StoreException;

    /**
     * Returns available items, ordered by ID, whose ID, title or description contains the text in any letter case.
     *
     * @param excluded the IDs of items that count as unavailable whatever the database says
     * @param after only IDs that sort after this one are returned; empty for the first page
     */
    List<Item> search(String text, Set<String> excluded, String after, int limit) throws StoreException;

    /** Returns the row with this ID, even if it is invalid, claimed or sold. */
    Optional<Row> find(String itemId) throws StoreException;

    /** Returns the users who added these items, by the item's ID. Items without an owner are left out. */
    Map<String, String> owners(List<String> itemIds) throws StoreException;

    /**
     * Runs the work in one transaction and stores its answer with it. If this request already has an answer, returns
     * that and runs nothing. Such transactions run one at a time. Answers are kept for at least a day.
     *
     * @param work calls {@link #find}, {@link #add}, {@link #edit} and {@link #remove} of the store that it is given
     */
    String once(String requestId, StoreExecutor.Call<String> work) throws StoreException;

    /** Adds an item. Returns DONE, EXISTS (also if only a result with this ID is left), or why it cannot be stored. */
    Status add(Item item, String owner) throws StoreException;

    /**
     * Replaces the item with the same ID. Returns DONE, MISSING, CLAIMED, SOLD, NOT_OWNER, or why it cannot be stored.
     *
     * @param requiredOwner the user who must own the item, or null if anybody's item may be changed
     */
    Status edit(Item item, String requiredOwner) throws StoreException;

    /** Removes an item under the same conditions as {@link #edit}. */
    Status remove(String itemId, String requiredOwner) throws StoreException;

    /**
     * Takes the only claim on an item. Returns DONE (also if this claim is already held), MISSING, CLAIMED, SOLD or
     * RELEASED.
     */
    Status claim(ItemClaim claim) throws StoreException;

    /**
     * Ends this claim and no other. The release is remembered even if the claim is not held, so that a {@link #claim}
     * that arrives late returns RELEASED and leaves nothing behind.
     */
    void release(ItemClaim claim) throws StoreException;

    /**
     * Writes the item's only result and releases the sale's claim, whether or not the item's row or the claim still
     * exists. Returns DONE (also if this claim's result is already there, which then stays as it is, or if it has been
     * revised) or SOLD.
     */
    Status record(ItemSale sale) throws StoreException;

    /**
     * Writes, replaces or deletes the result of one claim, and releases that claim. Returns DONE (also if a later
     * revision is already there), or SOLD if the item has the result of another auction, which stays.
     */
    Status revise(ResultRevision revision) throws StoreException;
}
