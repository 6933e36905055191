package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How node processes end: asked, turned away, left behind. */
@Tag("release")
class ProcessEndIT {
    /** What the Java machine reports after SIGTERM: 128 + 15. */
    private static final int TERMINATED = 143;
    /** As of others that SIGPIPE ends: 128 + 13. */
    private static final int READER_GONE = 141;
    private static final int REFUSED = 4;

    @TempDir
    Path home;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
    void shouldEndOnSigtermAndBeMissedAtOnce() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(3);
            LocalNode node = cluster.process(cluster.awaitRole(Duty.IDLE));

            node.handle().destroy(); // Sends SIGTERM, and leaves standard input open.

            assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
            assertThat(node.exitCode()).isEqualTo(TERMINATED);
            cluster.awaitSettled(2);
        }
    }

    /** Nobody sits at its terminal, for it has none. */
    @Test
    void shouldSayHowItGoesInPlainLinesAndLeaveAsAServiceDoes() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            Process service = cluster.command(home, "node", "--name", "amber").start();
            try (BufferedReader log = service.errorReader()) {
                assertThat(log.readLine()).startsWith("this node stores its state in ");
                assertThat(log.readLine()).startsWith("amber listens at 127.0.0.1:");
                assertThat(log.lines().anyMatch(line -> line.endsWith("this node is the manager"))).isTrue();

                service.toHandle().destroy();

                assertThat(log.lines()).as("said at its end").isEmpty();
                assertThat(ProcessCluster.exitCode(service)).isEqualTo(TERMINATED);
            } finally {
                service.destroyForcibly();
            }
        }
    }

    @Test
    void shouldTurnAwayASecondNodeWithTheSameUidAndKeepTheFirst() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(3);
            LocalNode first = cluster.process(cluster.awaitRole(Duty.IDLE));
            NodeLaunch launch = first.launch();

            LocalNode twin = cluster.processes().start(NodeLaunch.onLoopback(launch.cluster(), launch.port(), launch.uid(), "twin", JvmFlags.SMALL_FOOTPRINT, List.of()));

            assertThat(twin.awaitEnd(ProcessCluster.PATIENCE_MS)).as("the twin ends by itself").isTrue();
            assertThat(twin.exitCode()).isEqualTo(REFUSED);
            assertThat(twin.awaitErrors()).contains(first.awaitReady(0).address().toString());
            assertThat(first.isAlive()).isTrue();
            cluster.awaitSettled(3);
        }
    }

    @Test
    void shouldSayGoodbyeWhenTheDemoOrTheSupervisorStopsItWithoutASignal() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(3);
            try (NodeProcesses demo = new NodeProcesses(ProcessCluster.program())) {
                demo.start(NodeLaunch.onLoopback(cluster.name(), cluster.port(), new Uid(1), "demo", JvmFlags.SMALL_FOOTPRINT, List.of()));
                cluster.awaitSettled(4);
            }
            cluster.awaitGoodbye(List.of(new Uid(1)));

            Process supervisor = cluster.command(home, "node", "--nodes", "2", "--uid", "2", "--exit-with-parent").start();
            try {
                cluster.awaitSettled(5);
                List<Uid> supervised = cluster.guests();
                supervisor.getOutputStream().close();

                assertThat(ProcessCluster.exitCode(supervisor)).isEqualTo(143);
                cluster.awaitGoodbye(supervised);
            } finally {
                supervisor.destroyForcibly();
            }
        }
    }

    @Test
    void shouldEndWithTheProgramThatStartedIt() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            LocalNode node = cluster.startOne(List.of());
            node.awaitReady(ProcessCluster.PATIENCE_MS);

            node.abandon();

            assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
            assertThat(node.exitCode()).isZero();
        }
    }

    @Test
    void shouldEndAWatcherWithoutAReaderAndTellWhoeverStopsWatchingWhatBecameOfThem() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(4);
            assertThat(cluster.run(home, "start", "lamp", "--duration", "1h", "--house").exitCode()).isZero();
            Process unread = cluster.command(home, "join", "lamp-1", "--as", "una").start();
            Process stopped = cluster.command(home, "join", "lamp-1", "--as", "edda").start();
            try (BufferedReader reader = unread.inputReader()) {
                assertThat(reader.readLine()).contains("so far");
            }
            try (BufferedReader events = stopped.inputReader(); BufferedReader errors = stopped.errorReader()) {
                assertThat(events.lines().anyMatch(line -> line.endsWith("edda joined"))).isTrue();
                stopped.toHandle().destroy();
                // On a busy machine, a notice of a silent auctioneer may come first.
                assertThat(errors.lines()).last().asString().startsWith("you are still a participant in lamp-1");
            }

            assertThat(ProcessCluster.exitCode(stopped)).isEqualTo(TERMINATED);
            assertThat(cluster.run(home, "bid", "lamp-1", "50", "--as", "mika").exitCode()).isZero();
            assertThat(ProcessCluster.exitCode(unread)).as("at the next event").isEqualTo(READER_GONE);
        }
    }
}
