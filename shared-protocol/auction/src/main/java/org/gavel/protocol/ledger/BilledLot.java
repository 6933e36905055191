package org.gavel.protocol.ledger;

import java.util.List;
import java.util.Optional;

/**
 * A lot with the entries that name it, from which its result row follows.
 *
 * @param entries the corrections, voids and collections that are in effect, in the order of their numbers
 */
record BilledLot(SaleResult sale, SaleResult.Lot lot, List<LedgerEntry> entries) {
    /** Returns the lots that a change names, each as {@link Hammer#address}. */
    static List<String> namedBy(Change change) {
        if (change instanceof Change.Correction it) {
            return List.of(it.hammer().address());
        } else if (change instanceof Change.Voiding it) {
            return List.of(it.hammer().address());
        }
        return change instanceof Change.Collection it ? it.lots() : List.of();
    }

    private boolean isKnockedDown() {
        return lot.state() == SaleResult.State.SOLD;
    }

    private Hammer hammer() {
        return isKnockedDown() ? Hammer.of(sale, lot) : Hammer.unsold(sale.saleId(), lot.lot());
    }

    private Corrected corrected() {
        return Corrected.of(hammer(), entries);
    }

    private Optional<Corrected> soldAfterwards() {
        return Optional.of(corrected()).filter(it -> it.buyer() != null && it.priceCents() != null && !it.voided());
    }

    /** Returns the buyer whom the entries give to the lot, and whom the sale may not know. */
    Optional<Bidder> correctedBuyer() {
        return (isKnockedDown() ? Optional.of(corrected()) : soldAfterwards()).map(Corrected::buyer);
    }

    ResultRow row(Guests guests) {
        Corrected corrected = corrected();
        Hammer hammer = isKnockedDown() ? hammer() : null;
        Guest winner = isKnockedDown() ? guests.of(lot.winner().bidder()) : null;
        ResultRow.Status status = status(corrected);
        Guest buyer = null;
        long priceCents = 0;
        if (status == ResultRow.Status.SOLD) {
            buyer = corrected.buyer() == null ? winner : guests.of(corrected.buyer());
            priceCents = corrected.priceCents() == null ? hammer.priceCents() : corrected.priceCents();
        }
        // A lot that was sold only after it had closed has no runner-up.
        SaleResult.Bid second = buyer != null && hammer == null ? null : lot.runnerUp();
        return new ResultRow(
                sale.saleId(),
                sale.title(),
                lot.lot(),
                lot.title(),
                lot.seller(),
                sale.currency(),
                status,
                reason(status),
                buyer,
                priceCents,
                premiumCents(priceCents),
                buyer != null && lastCollector(guests).filter(buyer::equals).isPresent(),
                hammer,
                winner,
                second == null ? null : guests.of(second.bidder()),
                second == null ? 0 : second.priceCents());
    }

    private ResultRow.Status status(Corrected corrected) {
        if (isKnockedDown()) {
            return corrected.voided() ? ResultRow.Status.VOIDED : ResultRow.Status.SOLD;
        }
        if (soldAfterwards().isPresent()) {
            return ResultRow.Status.SOLD;
        }
        return lot.state() == SaleResult.State.UNSOLD
                ? ResultRow.Status.UNSOLD
                : sale.finished() ? ResultRow.Status.NEVER_OFFERED : ResultRow.Status.PENDING;
    }

    private String reason(ResultRow.Status status) {
        return switch (status) {
            case SOLD -> "";
            case VOIDED -> "the sale was voided";
            case NEVER_OFFERED -> "never offered";
            case UNSOLD, PENDING -> lot.reason();
        };
    }

    private long premiumCents(long priceCents) {
        return lot.fixedPrice() ? 0 : sale.premiumCents(priceCents);
    }

    /** Returns the guest who collected the lot last, whether or not it is still theirs. */
    Optional<Guest> lastCollector(Guests guests) {
        Guest last = null;
        for (LedgerEntry entry : entries) {
            if (entry.change() instanceof Change.Collection it) {
                last = guests.of(it.guest());
            }
        }
        return Optional.ofNullable(last);
    }
}
