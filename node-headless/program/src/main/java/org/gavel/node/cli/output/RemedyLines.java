package org.gavel.node.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quorums;
import org.gavel.protocol.client.status.GroupVerdict;
import org.gavel.protocol.client.status.KeptDownNode;
import org.gavel.protocol.text.PlainText;

/** Words what ends a pause, for {@code status}. What loses nothing comes first. */
final class RemedyLines {
    private RemedyLines() {}

    static List<String> ofRing(ClusterStatus status) {
        List<String> lines = new ArrayList<>();
        if (status.notice() != null && !status.quorums().writable()) {
            lines.add(status.quorums().ring().advice());
            lines.add("Running auctions continue if they have their own quorum. "
                    + "No auction or sale can start, and no result is recorded, until the ring has a quorum again.");
        }
        for (KeptDownNode node : status.quorums().keptDown()) {
            lines.add(node.name() + " is kept down for another " + Durations.clock(node.forMs()) + "; 'restart "
                    + node.name() + "' or 'heal' starts it now.");
        }
        if (status.notice() != null && status.nodes().stream().anyMatch(NodeInfo::isMissing)) {
            lines.add("If the missing nodes never come back, 'forget NODE' for each of them lets the others continue;"
                    + " all stay listed until enough are forgotten. It shows what may be lost and asks first.");
        }
        return plain(lines.stream());
    }

    /** @param readerId the reader's ID as a bidder, or an empty string */
    static List<String> ofAuction(AuctionInfo auction, Quorums quorums, String readerId) {
        if (!auction.standsStill()) {
            return plain(Stream.of(auction.auctionId() + ": " + auction.notice()));
        }
        GroupVerdict verdict = quorums.group(auction.auctionId());
        String unconfirmed = auction.unconfirmedSentence(readerId);
        if (verdict.damaged()) {
            return plain(Stream.of(
                    auction.notice(),
                    unconfirmed,
                    verdict.advice(),
                    "'release " + auction.itemId()
                            + "' abandons the auction instead. It shows what may be lost and asks first."));
        }
        String condition = auction.mayRunElsewhere()
                ? "If you have made sure that they are permanently off, "
                : "If they never come back, ";
        if (verdict.advice().isEmpty()) {
            return plain(Stream.of(
                    auction.notice(),
                    unconfirmed,
                    "Reconnect their machines or switch them on, or end an injected fault with 'heal'.",
                    condition + lastResort(auction)));
        }
        return plain(Stream.of(
                auction.notice(),
                unconfirmed,
                verdict.advice(),
                faults(auction, quorums),
                condition + lastResort(auction)));
    }

    private static String faults(AuctionInfo auction, Quorums quorums) {
        return quorums.keptDown().stream()
                .map(KeptDownNode::name)
                .sorted()
                .filter(auction.nodes().copies().missing()::contains)
                .findFirst()
                .map(name -> "'restart " + name + "' starts that node, and 'heal' ends all injected faults.")
                .orElse("If a fault was injected, 'heal' ends it.");
    }

    private static String lastResort(AuctionInfo auction) {
        String release = "'release " + auction.itemId() + "' abandons ";
        return auction.nodes().copies().here() == 0 && !auction.isReported()
                ? release + "the auction. It shows what may be lost and asks first."
                : "'recover " + auction.auctionId() + "' continues the auction from a surviving replica, and " + release
                        + "it. Both show what may be lost and ask first.";
    }

    private static List<String> plain(Stream<String> lines) {
        return lines.filter(line -> !line.isEmpty()).map(PlainText::line).toList();
    }
}
