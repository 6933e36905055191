package org.gavel.node.event;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.server.recovery.Difference;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PlaceholderName;

/** Rebuilds the texts by whose hashes releases up to 0.6 remembered a missing bid that the user had dealt with. */
final class EarlierBidKeys {
    private EarlierBidKeys() {}

    /**
     * Returns each text that may stand for the command. A maximum that was used up was listed as a bid.
     *
     * @param all all missing commands, because a guest's purchases of one lot were listed as their sum
     */
    static Stream<String> texts(Difference.Command command, List<Difference.Command> all) {
        long cents = command.line().amountCents();
        return switch (command.line().kind()) {
            case BID -> underEachName(command, "BID", cents);
            case MAXIMUM ->
                Stream.concat(underEachName(command, "MAXIMUM", cents), underEachName(command, "BID", cents));
            case PURCHASE -> underEachName(command, "PURCHASE", boughtCents(command, all));
            default -> Stream.empty();
        };
    }

    private static long boughtCents(Difference.Command purchase, List<Difference.Command> all) {
        return all.stream()
                .filter(one -> one.auctionId().equals(purchase.auctionId())
                        && one.lots().equals(purchase.lots()))
                .map(Difference.Command::line)
                .filter(line -> line.kind() == HistoryLine.Kind.PURCHASE && !line.struck())
                .filter(line ->
                        line.bidder().id().equals(purchase.line().bidder().id()))
                .mapToLong(line -> line.amountCents() * line.count())
                .sum();
    }

    /** A paddle in the room was listed without the name that only the guest list has. */
    private static Stream<String> underEachName(Difference.Command command, String kind, long cents) {
        HistoryLine.Person bidder = command.line().bidder();
        Stream<String> names = Participant.isInTheRoom(bidder.id())
                ? Stream.of(bidder.name(), PlaceholderName.of(bidder.paddle()), "")
                : Stream.of(bidder.name());
        String currency =
                command.item().sale() == null ? "" : command.item().sale().currency();
        return names.map(name -> "Bid[auctionId=" + command.auctionId() + ", title="
                + command.item().title()
                + ", lot=" + command.line().lot() + ", bidder=" + name + ", kind=" + kind + ", cents=" + cents
                + ", currency=" + currency + "]");
    }
}
