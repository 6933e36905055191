package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.gavel.protocol.text.Plurals;

/** Words the lines of a history in English, for the staff's screens, the terminal and exports. */
public final class HistoryWords {

    private HistoryWords() {}

    /** Says what has happened, without the bidder and the amount. */
    public static String what(HistoryLine line) {
        return switch (line.kind()) {
            case BID -> "bid";
            case MAXIMUM -> "maximum set";
            case MAXIMUM_ENDED -> "maximum ended";
            case PURCHASE -> "bought " + line.count();
            case REFUSED_BID -> "bid refused";
            case REFUSED_MAXIMUM -> "maximum refused";
            case UNDO -> "undo";
            case REMOVAL -> Plurals.count(line.count(), "bid") + " removed";
            case WITHDRAWN -> "withdrawn";
            case RESTORED -> "restored";
            case REOFFERED -> "offered again";
            case CLOSED -> "bidding closed";
            case SOLD -> "sold";
            case PASSED -> "not sold";
            case CORRECTED -> "sale corrected";
            case VOIDED -> "sale voided";
            case ENDED -> "ended early";
            case COMMAND -> command(line.reason().code());
        };
    }

    private static String command(String word) {
        return switch (SaleAction.of(word)) {
            case LOTS -> "lots listed";
            case BEGIN -> "sale begun";
            case NEXT -> "next lot opened";
            case CALL -> "lot called";
            case MOVE_END -> "end moved";
            case CLOSES -> "closing time set";
            case PAUSE -> "sale paused";
            case RESUME -> "sale resumed";
            case PADDLE -> "paddle named";
            case TITLE -> "title changed";
            case CURRENCY -> "currency changed";
            case END -> "sale ended";
            case ADMIT -> "clerk admitted";
            case CLOSE_DESK -> "desk closed";
            case OPEN_DESK -> "desk opened";
            case EDIT -> "lot edited";
            case REMOVE -> "lot removed";
            default -> "command '" + word + "'";
        };
    }

    /** Says how a line came, or returns an empty string if that is unknown. */
    public static String how(HistoryLine line) {
        return switch (line.source()) {
            case CLIENT ->
                line.author().id().isNobody()
                        ? "app or terminal"
                        : line.author().label();
            case PHONE -> "phone";
            case CLERK -> ("clerk " + line.author().name()).strip();
            case MAXIMUM -> "maximum";
            case CLOCK -> "automatic";
            case UNKNOWN -> "";
        };
    }

    /**
     * Returns the reason of a refusal, a clerk's remark, a command's details, why there is no amount, or an empty
     * string.
     */
    public static String why(HistoryLine line, LongFunction<String> money) {
        return switch (line.kind()) {
            case COMMAND -> line.reason().text();
            case MAXIMUM -> "the amount is secret";
            default -> line.reason().sentence(money);
        };
    }

    /** Returns a sentence for each way in which the history is incomplete. */
    public static List<String> gaps(HistoryPage page) {
        List<String> gaps = new ArrayList<>();
        if (page.unrecorded() > 0) {
            gaps.add(counted(page.unrecorded(), "earlier bid") + " not recorded.");
        }
        if (page.dropped() > 0) {
            gaps.add(counted(page.dropped(), "old line") + " dropped because the history was full.");
        }
        if (page.status() == HistoryPage.Status.PROVISIONAL) {
            gaps.add("The auctioneer does not answer, so the latest bids may be missing.");
        }
        if (page.status() == HistoryPage.Status.UNCONFIRMED) {
            gaps.add("The cluster has no quorum, so the latest corrections may be missing.");
        }
        return gaps;
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? " was" : "s were");
    }
}
