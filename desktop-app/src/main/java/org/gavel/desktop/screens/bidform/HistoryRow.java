package org.gavel.desktop.screens.bidform;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.text.PlainText;

/**
 * One line of a history in words. A text is empty if it does not apply or is unknown.
 *
 * @param bidder a name, or "You"
 * @param time the time of day
 * @param why the reason of a refusal, or a clerk's remark
 * @param highest whether this is the high bid of its lot
 */
public record HistoryRow(HistoryLine line, String bidder, String amount, String time, String why, boolean highest) {
    /** The bidder of the user's own bids. */
    public static final String YOU = "You";

    /** Returns the place in the auction's order. */
    public String number() {
        return line.seq() == 0 ? "" : Long.toString(line.seq());
    }

    public String what() {
        String what = highest ? "high bid" : HistoryWords.what(line);
        return Character.toUpperCase(what.charAt(0)) + what.substring(1) + (line.struck() ? ", struck out" : "");
    }

    public String how() {
        return PlainText.line(HistoryWords.how(line));
    }

    /** Returns the bidder, or what has happened if the line has none. */
    String heading() {
        return !bidder.isEmpty() ? bidder : line.kind() == HistoryLine.Kind.ENDED ? what() + " by " + how() : what();
    }

    /** Returns a text such as "No. 12 · 17:51:03 · phone". */
    String details() {
        return Stream.of(
                        number().isEmpty() ? "" : "No. " + number(),
                        time,
                        line.kind() == HistoryLine.Kind.ENDED ? "" : how(),
                        why)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }
}
