package org.gavel.node.lists.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.gavel.node.client.prompts.LotsEntry;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;

/**
 * What one row of a list does to a sale.
 *
 * @param lot the row, under the number that it has in the sale
 * @param before the sale's lot, or null if the row is added
 * @param details clauses that say what changes, and what stays although the list differs
 */
public record LotChange(Kind kind, SaleLot lot, LotInfo before, List<String> details) {
    /** Classifies a row by its effect. */
    public enum Kind {
        ADD,
        CHANGE,
        /** The lot has a bid or a purchase and may become a different thing, so a person has to confirm the change. */
        MOVES_BID,
        /** The list differs, but the lot stays as it is because it is sold or has bids. */
        KEEP,
        SAME;

        /** Returns "add", "change" or "keep". */
        public String verb() {
            return (this == MOVES_BID ? CHANGE : this == SAME ? KEEP : this)
                    .name()
                    .toLowerCase(Locale.ROOT);
        }
    }

    public LotChange {
        details = List.copyOf(details);
    }

    static LotChange added(SaleLot lot) {
        return new LotChange(Kind.ADD, lot, null, List.of());
    }

    /**
     * Compares a row with the lot that it replaces.
     *
     * @param sharedTitle true if several lots or rows have this title, so that only the description tells them apart
     * @param live true in a live sale, which offers no buy-now prices
     */
    static LotChange of(LotInfo before, SaleLot lot, boolean sharedTitle, boolean live, LongFunction<String> money) {
        List<String> details = textChanges(before, lot);
        if (before.isSold()) {
            return new LotChange(Kind.KEEP, lot, before, List.of("it is sold"));
        }
        boolean pricesFixed = before.bids() > 0 && (before.isOpen() || lot.hasFixedPrice());
        valueChange(before, lot, money).ifPresent(details::add);
        if (!pricesFixed && (before.hasFixedPrice() || lot.hasFixedPrice())) {
            details.addAll(offerChanges(before.fixedPrice(), lot, money));
        } else if (!pricesFixed) {
            details.addAll(priceChanges(before, lot, money));
            buyNowChange(before, lot, money).filter(change -> !live).ifPresent(details::add);
        }
        boolean taken = before.bids() > 0
                || before.hasFixedPrice() && before.fixedPrice().sold() > 0;
        Kind kind = taken && isAnotherThing(before, lot, sharedTitle)
                ? Kind.MOVES_BID
                : !details.isEmpty() ? Kind.CHANGE : pricesFixed ? Kind.KEEP : Kind.SAME;
        if (pricesFixed) {
            details.add("its prices stay because it has a bid");
        }
        return new LotChange(kind, lot, before, details);
    }

    private static boolean isAnotherThing(LotInfo before, SaleLot lot, boolean sharedTitle) {
        boolean otherSeller =
                before.seller() != null && !lot.seller().isEmpty() && !Titles.isRespelt(before.seller(), lot.seller());
        return !Titles.isRespelt(before.title(), lot.title())
                || otherSeller
                || sharedTitle && !before.texts().get(LotField.DESCRIPTION).equals(lot.description());
    }

    private static List<String> textChanges(LotInfo before, SaleLot lot) {
        List<String> changes = new ArrayList<>();
        for (LotField field : LotField.values()) {
            String after = lot.text(field);
            if (!before.texts().get(field).equals(after)) {
                String change = field.isMultiLine() ? " changes" : " becomes '" + after + "'";
                changes.add("the " + field.word() + (after.isEmpty() ? " is removed" : change));
            }
        }
        return changes;
    }

    private static List<String> priceChanges(LotInfo before, SaleLot lot, LongFunction<String> money) {
        List<String> changes = new ArrayList<>();
        boolean showsStartPrice = before.bids() == 0 && before.phase() != LotPhase.WITHDRAWN;
        if (showsStartPrice && before.priceCents() != lot.startPriceCents()) {
            changes.add("the start price " + money.apply(before.priceCents()) + " becomes "
                    + money.apply(lot.startPriceCents()));
        }
        if ((before.reserveMet() != null) != (lot.reserveCents() > 0)) {
            changes.add(lot.reserveCents() > 0 ? "a reserve is added" : "the reserve is removed");
        }
        return changes;
    }

    private static Optional<String> valueChange(LotInfo before, SaleLot lot, LongFunction<String> money) {
        if (Objects.requireNonNullElse(before.amounts().valueCents(), 0L) == lot.valueCents()) {
            return Optional.empty();
        }
        return Optional.of(
                lot.valueCents() == 0 ? "the value is removed" : "the value becomes " + money.apply(lot.valueCents()));
    }

    /** @param before the present offer, or null if the lot takes bids */
    private static List<String> offerChanges(FixedPriceInfo before, SaleLot lot, LongFunction<String> money) {
        if (!lot.hasFixedPrice()) {
            return List.of("the fixed price is removed"
                    + (before.asBought().isEmpty()
                            ? ""
                            : ", which the sale will refuse because the lot has purchases"));
        }
        List<String> changes = new ArrayList<>();
        if (before == null || before.priceCents() != lot.fixedPriceCents()) {
            changes.add("the fixed price becomes " + money.apply(lot.fixedPriceCents())
                    + (before == null || before.sold() == 0 ? "" : " for further purchases"));
        }
        if (before == null || Objects.requireNonNullElse(before.quantity(), 0) != lot.quantity()) {
            changes.add(
                    lot.quantity() == 0
                            ? "the quantity becomes unlimited"
                            : "the quantity becomes " + lot.quantity()
                                    + (before != null && lot.quantity() < before.sold() ? tooFew(before) : ""));
        }
        return changes;
    }

    private static String tooFew(FixedPriceInfo before) {
        return ", which the sale will refuse because it has sold " + before.sold();
    }

    /** Clients know a buy-now price only while the lot is waiting or open. */
    private static Optional<String> buyNowChange(LotInfo before, SaleLot lot, LongFunction<String> money) {
        long cents = Objects.requireNonNullElse(before.amounts().buyNowCents(), 0L);
        if (cents == lot.buyNowCents() || before.phase().isOver()) {
            return Optional.empty();
        }
        if (cents == 0) {
            return Optional.of("a buy-now price of " + money.apply(lot.buyNowCents()) + " is added");
        }
        return Optional.of("the buy-now price " + money.apply(cents)
                + (lot.buyNowCents() == 0 ? " is removed" : " becomes " + money.apply(lot.buyNowCents())));
    }

    /** Returns one line for a person, such as "add lot 3 Jar of jam". */
    public String line() {
        return kind.verb() + " lot " + lot.number() + " " + (before == null ? lot.title() : before.title())
                + (details.isEmpty() ? "" : ": " + String.join("; ", details));
    }

    /** Returns the facts by which this change is assessed. */
    LotsEntry.Change entry(boolean statesStartPrice) {
        return new LotsEntry.Change(
                lot, before, statesStartPrice, kind == Kind.MOVES_BID ? Optional.of(details.get(0)) : Optional.empty());
    }
}
