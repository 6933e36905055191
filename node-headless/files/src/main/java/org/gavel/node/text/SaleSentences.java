package org.gavel.node.text;

import java.util.Map;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;

/**
 * Words what happened in a sale, for the terminal and the app. A sentence starts in lower case and has no full stop. It
 * quotes users' text as it is, so the front end has to make it safe to show.
 *
 * @param money writes an amount that is given in cents
 * @param guests the names by paddle, for bidders who have none in the sale
 */
public record SaleSentences(LongFunction<String> money, Map<Integer, String> guests) {
    /** Says why a sale of many lots rejected a command. Its code for having ended is worded for a single item. */
    public static String rejection(Reason reason, LongFunction<String> money) {
        return reason.code().equals(ReasonCode.CLOSED_UNSOLD.code())
                ? "this sale has ended, and takes no more bids or commands"
                : reason.sentence(money);
    }

    /**
     * Describes an accepted outcome. Returns an empty string if it is no step of a sale, or a bid, which each front end
     * shows in its own form.
     */
    public String describe(ReportedOutcome outcome) {
        return describe(outcome.action(), outcome);
    }

    private String describe(SaleAction action, ReportedOutcome outcome) {
        String lot = "lot " + outcome.lot();
        String lots = outcome.lot().isEmpty() ? "all open lots" : lot;
        return switch (action) {
            case BID, MAXIMUM, UNKNOWN -> "";
            case BUY_NOW ->
                outcome.purchased() == 0
                        ? ""
                        : outcome.name() + " buys " + outcome.purchased() + " of " + lot + " for "
                                + money.apply(outcome.purchased() * outcome.priceCents());
            case LOTS, EDIT, REMOVE -> "the list of lots has changed";
            case BEGIN, NEXT ->
                outcome.lot().isEmpty()
                        ? "the sale begins"
                        : lot + " is open, from " + money.apply(outcome.minimumCents());
            case CALL -> lot + ": " + outcome.reason();
            case SOLD, ACCEPT ->
                outcome.bids() == 0
                        ? lot + " is closed, and its purchases stand"
                        : lot + " is sold to " + leader(outcome) + " for " + money.apply(outcome.priceCents());
            case PASSED -> lot + " is passed, not sold";
            case UNDO -> lot + ": " + undone(outcome) + because(outcome) + standing(outcome);
            case CLOSE_LOTS -> "bidding on " + lots + " is closed";
            case MOVE_END -> "the end of " + lots + " has moved";
            case CLOSES -> "the closing time has changed";
            case TITLE -> "the sale is now called " + outcome.reason();
            case CURRENCY ->
                outcome.reason() == null ? "the sale now shows no currency" : "the currency is now " + outcome.reason();
            case PAUSE -> "the sale is paused, and its clocks are stopped";
            case RESUME -> "the sale resumes";
            case PADDLE -> "a paddle was assigned to " + outcome.name();
            case WITHDRAW -> lot + " is withdrawn" + because(outcome);
            case REMOVE_BIDS -> "the bids of " + outcome.name() + " were removed" + because(outcome);
            case RESTORE -> lot + " is back in the sale";
            case REOFFER -> lot + " is offered again, without its bids" + because(outcome);
            case END -> "the sale has ended";
            case CLERK, ADMIT -> isNamed(outcome) ? outcome.name() + " is a clerk now" : "the sale has a new clerk";
            case CLOSE_DESK -> "the desk is closed; only the organiser and admitted clerks can run the sale";
            case OPEN_DESK -> "the desk is open";
        };
    }

    /** A sale knows only the names of its bidders, and gives anybody else's ID in place of a name. */
    private static boolean isNamed(ReportedOutcome outcome) {
        return outcome.by().isEmpty()
                || !outcome.name().equals(Uid.parseHex(outcome.by()).shortForm());
    }

    /** Describes an accepted outcome to the clerk who sent the command, which says more than the outcome does. */
    public String answer(SaleWord command, ReportedOutcome outcome) {
        if (command.action() == SaleAction.PADDLE) {
            return "Paddle " + command.paddle() + " is " + command.text();
        }
        return describe(command.action(), outcome);
    }

    /** Says what an undo took back. An outcome from before log format 8 does not say what it was. */
    public String undone(ReportedOutcome undo) {
        return "took back "
                + undo.undone()
                        .map(what -> what.withGuestName(guests).describe(money))
                        .orElse("the last action");
    }

    private String standing(ReportedOutcome outcome) {
        return outcome.bids() > 0 ? "; " + leader(outcome) + " is winning at " + money.apply(outcome.priceCents()) : "";
    }

    private String leader(ReportedOutcome outcome) {
        int paddle = outcome.paddle();
        String name = outcome.leaderName().isEmpty() ? guests.getOrDefault(paddle, "") : outcome.leaderName();
        return name.isEmpty() ? "paddle " + paddle : name;
    }

    private static String because(ReportedOutcome outcome) {
        return outcome.reason() == null ? "" : " (" + outcome.reason() + ")";
    }
}
