package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.client.status.Duty;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies a new version over the jar from which nodes and a client are running. */
@Tag("release")
class JarOverwrittenIT {
    private static final int NODES = 6;
    /** The auction outlasts the test on any machine. */
    private static final long AUCTION_MS = 3_600_000;

    @TempDir
    Path folder;

    @Test
    void shouldElectAndBidAndFollowAfterTheJarWasOverwritten() throws Exception {
        Path jar = Files.copy(Path.of(System.getProperty("gavel.nodeJar")), folder.resolve("gavel-node.jar"));
        JvmLauncher program = JvmLauncher.of(jar.toString());
        Path events = folder.resolve("events.txt");
        Path notices = folder.resolve("notices.txt");
        try (ProcessCluster cluster = new ProcessCluster(program)) {
            cluster.start(NODES);
            ProcessCluster.Auction auction = cluster.startAuction(AUCTION_MS);
            Process join = new ProcessBuilder(program.command(
                            List.of(),
                            List.of(
                                    "join",
                                    auction.id(),
                                    "--cluster",
                                    cluster.name(),
                                    "--port",
                                    String.valueOf(cluster.port()))))
                    .redirectOutput(events.toFile())
                    .redirectError(notices.toFile())
                    .start();
            try {
                awaitText(events, "so far");

                overwrite(jar);
                killOne(cluster, Duty.INM);
                cluster.awaitSettled(NODES - 1);
                killOne(cluster, Duty.ACTIVE);

                assertThat(auction.ledger().awaitAcceptedSince(System.nanoTime(), ProcessCluster.PATIENCE_MS))
                        .as("the new auctioneer accepts bids")
                        .isTrue();
                cluster.awaitSettled(NODES - 2);
                awaitText(notices, "continuing with");
                join.toHandle().destroy();
                awaitText(notices, "you are still a participant in " + auction.id());
            } finally {
                join.destroyForcibly();
            }
        }
    }

    private static void awaitText(Path file, String text) {
        Eventually.USUALLY.sees("'" + text + "' is printed", () -> Files.readString(file), said -> said.contains(text));
    }

    private static void killOne(ProcessCluster cluster, Duty role) throws InterruptedException {
        LocalNode node = cluster.process(cluster.awaitRole(role));
        node.kill();
        assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
    }

    /**
     * Overwrites the jar in place, as {@code cp} and {@code scp} do: first every byte changes, then half of the file is
     * missing.
     */
    private static void overwrite(Path jar) throws IOException {
        byte[] other = new byte[(int) Files.size(jar) / 2];
        new Random(1).nextBytes(other);
        try (RandomAccessFile file = new RandomAccessFile(jar.toFile(), "rw")) {
            file.write(other);
            file.setLength(other.length);
        }
    }
}
