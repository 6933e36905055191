package org.gavel.node.server.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.server.replication.ReplayedLog;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.AuctionStage;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.MalformedException;

/**
 * The bids and the entries of the ledger that some logs have, and that the event lacks (protocol.md section 8). A log
 * may end with some that were never confirmed, and those are listed too.
 */
public final class Difference {
    /**
     * A bid, a maximum or a purchase.
     *
     * @param lot the lot's number, or an empty string in a single auction
     */
    public record Bid(
            String auctionId, String title, String lot, String bidder, Kind kind, long cents, String currency) {
        /** What the guest did. */
        public enum Kind {
            BID,
            MAXIMUM,
            PURCHASE,
            /** A bid that was outbid, and whose amount the log no longer shows. */
            EARLIER_BID
        }
    }

    /**
     * An entry of the ledger.
     *
     * @param ledger the ledger that it comes from, whose earlier entries name its guests
     */
    public record Entry(LedgerEntry entry, List<LedgerEntry> ledger) {}

    private final RestorableEvent event;
    private final Set<Bid> bids = new LinkedHashSet<>();
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** Compares each log by itself, because two logs of one group may belong to different histories. */
    public Difference(List<Store.KeptLog> logs, EventSnapshot snapshot) throws MalformedException {
        event = new RestorableEvent(snapshot);
        for (Store.KeptLog kept : logs) {
            try {
                if (kept.group() == Links.RING_GROUP) {
                    compareRing(kept.log());
                } else {
                    compareAuction(kept.log());
                }
            } catch (MalformedException e) {
                continue; // Not even the beginning of this log is readable.
            }
        }
    }

    public List<Bid> bids() {
        return List.copyOf(bids);
    }

    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /** Returns the event's entries that the ledger of a missing entry does not have. One of them may repeat it. */
    public List<LedgerEntry> laterEntries(Entry missing) {
        List<LedgerEntry> all = event.ring().ledger().all();
        int shared = 0;
        while (shared < Math.min(all.size(), missing.ledger().size())
                && all.get(shared).equals(missing.ledger().get(shared))) {
            shared++;
        }
        return all.subList(shared, all.size());
    }

    public boolean isEmpty() {
        return bids.isEmpty() && entries.isEmpty();
    }

    private void compareRing(Store.Recovered log) throws MalformedException {
        RingState ring = new RingState();
        ReplayedLog.replay(log, ring, (entry, outcome) -> {});
        List<LedgerEntry> ledger = ring.ledger().all();
        for (LedgerEntry entry : ledger) {
            String request = ring.ledger().requestOf(entry.number());
            if (event.ring().ledger().numberOf(request) == 0) {
                entries.putIfAbsent(request, new Entry(entry, ledger));
            }
        }
        for (DirectoryEntry finished : ring.auctions()) {
            if (!finished.record().isEmpty()) {
                compare(AuctionSnapshot.fromBytes(finished.record().getBytes(StandardCharsets.UTF_8)), List.of());
            }
        }
    }

    private void compareAuction(Store.Recovered log) throws MalformedException {
        AuctionMachine machine = new AuctionMachine();
        List<Outcome> accepted = new ArrayList<>();
        ReplayedLog.replay(log, machine, (entry, json) -> {
            Outcome outcome = Outcome.of(json.json());
            if (EventCopy.isAcceptedBid(outcome) || outcome.isAccepted() && outcome.purchased() > 0) {
                accepted.add(outcome);
            }
        });
        if (machine.state().terms() != null) {
            compare(machine.state().snapshot(), accepted);
        }
    }

    /** Compares a copy's state of one auction, and the accepted bids that its log still shows, with the event's. */
    private void compare(AuctionSnapshot copy, List<Outcome> accepted) throws MalformedException {
        String id = copy.terms().auctionId();
        Optional<AuctionSnapshot> current = event.stateOf(id).filter(state -> isSameAuction(state, copy));
        if (current.isEmpty() && copy.sale() == null && hasSingleResult(id, copy)) {
            return;
        }
        Map<String, Long> lacking = new HashMap<>();
        copy.participants().forEach(bidder -> lacking.put(bidder.uid().toString(), bidder.bids()));
        current.stream()
                .flatMap(state -> state.participants().stream())
                .forEach(bidder -> lacking.merge(bidder.uid().toString(), -bidder.bids(), Long::sum));
        Deque<Bid> latest = new ArrayDeque<>();
        for (int i = accepted.size() - 1; i >= 0; i--) {
            Outcome bid = accepted.get(i);
            if (lacking.merge(bid.by(), -1L, Long::sum) >= 0 && bid.isBid() && !bid.isBuyNow()) {
                latest.addFirst(bid(copy, bid.lot(), bid.name(), Bid.Kind.BID, bid.amountCents()));
            }
        }
        copy.participants().stream()
                .filter(bidder -> bidder.bids() > 0 && lacking.get(bidder.uid().toString()) > 0)
                .forEach(bidder -> bids.add(bid(copy, "", bidder.name(), Bid.Kind.EARLIER_BID, 0)));
        bids.addAll(latest);
        if (copy.sale() == null) {
            compareStanding(copy, "", copy.standing(), current.map(AuctionSnapshot::standing));
            compareMaximum(
                    copy,
                    "",
                    copy.standing(),
                    copy.highBid().maximumCents(),
                    current.map(now -> new Lead(
                            now.standing(),
                            now.highBid().maximumCents(),
                            now.phase().isOver())));
        }
        for (LotState lot : RestorableEvent.lotsOf(copy)) {
            compareLot(
                    copy,
                    lot,
                    current.stream()
                            .flatMap(state -> RestorableEvent.lotsOf(state).stream())
                            .filter(same -> same.lot().number().equals(lot.lot().number()))
                            .findFirst());
        }
    }

    /** Two histories may have given one ID to different auctions. */
    private static boolean isSameAuction(AuctionSnapshot one, AuctionSnapshot other) {
        return one.terms().seller().equals(other.terms().seller());
    }

    /** The ring keeps only the result of a single auction that is over. */
    private boolean hasSingleResult(String id, AuctionSnapshot copy) {
        return event.ring()
                .auction(id)
                .filter(entry -> entry.stage() == AuctionStage.FINISHED)
                .map(entry -> Outcome.of(entry.result()))
                .filter(result -> result.priceCents() >= copy.standing().priceCents())
                .filter(result -> result.priceCents() >= copy.highBid().maximumCents()
                        || result.winner().equals(copy.standing().leader().toString()))
                .isPresent();
    }

    /** A snapshot has no single bids, and a guest may have bid as often since, but lower. */
    private void compareStanding(AuctionSnapshot copy, String lot, Standing own, Optional<Standing> current) {
        boolean isKept = current.filter(now -> now.bids() > 0)
                .filter(now -> now.priceCents() > own.priceCents()
                        || now.priceCents() == own.priceCents() && now.leader().equals(own.leader()))
                .isPresent();
        if (own.bids() > 0 && !isKept) {
            bids.add(bid(copy, lot, own.leaderName(), Bid.Kind.BID, own.priceCents()));
        }
    }

    /** Who leads a lot in the event, and up to which amount. */
    private record Lead(Standing standing, long maximumCents, boolean isOver) {}

    /** A lot that is over has dropped its maximum, which no longer matters if its guest has won. */
    private void compareMaximum(AuctionSnapshot copy, String lot, Standing own, long cents, Optional<Lead> current) {
        boolean isKept = current.filter(now -> Math.max(now.standing.priceCents(), now.maximumCents) >= cents
                        || now.isOver && now.standing.leader().equals(own.leader()))
                .isPresent();
        if (cents > own.priceCents() && !isKept) {
            bids.add(bid(copy, lot, own.leaderName(), Bid.Kind.MAXIMUM, cents));
        }
    }

    private void compareLot(AuctionSnapshot copy, LotState own, Optional<LotState> current) {
        String lot = own.lot().number();
        if (own.purchases().isEmpty()) {
            compareStanding(copy, lot, own.standing(), current.map(LotState::standing));
        }
        compareMaximum(
                copy,
                lot,
                own.standing(),
                own.maximumCents(),
                current.map(now ->
                        new Lead(now.standing(), now.maximumCents(), now.phase().isOver())));
        Map<Uid, Long> boughtCents = new LinkedHashMap<>();
        own.purchases().orders().forEach(order -> boughtCents.merge(order.buyer(), order.totalCents(), Long::sum));
        current.stream()
                .flatMap(now -> now.purchases().orders().stream())
                .forEach(order -> boughtCents.merge(order.buyer(), -order.totalCents(), Long::sum));
        copy.participants().stream()
                .filter(buyer -> boughtCents.getOrDefault(buyer.uid(), 0L) > 0)
                .forEach(buyer ->
                        bids.add(bid(copy, lot, buyer.name(), Bid.Kind.PURCHASE, boughtCents.get(buyer.uid()))));
    }

    private static Bid bid(AuctionSnapshot copy, String lot, String bidder, Bid.Kind kind, long cents) {
        Item item = copy.terms().item();
        return new Bid(
                copy.terms().auctionId(),
                item.title(),
                lot,
                bidder,
                kind,
                cents,
                item.sale() == null ? "" : item.sale().currency());
    }
}
