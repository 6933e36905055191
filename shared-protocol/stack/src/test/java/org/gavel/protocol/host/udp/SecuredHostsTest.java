package org.gavel.protocol.host.udp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a secured cluster and an eavesdropper on real loopback sockets. Each check waits for a final marker datagram
 * before it examines what a host received.
 */
@Timeout(120)
class SecuredHostsTest {
    private static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "hall");
    private static final ClusterKey OTHER_KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wolf"), "hall");
    private static final long TIMEOUT_S = 30;

    private static final class Inbox implements DatagramReceiver {
        private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();

        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            received.add(Arrays.copyOf(bytes, length));
        }

        @Override
        public void onCrashHint(Address peer) {}

        List<String> until(String last) throws InterruptedException {
            List<String> all = new ArrayList<>();
            for (String text = ""; !text.equals(last); ) {
                byte[] next = received.poll(TIMEOUT_S, TimeUnit.SECONDS);
                assertThat(next).as("'%s' behind %s", last, all).isNotNull();
                text = new String(next, UTF_8);
                all.add(text);
            }
            return all;
        }
    }

    private final List<UdpHost> hosts = new ArrayList<>();
    private final Inbox eavesdropper = new Inbox();
    private int discoveryPort;

    @BeforeEach
    void findPort() throws IOException {
        try (DatagramSocket free = new DatagramSocket(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0))) {
            discoveryPort = free.getLocalPort();
        }
    }

    @AfterEach
    void close() {
        hosts.forEach(UdpHost::close);
    }

    private UdpHost host(DatagramReceiver inbox, Admission admission) throws IOException {
        UdpHost host = UdpHost.open(UdpHostSettings.of(BindAddress.resolve("loopback"), discoveryPort)
                .withDaemon(true)
                .withAdmission(admission));
        hosts.add(host);
        return host.start(inbox);
    }

    private static Admission hall(ClusterKey key) {
        return Admission.to("hall", key, () -> {});
    }

    private static void send(UdpHost from, Address to, byte[] bytes) {
        from.execute(() -> {
            if (to == null) {
                from.broadcast(bytes, bytes.length);
            } else {
                from.send(to, bytes, bytes.length);
            }
        });
    }

    @Test
    void shouldAcceptMembersAndRejectReplayedTruncatedModifiedOrForeignDatagrams()
            throws IOException, InterruptedException {
        Inbox inbox = new Inbox();
        UdpHost eve = host(eavesdropper, Admission.ANYWHERE);
        UdpHost anna = host(new Inbox(), hall(KEY));
        UdpHost bert = host(inbox, hall(KEY));
        send(anna, null, "bid 100".getBytes(UTF_8));
        assertThat(inbox.until("bid 100")).containsExactly("bid 100");
        byte[] recorded = eavesdropper.received.poll(TIMEOUT_S, TimeUnit.SECONDS);
        assertThat(new String(recorded, UTF_8)).doesNotContain("bid");

        attack(eve, bert.address(), recorded);
        UdpHost mallory = host(new Inbox(), hall(OTHER_KEY));
        send(mallory, bert.address(), "bid 666".getBytes(UTF_8));
        send(anna, bert.address(), "bid 200".getBytes(UTF_8));
        assertThat(inbox.until("bid 200")).containsExactly("bid 200");

        anna.close();
        Inbox later = new Inbox();
        UdpHost fresh = host(later, hall(KEY));
        attack(eve, fresh.address(), recorded);
        send(bert, fresh.address(), "bid 300".getBytes(UTF_8));
        assertThat(later.until("bid 300")).containsExactly("bid 300");
    }

    private static void attack(UdpHost eve, Address target, byte[] recorded) {
        for (int i = 0; i < recorded.length; i++) {
            byte[] changed = recorded.clone();
            changed[i] ^= 4;
            send(eve, target, recorded);
            send(eve, target, changed);
            send(eve, target, Arrays.copyOf(recorded, i));
        }
        send(eve, target, "bid 666".getBytes(UTF_8));
    }

    /** Floods one host as fast as possible until it is closed. */
    private static final class Flood implements AutoCloseable {
        private final DatagramSocket socket =
                new DatagramSocket(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
        private final Thread thread;

        private Flood(Address target) throws IOException {
            byte[] garbage = new byte[300];
            DatagramPacket packet =
                    new DatagramPacket(garbage, garbage.length, new InetSocketAddress(target.host(), target.port()));
            thread = new Thread(
                    () -> {
                        while (!socket.isClosed()) {
                            try {
                                socket.send(packet);
                            } catch (IOException e) {
                                continue; // The socket is closed or its buffer is full.
                            }
                        }
                    },
                    "flood");
            thread.start();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    private static UdpCounters counters(UdpHost host) {
        return CompletableFuture.supplyAsync(host::counters, host).join();
    }

    @Test
    void shouldAdmitANewPeerDuringAFloodAndThenLoseNoneOfItsDatagrams() throws IOException, InterruptedException {
        assumeTrue(
                KernelFeatures.sortsBySender(), "Windows cannot sort datagrams by sender, so a flood displaces them");
        Inbox inbox = new Inbox();
        UdpHost bert = host(inbox, hall(KEY));
        List<String> bids = IntStream.range(0, 300).mapToObj(i -> "bid " + i).toList();
        try (Flood flood = new Flood(bert.address())) {
            while (counters(bert).refused() < 20_000) {
                assertThat(flood.thread.isAlive()).isTrue();
            }
            UdpHost anna = host(new Inbox(), hall(KEY));
            // A greeting that arrives while the flooding thread waits for a core does not earn a channel.
            while (!CompletableFuture.supplyAsync(() -> bert.hasChannelTo(anna.address()), bert)
                    .join()) {
                send(anna, bert.address(), "hello".getBytes(UTF_8));
                inbox.received.poll(1, TimeUnit.MILLISECONDS);
            }
            bids.forEach(bid -> send(anna, bert.address(), bid.getBytes(UTF_8)));
            assertThat(inbox.until("bid 299"))
                    .filteredOn(text -> !text.equals("hello"))
                    .isEqualTo(bids);
        }
    }
}
