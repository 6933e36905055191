package org.gavel.node.server.catalogue;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.wire.MalformedException;

/** The results of the database's items that the ledger shows after some of its entries. */
public final class LedgerResults {
    private final List<ItemClaim> claims;
    private final Map<String, ItemSale> sales = new HashMap<>();

    /** Computes the results after the first {@code entries} entries. */
    public LedgerResults(RingState ring, int entries) {
        this(ring, ring.event().ledger().all().stream().limit(entries).toList());
    }

    LedgerResults(RingState ring, List<LedgerEntry> entries) {
        List<DirectoryEntry> ended = ring.directory().auctions().stream()
                .filter(auction -> auction.stage() == AuctionStage.FINISHED
                        && auction.assignment().item().sale() == null)
                .sorted(Comparator.comparingLong(auction ->
                        auction.assignment().group() - ring.view().id().foundation()))
                .toList();
        String clusterId = Long.toHexString(ring.view().id().foundation());
        claims = ended.stream()
                .map(auction -> new ItemClaim(
                        auction.itemId(),
                        clusterId,
                        auction.auctionId(),
                        auction.assignment().requestId()))
                .toList();
        Map<String, ItemClaim> byAuction = new HashMap<>();
        claims.forEach(claim -> byAuction.put(claim.auctionId(), claim));
        Ledger ledger = Ledger.of(ended.stream().map(LedgerResults::asEnded).toList(), entries);
        ledger.rows().stream()
                .filter(ResultRow::isSold)
                .forEach(row -> sales.put(row.saleId(), sale(byAuction.get(row.saleId()), row)));
    }

    private static SaleResult asEnded(DirectoryEntry auction) {
        Outcome end;
        try {
            end = Outcome.fromJson(auction.result());
        } catch (MalformedException e) {
            throw new IllegalStateException("the settled result of " + auction.auctionId() + " cannot be read", e);
        }
        Bidder winner = Bidder.of(auction.auctionId(), new HistoryLine.Person(end.winner(), end.winnerName(), 0));
        SaleResult.Bid bid = new SaleResult.Bid(winner, end.standing().priceCents());
        SaleResult.Lot lot = end.sold()
                ? SaleResult.Lot.sold(auction.itemId(), "", "", bid, null, 0)
                : SaleResult.Lot.notSold(auction.itemId(), "", "", SaleResult.State.UNSOLD, "");
        return new SaleResult(auction.auctionId(), "", "", 0, true, true, List.of(), List.of(lot), false);
    }

    /** A guest may have bid under several IDs, so the one that won stays as long as the buyer does. */
    private static ItemSale sale(ItemClaim claim, ResultRow row) {
        Guest buyer = row.buyer();
        String id = buyer.equals(row.hammerBuyer()) ? row.hammer().buyer().toString() : buyer.id();
        return new ItemSale(claim, id, buyer.name().isEmpty() ? buyer.label() : buyer.name(), row.priceCents());
    }

    /** Returns the claims of all auctions that have ended, sold or not, oldest first. */
    public List<ItemClaim> claims() {
        return claims;
    }

    /** Returns an auction's result, or nothing if the ledger has no buyer for it. */
    public Optional<ItemSale> sale(ItemClaim claim) {
        return Optional.ofNullable(sales.get(claim.auctionId()));
    }
}
