package org.gavel.protocol.host.udp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs hosts on real sockets whose own port cannot be shared, as on Windows. */
@Timeout(120)
class ExclusivePortTest {
    private static final SocketPolicy EXCLUSIVE = new SocketPolicy(1 << 20, false);

    private final List<UdpHost> hosts = new ArrayList<>();

    @AfterEach
    void closeHosts() {
        hosts.forEach(UdpHost::close);
    }

    @Test
    @NeedsPortUnreachable
    void shouldHintWhenAWatchedPeerHasCrashed() throws Exception {
        Peer watcher = new Peer();
        Peer watched = new Peer();
        watcher.watch(watched);
        watched.host.close();

        Address hint = null;
        while (hint == null) {
            watcher.send(watched, "heartbeat");
            hint = watcher.hints.poll(10, TimeUnit.MILLISECONDS);
        }

        assertThat(hint).isEqualTo(watched.host.address());
    }

    @Test
    void shouldSendFromItsOwnPortAndDeliverNoProbes() throws Exception {
        Peer watcher = new Peer();
        Peer watched = new Peer();
        watcher.watch(watched);

        for (String text : List.of("first", "second")) {
            watcher.send(watched, text);
            assertThat(watched.received.take()).isEqualTo(watcher.host.address() + " " + text);
        }
        watched.send(watcher, "answer");

        assertThat(watcher.received.take()).isEqualTo(watched.host.address() + " answer");
        assertThat(watcher.hints).isEmpty();
    }

    @Test
    void shouldKeepItsOwnPortToItself() throws Exception {
        Address taken = new Peer().host.address();
        try (DatagramChannel second = EXCLUSIVE.openChannel()) {
            Ports.share(second);
            assertThatThrownBy(() -> second.bind(new InetSocketAddress(taken.host(), taken.port())))
                    .isInstanceOf(BindException.class);
        }
    }

    private final class Peer implements DatagramReceiver {
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final BlockingQueue<Address> hints = new LinkedBlockingQueue<>();
        private final UdpHost host;

        private Peer() throws IOException {
            UdpHostSettings settings = UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024)
                    .withListenDiscovery(false)
                    .withDaemon(true);
            host = UdpHost.open(settings, null, EXCLUSIVE);
            hosts.add(host);
            host.start(this);
        }

        private void watch(Peer other) {
            CompletableFuture.runAsync(() -> host.watch(other.host.address()), host)
                    .join();
        }

        private void send(Peer to, String text) {
            byte[] bytes = text.getBytes(UTF_8);
            host.execute(() -> host.send(to.host.address(), bytes, bytes.length));
        }

        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            received.add(from + " " + new String(bytes, 0, length, UTF_8));
        }

        @Override
        public void onCrashHint(Address peer) {
            hints.add(peer);
        }
    }
}
