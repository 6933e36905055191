package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** Tells a clerk what removing a guest's bids, or undoing the last one, would do. */
public final class RemovalSentences {
    /** More would not fit below the line in which a clerk types. */
    private static final int SUMMARY_LOTS_MAX = 3;

    /** The doubt about every removal. */
    public static final String FINAL = "A removal cannot be undone.";

    private RemovalSentences() {}

    public static String question(int paddle) {
        return "Remove all bids of paddle " + paddle + " from the lots that are not sold?";
    }

    /** Returns true for an undo that takes back a guest's bid or maximum, and not a purchase or the hammer. */
    public static boolean isUndoOfBid(SaleWord command, SaleInfo sale) {
        LotInfo lot = command.action() == SaleAction.UNDO && command.paddle() != 0 ? sale.lot(command.lot()) : null;
        return lot != null && !lot.hasFixedPrice() && !lot.isSold();
    }

    public static String undoQuestion(SaleWord undo) {
        return "Take back the last bid or maximum of paddle " + undo.paddle() + " on lot " + undo.lot() + "?";
    }

    /** Describes the preview of an undo. */
    public static String undoSummary(RemovalPreview preview, LongFunction<String> money) {
        return preview.changes().isEmpty()
                ? "This paddle has no bid or maximum on this lot that can be taken back."
                : summary(preview, money);
    }

    /** Returns a line for each lot that changes, and one for the closed lots. */
    public static List<String> preview(RemovalPreview preview) {
        List<String> lines = new ArrayList<>();
        for (RemovalPreview.Change change : preview.changes()) {
            lines.add(describe(change, Money::format));
        }
        if (!preview.closedLots().isEmpty()) {
            lines.add("These lots stay as they are until you change them with 'correct': "
                    + String.join(", ", preview.closedLots()) + ".");
        }
        return lines.stream().map(PlainText::line).toList();
    }

    /** Returns true if the {@link #summary} leaves something out that the {@link #preview} has. */
    public static boolean exceedsSummary(RemovalPreview preview) {
        return preview.changes().size() > SUMMARY_LOTS_MAX
                || !preview.closedLots().isEmpty();
    }

    /** Returns one short paragraph, which describes the first lots and counts the others. */
    public static String summary(RemovalPreview preview, LongFunction<String> money) {
        if (preview.changes().isEmpty()) {
            return "This paddle has no bids on lots that can still be sold.";
        }
        int lots = preview.changes().size();
        String first = preview.changes().stream()
                .limit(SUMMARY_LOTS_MAX)
                .map(change -> PlainText.line(describe(change, money)))
                .collect(Collectors.joining(" "));
        return lots > SUMMARY_LOTS_MAX ? first + " In all, " + lots + " lots change." : first;
    }

    private static String describe(RemovalPreview.Change change, LongFunction<String> money) {
        if (change.bids() == 0 && Objects.equals(change.before(), change.after())) {
            return "Lot " + change.lot() + " stays at " + highBid(change.after(), money) + ".";
        }
        return "Lot " + change.lot() + " loses " + Plurals.count(change.bids(), "bid") + ", and goes from "
                + highBid(change.before(), money) + " to " + highBid(change.after(), money) + ".";
    }

    private static String highBid(PlacedBid bid, LongFunction<String> money) {
        return bid == null
                ? "no bid"
                : money.apply(bid.amountCents()) + " by "
                        + new Person(Uid.parseHex(bid.bidder()), bid.name(), bid.paddle()).label();
    }
}
