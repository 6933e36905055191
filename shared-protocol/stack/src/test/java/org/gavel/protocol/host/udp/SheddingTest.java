package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.channels.Selector;
import org.gavel.protocol.host.Backlog;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads real sockets by a clock that only the handling of datagrams advances. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs datagrams on loopback to arrive before the send returns")
@Timeout(60)
class SheddingTest implements Sockets.Sink {
    /** More than one iteration reads, so that the backlog has to last into the next. */
    private static final int IN_TIME = Sockets.DATAGRAMS_PER_CHANNEL_MAX + 10;

    private static final int WAITING = IN_TIME + 30;

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private long nowNs;
    private int handled;

    @Override
    public void onDatagram(Address from, byte[] bytes, int length) {
        handled++;
        nowNs += Backlog.READING_NS_MAX / IN_TIME + 1;
    }

    @Override
    public void onSendFailed(Address to, IOException failure) {
        throw new UncheckedIOException(failure);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDiscardTheRestOfABacklogAndHandleWhatFollows(boolean isWatched) throws IOException {
        UdpHostSettings settings =
                UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024).withListenDiscovery(false);
        SocketPolicy policy = SocketPolicy.ofThisMachine();
        assumeTrue(policy.grantedBufferBytes() >= 200 << 10, "the socket must hold all datagrams");
        try (Selector selector = Selector.open();
                DatagramSocket peer = new DatagramSocket(0, loopback)) {
            Sockets sockets = new Sockets(settings, policy, selector, this, () -> nowNs);
            try {
                if (isWatched) {
                    sockets.watch(Address.parse("127.0.0.1:" + peer.getLocalPort()));
                }
                exchange(WAITING, peer, sockets, selector);
                assertThat(handled).isEqualTo(IN_TIME);

                exchange(1, peer, sockets, selector);
                assertThat(handled).isEqualTo(IN_TIME + 1);
                assertThat(sockets.counters().shed()).isEqualTo(WAITING - IN_TIME);
            } finally {
                sockets.close();
            }
        }
    }

    /** Sends all datagrams first, and then runs iterations until they are read. */
    private void exchange(int count, DatagramSocket peer, Sockets sockets, Selector selector) throws IOException {
        long total = handled + sockets.counters().shed() + count;
        for (int i = 0; i < count; i++) {
            peer.send(new DatagramPacket(
                    new byte[] {1, 2, 3}, 3, loopback, sockets.local().port()));
        }
        while (handled + sockets.counters().shed() < total
                && !Thread.currentThread().isInterrupted()) {
            selector.select(sockets::drain);
            sockets.endPass(nowNs);
        }
    }
}
