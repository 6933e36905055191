package org.gavel.protocol.ledger;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Describes entries for people. */
record Descriptions(Guests guests, List<SaleResult> sales, UnaryOperator<String> titleOf) {
    String of(Change change) {
        if (change instanceof Change.Correction it) {
            return "corrected " + hammer(it.hammer()) + ": sold"
                    + (it.buyer() == null ? "" : " to " + label(it.buyer()))
                    + (it.priceCents() == null ? "" : " for " + price(it.hammer(), it.priceCents()));
        } else if (change instanceof Change.Voiding it) {
            return "voided " + hammer(it.hammer());
        } else if (change instanceof Change.Naming it) {
            return naming(it.names());
        } else if (change instanceof Change.Charge it) {
            return "charged " + label(it.guest()) + " " + it.amount().text() + " for " + it.title();
        } else if (change instanceof Change.Payment it) {
            return label(it.guest()) + " " + Ledger.join(it.amounts(), Descriptions::paid) + " ("
                    + it.method().word() + ")";
        } else if (change instanceof Change.Collection it) {
            return label(it.guest()) + " collected " + titles(it.lots());
        } else if (change instanceof Change.Exclusion it) {
            return it.excluded()
                    ? "left " + it.saleId() + " out of the bills"
                    : "took " + it.saleId() + " back into the bills";
        } else if (change instanceof Change.Cancellation it) {
            return "cancelled " + it.saleId();
        } else if (change instanceof Change.Merge it) {
            return "merged the bill of " + paddleOrName(it.from()) + " into that of " + paddleOrName(it.into());
        } else if (change instanceof Change.Title it) {
            return "set the event's title to " + it.title();
        }
        return "reversed entry " + ((Change.Reversal) change).number();
    }

    private String titles(List<String> addresses) {
        return addresses.stream().map(titleOf).distinct().collect(Collectors.joining(", "));
    }

    private static String paid(Amount amount) {
        return (amount.cents() < 0 ? "was refunded " : "paid ")
                + Amount.format(Math.abs(amount.cents()), amount.currency());
    }

    private static String naming(List<Change.NewName> names) {
        List<String> lines = names.stream()
                .map(one -> paddleOrName(one.bidder()) + " as " + one.name())
                .distinct()
                .toList();
        return "named " + (lines.size() == 1 ? lines.get(0) : lines.size() + " paddles");
    }

    private String hammer(Hammer hammer) {
        return hammer.buyer().isNobody()
                ? hammer.address() + " (unsold in the sale)"
                : hammer.address() + " (hammer price " + price(hammer, hammer.priceCents()) + ")";
    }

    private String price(Hammer hammer, long cents) {
        return Amount.format(
                cents,
                sales.stream()
                        .filter(one -> one.saleId().equals(hammer.saleId()))
                        .map(SaleResult::currency)
                        .findFirst()
                        .orElse(""));
    }

    private String label(Bidder bidder) {
        Guest guest = guests.of(bidder);
        return guest != null ? guest.label() : paddleOrName(bidder);
    }

    private static String paddleOrName(Bidder bidder) {
        return bidder.paddle() == 0 ? bidder.name() : "paddle " + bidder.paddle();
    }
}
