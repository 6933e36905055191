package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an event on two computers that have their own machine IDs, and one home folder. */
@Tag("release")
class SharedHomeIT {
    /** {@code ip netns exec} gives each command its own mounts. */
    private static final String AS_MACHINE = "for file in /etc/machine-id /var/lib/dbus/machine-id; do"
            + " [ ! -e $file ] || mount --bind \"$0\" $file; done; exec \"$@\"";

    @TempDir
    Path home;

    private VirtualLan lan;

    private ProcessCluster.Ended run(int machine, String line) throws IOException, InterruptedException {
        Path id = home.resolve("id-" + machine);
        if (!Files.exists(id)) {
            Files.writeString(id, String.valueOf(machine).repeat(32));
        }
        List<String> command = new ArrayList<>(
                List.of("sh", "-ec", AS_MACHINE, id.toString(), "env", "XDG_STATE_HOME=" + home.resolve("state")));
        command.addAll(ProcessCluster.program().command(JvmFlags.SMALL_FOOTPRINT, List.of(line.split(" "))));
        return lan.start(machine, command).ended();
    }

    private String succeed(int machine, String line) throws IOException, InterruptedException {
        ProcessCluster.Ended ended = run(machine, line);
        assertThat(ended.exitCode()).as(line + ": " + ended.err()).isZero();
        return ended.out() + ended.err();
    }

    @Test
    void shouldGiveEachComputerItsOwnCopy() throws Exception {
        try (VirtualLan opened = VirtualLan.orSkip(home)) {
            lan = opened;
            lan.machine(1, "10.77.0.1");
            lan.machine(2, "10.77.0.2");
            String created = run(1, "event create Fair --currency EUR --json").out();
            Path words = Files.copy(
                    Path.of(JsonParser.parseString(created)
                            .getAsJsonObject()
                            .get("passphraseFile")
                            .getAsString()),
                    home.resolve("words.txt"));

            for (String line : List.of("event stop Fair", "event delete Fair --yes", "event resume Fair")) {
                ProcessCluster.Ended refused = run(2, line);
                assertThat(refused.exitCode()).as(line).isEqualTo(2);
                assertThat(refused.err()).contains("belongs to another computer", "event join");
            }
            assertThat(run(2, "event resume Fair --moved").err()).contains("is running on another computer");
            assertThat(succeed(1, "event list")).contains("running");

            succeed(2, "event join Fair --passphrase-file " + words);
            assertThat(succeed(2, "status --event Fair")).contains("10.77.0.1:", "10.77.0.2:");
            succeed(1, "start lamp --duration 1h --as sam --event Fair");
            succeed(1, "event backup Fair " + home.resolve("fair.gavel"));
            succeed(2, "event delete Fair --yes");
            assertThat(succeed(1, "event list")).contains("running");
            ProcessCluster.Ended alone = run(1, "event backup Fair --json " + home.resolve("alone.gavel"));
            assertThat(alone.exitCode()).as(alone.err()).isEqualTo(5);
            assertThat(alone.out()).contains("\"incomplete\":true");

            succeed(1, "event stop Fair");
            assertRestoredInABreak(words);
        }
    }

    private void assertRestoredInABreak(Path words) throws IOException, InterruptedException {
        assertThat(succeed(2, "event restore " + home.resolve("fair.gavel") + " --passphrase-file " + words))
                .contains("is in a break", "clerk lamp-1 resume");
        assertThat(run(2, "bid lamp-1 200 --as mika --event Fair").exitCode()).isEqualTo(4);
        assertThat(succeed(2, "clerk lamp-1 resume --event Fair")).contains("takes bids again");
        succeed(2, "bid lamp-1 200 --as mika --event Fair");
    }
}
