package org.gavel.node.catalogue.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleLot;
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
        /** The lot has a bid and may become a different thing, so a person has to confirm the change. */
        MOVES_BID,
        /** The list differs, but the lot stays as it is because it is sold or has bids. */
        KEEP,
        SAME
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
        boolean pricesFixed = before.isOpen() && before.bids() > 0;
        if (!pricesFixed) {
            details.addAll(priceChanges(before, lot, money));
            buyNowChange(before, lot, money).filter(change -> !live).ifPresent(details::add);
        }
        Kind kind = before.bids() > 0 && isAnotherThing(before, lot, sharedTitle)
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

    /** Clients know a buy-now price only while the lot is waiting or open. */
    private static Optional<String> buyNowChange(LotInfo before, SaleLot lot, LongFunction<String> money) {
        long cents = Objects.requireNonNullElse(before.buyNowCents(), 0L);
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
        String verb =
                switch (kind) {
                    case ADD -> "add";
                    case CHANGE, MOVES_BID -> "change";
                    case KEEP, SAME -> "keep";
                };
        return verb + " lot " + lot.number() + " " + (before == null ? lot.title() : before.title())
                + (details.isEmpty() ? "" : ": " + String.join("; ", details));
    }

    /** Returns the sentence that warns of a {@link Kind#MOVES_BID} change. */
    String risk(LongFunction<String> money) {
        return "Lot " + lot.number() + " has a bid of " + money.apply(before.priceCents()) + " for '" + before.title()
                + "', and the list may make it a different thing (" + details.get(0) + ").";
    }
}
