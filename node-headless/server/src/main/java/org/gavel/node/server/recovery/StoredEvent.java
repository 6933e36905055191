package org.gavel.node.server.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.wire.MalformedException;

/** An event as far as it can be read from the logs of a node that is not running. */
public final class StoredEvent {
    /**
     * An unfinished sale whose log is damaged or missing.
     *
     * @param readable what is left of it
     */
    public record DamagedSale(String title, Optional<AuctionState> readable) {}

    private record Replayed(AuctionMachine machine, ReplayedLog log) {}

    private final StoreContents contents;
    private final RingState ring = new RingState();
    private final Optional<ReplayedLog> ringLog;

    /** The opened auctions that the ring does not know to be over, by group. */
    private final Map<Long, Replayed> auctions = new TreeMap<>();

    /** The clock of each auction that the node remembers serving, by group. */
    private final Map<Long, Long> servedTimesMs = new HashMap<>();

    public StoredEvent(StoreContents contents) throws MalformedException {
        this.contents = contents;

        ringLog = ReplayedLog.replay(contents.store(), Links.RING_GROUP, ring);
        for (long group : contents.groups()) {
            boolean unfinished = ring.directory()
                    .auctionOfGroup(group)
                    .map(entry -> !entry.stage().isOver())
                    .orElse(!isRingWhole());
            if (group != Links.RING_GROUP && unfinished) {
                AuctionMachine machine = new AuctionMachine();
                ReplayedLog.replay(contents.store(), group, machine)
                        .filter(log -> machine.state().terms() != null)
                        .ifPresent(log -> auctions.put(group, new Replayed(machine, log)));
            }
        }
        StoredAuctions served = new StoredAuctions(contents.store());
        if (StoredAuctions.isReadable(contents.store())) {
            served.load().forEach(auction -> servedTimesMs.put(auction.number(), served.timeMs(auction)));
        }
    }

    /** Returns the ring's state, which callers must not change. */
    public RingState ring() {
        return ring;
    }

    public boolean isRingWhole() {
        return ringLog.isPresent() && contents.isWhole(Links.RING_GROUP);
    }

    /** Returns true if a node would resume with the ring and all its running auctions. */
    public boolean isWhole() {
        return isRingWhole()
                && damagedSales().isEmpty()
                && contents.isWhole(FileStore.FACTS)
                && StoredAuctions.isReadable(contents.store())
                && new PersistentState(contents.store()).ring().isPresent()
                && running()
                        .allMatch(entry ->
                                servedTimesMs.containsKey(entry.assignment().group()));
    }

    /** Returns true if this node is one of several that vote in the ring. */
    public boolean sharesRing() {
        return isRingWhole() && ringLog.orElseThrow().isShared();
    }

    /** Returns true if a whole log shows that the event has other nodes. A damaged one may lack their removal. */
    public boolean hasOtherNodes() {
        if (isRingWhole()) {
            return sharesRing()
                    || ring.event().profile().computers().stream()
                                    .mapToInt(computer -> computer.nodes().size())
                                    .sum()
                            > 1;
        }
        return auctions.keySet().stream()
                .anyMatch(group ->
                        contents.isWhole(group) && auctions.get(group).log().isShared());
    }

    /** An auction that is still beginning need not have a log yet, and has acknowledged nothing. */
    private Stream<DirectoryEntry> running() {
        return ring.directory().auctions().stream().filter(entry -> entry.stage() == AuctionStage.RUNNING);
    }

    public List<DamagedSale> damagedSales() {
        List<DamagedSale> damaged = new ArrayList<>();
        auctions.forEach((group, auction) -> {
            if (!contents.isWhole(group)) {
                AuctionState state = auction.machine().state();
                damaged.add(new DamagedSale(state.terms().item().title(), Optional.of(state)));
            }
        });
        running()
                .map(DirectoryEntry::assignment)
                .filter(terms -> !auctions.containsKey(terms.group()))
                .filter(terms -> !contents.isWhole(terms.group()))
                .forEach(terms -> damaged.add(new DamagedSale(terms.item().title(), Optional.empty())));
        return damaged;
    }

    /** Returns the number of sales that can be read, at least in part. */
    public long sales() {
        return auctions.size()
                + ring.directory().auctions().stream()
                        .filter(entry -> entry.stage() == AuctionStage.FINISHED)
                        .count();
    }

    public int lastPaddle() {
        return ring.event().paddles().lastUsed();
    }

    public int ledgerEntries() {
        return ring.event().ledger().size();
    }

    public boolean isEmpty() {
        return !ring.hasUsersData() && auctions.isEmpty();
    }

    /** Returns all that can be read. An auction of which nothing is left is cancelled. */
    public RestorableEvent salvage() throws MalformedException {
        EventCopy copy = new EventCopy();
        for (long group : contents.groups()) {
            copy.add(
                    new Store.KeptLog(group, contents.store().recover(group).orElseThrow()),
                    contents.isWhole(group) ? servedTimesMs.getOrDefault(group, 0L) : 0);
        }
        return copy.reconcile();
    }
}
