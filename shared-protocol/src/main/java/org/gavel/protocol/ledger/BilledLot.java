package org.gavel.protocol.ledger;

import java.util.List;
import java.util.Objects;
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
        return isKnockedDown() ? rowWithHammer(guests) : rowWithoutHammer(guests);
    }

    private ResultRow rowWithoutHammer(Guests guests) {
        Corrected late = soldAfterwards().orElse(null);
        if (late != null) {
            Guest buyer = guests.of(late.buyer());
            return new ResultRow(
                    sale.saleId(),
                    sale.title(),
                    lot.lot(),
                    lot.title(),
                    lot.seller(),
                    sale.currency(),
                    ResultRow.Status.SOLD,
                    "",
                    buyer,
                    late.priceCents(),
                    premiumCents(late.priceCents()),
                    hasCollected(buyer, guests),
                    null,
                    null,
                    null,
                    0);
        }
        ResultRow.Status status = lot.state() == SaleResult.State.UNSOLD
                ? ResultRow.Status.UNSOLD
                : sale.finished() ? ResultRow.Status.NEVER_OFFERED : ResultRow.Status.PENDING;
        return new ResultRow(
                sale.saleId(),
                sale.title(),
                lot.lot(),
                lot.title(),
                lot.seller(),
                sale.currency(),
                status,
                status == ResultRow.Status.NEVER_OFFERED ? "never offered" : lot.reason(),
                null,
                0,
                0,
                false,
                null,
                null,
                lot.runnerUp() == null ? null : guests.of(lot.runnerUp().bidder()),
                lot.runnerUp() == null ? 0 : lot.runnerUp().priceCents());
    }

    private long premiumCents(long priceCents) {
        return lot.fixedPrice() ? 0 : Amount.premiumCents(priceCents, sale.premiumPermille(), sale.currency());
    }

    private boolean hasCollected(Guest buyer, Guests guests) {
        return lastCollector(guests).filter(buyer::equals).isPresent();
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

    private ResultRow rowWithHammer(Guests guests) {
        Hammer hammer = hammer();
        Corrected corrected = corrected();
        boolean voided = corrected.voided();
        Guest winner = guests.of(lot.winner().bidder());
        Guest buyer = corrected.buyer() == null ? winner : guests.of(corrected.buyer());
        long priceCents = voided ? 0 : Objects.requireNonNullElse(corrected.priceCents(), hammer.priceCents());
        boolean collected = !voided && hasCollected(buyer, guests);
        SaleResult.Bid second = lot.runnerUp();
        return new ResultRow(
                sale.saleId(),
                sale.title(),
                lot.lot(),
                lot.title(),
                lot.seller(),
                sale.currency(),
                voided ? ResultRow.Status.VOIDED : ResultRow.Status.SOLD,
                voided ? "the sale was voided" : "",
                voided ? null : buyer,
                priceCents,
                premiumCents(priceCents),
                collected,
                hammer,
                winner,
                second == null ? null : guests.of(second.bidder()),
                second == null ? 0 : second.priceCents());
    }
}
