package org.gavel.desktop.model;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.feed.OwnClient;
import org.gavel.protocol.client.session.HeldBack;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * The clients to which an auctioneer multicasts its log, as it has last reported them.
 *
 * @param auctioneer the node that has reported them, or NOBODY if none has
 * @param rows at most {@link DeliveryReport#CLIENTS_MAX} clients, one for each bidder, in the order in which they
 *     attached
 * @param crowd the number of further clients
 */
public record AuctionBidders(Uid auctioneer, List<Row> rows, int crowd) {
    public static final AuctionBidders NONE = new AuctionBidders(Uid.NOBODY, List.of(), 0);

    /**
     * One client.
     *
     * @param uid the peer in the auctioneer's trace events
     * @param isOwn whether it belongs to this app's user
     * @param phones the number of guests who have bid through it, if it is a web node
     * @param acknowledged the index up to which it has acknowledged the log, or 0 while that is unknown
     * @param resends how often entries were sent to it again
     * @param resent the last of those entries
     * @param heldBack the entries that wait behind a gap now; only this app's own client has any
     * @param arrivedEarly the last entries that have waited behind a gap, or still do
     * @param bidder the lasting ID of its user, which is the subject of those events
     */
    public record Row(
            Uid uid,
            String name,
            boolean isOwn,
            int phones,
            long acknowledged,
            DeliveryReport.Part part,
            long resends,
            List<Long> resent,
            List<Long> heldBack,
            List<Long> arrivedEarly,
            Uid bidder) {
        Row upTo(long index) {
            return new Row(
                    uid,
                    name,
                    isOwn,
                    phones,
                    Math.min(acknowledged, index),
                    part,
                    resends,
                    resent,
                    heldBack,
                    arrivedEarly,
                    bidder);
        }
    }

    public AuctionBidders {
        rows = List.copyOf(rows);
    }

    /** Returns {@link #NONE} while the auction has no auctioneer, and in a recording from before version 0.11. */
    public static AuctionBidders of(ClusterView view, String auctionId) {
        return view.group(auctionId)
                .flatMap(group -> view.node(group.active()))
                .flatMap(node ->
                        of(node.uid(), node.statusIn(auctionId), view.market().own()))
                .orElse(NONE)
                .before(view.elections().scene().exchange().entryOnItsWay());
    }

    /** Takes back the acknowledgements from this entry on, for a step of a story. With 0, it changes nothing. */
    private AuctionBidders before(long entry) {
        return entry == 0
                ? this
                : new AuctionBidders(
                        auctioneer,
                        rows.stream().map(row -> row.upTo(entry - 1)).toList(),
                        crowd);
    }

    /**
     * Returns whether the report proves that no client of this bidder is attached. Watchers are the first to lose their
     * rows.
     */
    public boolean isAbsent(Uid bidder) {
        boolean listsAllBidders =
                crowd == 0 || rows.stream().anyMatch(row -> row.part() == DeliveryReport.Part.WATCHER);
        return !auctioneer.isNobody()
                && listsAllBidders
                && rows.stream().noneMatch(row -> row.bidder().equals(bidder));
    }

    private static Optional<AuctionBidders> of(Uid auctioneer, NodeStatus status, OwnClient own) {
        long group = NodeReport.auctionGroup(status);
        return Optional.ofNullable(status.details())
                .map(NodeStatus.Details::auctionLog)
                .map(NodeStatus.LogReport::deliveries)
                .map(reported -> new AuctionBidders(
                        auctioneer,
                        newestOfEachBidder(reported.clients()).stream()
                                .map(client -> row(client, group, own))
                                .toList(),
                        reported.crowd()));
    }

    /** An app has a second client once its user has given a name, and bids through that one. */
    private static Collection<DeliveryReport.Client> newestOfEachBidder(List<DeliveryReport.Client> clients) {
        Map<Uid, DeliveryReport.Client> byBidder = new LinkedHashMap<>();
        clients.forEach(client -> byBidder.put(client.bidder(), client));
        return byBidder.values();
    }

    private static Row row(DeliveryReport.Client client, long group, OwnClient own) {
        List<HeldBack> early = own.heldBack().stream()
                .filter(entry -> entry.client().equals(client.uid()) && entry.group() == group)
                .toList();
        return new Row(
                client.uid(),
                client.name(),
                client.bidder().equals(own.bidder()),
                client.phones(),
                client.acknowledged(),
                client.part(),
                client.resends(),
                client.resent(),
                // An entry that waited on a link that has closed since arrives again over the next one.
                early.stream()
                        .filter(entry -> entry.isWaiting() && entry.index() > client.acknowledged())
                        .map(HeldBack::index)
                        .sorted()
                        .toList(),
                early.stream().map(HeldBack::index).sorted().toList(),
                client.bidder());
    }
}
