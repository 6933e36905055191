package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's example against real nodes, with only the client's jar and those that it needs. */
class JavaClientIT {
    private static final File PROJECT = new File("../..");
    private static final String CLASS_PATH = "shared-protocol/client/target/*";

    @Test
    void shouldBidWithoutTheNodesJar(@TempDir Path folder) throws Exception {
        assertThat(PROJECT.toPath().resolve("docs/reference/java-client.md"))
                .content(StandardCharsets.UTF_8)
                .contains("java -cp \"" + CLASS_PATH + "\"");
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(4);
            String auction = ProcessCluster.await(cluster.client("house").start(StartRequest.of("lamp", 600_000)))
                    .auctionId();
            Path example = Files.writeString(
                    folder.resolve("FirstBid.java"),
                    Files.readString(PROJECT.toPath().resolve("docs/examples/FirstBid.java"))
                            .replace("\"gavel\"", '"' + cluster.name() + '"')
                            .replace("45454", Integer.toString(cluster.port())));

            Process bidder = new ProcessBuilder(JvmLauncher.java(), "-cp", CLASS_PATH, example.toString(), auction)
                    .directory(PROJECT)
                    .redirectErrorStream(true)
                    .start();

            assertThat(bidder.inputReader().lines()).containsExactly("accepted");
            assertThat(bidder.waitFor()).isZero();
        }
    }
}
