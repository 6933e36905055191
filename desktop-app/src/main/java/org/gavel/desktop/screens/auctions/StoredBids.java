package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.desktop.model.preferences.StoredLines;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.desktop.screens.sale.BidLine;
import org.gavel.desktop.screens.sale.BidLog;
import org.gavel.protocol.auction.Reason;

/**
 * Encodes the user's own bids for the preferences. The nodes tell a client that connects late only how an auction
 * stands, so without this a restarted app would show none of them.
 */
final class StoredBids {
    /** Together with {@link BidLog#OWN_MAX}, this keeps the preferences below 100 kB. */
    private static final StoredLines LINES = new StoredLines(20);

    private static final Pattern BID = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (.*)");

    private StoredBids() {}

    /** Returns the key of a bidder's bids in an auction. A restarted cluster may reuse an ID, but not a group. */
    static String key(String bidder, String auctionId, long group) {
        return bidder + "/" + auctionId + "/" + group;
    }

    /** Returns the bids that are stored under a key. Damaged entries are skipped. */
    static List<BidLine> of(String stored, String key, String myName) {
        return LINES.of(stored, key).stream()
                .map(BID::matcher)
                .filter(Matcher::matches)
                .map(bid -> new BidLine(
                        Long.parseLong(bid.group(1)),
                        Long.parseLong(bid.group(2)),
                        Long.parseLong(bid.group(3)),
                        "",
                        myName,
                        true,
                        Long.parseLong(bid.group(4)),
                        true,
                        Reason.NONE,
                        bid.group(5),
                        BidOrigin.DIRECT))
                .toList();
    }

    /** Returns the stored text with the bids under this key replaced. */
    static String with(String stored, String key, List<BidLine> oldestFirst) {
        List<String> bids = oldestFirst.stream()
                .skip(Math.max(0, oldestFirst.size() - BidLog.OWN_MAX))
                .map(bid -> bid.seq() + " " + bid.timeMs() + " " + bid.heardMs() + " " + bid.amountCents() + " "
                        + bid.lot())
                .toList();
        return LINES.with(stored, key, bids);
    }
}
