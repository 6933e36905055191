package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;
import org.gavel.protocol.text.Plurals;

/**
 * What one node believes by its own report, beside what the leaders that have a quorum report.
 *
 * @param source says how old the report is
 * @param differs whether the majority's column is shown
 */
record NodeBeliefs(String name, String source, List<Line> lines, boolean differs) {
    private static final int NAMES_MAX = 2;
    private static final String NONE = "none";

    /** @param majority empty if no leader with a quorum is known */
    record Line(String topic, String own, String majority) {
        boolean differs() {
            return !majority.isEmpty() && !own.equals(majority);
        }
    }

    /** The node's report of a group, and that of the group's leader. */
    private record Reports(NodeStatus own, Optional<NodeStatus> leading) {
        static Reports of(NodeStatus own, Optional<GroupAccount> group, ClusterView view) {
            return new Reports(
                    own,
                    group.filter(account -> account.state() == GroupState.SERVING)
                            .flatMap(account ->
                                    view.node(account.leader()).map(leader -> leader.statusIn(account.auctionId()))));
        }

        Line line(String topic, Function<NodeStatus, String> value) {
            return new Line(topic, value.apply(own), leading.map(value).orElse(""));
        }
    }

    /** @param auctionId the auction to describe if the node serves several */
    static NodeBeliefs of(NodeView node, ClusterView view, String auctionId) {
        NodeStatus own = node.statusIn(auctionId);
        Reports ring = Reports.of(own, Optional.of(view.accounts().ring()), view);
        Reports auction = Reports.of(own, view.accounts().auction(own.auctionId()), view);
        List<Line> lines = new ArrayList<>();
        if (own.auction() != null) {
            lines.add(auction.line("Auctioneer", status -> leader(StatusReports.ofAuction(status), view)));
            lines.add(auction.line(
                    "Epoch",
                    status -> status.auction() == null
                            ? ""
                            : epoch(status.auction().epoch())));
        }
        int afterAuction = lines.size();
        lines.add(ring.line("Manager", status -> leader(StatusReports.ofRing(status), view)));
        if (own.auction() == null) {
            lines.add(ring.line("Epoch", status -> epoch(status.epoch())));
        }
        lines.add(ring.line("Ring", NodeBeliefs::ringSize));
        // The other lines differ in a healthy cluster too, because the nodes report at different times.
        boolean differs = lines.stream().anyMatch(Line::differs);
        MoneyFormat money = MoneyFormat.of(view, own.auctionId());
        lines.add(
                afterAuction,
                auction.line(
                        "Last bid",
                        status -> status.auction() == null
                                ? ""
                                : ReportedLog.of(status.auction())
                                        .lastBid()
                                        .map(bid -> bid.cents() == null ? "not shown" : money.format(bid.cents()))
                                        .orElse(NONE)));
        lines.add(ring.line("Cannot reach", status -> unreachable(status, view)));
        lines.removeIf(line -> line.own().isEmpty());
        return new NodeBeliefs(
                node.name(),
                (view.responds(node) ? "From its own report, " : "From its last report, ")
                        + NodeWords.time(node.seenMsAgo()) + " ago",
                lines,
                differs);
    }

    private static String leader(Optional<GroupReport> report, ClusterView view) {
        return report.map(GroupReport::leader)
                .filter(leader -> !leader.isNobody())
                .map(view::nameOf)
                .orElse(NONE);
    }

    /** A node that has not followed a leader yet reports 0. */
    private static String epoch(long number) {
        return number == 0 ? NONE : Long.toString(number);
    }

    private static String ringSize(NodeStatus status) {
        if (status.view().isEmpty()) {
            return NONE;
        }
        return status.details() == null || status.details().ringSize() == 0
                ? ""
                : Plurals.count(status.details().ringSize(), "node");
    }

    private static String unreachable(NodeStatus status, ClusterView view) {
        Stream<String> down = Stream.concat(
                        StatusReports.ofRing(status).stream(), StatusReports.ofAuction(status).stream())
                .flatMap(GroupReport::rows)
                .filter(row -> !row.up())
                .map(Replicas.Row::uid);
        List<String> names = Stream.concat(
                        down, Stream.ofNullable(status.suspicions()).flatMap(List::stream))
                .distinct()
                .map(uid -> view.nameOf(Uid.parseHex(uid)))
                .sorted()
                .toList();
        return names.isEmpty() ? NONE : names.size() > NAMES_MAX ? names.size() + " nodes" : String.join(", ", names);
    }
}
