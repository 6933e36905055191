package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts an event from the terminal, with the mistakes and accidents that happen between home and the venue. */
@Tag("ci")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EventCommandsIT {

    @TempDir
    Path root;

    private Machines machines;

    @BeforeEach
    void switchOn() throws Exception {
        machines = new Machines(root);
        machines.switchOn();
    }

    @AfterEach
    void switchOff() {
        machines.close();
    }

    private String run(int machine, int exitCode, String command) throws Exception {
        Terminal terminal = machines.run(machine, command);
        assertThat(terminal.shell().exitValue()).as("%s", terminal).isEqualTo(exitCode);
        return terminal.output();
    }

    private String await(int machine, String command, String... texts) {
        return Eventually.RARELY.sees(
                List.of(texts) + " is printed",
                () -> machines.run(machine, command).output(),
                output -> Stream.of(texts).allMatch(output::contains));
    }

    @Tag("release")
    @Test
    void shouldPrepareWithoutANetworkAndContinueAtTheVenue() throws Exception {
        run(1, 0, "ip addr flush dev eth0");
        String created = run(1, 0, "gavel-node event create 'Fête d’été' --currency € --json");
        assertThat(created).contains("not connected to a network");
        JsonObject event = JsonParser.parseString(created.lines().findFirst().orElseThrow())
                .getAsJsonObject();
        String name = event.get("name").getAsString();
        String status = "gavel-node event status " + name;
        run(1, 0, "gavel-node sell docs/examples/lots.csv --way silent --each 1h --prepare --event " + name);
        await(1, "gavel-node web-address --json --event " + name, "127.0.0.1:8080");
        run(1, 0, "gavel-node web-address --save poster.html --event " + name);
        assertThat(run(1, 4, "gavel-node event create 'fête d’été' --currency EUR"))
                .contains("already has", "Resume");

        run(1, 0, "ip addr add 192.168.1.1/24 brd + dev eth0");
        await(1, status, "The printed cards and posters lead to 127.0.0.1:8080");
        assertThat(run(2, 4, "gavel-node event create 'Fête d’été' --currency EUR"))
                .contains("already running", "Join");
        String join = " | gavel-node event join " + name + " --passphrase-file -";
        assertThat(run(2, 2, "echo amber kite lemon otter wirr" + join)).contains("did you mean 'wire'");
        assertThat(run(2, 4, "echo amber kite lemon otter wire" + join)).contains("not the five words");
        assertThat(run(2, 0, "gavel-node event list")).contains("no event yet");
        machines.type(2, "python3 -m http.server 8080 --bind 192.168.1.2");
        await(2, "ss -ltn", ":8080");
        run(2, 0, "echo " + event.get("passphrase").getAsString() + join);
        await(2, status, "Two computers: if either fails", "Desk 2 (this computer): connected");
        await(2, "gavel-node web-address --json --event " + name, "192.168.1.2:8081");

        run(2, 0, "gavel-node event remove-computer " + name + " Desk 1");
        await(1, "gavel-node event list", "desk");
        run(2, 0, "gavel-node event stop " + name);
        assertThat(run(2, 3, status)).contains("stopped", "event resume " + name);
        run(2, 0, "gavel-node event resume " + name);
        assertThat(run(1, 0, "gavel-node sale sale-1 --event " + name)).contains("Bicycle", "€");
        Eventually.USUALLY.sees("a desk runs nothing in the background", () -> machines.programs(1), List::isEmpty);
    }

    @Test
    @Tag("release")
    void shouldNameAFirewallAndContinueTheSaleWhenTheFirstOfTwoComputersIsLost() throws Exception {
        String created = run(1, 0, "gavel-node event create Fair --currency € --json");
        String passphrase = JsonParser.parseString(created.lines().findFirst().orElseThrow())
                .getAsJsonObject()
                .get("passphrase")
                .getAsString();
        run(2, 0, "echo " + passphrase + " | gavel-node event join Fair --passphrase-file -");
        run(1, 0, "gavel-node start lamp --duration 1h --event Fair");
        run(2, 0, "gavel-node bid lamp-1 500 --event Fair");
        String status = "gavel-node event status Fair";
        await(2, "gavel-node web-address --json --event Fair", "192.168.1.1:8080");

        // A rule that discards replies from the page's port has the same effect on phones as a firewall.
        run(1, 0, "ip rule add ipproto tcp sport 8080 blackhole");
        await(2, status, "Phones cannot reach Desk 1");

        machines.cutPower(1);
        await(2, status, "Desk 1 is off or unreachable");
        String remove = "gavel-node event remove-computer Fair Desk 1";
        String question = run(2, 2, remove);

        assertThat(question).contains("the last is", "500", "--yes");
        assertThat(run(2, 0, remove + " --yes")).contains("Desk 1 was removed", "has 1 bid");
        run(2, 0, "gavel-node bid lamp-1 600 --as Robin --event Fair");
        await(2, status, "Runs on this computer only");
    }

    @Tag("release")
    @Test
    void shouldContinueADesksBackupOnAnotherComputerAndKeepItApartFromTheOriginal() throws Exception {
        String passphrase = JsonParser.parseString(run(1, 0, "gavel-node event create Fair --currency € --json")
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .getAsJsonObject()
                .get("passphrase")
                .getAsString();
        String withWords = "echo " + passphrase + " | gavel-node event ";
        run(1, 0, "gavel-node start lamp --duration 1h --event Fair");
        run(1, 0, "gavel-node bid lamp-1 500 --as Kim --event Fair");
        await(1, "gavel-node web-address --event Fair", "192.168.1.1:8080");
        Path photo = Files.copy(Path.of("../docs/pictures/phone.png"), root.resolve("lamp.png"));
        run(1, 0, "gavel-node pictures lamp-1 " + photo + " --event Fair");
        run(2, 0, withWords + "join Fair --no-nodes --passphrase-file -");
        Path file = root.resolve("fair.gavel");
        assertThat(run(2, 0, "gavel-node event backup Fair " + file)).contains("1 photo");
        run(1, 0, "gavel-node bid lamp-1 900 --as Robin --event Fair");

        String restore = withWords + "restore " + file + " --passphrase-file -";
        assertThat(run(3, 4, restore)).contains("running on this network");
        run(1, 0, "gavel-node event stop Fair");
        assertThat(run(3, 0, restore)).contains(".restored-");
        assertThat(run(1, 4, "gavel-node event resume Fair")).contains("a backup was opened");
        run(3, 0, "gavel-node event stop Fair");
        run(1, 0, "gavel-node event resume Fair");
        machines.plug(3, false);
        run(3, 0, "gavel-node event resume Fair");
        machines.plug(3, true);
        // The event first answers on loopback, and then moves to the network.
        await(3, "ss -ltn", "192.168.1.3");

        await(3, "gavel-node list --event Fair", "500.00");
        run(3, 0, "gavel-node clerk lamp-1 resume --event Fair");
        run(3, 0, "gavel-node bid lamp-1 600 --as Noa --event Fair");
        assertThat(await(1, "gavel-node list --event Fair", "900.00")).doesNotContain("Noa");
        assertThat(run(3, 0, "gavel-node event backup Fair " + file)).contains("1 photo");
        assertThat(root.resolve("fair-earlier-1.gavel")).exists();
    }

    @Tag("release")
    @Test
    void shouldRefuseToStartWithABusyPortOrAFullDiskAndLeaveNothingBehind() throws Exception {
        machines.type(
                1,
                "python3 -c 'import socket, signal; s = socket.socket(type=socket.SOCK_DGRAM); s.bind((\"\", 45454)); signal.pause()'");
        await(1, "ss -lun", ":45454");
        assertThat(run(1, 2, "gavel-node event create Fair --currency EUR"))
                .contains("Another program is using UDP port 45454");
        assertThat(run(1, 0, "gavel-node event list")).contains("no event yet");

        String onSmallDisk =
                "mkdir small && unshare --mount sh -c 'mount -t tmpfs -o size=1m none small && XDG_STATE_HOME=$PWD/small ";
        assertThat(run(2, 2, onSmallDisk + "gavel-node event create Fair --currency EUR'"))
                .contains("only 1 MB free", "Delete some files");

        run(3, 0, "ip addr flush dev eth0");
        assertThat(run(3, 3, "gavel-node event join Fair")).contains("not connected to a network");
    }
}
