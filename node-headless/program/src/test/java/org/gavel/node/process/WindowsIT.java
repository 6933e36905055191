package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Eventually;
import org.gavel.testing.Wine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Windows nodes and commands under Wine, in one cluster with Linux nodes. */
@Tag("release")
class WindowsIT {
    private static final int BIDS = 10;
    /** Lies between the IDs of the Linux nodes, so that this node starts as a follower and is the first successor. */
    private static final Uid WINDOWS = new Uid(0x1000_0000_0000_0000L);

    private static Wine wine;

    @BeforeAll
    static void startWine(@TempDir Path prefix) throws Exception {
        wine = new Wine(prefix);
        Files.copy(Path.of(ProcessCluster.program().classPath()), wine.drive().resolve("gavel.jar"));
    }

    @AfterAll
    static void stopWine() throws IOException {
        if (wine != null) {
            wine.close();
        }
    }

    @Test
    void shouldTakeOverAnAuctionAndResumeItFromDisk() throws Throwable {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(3);
            Process windows = start(cluster, "node --exit-with-parent --data C:/node --uid 0x" + WINDOWS);
            cluster.awaitSettled(4);
            try (OneLotSale sale = new OneLotSale(cluster)) {
                sale.awaitMoreBids(BIDS);
                // The highest ID wins, unless it is still catching up and answers its token too late.
                sale.withoutBids(() -> {
                    awaitEqualLogs(cluster);
                    cluster.process(cluster.awaitRole(Duty.ACTIVE)).kill();
                });
                assertThat(cluster.watched()
                                .awaitStatus(
                                        node -> node.role() == Duty.ACTIVE
                                                && node.uid().equals(WINDOWS.toString()),
                                        PATIENCE_MS))
                        .as(() -> "the Windows node takes over: " + cluster.describe())
                        .isPresent();
                sale.awaitMoreBids(BIDS);

                // The auction's only other node is no quorum, so bids resume only if this one returns with its log.
                windows.destroyForcibly().waitFor();
                // Wine's server may still hold the lock on the data folder.
                Eventually.USUALLY.sees(
                        "the Windows node no longer responds",
                        () -> cluster.watched().status(WINDOWS.toString()),
                        Optional::isEmpty);
                start(cluster, "node --exit-with-parent --data C:/node");
                sale.awaitMoreBids(BIDS);

                assertThat(sale.sell().complaints()).isEmpty();
            }
        }
    }

    @Test
    void shouldKeepEveryLetterOfArgumentsAndRedirectedOutput() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(4);
            Files.writeString(SystemText.path(wine.drive() + "/Лоты.csv"), "lot,title,start price\n1,Żółta lampa,10\n");

            run(cluster, "sell Лоты.csv --way silent --each 1h --name gala --title 'Вечер?'");
            run(cluster, "bid gala-1/1 12 --as 'Łukasz Иван'");
            run(cluster, "clerk gala-1 close 1");

            assertThat(run(cluster, "results gala-1 --json")).contains("Żółta lampa", "Łukasz Иван");
            assertThat(run(cluster, "status --json")).contains("Вечер?");
        }
    }

    @Test
    void shouldRunACommandInAProfileThatTheCodePageCannotName() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(1);
            String status = "status --json --cluster " + cluster.name() + " --port " + cluster.port() + " --timeout "
                    + PATIENCE_MS + "ms";
            assertThat(output(wine.java("", "-jar C:/gavel.jar " + status)))
                    .startsWith("{")
                    .hasLineCount(1);
        }
    }

    @Test
    void shouldHostAnEventFromAJarInThatProfile() throws Exception {
        String profile = "users/" + Wine.USER;
        Files.copy(wine.drive().resolve("gavel.jar"), SystemText.path(wine.drive() + "/" + profile + "/gavel.jar"));
        String network = " --bind loopback --port " + NodeProcesses.freePort();
        output(wine.java(profile, "-jar gavel.jar event create Fair --currency EUR" + network));
        output(wine.java(profile, "-jar gavel.jar event stop Fair"));
    }

    @Test
    void shouldStopNodesGracefullyOnCtrlC() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(3);
            Process supervisor = start(cluster, "node --nodes 2 --uid 1");
            cluster.awaitSettled(5);
            List<Uid> supervised = cluster.guests();

            new ProcessBuilder("sh", "-c", "kill -INT " + supervisor.pid())
                    .start()
                    .waitFor();

            cluster.awaitGoodbye(supervised);
            assertThat(ProcessCluster.exitCode(supervisor)).isEqualTo(130);
        }
    }

    /** Waits until all three replicas have reported the same log since this call began. */
    private static void awaitEqualLogs(ProcessCluster cluster) {
        long sinceMs = System.currentTimeMillis();
        Eventually.USUALLY.sees(
                "three equal logs",
                () -> cluster.watched().statuses().stream()
                        .filter(node -> node.auction() != null && node.sentAtMs() > sinceMs)
                        .map(node -> node.auction().lastIndex())
                        .toList(),
                ends -> ends.size() == 3 && Set.copyOf(ends).size() == 1);
    }

    private static Process start(ProcessCluster cluster, String command) throws IOException {
        return in(cluster, command).redirectErrorStream(true).start();
    }

    private static ProcessBuilder in(ProcessCluster cluster, String command) throws IOException {
        return wine.java(
                "",
                String.join(" ", JvmFlags.SMALL_FOOTPRINT) + " -jar C:/gavel.jar " + command + " --cluster "
                        + cluster.name() + " --port " + cluster.port());
    }

    private static String run(ProcessCluster cluster, String command) throws Exception {
        return output(in(cluster, command + " --timeout " + PATIENCE_MS + "ms"));
    }

    /** Collects the output in a file, because an event's service would keep a pipe open under Wine. */
    private static String output(ProcessBuilder command) throws Exception {
        Path file = Files.createTempFile(wine.drive(), "output", ".txt");
        Process process =
                command.redirectErrorStream(true).redirectOutput(file.toFile()).start();
        process.getOutputStream().close();
        int exitCode = ProcessCluster.exitCode(process);
        String output = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        assertThat(exitCode).as(output).isZero();
        return output;
    }
}
