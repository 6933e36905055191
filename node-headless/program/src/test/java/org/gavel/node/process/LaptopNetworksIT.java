package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the jar on the networks that laptops have: a cable beside a Wi-Fi, virtual adapters, and a VPN's limits. */
@Tag("release")
class LaptopNetworksIT {
    private static final String NOTHING_LEAVES =
            "table ip vpn {\nchain out {\ntype filter hook output priority 0;\noif eth0 drop\n}\n}\n";

    @TempDir
    Path home;

    private VirtualLan lan;

    @BeforeEach
    void connect() throws Exception {
        lan = VirtualLan.orSkip(home);
        lan.machine(1, "10.77.0.1");
    }

    @AfterEach
    void disconnect() throws IOException {
        if (lan != null) {
            lan.close();
        }
    }

    private String succeed(int machine, String line) throws Exception {
        ProcessCluster.Ended ended = lan.run(machine, line);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out();
    }

    @Test
    void shouldUseTheCableThatAnswersAndReturnToItAfterALossOfItsLink() throws Exception {
        lan.machine(2, "10.77.0.2");
        lan.wifi(2);
        lan.start(1, List.of(), "node --bind lan --open --no-data");
        lan.awaitRing(1, 1, "--bind lan");

        // The command listens only briefly, and lists the nodes that have answered by then.
        lan.awaitAnswer(2, "clusters --bind lan", out -> out.contains("gavel"));
        assertThat(succeed(2, "status --bind lan")).contains("10.77.0.1");
        VirtualLan.Running node = lan.start(2, List.of(), "node --bind lan --open --no-data");
        lan.awaitOutput(node, "address=10.77.0.2:");
        lan.awaitRing(1, 2, "--bind lan");

        lan.link(2, false);
        lan.awaitOutput(node, "to 10.88.0.2 (wlan0)");
        lan.link(2, true);
        lan.awaitOutput(node, "to 10.77.0.2 (eth0)");
        lan.awaitRing(1, 2, "--bind lan");
    }

    @Test
    void shouldJoinAnEventOverTheCableAndMoveThereWhenTheCableComesLate() throws Exception {
        lan.machine(2, "10.77.0.2");
        lan.wifi(2);
        String passphrase = JsonParser.parseString(succeed(1, "event create Fair --currency EUR --json"))
                .getAsJsonObject()
                .get("passphrase")
                .getAsString();
        Path file = Files.writeString(home.resolve("passphrase.txt"), passphrase);

        succeed(2, "event join Fair --passphrase-file " + file);
        assertThat(succeed(2, "event set --event Fair --goal 50")).contains("Goal: 50");
        lan.awaitAnswer(2, "web-address --json --event Fair", out -> out.contains("10.77.0.2:8080"));

        succeed(2, "event stop Fair");
        lan.link(2, false);
        succeed(2, "event resume Fair");
        lan.link(2, true);
        lan.awaitAnswer(2, "event set --event Fair --goal 60", out -> out.contains("Goal: 60"));
    }

    @Test
    void shouldSayThatANetworkOffersOnlyIpv6() throws Exception {
        lan.ip(1, "addr flush dev eth0");
        lan.ip(1, "addr add 192.0.0.2/32 dev eth0");

        for (String line : List.of("node --bind lan --open --no-data", "status --bind eth0", "event join Fair")) {
            ProcessCluster.Ended ended = lan.run(1, line);
            assertThat(ended.exitCode()).isNotZero();
            assertThat(ended.err()).contains("eth0 (192.0.0.2) offers only IPv6", "use a network with IPv4");
        }
    }

    @Test
    void shouldNotTakeAVirtualAdapterOrASelfAssignedAddressForALan() throws Exception {
        lan.address(1, "169.254.7.1");
        lan.ip(1, "link add vboxnet0 type veth peer name guest");
        lan.ip(1, "addr add 192.168.56.1/24 brd + dev vboxnet0");
        lan.ip(1, "link set vboxnet0 up");
        lan.ip(1, "link set guest up");

        assertThat(lan.run(1, "event join Fair").err()).contains("not connected to a network");

        VirtualLan.Running node = lan.start(1, List.of(), "node --bind lan --open --no-data");
        lan.awaitOutput(node, "address=169.254.7.1:");
        lan.wifi(1);
        lan.awaitOutput(node, "to 10.88.0.1 (wlan0)");
    }

    @Test
    void shouldAnswerWhereTheMtuIsSmallAndFragmentsAreDropped() throws Exception {
        lan.machine(2, "10.77.0.2");
        for (int machine = 1; machine <= 2; machine++) {
            lan.ip(machine, "link set eth0 mtu 1280");
            lan.rules(
                    machine,
                    "table ip vpn {\nchain early {\ntype filter hook prerouting priority -450;\n"
                            + "ip frag-off & 0x3fff != 0 drop\n}\n}\n");
        }
        Path file = Files.writeString(home.resolve("passphrase.txt"), "amber kite lemon otter wire");
        String options = " --bind lan --passphrase-file " + file;
        lan.start(1, List.of(), "node --no-data --founders 1" + options);

        lan.awaitAnswer(2, "list --json" + options, out -> out.length() > 1_280);
    }

    @Test
    void shouldSayThatNothingCanBeSent() throws Exception {
        lan.rules(1, NOTHING_LEAVES);

        assertThat(lan.run(1, "status --bind lan --timeout 1s").err()).contains("cannot send to the network");
        VirtualLan.Running node = lan.start(1, List.of(), "node --bind lan --open --no-data");
        lan.awaitOutput(node, "cannot send to the network");
        lan.noFirewall(1);
        lan.awaitOutput(node, "can send to the network again");
    }

    @Test
    void shouldTellAnOrganiserThatNothingCanBeSent() throws Exception {
        lan.rules(1, NOTHING_LEAVES);

        VirtualLan.Running create = lan.start(1, List.of(), "event create Fair --currency EUR");

        lan.awaitAnswer(1, "event status Fair --json", out -> out.contains("This computer cannot send to the network"));
        lan.awaitOutput(create, "This computer cannot send to the network");
    }
}
