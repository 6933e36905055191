package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;

/** Checks that a busy host reads a peer's goodbye before it reports that the peer's port is closed. */
class LastWordsTest {
    private static final long PATIENCE_S = 60;

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private void send(DatagramSocket from, UdpHost to) {
        try {
            from.send(new DatagramPacket(
                    new byte[] {1, 2, 3}, 3, loopback, to.address().port()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @NeedsPortUnreachable
    void shouldDeliverWhatAPeerHasSentBeforeItsCrashHint() throws Exception {
        UdpHostSettings settings = UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024)
                .withListenDiscovery(false)
                .withDaemon(true);
        DatagramSocket leaver = new DatagramSocket(0, loopback);
        Address leaverAddress = Address.parse("127.0.0.1:" + leaver.getLocalPort());
        try (UdpHost host = UdpHost.open(settings);
                DatagramSocket other = new DatagramSocket(0, loopback)) {
            host.start(new DatagramReceiver() {
                @Override
                public void onDatagram(Address from, byte[] bytes, int length) {
                    if (from.equals(leaverAddress)) {
                        events.add("goodbye");
                        return;
                    }
                    // The peer leaves while the host is handling another datagram, which makes it write to that peer.
                    send(leaver, host);
                    leaver.close();
                    host.send(leaverAddress, bytes, length);
                    host.send(leaverAddress, bytes, length);
                }

                @Override
                public void onCrashHint(Address peer) {
                    events.add("hint");
                }
            });
            CompletableFuture.runAsync(() -> host.watch(leaverAddress), host).join();

            send(other, host);

            assertThat(events.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("goodbye");
            assertThat(events.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("hint");
        } finally {
            leaver.close();
        }
    }
}
