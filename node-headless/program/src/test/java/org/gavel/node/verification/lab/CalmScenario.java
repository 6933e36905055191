package org.gavel.node.verification.lab;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.verification.lab.Round.Moment;
import org.gavel.node.verification.lab.Scenario.Nodes;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * The scenario without a fault: the clients bid steadily while every core is busy, and any election, eviction or
 * replacement fails the round.
 *
 * @param minutes how long the cluster is observed
 * @param startsLoad whether the lab starts the busy program itself
 */
record CalmScenario(int minutes, boolean startsLoad) {
    static final int MINUTES_MAX = 60;

    /** The auction outlasts the observation by this time, because its end changes the roles. */
    private static final long MARGIN_MS = 20_000;

    private static final long POLL_MS = 250;
    private static final long EVENTS_SHOWN_MS = 8_000;

    /** What a failover changes at a node. Epochs and views never return, so polling misses no change. */
    private record Position(Duty role, String view, long ringEpoch, long auctionEpoch) {
        static Position of(NodeStatus status) {
            return new Position(status.role(), status.view(), epochOf(status.ringLog()), epochOf(status.auction()));
        }

        private static long epochOf(NodeStatus.LogStatus log) {
            return log == null ? 0 : log.epoch();
        }
    }

    Scenario scenario() {
        return new Scenario(
                "calm",
                "no fault, but all cores busy for --minutes; any failover or eviction fails",
                TimeUnit.MINUTES.toMillis(minutes) + MARGIN_MS,
                Nodes.WITH_DISKS,
                this::run);
    }

    private void run(Round round) throws IOException, InterruptedException {
        round.await("the manager's handover", Round.HEAL_MS, () -> pendingHandover(round.cluster()));
        round.awaitFreshStatuses();
        Optional<Process> load = startsLoad ? Optional.of(startLoad()) : Optional.empty();
        try {
            observe(round);
            if (load.isPresent() && !load.get().isAlive()) {
                round.complain("the program that keeps the cores busy exited early");
            }
        } finally {
            load.ifPresent(Process::destroyForcibly);
        }
    }

    /** A manager hands over to an idle node with a higher ID. That is no failover, so it must happen first. */
    private static String pendingHandover(LabCluster cluster) {
        return cluster.watched().statuses().stream()
                .filter(status -> status.role() == Duty.IDLE)
                .filter(status ->
                        status.inm().isEmpty() || Uid.parseHex(status.uid()).compareTo(Uid.parseHex(status.inm())) > 0)
                .map(status -> status.name() + " is idle and has a higher ID than the manager")
                .findFirst()
                .orElse(null);
    }

    private static Process startLoad() throws IOException {
        return new ProcessBuilder(LabMain.clientProgram().command(JvmFlags.SMALL_FOOTPRINT, List.of("lab-load")))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private void observe(Round round) throws InterruptedException {
        Map<String, Position> before =
                round.cluster().watched().statuses().stream().collect(Collectors.toMap(NodeStatus::name, Position::of));
        Moment start = Moment.now();
        while (round.isSound() && start.sinceMs() < TimeUnit.MINUTES.toMillis(minutes)) {
            round.pass(POLL_MS);
            for (NodeStatus status : round.cluster().watched().statuses()) {
                if (!Position.of(status).equals(before.get(status.name()))) {
                    round.complain("needless failover after " + start.sinceMs() + " ms: " + status.name()
                            + " changed from " + before.get(status.name()) + " to " + Position.of(status));
                }
            }
        }
        round.note("observed for " + start.sinceMs() / 1_000 + " s");
        round.recordWait(round.cluster().clients().stream()
                .mapToLong(client -> client.answerTimes().longestWaitMs(start.ns()))
                .max()
                .orElseThrow());
        if (!round.isSound()) {
            round.cluster().watched().eventsSince(System.currentTimeMillis() - EVENTS_SHOWN_MS).stream()
                    .filter(event -> event.isFrom(TraceProtocol.HEARTBEAT) || event.isOfLeadership())
                    .forEach(event -> round.complain(event.atMs() - start.wallMs() + " ms: "
                            + event.node().shortForm() + " " + event.sentence()));
            round.abandon();
        }
    }
}
