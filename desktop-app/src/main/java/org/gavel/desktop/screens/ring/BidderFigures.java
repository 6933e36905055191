package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.screens.ring.BidderLayer.Figure;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** Chooses the figures beside the ring. */
final class BidderFigures {
    private BidderFigures() {}

    /** A story shows its own clients. Otherwise these are the bidders and the web nodes that the auctioneer reports. */
    static List<Figure> of(ClusterView view, String auctionId) {
        ElectionScene scene = view.elections().scene();
        AuctionBidders reported = AuctionBidders.of(view, auctionId);
        if (!scene.exchange().clients().isEmpty()) {
            return scene.exchange().clients().entrySet().stream()
                    .map(client -> reported.rows().stream()
                            .filter(row -> row.uid().equals(client.getKey()))
                            .map(row -> new Figure(row.uid(), name(row), scene.note(row.uid())))
                            .findFirst()
                            .orElse(new Figure(client.getKey(), client.getValue(), scene.note(client.getKey()))))
                    .toList();
        }
        if (scene.isShown()) {
            // An election needs the room, and nobody reports the bidders while there is no auctioneer.
            return List.of();
        }
        Stream<Figure> crowd = reported.crowd() == 0
                ? Stream.empty()
                : Stream.of(new Figure(Uid.NOBODY, Plurals.count(reported.crowd(), "more client"), ""));
        return Stream.concat(
                        reported.rows().stream()
                                .filter(row -> row.part() == DeliveryReport.Part.BIDDER || row.phones() > 0)
                                .map(row -> new Figure(row.uid(), name(row), note(row))),
                        crowd)
                .toList();
    }

    private static String name(AuctionBidders.Row row) {
        return row.phones() > 0
                ? Plurals.count(row.phones(), "phone")
                : PlainText.line(row.name()) + (row.isOwn() ? " (you)" : "");
    }

    private static String note(AuctionBidders.Row row) {
        if (!row.heldBack().isEmpty()) {
            return "holds " + row.heldBack().get(0) + " back";
        }
        if (row.phones() > 0) {
            return "through a web node";
        }
        return row.acknowledged() == 0 ? "" : "has " + row.acknowledged();
    }
}
