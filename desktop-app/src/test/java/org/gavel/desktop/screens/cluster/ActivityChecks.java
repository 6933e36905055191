package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Checks that each line of the Activity list has happened. */
final class ActivityChecks {
    private final FaultyCluster cluster;
    private final Set<ActivityEntry> checked = new HashSet<>();

    /** When each fact, such as "amber is down", was last true, by the feed's clock. */
    private final Map<String, Long> trueAtMs = new HashMap<>();

    private final long startMs;
    /** The processes of the last observation, because one may be killed and restarted before the next. */
    private List<SimulatedNode> lastSeen;

    ActivityChecks(FaultyCluster cluster) {
        this.cluster = cluster;
        lastSeen = List.copyOf(cluster.world.nodes());
        startMs = cluster.watched.view().nowMs();
        cluster.world.traces(event -> {
            if (event.is(TraceKind.SERVING) && event.isFrom(TraceProtocol.REPLICATION)) {
                note(cluster.world.nameOf(event.node())
                        + (event.group() == Links.RING_GROUP ? " became manager" : " became auctioneer"));
            } else if (event.is(TraceKind.JOINED)) {
                note(cluster.world.nameOf(event.node()) + " joined the ring");
            }
        });
    }

    private void note(String fact) {
        trueAtMs.put(fact, cluster.watched.host().wallClockMs());
    }

    void observe() {
        lastSeen.stream().filter(node -> !node.isAlive()).forEach(node -> note(node.name() + " is down"));
        lastSeen = List.copyOf(cluster.world.nodes());
        for (SimulatedNode node : cluster.world.nodes()) {
            note(node.name()
                    + (cluster.works(node) && !cluster.isHidden(node) ? " responded again" : " stopped responding"));
            if (!node.isAlive()) {
                note(node.name() + " is down");
            }
        }
        cluster.auctions.forEach(id -> note(cluster.leader(id).isPresent() ? "Auction resumed" : "Auction paused"));
    }

    void check(List<ActivityEntry> entries) {
        entries.stream()
                .filter(entry -> entry.atMs() > startMs && checked.add(entry))
                .forEach(this::check);
    }

    private void check(ActivityEntry entry) {
        boolean isEnd = List.of(" crashed", " shut down", " lost power").contains(entry.after());
        Stream<String> subjects = entry.strong().endsWith(" nodes")
                ? Stream.of(entry.detail().split(", | and ")).filter(name -> !name.endsWith(" others"))
                : Stream.of(entry.before() + entry.strong());
        String office = entry.kind() == ActivityEntry.Kind.MANAGER ? " became manager" : " became auctioneer";
        String fact = isEnd ? " is down" : entry.after().startsWith(" took over after ") ? office : entry.after();
        subjects.forEach(subject -> {
            assertThat(trueAtMs.getOrDefault(subject + fact, 0L))
                    .as("the last time at which '%s%s' was true", subject, entry.after())
                    .isGreaterThan(
                            entry.detail().contains("while this app was not watching")
                                    ? startMs
                                    : entry.atMs() - WatchingUser.NOTICE_MS);
            if (entry.after().equals(" crashed")) {
                assertThat(cluster.history)
                        .as("%s crashed", subject)
                        .anyMatch(fault -> fault.matches(".*: (kill|power off|shut down) .*" + subject + ".*"));
            }
        });
    }
}
