package org.gavel.node.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.client.WatchedCluster;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Holds the demo up at one of its steps until its auction has ended, as a very busy computer would. */
@Tag("release")
class SlowDemoTest {
    private final List<JsonObject> lines = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"standing", "takeOver"})
    void shouldPassTheCheckAndSayWhatItCouldNotShow(String slowStep) throws Exception {
        DemoCommand demo = new DemoCommand(line -> read(line, slowStep), false, Map.of());

        int exitCode =
                CommandLine.populateCommand(demo, "--nodes", "5", "--json").call();

        assertThat(exitCode).as("%s", lines.get(lines.size() - 1)).isZero();
        assertThat(lines).anyMatch(line -> line.toString().contains("the auction ended before"));
    }

    private void read(String text, String slowStep) {
        JsonObject line = JsonParser.parseString(text).getAsJsonObject();
        lines.add(line);
        if (line.get("event").getAsString().equals(slowStep)) {
            awaitEndOfAuction(lines.get(0).get("port").getAsInt());
        }
    }

    private static void awaitEndOfAuction(int port) {
        try (WatchedCluster cluster = WatchedCluster.open(BindAddress.resolve("loopback"), port, List.of(), "demo")) {
            Eventually.USUALLY.sees(
                    "at least three nodes, and none in an auction",
                    cluster::statuses,
                    nodes -> nodes.size() >= 3
                            && nodes.stream().allMatch(node -> node.auctionId().isEmpty()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
