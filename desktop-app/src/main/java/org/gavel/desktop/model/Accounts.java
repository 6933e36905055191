package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.Accounting;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.Observation;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.text.PlainText;

/** The accounts of all groups: the manager's, and that of each auction that has not ended. */
public record Accounts(GroupAccount ring, List<GroupAccount> auctions) {
    /** Reads the accounts from the nodes' reports. The market adds only titles, and which auctions have ended. */
    public static Accounts of(List<NodeView> nodes, PowerView power, Market market) {
        Map<Served, List<NodeView>> holders = NodeView.perAuction(nodes).stream()
                .filter(node -> !node.status().auctionId().isEmpty() && power.of(node.uid()) != NodePower.ABSENT)
                .collect(Collectors.groupingBy(node -> Served.by(node.status())));
        Observation seen = observe(nodes, power);
        List<GroupAccount> auctions = new ArrayList<>();
        holders.forEach((auction, members) -> {
            Optional<AuctionInfo> info =
                    listed(market).filter(auction::isThatOf).findFirst();
            boolean isOpen = info.map(one -> !one.status().isOver() && one.status() != AuctionStatus.CLOSED)
                    .orElseGet(() ->
                            members.stream().anyMatch(node -> node.health().isLiving()));
            if (isOpen) {
                String title = info.map(AuctionInfo::title).map(PlainText::line).orElse(auction.auctionId());
                auctions.add(Accounting.merge(
                                new Accounting.Group(auction.auctionId(), auction.group(), title),
                                ReportedGroups.of(members.stream().map(NodeView::status), StatusReports::ofAuction),
                                seen)
                        .withLogs(logs(members, NodeStatus::auction)));
            }
        });
        auctions.sort(Comparator.comparing(GroupAccount::auctionId).thenComparing(GroupAccount::state));
        return new Accounts(
                Accounting.merge(
                                Accounting.Group.RING,
                                ReportedGroups.of(nodes.stream().map(NodeView::status), StatusReports::ofRing),
                                seen)
                        .withLogs(logs(nodes, NodeStatus::ringLog)),
                List.copyOf(auctions));
    }

    private static Observation observe(List<NodeView> nodes, PowerView power) {
        List<NodeView> silent = nodes.stream()
                .filter(node -> node.presence(power) == NodePresence.SILENT)
                .toList();
        Map<Uid, Observation.Sighting> sightings = new HashMap<>();
        for (NodeView node : nodes) {
            sightings.put(
                    node.uid(),
                    new Observation.Sighting(
                            node.name(),
                            MachineView.host(node),
                            node.presence(power),
                            node.seenMsAgo(),
                            node.blocked(),
                            silent.stream()
                                    .filter(node::vouchesFor)
                                    .map(NodeView::uid)
                                    .collect(Collectors.toSet())));
        }
        return new Observation(
                nodes.stream().anyMatch(NodeView::isOutOfReach)
                        ? Observation.Observer.CUT_OFF_WATCHER
                        : Observation.Observer.WATCHER,
                sightings);
    }

    private static Map<Uid, NodeStatus.LogStatus> logs(
            List<NodeView> nodes, Function<NodeStatus, NodeStatus.LogStatus> part) {
        Map<Uid, NodeStatus.LogStatus> logs = new HashMap<>();
        nodes.forEach(node -> logs.put(node.uid(), part.apply(node.status())));
        return logs;
    }

    private static Stream<AuctionInfo> listed(Market market) {
        return Stream.concat(
                        Stream.ofNullable(market.status()).map(ClusterStatus::auctions),
                        Stream.ofNullable(market.list()).map(AuctionList::auctions))
                .filter(Objects::nonNull)
                .flatMap(List::stream);
    }

    public Optional<GroupAccount> auction(String auctionId) {
        return auctions.stream()
                .filter(one -> one.auctionId().equals(auctionId))
                .findFirst();
    }

    /** Tells the auctions of two rings apart, which may have the same ID. */
    public Optional<GroupAccount> auction(AuctionInfo info) {
        return auctions.stream()
                .filter(one -> new Served(one.auctionId(), one.group()).isThatOf(info))
                .findFirst();
    }

    /** Returns the account of this auction, or else the manager's. */
    public GroupAccount inFocus(String auctionId) {
        return auction(auctionId).orElse(ring);
    }

    /** Returns the auctions, followed by the manager's group. */
    public Stream<GroupAccount> all() {
        return Stream.concat(auctions.stream(), Stream.of(ring));
    }
}
