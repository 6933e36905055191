package org.gavel.desktop.screens.sale;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.node.text.ClerkInput;
import org.gavel.protocol.auction.SaleWord;

/**
 * Parses the line that a clerk types. A line starts with a digit, # or /, because a first letter is a {@link ClerkKey}.
 * The commands that have a name are those of the terminal, which {@link ClerkInput} reads.
 *
 * <pre>
 * 17                    paddle 17 bids the asking price
 * 17 130                paddle 17 bids 130
 * 17 max 200            enters a maximum for paddle 17, in a timed or silent sale
 * 17 buy                paddle 17 buys at the buy-now price
 * 17 Anna Berger        names paddle 17
 * #12a                  opens lot 12a next
 * #12a 17 130           records a paper bid in a silent sale, where all lots are open
 * #12a withdraw broken  withdraws the lot, with a reason
 * #12a undo             undoes the lot's highest bid
 * #12a extend 5m        is the terminal's "extend 12a 5m"; likewise close, shorten, restore, reoffer and accept
 * /close all            is any command of the terminal
 * </pre>
 */
final class ClerkLine {
    private static final String HELP = "17: paddle 17 bids the asking price · 17 130: bids 130 · 17 Anna: names the"
            + " paddle · #12: opens lot 12 · #12 withdraw, restore, reoffer · /help";
    private static final String SILENT_HELP = "#12 17 130: paddle 17 bids 130 on lot 12 · #12 17 max 200 · #12 17 buy"
            + " · 17 Anna: names the paddle · #12 undo, close, withdraw, restore · /extend all 10m · /help";
    private static final String TIMED_HELP = HELP.replace(" · 17 Anna", " · 17 max 200 · 17 buy · 17 Anna");
    /** Max is also a name, so the word counts as a command only before an amount. */
    private static final Pattern MAXIMUM = Pattern.compile("(?i)max(?:imum)?\\s*(.+)");

    private static final Pattern BUY_NOW = Pattern.compile("(?i)buy(?:[\\s-]*now)?");
    private static final Set<String> LOT_COMMANDS =
            Set.of("undo", "withdraw", "restore", "reoffer", "accept", "close", "extend", "shorten");

    private ClerkLine() {}

    /** Returns one line of help on what can be typed. */
    static String help(SaleModel sale) {
        return isSilent(sale) ? SILENT_HELP : sale.info().takesMaximums() ? TIMED_HELP : HELP;
    }

    /** Returns the prompt of the empty line. */
    static String prompt(SaleModel sale) {
        return isSilent(sale) ? "#Lot, paddle and amount" : "Paddle";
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
        if (text.startsWith("/")) {
            return ClerkInput.read(text.substring(1), sale.info());
        }
        if (text.startsWith("#")) {
            String[] parts = text.substring(1).strip().split("\\s+", 2);
            return ofLot(known(sale, parts[0]), parts.length > 1 ? parts[1].strip() : "", sale);
        }
        String[] parts = text.split("\\s+", 2);
        if (isSilent(sale) && parts[0].matches("\\d+") && (parts.length == 1 || isOffer(parts[1], sale.money()))) {
            throw new IllegalArgumentException("All lots are open. Start with the lot number, for example #12 " + text);
        }
        return bid(text, sale.info().front() == null ? "" : sale.info().front(), askingCents, sale);
    }

    private static SaleWord ofLot(LotRow lot, String what, SaleModel sale) {
        boolean silent = isSilent(sale);
        String[] words = what.split("\\s+", 2);
        String rest = words.length > 1 ? words[1] : "";
        if (LOT_COMMANDS.contains(words[0].toLowerCase(Locale.ROOT))) {
            return ClerkInput.read(words[0] + " " + lot.number() + " " + rest, sale.info());
        }
        if (!silent && what.isEmpty()) {
            return SaleWord.next(lot.number());
        }
        if (what.isEmpty()) {
            throw new IllegalArgumentException(
                    "Add the paddle and the amount, for example #" + lot.number() + " 17 130");
        }
        if (!Character.isDigit(what.charAt(0))) {
            throw new IllegalArgumentException("'" + words[0] + "' is not a command for a lot. Use "
                    + String.join(", ", LOT_COMMANDS.stream().sorted().toList()) + ".");
        }
        return bid(what, lot.number(), lot.lot().isOpen() ? lot.lot().minimumCents() : -1, sale);
    }

    private static LotRow known(SaleModel sale, String number) {
        LotRow row = sale.row(number);
        if (row == null) {
            throw new IllegalArgumentException("There is no lot '" + number + "' in this sale.");
        }
        return row;
    }

    private static SaleWord bid(String text, String lot, long askingCents, SaleModel sale) {
        MoneyFormat money = sale.money();
        String[] parts = text.split("\\s+", 2);
        int paddle = paddle(parts[0]);
        if (parts.length > 1 && !isOffer(parts[1], money)) {
            return SaleWord.paddle(paddle, parts[1].strip());
        }
        if (askingCents < 0) {
            throw new IllegalArgumentException("No lot is open. Press N for the next lot.");
        }
        if (parts.length == 1) {
            return SaleWord.bid(lot, askingCents, paddle);
        }
        if (BUY_NOW.matcher(parts[1]).matches()) {
            return ClerkInput.read("buy " + lot + " " + paddle, sale.info());
        }
        return maximum(parts[1], money)
                .map(amount -> SaleWord.maximum(lot, money.parse(amount), paddle))
                .orElseGet(() -> SaleWord.bid(lot, money.parse(parts[1]), paddle));
    }

    /** Tells what follows a paddle in a bid of any kind from a name. */
    private static boolean isOffer(String text, MoneyFormat money) {
        return isAmount(text, money)
                || maximum(text, money).isPresent()
                || BUY_NOW.matcher(text).matches();
    }

    /** Returns the amount after the word "max". */
    private static Optional<String> maximum(String text, MoneyFormat money) {
        Matcher maximum = MAXIMUM.matcher(text);
        return maximum.matches() && isAmount(maximum.group(1), money)
                ? Optional.of(maximum.group(1))
                : Optional.empty();
    }

    /** Tells an amount, which may follow its currency as in €130 or CHF 130, from a name. */
    private static boolean isAmount(String text, MoneyFormat money) {
        String number = text.startsWith(money.currency())
                ? text.substring(money.currency().length())
                : text;
        return number.matches("[\\p{Sc}\\s.,]*\\d.*");
    }

    private static int paddle(String digits) {
        if (!digits.matches("\\d{1,4}") || Integer.parseInt(digits) < 1) {
            throw new IllegalArgumentException(
                    "'" + digits + "' is not a paddle number. Use 1 to " + SaleWord.PADDLE_MAX + ".");
        }
        return Integer.parseInt(digits);
    }
}
