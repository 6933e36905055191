package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javafx.animation.AnimationTimer;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the frames of the Cluster screen during heartbeats and during an election. The CPU time per frame is
 * meaningful on a busy machine too; the frame rate needs a quiet one. This class is not part of the build. Run it with
 * {@code mvn -pl desktop-app -am test -Dtest=RingFrameMeasurement -Dsurefire.failIfNoSpecifiedTests=false}.
 */
class RingFrameMeasurement {
    private static final long PERIOD_MS = 2_000;
    private static final long STEP_MS = 20;
    private static final long WARM_MS = Long.getLong("warmMs", 15_000);
    private static final long MEASURED_MS = Long.getLong("measuredMs", 15_000);
    private static final List<String> THREADS = List.of("JavaFX Application Thread", "QuantumRenderer", "pump");

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final List<Long> framesNs = new ArrayList<>();
    private AnimationTimer counter;

    @ParameterizedTest
    @ValueSource(ints = {100, 7})
    void measure(int nodes) {
        FakeFeed feed = FakeFeed.ringOf(nodes);
        try (TestWindow window =
                TestWindow.openInRealTime(feed, TestWindow.preferences().withReducedMotion(false), 1_440, 900)) {
            drive(feed, nodes, WARM_MS);
            TestWindow.run(this::countFrames);
            List<Long> before = THREADS.stream().map(this::cpuNs).toList();
            drive(feed, nodes, MEASURED_MS);
            TestWindow.run(counter::stop);
            report(nodes + " nodes", before);
            assertThat(TestWindow.call(() -> window.window().scene().lookup(".ring .pulse")))
                    .isNotNull();
        }
    }

    @Test
    void measureAnElection() {
        int nodes = SimulatedFeed.NODES_MAX;
        SimulatedFeed feed = SimulatedFeed.open(AppClock.SYSTEM, 7, nodes, new Uid(7), "mika");
        try (TestWindow window =
                TestWindow.openInRealTime(feed, TestWindow.preferences().withReducedMotion(false), 1_440, 900)) {
            Scene scene = window.window().scene();
            TestWindow.await("all nodes agree", () -> {
                ClusterView view = window.window().view().get();
                return view.alive() == nodes && view.leaders().agreed();
            });
            feed.stage(world -> world.manager().kill());
            TestWindow.run(this::countFrames);
            List<Long> before = THREADS.stream().map(this::cpuNs).toList();
            TestWindow.await("the result", () -> {
                Node result = scene.lookup("#election-result");
                return result != null && result.isVisible();
            });
            TestWindow.run(counter::stop);
            report("An election among " + nodes + " nodes", before);
            assertThat(framesNs).hasSizeGreaterThan(1);
        }
    }

    private void countFrames() {
        counter = new AnimationTimer() {
            @Override
            public void handle(long nowNs) {
                framesNs.add(System.nanoTime());
            }
        };
        counter.start();
    }

    /** Lets each node report once per period, in real time. */
    private static void drive(FakeFeed feed, int nodes, long forMs) {
        long startNs = System.nanoTime();
        for (long doneMs = STEP_MS; doneMs <= forMs; doneMs += STEP_MS) {
            feed.pass(STEP_MS);
            for (int node = 0; node < nodes; node++) {
                if (sinceBeatMs(node, nodes, feed.nowMs()) < STEP_MS) {
                    feed.say(status(node, nodes, feed.nowMs()));
                }
            }
            LockSupport.parkNanos(startNs + TimeUnit.MILLISECONDS.toNanos(doneMs) - System.nanoTime());
        }
    }

    private static long sinceBeatMs(int node, int nodes, long nowMs) {
        return Math.floorMod(nowMs - node * PERIOD_MS / nodes, PERIOD_MS);
    }

    private static NodeStatus status(int node, int nodes, long nowMs) {
        List<NodeStatus.Heard> heard = new ArrayList<>();
        for (int peer = 0; peer < nodes; peer++) {
            if ((node == 0) != (peer == 0)) {
                heard.add(new NodeStatus.Heard(Statuses.uid(peer).toString(), sinceBeatMs(peer, nodes, nowMs)));
            }
        }
        NodeStatus s = Statuses.member(node, nodes);
        return new NodeStatus(
                s.uid(),
                s.name(),
                s.address(),
                s.incarnation(),
                s.phase(),
                s.role(),
                s.auctionId(),
                s.view(),
                s.epoch(),
                s.inm(),
                s.caretaker(),
                s.successor(),
                s.predecessor(),
                s.suspicions(),
                s.election(),
                s.ringLog(),
                s.auction(),
                heard,
                s.datagramsSent(),
                s.datagramsResent(),
                nowMs,
                s.details());
    }

    private long cpuNs(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name))
                .mapToLong(thread -> threads.getThreadCpuTime(thread.getId()))
                .sum();
    }

    private void report(String what, List<Long> before) {
        int frames = framesNs.size();
        double seconds = (framesNs.get(frames - 1) - framesNs.get(0)) / 1e9;
        StringBuilder line = new StringBuilder(
                String.format(Locale.ROOT, "%s: %.1f frames/s; CPU per frame:", what, (frames - 1) / seconds));
        for (int i = 0; i < THREADS.size(); i++) {
            double ms = (cpuNs(THREADS.get(i)) - before.get(i)) / 1e6 / frames;
            line.append(String.format(Locale.ROOT, " %s %.2f ms;", THREADS.get(i), ms));
        }
        System.out.println(line);
    }
}
