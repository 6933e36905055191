package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Builds the sales and entries of an event. Every entry passes the ring's checks and the codec. */
final class Evening {
    private final Map<String, SaleResult> sales = new LinkedHashMap<>();
    private final List<LedgerEntry> entries = new ArrayList<>();
    private long hammers;

    Evening sale(String saleId, String currency, int premiumPermille) {
        sales.put(
                saleId,
                new SaleResult(saleId, saleId, currency, premiumPermille, false, false, List.of(), List.of(), false));
        return this;
    }

    Evening single(String itemId, Uid winner, String name, long cents) {
        String id = itemId + "-1";
        SaleResult.Bid bid = new SaleResult.Bid(new Bidder(id, winner, 0, name), cents);
        sales.put(
                id,
                new SaleResult(
                        id,
                        itemId,
                        "",
                        0,
                        true,
                        true,
                        List.of(),
                        List.of(SaleResult.Lot.sold(itemId, itemId, "", bid, null, 0)),
                        false));
        return this;
    }

    Evening sell(String saleId, String lot, int paddle, String name, long cents) {
        return sell(Bidder.inTheRoom(saleId, paddle, name), lot, cents);
    }

    Evening sell(Bidder buyer, String lot, long cents) {
        return lot(
                buyer.saleId(), SaleResult.Lot.sold(lot, "Lot", "", new SaleResult.Bid(buyer, cents), null, ++hammers));
    }

    /** Adds a lot, or replaces the lot with that number. */
    Evening lot(String saleId, SaleResult.Lot lot) {
        SaleResult sale = sales.get(saleId);
        List<SaleResult.Lot> lots = new ArrayList<>(sale.lots());
        lots.removeIf(one -> one.lot().equals(lot.lot()));
        lots.add(lot);
        return put(sale, sale.finished(), sale.bidders(), lots);
    }

    Evening bidders(String saleId, Bidder... bidders) {
        return put(sales.get(saleId), false, List.of(bidders), sales.get(saleId).lots());
    }

    Evening finish(String saleId) {
        return put(sales.get(saleId), true, List.of(), sales.get(saleId).lots());
    }

    private Evening put(SaleResult sale, boolean finished, List<Bidder> bidders, List<SaleResult.Lot> lots) {
        sales.put(
                sale.saleId(),
                new SaleResult(
                        sale.saleId(),
                        sale.title(),
                        sale.currency(),
                        sale.premiumPermille(),
                        false,
                        finished,
                        bidders,
                        lots,
                        false));
        return this;
    }

    Evening record(Change change) {
        assertThat(EntryRules.complaint(entries, change, "")).isEmpty();
        LedgerEntry entry = new LedgerEntry(entries.size() + 1, new Uid(7), "Clerk", 1_000, "a slip", change);
        try {
            assertThat(EntryJson.entry(JsonFields.parse(JsonFields.bytes(EntryJson.toJson(entry)), "the entry")))
                    .isEqualTo(entry);
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
        entries.add(entry);
        return this;
    }

    Ledger ledger() {
        return Ledger.of(sales(), entries);
    }

    List<SaleResult> sales() {
        return List.copyOf(sales.values());
    }

    List<LedgerEntry> entries() {
        return List.copyOf(entries);
    }

    Changes changes() {
        return ledger().changes();
    }

    Guest guest(String typed) {
        return ledger().guest(typed);
    }

    /** Returns each bill as its guest and balance. */
    List<String> balances() {
        return ledger().bills().stream()
                .map(bill -> bill.guest().label() + " " + bill.format(bill.balanceCents()))
                .toList();
    }
}
