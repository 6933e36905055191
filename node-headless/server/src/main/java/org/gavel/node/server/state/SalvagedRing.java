package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.EventPaddles;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Makes a ring's state agree with its auctions, after either has lost the end of its log. */
public final class SalvagedRing {
    private SalvagedRing() {}

    /** Changes the ring so that its unfinished auctions are exactly these, which must have been opened. */
    public static void reconcile(RingState ring, List<AuctionState> auctions) throws MalformedException {
        List<String> readable =
                auctions.stream().map(auction -> auction.terms().auctionId()).toList();
        for (DirectoryEntry entry : ring.directory().auctionsRunning()) {
            if (!readable.contains(entry.auctionId())) {
                ring.apply(new DirectoryCommand.Release(
                                entry.itemId(),
                                Long.toHexString(~entry.assignment().group()))
                        .toBytes());
            }
        }
        ring.apply(new ClusterCommand.Founded().toBytes());
        keepPaddles(ring.event().paddles(), auctions);
        List<AuctionTerms> unlisted = auctions.stream()
                .map(AuctionState::terms)
                .filter(terms -> ring.directory().auction(terms.auctionId()).isEmpty())
                .sorted(Comparator.comparingLong(SalvagedRing::number))
                .toList();
        for (AuctionTerms terms : unlisted) {
            relist(ring, terms);
        }
    }

    private static long number(AuctionTerms terms) {
        return CatalogueItem.available(terms.item())
                .claimedBy(terms.auctionId())
                .auctionNumber();
    }

    /** No new guest may get a paddle that has bid. Paddles are allotted in order, so unknown ones are skipped. */
    private static void keepPaddles(EventPaddles paddles, List<AuctionState> auctions) {
        NavigableMap<Integer, Uid> holders = new TreeMap<>();
        auctions.stream()
                .flatMap(auction -> auction.participants().stream())
                .filter(bidder -> bidder.paddle() <= EventPaddles.LAST)
                .forEach(bidder -> holders.put(bidder.paddle(), bidder.uid()));
        for (int paddle : holders.tailMap(paddles.lastUsed(), false).keySet()) {
            Uid inTheRoom = Bidder.inTheRoom("", paddle, "").id();
            Uid holder = holders.get(paddle);
            if (holder.equals(inTheRoom) || paddles.of(holder).isPresent()) {
                paddles.reserve(List.of(inTheRoom));
            } else if (paddles.holder(paddle).isEmpty()) {
                paddles.skipTo(paddle - 1);
                paddles.allot(holder);
            }
        }
    }

    /** Returns true if the ring lists the auction of this group as unfinished, or is older than its start. */
    public static boolean belongsTo(RingState ring, long group, AuctionTerms terms) {
        return ring.directory()
                .auction(terms.auctionId())
                .map(entry ->
                        entry.assignment().group() == group && !entry.stage().isOver())
                .orElseGet(() -> number(terms) > ring.directory().auctionsStarted()
                        && ring.directory().auctionsRunning().stream().noneMatch(entry -> entry.itemId()
                                .equals(terms.item().id())));
    }

    /** Lists an auction whose start the ring has lost. It keeps its ID, and later auctions count on from there. */
    private static void relist(RingState ring, AuctionTerms terms) throws MalformedException {
        CatalogueItem item = CatalogueItem.available(terms.item()).claimedBy(terms.auctionId());
        long number = item.auctionNumber();
        long group = ring.view().id().foundation() + 1 + number;
        // The start's request ID is lost too, and any unique hexadecimal number can replace it.
        Assignment assignment = new Assignment(
                terms.auctionId(),
                group,
                terms.item(),
                terms.seller(),
                terms.sellerName(),
                terms.durationMs(),
                Long.toHexString(group),
                null);
        DirectoryEntry.Group nobody =
                new DirectoryEntry.Group(List.of(), List.of(), List.of(), List.of(), Uid.NOBODY, 0);
        JsonObject json = ring.toJson();
        json.getAsJsonArray("items")
                .asList()
                .removeIf(known -> known.equals(ring.items()
                        .item(terms.item().id())
                        .map(CatalogueItem::toJson)
                        .orElse(null)));
        json.getAsJsonArray("items").add(item.toJson());
        json.getAsJsonArray("auctions")
                .add(new DirectoryEntry(assignment, nobody, AuctionStage.RUNNING, false, "", "").toJson());
        json.addProperty(
                "auctionsStarted", Math.max(number, json.get("auctionsStarted").getAsLong()));
        ring.restore(JsonFields.bytes(json));
    }
}
