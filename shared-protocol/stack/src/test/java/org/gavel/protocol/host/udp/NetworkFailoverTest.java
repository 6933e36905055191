package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;

/** Checks when a host returns to a network that it had to leave. */
class NetworkFailoverTest {
    private static final BindAddress CABLE = network("eth0", "10.77.0.2");
    private static final BindAddress WIFI = network("wlan0", "10.88.0.2");

    private final NetworkFailover failover = new NetworkFailover();

    private static BindAddress network(String name, String address) {
        int bits = Address.parse(address + ":0").ipv4();
        return new BindAddress("lan", AddressCache.toInet(bits), List.of(), name, List.of(), false, 24);
    }

    @Test
    void shouldReturnToItsPeersEvenIfSomeHaveMovedToo() {
        failover.onPeerHeard();
        failover.onMoved(CABLE, WIFI);
        failover.onPeerHeard();

        assertThat(failover.wayBack(List.of(WIFI))).isNull();
        assertThat(failover.wayBack(List.of(WIFI, CABLE))).isEqualTo(CABLE);
        failover.onMoved(WIFI, CABLE);
        assertThat(failover.isAway()).isFalse();
    }

    @Test
    void shouldReturnWithANewAddressButNotToAnotherNetworkOnTheSameCable() {
        failover.onMoved(CABLE, WIFI);

        assertThat(failover.wayBack(List.of(WIFI, network("eth0", "192.168.1.2"))))
                .isNull();
        assertThat(failover.wayBack(List.of(WIFI, network("eth0", "10.77.0.9"))))
                .isEqualTo(network("eth0", "10.77.0.9"));
    }

    @Test
    void shouldStayWhereItHasMetItsFirstPeers() {
        failover.onMoved(WIFI, CABLE);
        failover.onPeerHeard();

        assertThat(failover.wayBack(List.of(WIFI, CABLE))).isNull();
    }
}
