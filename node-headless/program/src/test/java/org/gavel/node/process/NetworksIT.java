package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the jar on awkward networks: without loopback broadcasts, behind firewalls, beside a container's network
 * interface, and with changing addresses.
 */
@Tag("release")
class NetworksIT {
    @TempDir
    Path home;

    /** Loopback behaves like this on macOS. The ring must form whichever address family Java prefers. */
    @Test
    void shouldMakeARingOnOneMachineWhereLoopbackBroadcastsReachNobody() throws Exception {
        try (VirtualLan lan = VirtualLan.orSkip(home)) {
            lan.machine(1);
            lan.ip(1, "link add away type veth peer name nowhere");
            lan.ip(1, "link set away up");
            lan.ip(1, "route del broadcast 127.255.255.255 dev lo table local");
            lan.ip(1, "route add 127.255.255.255/32 dev away table local");
            for (String preference :
                    List.of("preferIPv6Addresses=true", "preferIPv4Stack=true", "preferIPv4Stack=false")) {
                lan.start(1, List.of("-Djava.net." + preference), "node");
            }
            lan.awaitRing(1, 3, "");

            ProcessCluster.Ended unconnected = lan.run(1, "node --bind away");
            assertThat(unconnected.exitCode()).isEqualTo(2);
            assertThat(unconnected.err())
                    .contains("'away' with an IPv4 address")
                    .contains("connected?")
                    .contains("loopback");
        }
    }

    /** WSL 2 shows in the kernel's version, and its other modes in an interface that has no address. */
    @Test
    void shouldNameWslAsTheCauseWithTheRemedyOfItsMode() throws Exception {
        List<String> wsl = List.of("-Dos.version=6.6.87.2-microsoft-standard-WSL2");
        String status = "status --bind lan --timeout 1s";
        try (VirtualLan lan = VirtualLan.orSkip(home)) {
            lan.machine(1, "172.20.0.2");
            for (String command : List.of(status, "clusters --bind lan")) {
                assertThat(lan.start(1, wsl, command).ended().err())
                        .contains("WSL 2", "Java for Windows")
                        .doesNotContain("firewall");
            }
            VirtualLan.Running node = lan.start(1, wsl, "node --bind lan --open --no-data --cluster other");
            Eventually.USUALLY.holds("the node warns", () -> node.output().contains("WSL 2"));
            assertThat(lan.start(1, wsl, "status --timeout 1s").ended().err()).doesNotContain("WSL");

            lan.ip(1, "link add loopback0 type veth peer name nowhere");
            for (String command : List.of(status, "clusters --bind lan --port 46000")) {
                assertThat(lan.start(1, wsl, command).ended().err())
                        .contains("WSL 2", "mirrored mode", "Hyper-V firewall", "--peer");
            }
        }
    }

    @Test
    void shouldSellAcrossFirewallsAndFollowWhoMoves() throws Exception {
        try (VirtualLan lan = VirtualLan.orSkip(home)) {
            lan.machine(1, "10.77.0.1");
            lan.machine(2, "10.77.0.2");
            lan.firewall(1, "udp dport 45454-45554 accept");
            lan.firewall(2, "");
            lan.ip(1, "route add default via 10.77.0.254");
            lan.ip(1, "link add docker0 type bridge");
            lan.ip(1, "addr add 172.17.0.1/16 brd + dev docker0");
            lan.ip(1, "link set docker0 up");
            lan.ip(1, "link add wlan0 type veth peer name air");
            lan.ip(1, "addr add 10.88.0.1/24 brd + dev wlan0");
            lan.ip(1, "link set wlan0 up");
            lan.ip(1, "link set air up");
            List<VirtualLan.Running> nodes = List.of(
                    lan.start(1, List.of(), "node --bind lan --open"),
                    lan.start(1, List.of(), "node --bind lan --open"),
                    lan.start(1, List.of(), "node --bind lan --open"),
                    lan.start(1, List.of(), "node --bind lan --open"));
            for (VirtualLan.Running node : nodes) {
                lan.awaitOutput(node, "address=10.77.0.1:454");
                assertThat(node.output())
                        .contains("--bind lan uses the network interface eth0")
                        .contains("--bind wlan0")
                        .doesNotContain("docker0");
            }
            // This process binds last, so it alone receives the unicasts sent to this machine's shared discovery port.
            lan.awaitOutput(lan.start(1, List.of(), "node --bind lan --open --cluster another"), "ready");
            lan.awaitRing(2, 4, "--bind lan --peer 10.77.0.1:45454");

            ProcessCluster.Ended unheard = lan.run(2, "status --bind lan --timeout 1s");
            assertThat(unheard.exitCode()).isEqualTo(3);
            assertThat(unheard.err())
                    .contains("--peer HOST")
                    .contains("45454 to 45554")
                    .contains("10.77.0.2");

            String there = " --bind lan --peer 10.77.0.1";
            ProcessCluster.Ended started = lan.run(2, "start lamp --duration 1h --as selma" + there);
            assertThat(started.exitCode()).as(started.err()).isZero();
            VirtualLan.Running watching = lan.start(2, List.of(), "join lamp-1 --as tove" + there);
            lan.awaitOutput(watching, "tove joined");
            assertThat(lan.run(2, "bid lamp-1 45 --as mika" + there).exitCode()).isZero();
            lan.awaitOutput(watching, "mika bids 45.00");

            lan.address(2, "10.77.0.102");
            lan.awaitOutput(watching, " to 10.77.0.102");
            assertThat(lan.run(2, "bid lamp-1 55 --as mika" + there).exitCode()).isZero();
            lan.awaitOutput(watching, "mika bids 55.00");

            lan.noFirewall(2);
            lan.address(1, "10.77.0.101");
            for (VirtualLan.Running node : nodes) {
                lan.awaitOutput(node, " to 10.77.0.101");
            }
            assertThat(lan.run(2, "bid lamp-1 65 --as mika --bind lan").exitCode())
                    .isZero();
            lan.awaitOutput(watching, "mika bids 65.00");
        }
    }
}
