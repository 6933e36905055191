package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Captures a real failover, and reads it with tshark and the dissector. */
@Tag("full")
class DissectorIT {
    private static final Path DISSECTOR = Path.of("../docs/examples/gavel.lua").toAbsolutePath();

    @TempDir
    Path home;

    @Test
    void shouldNameEveryDatagramOfAFailover() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/tshark")), "tshark is not installed");
        String capture = home.resolve("failover.pcapng").toString();
        try (Desks desks = new Desks(home)) {
            VirtualLan lan = desks.lan();
            Process recorder = lan.start(1, List.of("dumpcap", "-q", "-i", "any", "-f", "udp", "-w", capture))
                    .process();
            lan.await("the capture begins", () -> Files.exists(Path.of(capture)));
            List<Process> nodes = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                nodes.add(lan.start(1, List.of(), "node --bind lan --no-data --uid 0x" + node + "00000000000000" + node)
                        .process());
            }
            desks.await(2, "status --bind lan", " 1000 ", " 2000 ", " 3000 ");
            Path words = Files.writeString(
                    home.resolve("words.txt"), desks.run(2, "phrase").out());
            desks.fail(2, "status --bind lan --timeout 1s --passphrase-file " + words);
            Matcher manager = Pattern.compile("manager \\S+ \\((\\d)000")
                    .matcher(desks.await(2, "status --bind lan", ", manager "));
            assertThat(manager.find()).isTrue();
            nodes.get(Integer.parseInt(manager.group(1)) - 1).destroyForcibly().waitFor();
            desks.await(2, "guests 47 Noa --bind lan", "47");
            desks.succeed(2, "list --bind lan");
            // The recorder gets its packets in batches, so the last command's may be missing.
            desks.succeed(2, "list --bind lan");
            recorder.destroy();
            recorder.waitFor();

            ProcessCluster.Ended read = lan.start(
                            1,
                            List.of(
                                    "tshark",
                                    "-n",
                                    "-X",
                                    "lua_script:" + DISSECTOR,
                                    "-o",
                                    "udp.try_heuristic_first:true",
                                    "-r",
                                    capture,
                                    "-Y",
                                    "udp.length > 9",
                                    "-T",
                                    "fields",
                                    "-e",
                                    "_ws.col.Protocol",
                                    "-e",
                                    "_ws.col.Info",
                                    "-e",
                                    "gavel.logical_time",
                                    "-e",
                                    "_ws.expert.message"))
                    .ended();

            assertThat(read.exitCode()).as(read.err()).isZero();
            // A starting node tries its own sockets with datagrams of one byte.
            assertThat(read.out().lines())
                    .filteredOn(line -> !line.startsWith("Gavel"))
                    .isEmpty();
            assertThat(Desks.text(read))
                    .doesNotContain("Lua Error", "Truncated", "Unknown", "Malformed")
                    .containsPattern("Token candidate=\\d000 initiator=\\d000 epoch=[2-9]")
                    .containsPattern("Elected leader=\\d000 epoch=[2-9]")
                    .containsPattern("Promise epoch=[2-9]")
                    .as("the logical time")
                    .containsPattern("Elected leader=\\d000 epoch=[2-9]\\s+[1-9]\\d+")
                    .contains("Prepare epoch=", "Append", "Fragment at byte 0", "Encrypted");
        }
    }
}
