package org.gavel.protocol.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.FixedPriceInfo.Purchase;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/**
 * The results of one sale that the desk has changed. A sale's own state shows each lot as it was at the hammer, so
 * every view passes its lots through {@link #applyTo}.
 *
 * @param changed by the number of a lot or of a purchase
 */
public record PresentResults(Map<String, ResultRow> changed) {
    public static final PresentResults UNCHANGED = new PresentResults(Map.of());

    /** Reads the changes. Each buyer is one person, even on a merged bill, as in the sale itself. */
    public static PresentResults of(Ledger ledger, String saleId) {
        return new PresentResults(ledger.unmerged().rows().stream()
                .filter(row -> row.saleId().equals(saleId) && row.isChangedSinceClose())
                .collect(Collectors.toUnmodifiableMap(ResultRow::lot, row -> row, (one, other) -> other)));
    }

    /**
     * Returns the changed result of a lot as the sale shows it. There is none if the lot has been put up again since
     * the ledger was read.
     */
    public Optional<ResultRow> correctionOf(LotInfo lot) {
        return Optional.ofNullable(changed.get(lot.lot()))
                .filter(row -> row.hammer() == null
                        ? !lot.isOpen() && !lot.isSold()
                        : lot.isSold()
                                && row.hammer().priceCents() == lot.priceCents()
                                && row.hammer()
                                        .buyer()
                                        .toString()
                                        .equals(lot.highBidder().id()));
    }

    /** Returns true if the desk has changed the lot's result, or one of its purchases. */
    public boolean isCorrected(LotInfo lot) {
        return lot.hasFixedPrice()
                ? lot.fixedPrice().asBought().stream().anyMatch(purchase -> changed.containsKey(purchase.lot()))
                : correctionOf(lot).isPresent();
    }

    /**
     * Returns a lot with its present buyer and price. A voided lot is passed, and has no high bidder.
     *
     * @param reader the ID of the client that shows the lot
     */
    public LotInfo applyTo(LotInfo lot, String reader) {
        if (!isCorrected(lot)) {
            return lot;
        }
        if (lot.hasFixedPrice()) {
            return withPurchases(lot, reader);
        }
        ResultRow row = changed.get(lot.lot());
        if (!row.isSold()) {
            return with(lot, LotPhase.PASSED, lot.priceCents(), LotInfo.HighBidder.NOBODY, null);
        }
        Guest buyer = row.buyer();
        return with(
                lot,
                LotPhase.SOLD,
                row.priceCents(),
                new LotInfo.HighBidder(idOf(buyer, reader), buyer.name(), buyer.paddle()),
                null);
    }

    /** A guest may have several IDs, and the reader must recognise its own. */
    private static String idOf(Guest guest, String reader) {
        return guest.bidders().stream().anyMatch(one -> one.id().toString().equals(reader)) ? reader : guest.id();
    }

    private LotInfo withPurchases(LotInfo lot, String reader) {
        FixedPriceInfo offer = lot.fixedPrice();
        List<Purchase> held = offer.asBought().stream()
                .flatMap(purchase -> present(purchase, reader))
                .toList();
        return with(
                lot,
                lot.isSold() && held.isEmpty() ? LotPhase.PASSED : lot.phase(),
                lot.priceCents(),
                lot.highBidder(),
                new FixedPriceInfo(offer.priceCents(), offer.quantity(), held.size(), held, offer.asBought()));
    }

    private Stream<Purchase> present(Purchase bought, String reader) {
        ResultRow row = changed.get(bought.lot());
        if (row == null) {
            return Stream.of(bought);
        }
        return Stream.ofNullable(row.buyer())
                .map(buyer -> new Purchase(
                        bought.lot(), idOf(buyer, reader), buyer.name(), buyer.paddle(), row.priceCents()));
    }

    private static LotInfo with(
            LotInfo lot, LotPhase phase, long priceCents, LotInfo.HighBidder buyer, FixedPriceInfo fixedPrice) {
        boolean isRunnerUpBuyer =
                lot.runnerUp() != null && lot.runnerUp().bidder().equals(buyer.id());
        return new LotInfo(
                lot.lot(),
                lot.texts(),
                phase,
                lot.reserveMet(),
                priceCents,
                lot.minimumCents(),
                lot.bids(),
                buyer,
                isRunnerUpBuyer ? null : lot.runnerUp(),
                lot.timing(),
                lot.amounts(),
                fixedPrice,
                lot.bidsAtLeast());
    }
}
