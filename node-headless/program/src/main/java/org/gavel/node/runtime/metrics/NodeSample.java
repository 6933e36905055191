package org.gavel.node.runtime.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.udp.UdpCounters;
import org.gavel.protocol.link.LinkCounters;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;

/** A sample of a node's state and counters. It must be taken on the node's thread. */
final class NodeSample {
    private final List<MetricSnapshot> metrics = new ArrayList<>();

    private NodeSample() {}

    static List<MetricSnapshot> of(NodeInspection node, UdpCounters datagrams) {
        NodeSample sample = new NodeSample();
        sample.ring(node);
        sample.replicas(node);
        if (node.isManager() && node.ringState().items().external().isUsed()) {
            node.catalogue().status().ifPresent(sample::catalogue);
        }
        sample.network(node.linkCounters(), datagrams);
        return sample.metrics;
    }

    private void ring(NodeInspection node) {
        NodeStatus status = node.status();
        Map<String, Number> roles = new LinkedHashMap<>();
        Stream.of(Duty.values()).forEach(duty -> roles.put(duty.word(), duty == status.role() ? 1 : 0));
        gauge("gavel_node_duty", "1 for this node's current role, 0 for the other roles", "duty", roles);
        gauge(
                "gavel_ring_members",
                "Members of the ring, in this node's view",
                node.isMember() ? node.view().size() : 0);
        gauge("gavel_ring_members_missing", "Members of the ring that are unreachable", node.missingMembers());
        Map<String, Number> stages = new LinkedHashMap<>();
        Stream.of(AuctionStage.values()).forEach(stage -> stages.put(stage.word(), 0));
        if (node.isMember()) {
            for (DirectoryEntry auction : node.ringState().directory().auctions()) {
                stages.merge(auction.stage().word(), 1, (first, next) -> first.intValue() + next.intValue());
            }
        }
        gauge("gavel_auctions", "Auctions known to the ring; the same on every member", "stage", stages);
        gauge(
                "gavel_auction_participants",
                "Clients connected to the auction for which this node is the auctioneer",
                Math.max(0, status.details().participants()));
    }

    private void catalogue(CatalogueStatus status) {
        gauge("gavel_catalogue_up", "1 if the manager can use the catalogue's database", status.isAvailable() ? 1 : 0);
        gauge("gavel_catalogue_results_waiting", "Results not yet written to the database", status.waitingResults());
        gauge("gavel_catalogue_invalid_rows", "Rows of the database that are skipped", status.invalidRowCount());
    }

    private void replicas(NodeInspection node) {
        gauge(
                "gavel_group_paused",
                "1 if this node's ring or auction is paused (no quorum)",
                EventMeter.GROUP,
                Map.of(
                        EventMeter.RING,
                        node.isRingPaused() ? 1 : 0,
                        EventMeter.AUCTION,
                        node.auctions().stream().anyMatch(AuctionGroup::isPaused) ? 1 : 0));
        gauge(
                "gavel_copies_behind",
                "Replicas that are unreachable or lack committed entries, as seen by their leader",
                EventMeter.GROUP,
                Map.of(
                        EventMeter.RING,
                        behind(node.ringGroup()),
                        EventMeter.AUCTION,
                        logs(node).mapToLong(NodeSample::behind).sum()));
        gauge(
                "gavel_copy_lag_entries",
                "Committed entries that the slowest replica lacks, as seen by its leader",
                EventMeter.GROUP,
                Map.of(
                        EventMeter.RING,
                        lag(node.ringGroup()),
                        EventMeter.AUCTION,
                        logs(node).mapToLong(NodeSample::lag).max().orElse(0)));
    }

    private static Stream<ReplicatedGroup> logs(NodeInspection node) {
        return node.auctions().stream().map(AuctionGroup::group);
    }

    private static long behind(ReplicatedGroup group) {
        return replicas(group)
                .filter(replica -> !replica.up() || replica.heldIndex() < group.committedIndex())
                .count();
    }

    private static long lag(ReplicatedGroup group) {
        return replicas(group)
                .mapToLong(replica -> Math.max(0, group.committedIndex() - Math.max(0, replica.heldIndex())))
                .max()
                .orElse(0);
    }

    /** Returns the replicas that count towards the quorum. There are none unless this node leads the group. */
    private static Stream<GroupStatus.Holder> replicas(ReplicatedGroup group) {
        return group == null
                ? Stream.empty()
                : group.status().holders().stream().filter(GroupStatus.Holder::acceptor);
    }

    private void network(LinkCounters links, UdpCounters datagrams) {
        counter("gavel_datagrams_sent", "Datagrams sent", links.sent());
        counter("gavel_datagrams_resent", "Datagrams retransmitted because they were not acknowledged", links.resent());
        counter("gavel_datagrams_received", "Datagrams received from this cluster", links.received());
        counter("gavel_sent_bytes", "Payload of all datagrams sent", datagrams.sentBytes());
        counter("gavel_received_bytes", "Payload of all datagrams received", datagrams.receivedBytes());
        Map<String, Long> dropped = Map.of(
                "duplicate",
                links.duplicates(),
                "foreign",
                links.foreign() + datagrams.foreign(),
                "isolated",
                links.faulted(),
                "malformed",
                links.malformed(),
                "other_cluster",
                links.otherCluster(),
                "other_receiver",
                links.otherReceiver(),
                "other_version",
                links.otherVersion(),
                "seal",
                datagrams.refused(),
                "send_failed",
                datagrams.sendFailures(),
                "stale",
                links.stale() + links.beyondWindow() + datagrams.shed());
        CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name("gavel_datagrams_dropped").help("Datagrams dropped, by reason");
        dropped.forEach((reason, count) -> counter.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(Labels.of("reason", reason))
                .value(count.doubleValue())
                .build()));
        metrics.add(counter.build());
    }

    private void counter(String name, String help, long value) {
        metrics.add(CounterSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                        .value(value)
                        .build())
                .build());
    }

    private void gauge(String name, String help, long value) {
        metrics.add(GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .value(value)
                        .build())
                .build());
    }

    private void gauge(String name, String help, String label, Map<String, ? extends Number> values) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        values.forEach((labelValue, value) -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(Labels.of(label, labelValue))
                .value(value.doubleValue())
                .build()));
        metrics.add(gauge.build());
    }
}
