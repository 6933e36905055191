package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.gavel.node.client.ClusterLocation;
import org.gavel.protocol.host.udp.BindAddress;
import org.junit.jupiter.api.Test;

/** Checks when a computer with a cable and a Wi-Fi moves its nodes. */
class PeerFinderTest {
    private static final BindAddress CABLE = network("eth0");
    private static final BindAddress WIFI = network("wlan0");

    private final PeerFinder finder = new PeerFinder();

    private static BindAddress network(String name) {
        return new BindAddress("lan", InetAddress.getLoopbackAddress(), List.of(), name, List.of(), false);
    }

    @Test
    void shouldMoveToWhereTheOthersAre() {
        assertThat(finder.move(new ClusterLocation(List.of(WIFI), List.of()))).isEmpty();
        assertThat(finder.move(new ClusterLocation(List.of(WIFI), List.of(CABLE))))
                .contains("eth0");
    }

    @Test
    void shouldNotFollowAComputerThatHasLostItsCable() {
        assertThat(finder.move(new ClusterLocation(List.of(CABLE), List.of(CABLE))))
                .isEmpty();
        assertThat(finder.move(new ClusterLocation(List.of(CABLE), List.of(WIFI))))
                .isEmpty();
    }

    @Test
    void shouldBringBackANodeThatHasRestartedOnTheOtherNetwork() {
        finder.move(new ClusterLocation(List.of(CABLE), List.of(CABLE)));

        assertThat(finder.move(new ClusterLocation(List.of(WIFI, CABLE), List.of(CABLE))))
                .contains("eth0");
    }
}
