package org.gavel.node.verification.simulation.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.server.recovery.Difference;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.StoredLogs;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.MalformedException;

/**
 * Checks that an acknowledged bid, clerk's command or entry of the ledger is in the event, or that the organiser is
 * shown that it is missing (invariant 17). Only a fault that destroys its last copy excuses it, so no node may discard
 * it either.
 */
final class LossCheck {
    /**
     * A bid, a maximum or a clerk's command. No other in its sale has the same index and either its amount or its text.
     */
    private record Bid(String sale, long index, SaleWord word) {

        boolean isIn(String entry) {
            return entry.contains("\"type\":\"" + word.type() + "\"")
                    && entry.matches("(?s).*"
                            + (word.bidKind() == null
                                    ? Pattern.quote(word.text())
                                    : "\"amountCents\":" + word.amountCents() + "\\b")
                            + ".*");
        }

        boolean isShownBy(HistoryLine line) {
            return line.seq() == index
                    && (word.bidKind() == null
                            ? line.source() == HistoryLine.Source.CLERK
                                    && line.reason().text().contains(word.text())
                            : line.amountCents() == word.amountCents());
        }
    }

    /** Identifies a log by its content. */
    private record Bytes(long group, Optional<ByteBuffer> snapshot, List<ByteBuffer> entries) {
        static Bytes of(Store.KeptLog kept) {
            return new Bytes(
                    kept.group(),
                    Optional.ofNullable(kept.log().snapshot()).map(ByteBuffer::wrap),
                    kept.log().entries().stream().map(ByteBuffer::wrap).toList());
        }
    }

    /** Most logs are equal on several disks, and before and after a fault, so each is replayed once. */
    private final Map<Bytes, Optional<Contents>> replayed = new HashMap<>();

    private final Venue venue;
    private final List<Bid> bids = new ArrayList<>();
    private final Set<String> reasons = new LinkedHashSet<>();
    private final List<Difference.Command> shownBids = new ArrayList<>();

    LossCheck(Venue venue) {
        this.venue = venue;
    }

    void onCommand(String sale, SaleWord word, BidResult accepted) {
        bids.add(new Bid(sale, accepted.seq(), word));
    }

    /** Notes an acknowledged entry of the ledger, by its unique reason. */
    void onEntry(String reason) {
        reasons.add(reason);
    }

    void onShown(Difference missing) {
        shownBids.addAll(missing.commands());
        missing.entries().forEach(entry -> reasons.remove(entry.entry().reason()));
        venue.count(missing.isEmpty() ? "copies that lack nothing" : "copies with missing bids or payments");
    }

    /** Runs a fault that destroys data, and excuses whatever was on a disk before it and is on none afterwards. */
    void destroying(Runnable fault) {
        List<Contents> before = readDisks();
        fault.run();
        List<Contents> after = readDisks();
        bids.removeIf(bid ->
                before.stream().anyMatch(log -> log.has(bid)) && after.stream().noneMatch(log -> log.has(bid)));
        reasons.removeIf(reason -> before.stream().anyMatch(log -> log.has(reason))
                && after.stream().noneMatch(log -> log.has(reason)));
    }

    /** What one log shows, as text that this check searches without the product's own comparison. */
    private record Contents(long snapshotIndex, String snapshot, List<HistoryLine> history, Map<Long, String> entries) {
        boolean has(Bid bid) {
            boolean isOfSale = Stream.concat(Stream.of(snapshot), entries.values().stream())
                    .anyMatch(text -> text.contains("\"" + bid.sale + "\""));
            return isOfSale
                    && (bid.index <= snapshotIndex
                            ? history.stream().anyMatch(bid::isShownBy)
                            : bid.isIn(entries.getOrDefault(bid.index, "")));
        }

        boolean has(String reason) {
            return snapshot.contains(reason) || entries.values().stream().anyMatch(entry -> entry.contains(reason));
        }
    }

    private List<Contents> readDisks() {
        List<Contents> all = new ArrayList<>();
        for (SimulatedHost disk : venue.readableDisks()) {
            for (Store.KeptLog log : StoredLogs.of(disk)) {
                replayed.computeIfAbsent(Bytes.of(log), any -> replay(log)).ifPresent(all::add);
            }
        }
        return all;
    }

    private static Optional<Contents> replay(Store.KeptLog log) {
        Map<Long, String> entries = new HashMap<>();
        SnapshotImage start = StoredLogs.replay(
                log, (entry, outcome) -> entries.put(entry.index(), text(entry.body()) + text(outcome)));
        return Optional.ofNullable(start)
                .map(first -> new Contents(
                        first.index(),
                        text(first.machine()),
                        log.group() == Links.RING_GROUP ? List.of() : historyIn(first),
                        entries));
    }

    private static List<HistoryLine> historyIn(SnapshotImage snapshot) {
        AuctionMachine machine = new AuctionMachine();
        try {
            machine.restore(snapshot.machine());
        } catch (MalformedException e) {
            throw new IllegalStateException("a snapshot that has just been replayed cannot be read", e);
        }
        return machine.state().history().lines();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Judges an event that has settled, and all of whose computers have shown what only they have. */
    void judge() {
        SimulatedNode manager = venue.world().manager();
        manager.inside().ringState().event().ledger().all().forEach(entry -> reasons.remove(entry.reason()));
        List<Bid> missing =
                bids.stream().filter(bid -> !isInEvent(bid) && !isShown(bid)).toList();
        if (!missing.isEmpty() || !reasons.isEmpty()) {
            throw venue.violation(
                    InvariantNames.NOTHING_LOST_SILENTLY,
                    "the event lacks " + missing + " and " + reasons + ", and no computer says so");
        }
    }

    private boolean isInEvent(Bid bid) {
        return Optional.ofNullable(venue.world().active(bid.sale))
                .flatMap(auctioneer -> venue.invariants().committedAt(auctioneer, bid.sale, bid.index))
                .filter(entry -> bid.isIn(text(entry.body())))
                .isPresent();
    }

    private boolean isShown(Bid bid) {
        return shownBids.stream().anyMatch(shown -> shown.auctionId().equals(bid.sale) && bid.isShownBy(shown.line()));
    }
}
