package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Captures a real failover, and reads it with tshark and the dissector. */
@Tag("release")
class DissectorIT {
    private static final Path DISSECTOR =
            Path.of("../../docs/examples/gavel.lua").toAbsolutePath();
    private static final Pattern FILTER = Pattern.compile("`(gavel\\.type [^`]+)`");
    private static final String AS_NOBODY = "setpriv --reuid 65534 --regid 65534 --clear-groups --reset-env";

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
            Eventually.USUALLY.holds("the capture begins", () -> Files.exists(Path.of(capture)));
            List<Process> nodes = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                nodes.add(lan.start(
                                1,
                                List.of(),
                                "node --bind lan --open --no-data --uid 0x" + node + "00000000000000" + node)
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

            ProcessCluster.Ended read = read(lan, capture, "udp.length > 9");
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

            List<String> filters = FILTER.matcher(Files.readString(Path.of("../../docs/teacher-guide.md")))
                    .results()
                    .map(match -> match.group(1))
                    .toList();
            assertThat(filters).isNotEmpty();
            for (String filter : filters) {
                assertThat(filter)
                        .as("newer versions deprecate names without quotes")
                        .doesNotContainPattern("[{ ][A-Z]");
                assertThat(read(lan, capture, filter).out()).as(filter).startsWith("Gavel");
            }
        }
    }

    /** Runs tshark as the user nobody, because newer versions ignore scripts for root. */
    private ProcessCluster.Ended read(VirtualLan lan, String capture, String filter) throws Exception {
        Path script = Files.copy(DISSECTOR, home.resolve("gavel.lua"), StandardCopyOption.REPLACE_EXISTING);
        for (Path file : List.of(home, script, Path.of(capture))) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        List<String> command = new ArrayList<>(List.of(AS_NOBODY.split(" ")));
        command.addAll(List.of("tshark", "-n", "-X", "lua_script:" + script, "-o", "udp.try_heuristic_first:true"));
        command.addAll(List.of("-r", capture, "-Y", filter, "-T", "fields"));
        for (String field : List.of("_ws.col.Protocol", "_ws.col.Info", "gavel.logical_time", "_ws.expert.message")) {
            command.addAll(List.of("-e", field));
        }
        ProcessCluster.Ended read = lan.start(1, command).ended();
        assertThat(read.exitCode()).as(read.err()).isZero();
        assertThat(read.err()).doesNotContain("Running as user");
        return read;
    }
}
