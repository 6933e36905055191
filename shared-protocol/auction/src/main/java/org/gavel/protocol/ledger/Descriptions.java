package org.gavel.protocol.ledger;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.gavel.protocol.money.AmountNotation;

/** Describes entries for people. */
record Descriptions(
        Guests guests,
        List<SaleResult> sales,
        UnaryOperator<String> titleOf,
        References references,
        AmountNotation notation) {
    /** Says how a description refers to sales and lots. */
    enum References {
        IDS,
        TITLES
    }

    String of(Change change) {
        if (change instanceof Change.Correction it) {
            return "corrected " + hammer(it.hammer()) + ": sold"
                    + (it.buyer() == null ? "" : " to " + label(it.buyer()))
                    + (it.priceCents() == null ? "" : " for " + price(it.hammer(), it.priceCents()));
        } else if (change instanceof Change.Voiding it) {
            return "voided " + hammer(it.hammer());
        } else if (change instanceof Change.PaperBid it) {
            return "noted a losing paper bid of " + price(it.hammer(), it.cents()) + " by " + label(it.bidder())
                    + " on " + lotName(it.hammer());
        } else if (change instanceof Change.Naming it) {
            return naming(it.names());
        } else if (change instanceof Change.Charge it) {
            return "charged " + label(it.guest()) + " "
                    + notation.billed(it.amount().cents(), it.amount().currency()) + " for " + it.title();
        } else if (change instanceof Change.Payment it) {
            return label(it.guest()) + " " + Ledger.join(it.amounts(), this::paid) + " ("
                    + it.method().word() + ")";
        } else if (change instanceof Change.Collection it) {
            return label(it.guest()) + " collected " + titles(it.lots());
        } else if (change instanceof Change.Exclusion it) {
            return it.excluded()
                    ? "left " + saleName(it.saleId()) + " out of the bills"
                    : "took " + saleName(it.saleId()) + " back into the bills";
        } else if (change instanceof Change.Cancellation it) {
            return "cancelled " + saleName(it.saleId());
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

    private String paid(Amount amount) {
        return (amount.cents() < 0 ? "was refunded " : "paid ")
                + notation.billed(Math.abs(amount.cents()), amount.currency());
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
                ? lotName(hammer) + " (unsold in the sale)"
                : lotName(hammer) + " (hammer price " + price(hammer, hammer.priceCents()) + ")";
    }

    private String price(Hammer hammer, long cents) {
        return notation.billed(
                cents, sale(hammer.saleId()).map(SaleResult::currency).orElse(""));
    }

    private String saleName(String saleId) {
        return sale(saleId)
                .filter(sale -> references == References.TITLES)
                .map(sale -> quoted(sale.title()))
                .orElse(saleId);
    }

    private String lotName(Hammer hammer) {
        return sale(hammer.saleId())
                .filter(sale -> references == References.TITLES)
                .flatMap(sale -> sale.lots().stream()
                        .filter(lot -> lot.lot().equals(hammer.lot()))
                        .findFirst()
                        .map(lot -> (sale.single() ? "" : "lot " + lot.lot() + " ") + quoted(lot.title())))
                .orElse(hammer.address());
    }

    private static String quoted(String title) {
        return "“" + title + "”";
    }

    private Optional<SaleResult> sale(String saleId) {
        return sales.stream().filter(one -> one.saleId().equals(saleId)).findFirst();
    }

    private String label(Bidder bidder) {
        Guest guest = guests.of(bidder);
        return guest != null ? guest.label() : paddleOrName(bidder);
    }

    private static String paddleOrName(Bidder bidder) {
        return bidder.paddle() == 0 ? bidder.name() : "paddle " + bidder.paddle();
    }
}
