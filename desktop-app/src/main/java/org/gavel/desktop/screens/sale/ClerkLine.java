package org.gavel.desktop.screens.sale;

import org.gavel.desktop.model.MoneyFormat;
import org.gavel.protocol.auction.SaleWord;

/**
 * Parses the line that a clerk types.
 *
 * <pre>
 * 17                    paddle 17 bids the asking price
 * 17 130                paddle 17 bids 130
 * 17 Anna Berger        names paddle 17
 * #12a                  opens lot 12a next
 * #12a 17 130           records a paper bid in a silent sale, where all lots are open
 * #12a withdraw broken  withdraws the lot, with a reason
 * #12a undo             undoes the lot's highest bid
 * </pre>
 */
final class ClerkLine {
    private static final String HELP =
            "17: paddle 17 bids the asking price · 17 130: bids 130 · 17 Anna: names the paddle · #12: opens lot 12 · #12 withdraw broken";
    private static final String SILENT_HELP =
            "#12 17 130: paddle 17 bids 130 on lot 12 · 17 Anna: names the paddle · #12 undo · #12 withdraw broken";

    private ClerkLine() {}

    /** Returns one line of help on what can be typed. */
    static String help(SaleModel sale) {
        return isSilent(sale) ? SILENT_HELP : HELP;
    }

    private static boolean isSilent(SaleModel sale) {
        return sale.info().way().equals("silent");
    }

    /**
     * @param askingCents the asking price that the clerk saw, or -1 if no lot is open
     * @throws IllegalArgumentException with a message for the clerk if the line is invalid
     */
    static SaleWord read(String typed, SaleModel sale, long askingCents) {
        String text = typed.strip();
        if (text.startsWith("#")) {
            String[] parts = text.substring(1).strip().split("\\s+", 2);
            return ofLot(known(sale, parts[0]), parts.length > 1 ? parts[1].strip() : "", sale);
        }
        if (isSilent(sale) && text.matches("\\d+(\\s+\\d.*)?")) {
            throw new IllegalArgumentException("All lots are open. Start with the lot number, for example #12 " + text);
        }
        return bid(text, sale.info().front() == null ? "" : sale.info().front(), askingCents, sale.money());
    }

    private static SaleWord ofLot(LotRow lot, String what, SaleModel sale) {
        boolean silent = isSilent(sale);
        String[] words = what.split("\\s+", 2);
        String rest = words.length > 1 ? words[1] : "";
        if (words[0].equalsIgnoreCase("withdraw")) {
            return SaleWord.withdraw(lot.number(), rest);
        }
        if (words[0].equalsIgnoreCase("undo")) {
            return SaleWord.undo(lot.number(), rest);
        }
        if (!silent && what.isEmpty()) {
            return SaleWord.next(lot.number());
        }
        if (what.isEmpty()) {
            throw new IllegalArgumentException(
                    "Add the paddle and the amount, for example #" + lot.number() + " 17 130");
        }
        return bid(what, lot.number(), lot.lot().isOpen() ? lot.lot().minimumCents() : -1, sale.money());
    }

    private static LotRow known(SaleModel sale, String number) {
        LotRow row = sale.row(number);
        if (row == null) {
            throw new IllegalArgumentException("There is no lot '" + number + "' in this sale.");
        }
        return row;
    }

    private static SaleWord bid(String text, String lot, long askingCents, MoneyFormat money) {
        String[] parts = text.split("\\s+", 2);
        int paddle = paddle(parts[0]);
        if (parts.length > 1 && !Character.isDigit(parts[1].charAt(0))) {
            return SaleWord.paddle(paddle, parts[1].strip());
        }
        if (askingCents < 0) {
            throw new IllegalArgumentException("No lot is open. Press N for the next lot.");
        }
        return SaleWord.bid(lot, parts.length > 1 ? money.parse(parts[1]) : askingCents, paddle);
    }

    private static int paddle(String digits) {
        if (!digits.matches("\\d{1,4}") || Integer.parseInt(digits) < 1) {
            throw new IllegalArgumentException(
                    "'" + digits + "' is not a paddle number. Use 1 to " + SaleWord.PADDLE_MAX + ".");
        }
        return Integer.parseInt(digits);
    }
}
