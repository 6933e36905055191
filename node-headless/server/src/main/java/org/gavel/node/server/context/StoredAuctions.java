package org.gavel.node.server.context;

import static org.gavel.protocol.context.PersistentState.SEPARATOR;
import static org.gavel.protocol.context.PersistentState.hex;
import static org.gavel.protocol.context.PersistentState.number;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.MessageCodec;

/**
 * Stores which auctions a node serves, and their times. Each auction has a numbered slot of two facts. The keys of slot
 * 0 have no number, so they are the ones of a node that serves a single auction.
 */
public final class StoredAuctions {
    /** This leaves room for the replicas of finished auctions that a node has not dropped yet. */
    private static final int SLOTS = 64;

    private static final String AUCTION = "auction";
    private static final String TIME = "time";

    /** Identifies a replica of an auction's log, together with the assignment that created it. */
    public record Auction(long foundation, long number, long logId, AuctionMessage.Assign terms) {}

    private final Store store;
    private final PersistentState state;
    private final Map<Long, Integer> slotOfGroup = new HashMap<>();

    public StoredAuctions(Store store) {
        this.store = store;
        state = new PersistentState(store);
    }

    /** Returns true if a node could read all its stored facts, those of the ring and those of its auctions. */
    public static boolean isReadable(Store store) {
        try {
            StoredAuctions served = new StoredAuctions(store);
            for (Auction auction : served.load()) {
                served.timeMs(auction);
                served.timeEpoch(auction, 0);
            }
            return PersistentState.isReadable(store);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    private static String key(String kind, int slot) {
        return slot == 0 ? kind : kind + "-" + slot;
    }

    /** Reads the stored auctions, even those whose logs have been lost. Call it once, before any other method. */
    public List<Auction> load() {
        List<Auction> auctions = new ArrayList<>();
        for (int slot = 0; slot < SLOTS; slot++) {
            Auction auction =
                    store.fact(key(AUCTION, slot)).map(StoredAuctions::parse).orElse(null);
            if (auction != null) {
                slotOfGroup.put(auction.number(), slot);
                auctions.add(auction);
            }
        }
        return auctions;
    }

    public boolean isFull() {
        return slotOfGroup.size() >= SLOTS;
    }

    public void enter(long foundation, long number, long logId, AuctionMessage.Assign terms) {
        int slot = IntStream.range(0, SLOTS)
                .filter(free -> !slotOfGroup.containsValue(free))
                .findFirst()
                .orElseThrow();
        slotOfGroup.put(number, slot);
        String frame = Base64.getEncoder().encodeToString(new MessageCodec().encode(number, terms));
        store.storeFact(key(AUCTION, slot), hex(foundation) + SEPARATOR + hex(logId) + SEPARATOR + frame, () -> {});
    }

    /** Records that a replica is dropped or lost, so that no later process creates another with the same log ID. */
    public void discard(long logId) {
        state.storeLeft(logId);
    }

    /** Discards the replica and frees its slot. */
    public void leave(long number, long logId) {
        discard(logId);
        store.storeFact(key(AUCTION, slotOfGroup.remove(number)), null, () -> {});
    }

    public boolean hasLeft(long logId) {
        return state.hasLeft(logId);
    }

    /** Stores an auction's current time, because the last entry of its log may be hours old. */
    public void storeTime(long number, long logId, long epoch, long ms, Runnable onStored) {
        String time = hex(logId) + SEPARATOR + hex(ms) + SEPARATOR + hex(epoch);
        store.storeFact(key(TIME, slotOfGroup.get(number)), time, onStored);
    }

    /** Returns the auction's stored time, or 0 if there is none. */
    public long timeMs(Auction auction) {
        return time(auction).map(parts -> number(parts[1])).orElse(0L);
    }

    /**
     * Returns the epoch of the leader that supplied the stored time.
     *
     * @param fallback the result if no epoch is stored, as in data written by an earlier version
     */
    public long timeEpoch(Auction auction, long fallback) {
        return time(auction)
                .filter(parts -> parts.length > 2)
                .map(parts -> number(parts[2]))
                .orElse(fallback);
    }

    private Optional<String[]> time(Auction auction) {
        return store.fact(key(TIME, slotOfGroup.get(auction.number())))
                .map(text -> text.split(SEPARATOR))
                .filter(parts -> number(parts[0]) == auction.logId());
    }

    /** Returns the group number and auction ID in a stored fact, or nothing for other facts and for a damaged one. */
    public static Optional<Map.Entry<Long, String>> auctionIn(String key, String value) {
        try {
            return key.matches(AUCTION + "(-\\d+)?") && value != null
                    ? Optional.of(parse(value))
                            .map(stored ->
                                    Map.entry(stored.number(), stored.terms().auctionId()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Auction parse(String text) {
        String[] parts = text.split(SEPARATOR);
        try {
            byte[] frame = Base64.getDecoder().decode(parts[2]);
            Envelope envelope = new MessageCodec().decode(frame, 0, frame.length);
            return new Auction(
                    number(parts[0]), envelope.group(), number(parts[1]), (AuctionMessage.Assign) envelope.message());
        } catch (MalformedException | IndexOutOfBoundsException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "cannot read this node's stored auction assignment: " + e.getMessage(), e);
        }
    }
}
