package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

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
            case REMOVAL -> line.count() + (line.count() == 1 ? " bid removed" : " bids removed");
            case WITHDRAWN -> "withdrawn";
            case RESTORED -> "restored";
            case REOFFERED -> "offered again";
            case CLOSED -> "bidding closed";
            case SOLD -> "sold";
            case PASSED -> "not sold";
            case ENDED -> "ended early";
            case COMMAND -> "command '" + line.reason().code() + "'";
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
            case CLERK -> "clerk " + line.author().name();
            case MAXIMUM -> "maximum";
            case CLOCK -> "automatic";
            case UNKNOWN -> "";
        };
    }

    /** Returns the reason of a refusal, a clerk's remark or a command's details, or an empty string. */
    public static String why(HistoryLine line, LongFunction<String> money) {
        return line.kind() == HistoryLine.Kind.COMMAND
                ? line.reason().text()
                : line.reason().sentence(money);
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
        return gaps;
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? " was" : "s were");
    }
}
