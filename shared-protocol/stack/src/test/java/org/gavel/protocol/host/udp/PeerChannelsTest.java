package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.host.udp.PeerChannels.ACTIVE_MAX;
import static org.gavel.protocol.host.udp.PeerChannels.SILENT_NS;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerChannelsTest {
    private Selector selector;
    private Ports ports;
    private PeerChannels peers;

    @BeforeEach
    void open() throws IOException {
        selector = Selector.open();
        ports = Ports.open(
                UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024).withListenDiscovery(false),
                SocketPolicy.ofThisMachine(),
                BindAddress.resolve("loopback"),
                0,
                selector);
        peers = new PeerChannels(selector);
    }

    @AfterEach
    void close() throws IOException {
        peers.close();
        ports.close();
        selector.close();
    }

    private static Address peer(int number) {
        return Address.parse("127.0.0.1:" + (40_000 + number));
    }

    private void talk(int number) {
        peers.addActive(
                peer(number),
                new InetSocketAddress(peer(number).host(), peer(number).port()),
                ports);
    }

    private void sweep(long nowNs) {
        peers.evictSilent(nowNs);
        peers.closeUnwanted(peer -> false);
    }

    @Test
    void shouldKeepTheChannelsOfAcceptedAndWatchedPeers() {
        for (int i = 0; i < 4; i++) {
            talk(i);
        }
        peers.watch(peer(3), new InetSocketAddress(peer(3).host(), peer(3).port()), ports);
        sweep(0);
        peers.to(peer(1)).received(true);
        peers.to(peer(2)).received(false);
        sweep(SILENT_NS);
        assertThat(peers.to(peer(0))).as("silent").isNull();
        assertThat(peers.to(peer(1))).as("accepted").isNotNull();
        assertThat(peers.to(peer(2))).as("rejected").isNull();
        assertThat(peers.to(peer(3))).as("silent, but watched").isNotNull();
    }

    @Test
    void shouldFreeCapacityWhenPeersFallSilent() {
        for (int i = 0; i <= ACTIVE_MAX; i++) {
            talk(i);
        }
        assertThat(peers.to(peer(ACTIVE_MAX))).isNull();
        sweep(0);
        sweep(SILENT_NS);
        talk(ACTIVE_MAX);
        assertThat(peers.to(peer(ACTIVE_MAX))).isNotNull();
    }
}
