package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Money;
import org.gavel.protocol.text.PlainText;

/** Tells a clerk what removing a guest's bids would do. */
public final class RemovalSentences {
    private RemovalSentences() {}

    public static String question(int paddle) {
        return "A removal cannot be undone. Remove all bids of paddle " + paddle + " from the running lots?";
    }

    /** Returns a line for each lot that changes, and one for the closed lots. */
    public static List<String> preview(RemovalPreview preview) {
        List<String> lines = new ArrayList<>();
        for (RemovalPreview.Change change : preview.changes()) {
            lines.add("Lot " + change.lot() + " loses " + change.bids() + (change.bids() == 1 ? " bid" : " bids")
                    + ", and goes from " + highBid(change.before()) + " to " + highBid(change.after()) + ".");
        }
        if (!preview.closedLots().isEmpty()) {
            lines.add("These lots stay as they are until you change them with 'correct': "
                    + String.join(", ", preview.closedLots()) + ".");
        }
        return lines.stream().map(PlainText::line).toList();
    }

    private static String highBid(PlacedBid bid) {
        return bid == null
                ? "no bid"
                : Money.format(bid.amountCents()) + " by "
                        + new Person(Uid.parseHex(bid.bidder()), bid.name(), bid.paddle()).label();
    }
}
