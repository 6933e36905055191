package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;

/**
 * Names the bidders of a sale for the user.
 *
 * @param me the user's bidder ID
 * @param info the sale, or null while it is unknown
 * @param guests the names of the event's guests by paddle
 */
public record BidderNames(String me, SaleInfo info, Map<Integer, String> guests) {
    /** Returns the name that a paddle has in this sale, or else in the event, or an empty string. */
    public String of(int paddle) {
        BidderInfo holder = paddle(paddle);
        return PlainText.line(
                holder == null || holder.name().isBlank() ? guests.getOrDefault(paddle, "") : holder.name());
    }

    /** Returns the bidder with this paddle, or null. */
    private BidderInfo paddle(int number) {
        return info.bidders().stream()
                .filter(one -> one.paddle() == number)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a bidder's name. In a single auction, which has no paddles, a shared name is followed by the start of the
     * ID.
     */
    String distinct(String id, String name) {
        boolean isShared = info != null
                && info.bidders().stream()
                        .anyMatch(other ->
                                other.paddle() == 0 && !other.uid().equals(id) && Names.isSame(other.name(), name));
        return PlainText.line(name) + (isShared ? " (" + Uid.parseHex(id).shortForm() + ")" : "");
    }

    /** Returns the names of these bidders in alphabetical order, with "you" for the user. */
    public List<String> all(Predicate<BidderInfo> wanted) {
        return info.bidders().stream()
                .filter(wanted)
                .map(one -> me.equals(one.uid()) ? "you" : distinct(one.uid(), one.name()))
                .sorted()
                .toList();
    }

    /** Returns the high bidder's name, or "paddle 17" for a bidder without a name. */
    public String highBidder(LotInfo lot) {
        if (lot.highBidder().isNobody() || me.equals(lot.highBidder().id())) {
            return lot.highBidder().isNobody() ? "" : "you";
        }
        boolean named =
                lot.highBidder().name() != null && !lot.highBidder().name().isBlank();
        String name = named
                ? distinct(lot.highBidder().id(), lot.highBidder().name())
                : PlainText.line(guests.getOrDefault(lot.highBidder().paddle(), ""));
        return name.isEmpty() ? "paddle " + lot.highBidder().paddle() : name;
    }

    /**
     * Returns the high bidder's name and paddle, as the clerk calls them out. A bidder in the room may have only a
     * paddle.
     */
    public String highBidderWithPaddle(LotInfo lot) {
        String leader = highBidder(lot);
        String paddle = "paddle " + lot.highBidder().paddle();
        return leader.equals(paddle) ? leader : leader + " · " + paddle;
    }
}
