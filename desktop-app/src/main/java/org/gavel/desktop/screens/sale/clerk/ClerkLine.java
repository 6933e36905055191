package org.gavel.desktop.screens.sale.clerk;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.node.clerk.ClerkSyntax;
import org.gavel.protocol.auction.SaleWay;

/**
 * The line that a clerk types, which {@link ClerkInput} reads. It starts with a digit, # or /, because a first letter
 * is a {@link ClerkKey}.
 */
final class ClerkLine {
    private static final String HELP = "17: paddle 17 bids the asking price · 17 130: bids 130 · 17 Anna: names the"
            + " paddle · #12: opens lot 12 · #12 withdraw, restore, reoffer · /help";
    private static final String SILENT_HELP = "#12 17 130: paddle 17 bids 130 on lot 12 · #12 17 max 200 · #12 17 buy"
            + " · 17 Anna: names the paddle · #12 undo, close, withdraw, restore · /closes 21:30 · /help";
    private static final String TIMED_HELP = HELP.replace(" · 17 Anna", " · 17 max 200 · 17 buy · 17 Anna");

    /**
     * Matches the place before a command that a message advises, in quotes or as an example. A message's first quote is
     * what the clerk typed, and 'buy' and 'name' alone are parts of a line.
     */
    private static final Pattern ADVISED_COMMAND = Pattern.compile(ClerkSyntax.allWords().stream()
            .map(Pattern::quote)
            .collect(Collectors.joining("|", "(?<= '|as in: |write: |like: )(?!buy'|name')(?=(?:help|", ")[' ])")));

    private ClerkLine() {}

    /** Rewrites the commands that a message advises. They are worded for a terminal, where no letter is a key. */
    static String withSlashes(String message) {
        return ADVISED_COMMAND.matcher(message).replaceAll("/");
    }

    /** Returns one line of help on what can be typed. */
    static String help(SaleModel sale) {
        String usual = isSilent(sale) ? SILENT_HELP : sale.info().takesMaximums() ? TIMED_HELP : HELP;
        return sale.rows().stream()
                .filter(row -> row.lot().isOpen() && row.lot().hasFixedPrice())
                .findFirst()
                .map(row -> isSilent(sale) ? "#" + row.number() + " " : "")
                .map(lot -> lot + "5 8 13 buy: sells one to each paddle · " + lot + "8 undo · "
                        + (isSilent(sale) ? usual : "/help"))
                .orElse(usual);
    }

    /** Returns the prompt of the empty line. */
    static String prompt(SaleModel sale) {
        return isSilent(sale) ? "#Lot, paddle and amount" : "Paddle";
    }

    private static boolean isSilent(SaleModel sale) {
        return sale.info().way() == SaleWay.SILENT;
    }

    /**
     * @param askingCents the asking price that the clerk saw, or -1 if no lot is open
     * @throws IllegalArgumentException with a message for the clerk if the line is invalid
     */
    static ClerkInput.Reading read(String typed, SaleModel sale, long askingCents) {
        try {
            ClerkInput.Reading line =
                    ClerkInput.read(typed, sale.info(), askingCents, sale.money()::parse, sale.money()::format);
            // A doubt may begin with its advice.
            return new ClerkInput.Reading(
                    line.command(),
                    withSlashes(" " + line.doubt()).substring(1),
                    line.further(),
                    line.isAtAskingPrice());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(withSlashes(LedgerModel.sentence(e.getMessage())), e);
        }
    }
}
