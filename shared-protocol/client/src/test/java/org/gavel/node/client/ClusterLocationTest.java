package org.gavel.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;

/** Checks which network is chosen from the answers to a search. */
class ClusterLocationTest {
    private final BindAddress wifi;
    private final BindAddress cable;

    ClusterLocationTest() throws UnknownHostException {
        wifi = new BindAddress("lan", InetAddress.getByName("10.88.0.2"), List.of(), "wlan0", List.of(), false, 24);
        cable = new BindAddress("lan", InetAddress.getByName("10.77.0.2"), List.of(), "eth0", List.of(), false, 24);
    }

    private ClusterLocation of(ClusterLocation.Answer... answers) {
        return ClusterLocation.of(List.of(wifi, cable), List.of(answers));
    }

    private static ClusterLocation.Answer answer(BindAddress askedOn, String sender) {
        return new ClusterLocation.Answer(askedOn, Address.parse(sender + ":0").ipv4());
    }

    @Test
    void shouldTakeTheNetworkOfTheSenderWhereverItHeardTheQuestion() {
        assertThat(of(answer(wifi, "10.77.0.1")).best()).contains(cable);
        assertThat(of(answer(wifi, "10.77.0.2")).best()).contains(cable);
    }

    @Test
    void shouldTakeTheNetworkOnWhichARoutedPeerHasAnswered() {
        assertThat(of(answer(cable, "10.99.0.1")).best()).contains(cable);
    }

    @Test
    void shouldPreferOtherMachinesToThisOneAlone() {
        assertThat(of(answer(wifi, "10.88.0.2"), answer(cable, "10.77.0.1")).best())
                .contains(cable);
        assertThat(of().best()).isEmpty();
    }
}
