package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs links on real sockets with the 208 KiB buffers at which many Linux kernels cap them. */
@Timeout(180)
class SmallBuffersTest {
    private static final int CAPPED_BYTES = 208 << 10;
    /** A snapshot travels in messages of at most this size, which are cut into datagrams of 32 KiB on one machine. */
    private static final int LARGEST_PAYLOAD_BYTES = MessageCodec.MESSAGE_BYTES_MAX - 1_024;

    private static final int SENDERS = 4;

    private final SocketPolicy capped = new SocketPolicy(CAPPED_BYTES, KernelFeatures.sortsBySender());
    private final List<UdpHost> hosts = new ArrayList<>();

    @AfterEach
    void closeHosts() {
        hosts.forEach(UdpHost::close);
    }

    @Test
    void shouldGetNoLargerBufferThanItAsksFor() throws IOException {
        assertThat(capped.grantedBufferBytes()).isLessThanOrEqualTo(CAPPED_BYTES);
    }

    @Test
    void shouldDeliverTheLargestMessagesIntactAfterSeveralSendersOverflowedTheBuffer() throws Exception {
        Endpoint receiver = new Endpoint();
        List<Endpoint> senders = new ArrayList<>();
        for (int i = 0; i < SENDERS; i++) {
            Endpoint sender = new Endpoint();
            senders.add(sender);
            sender.start();
            sender.send(receiver, new Message.Submit(sender.ref.uid(), 1, i, 1, payload(i)));
        }
        // Each sender has put a full window on the wire before the receiver reads its first datagram.
        receiver.start();

        List<Long> delivered = new ArrayList<>();
        for (int i = 0; i < SENDERS; i++) {
            Message.Submit message = (Message.Submit) receiver.received.take();
            assertThat(message.bytes()).isEqualTo(payload(message.sequence()));
            delivered.add(message.sequence());
        }
        assertThat(delivered).doesNotHaveDuplicates();
        assertThat(senders.stream().mapToLong(Endpoint::resent).sum())
                .as("datagrams sent again after the overflow")
                .isPositive();
    }

    private static byte[] payload(long seed) {
        byte[] bytes = new byte[LARGEST_PAYLOAD_BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private final class Endpoint implements DatagramReceiver, LinkListener {
        private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
        private final UdpHost host;
        private final NodeRef ref;
        private final LinkLayer links;

        private Endpoint() throws IOException {
            UdpHostSettings settings = UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024)
                    .withListenDiscovery(false)
                    .withDaemon(true);
            host = UdpHost.open(settings, null, capped);
            hosts.add(host);
            ref = new NodeRef(new Uid(hosts.size()), 1, host.address(), "node", ProcessIdentity.UNKNOWN);
            links = new LinkLayer(host, ref, "gavel", this);
        }

        private void start() {
            host.start(this);
        }

        /** Returns once the first datagrams have been sent, which happens at the end of the event-loop iteration. */
        private void send(Endpoint to, Message message) {
            assertThat(CompletableFuture.supplyAsync(() -> links.send(to.ref, 1, message), host)
                            .join())
                    .isTrue();
            while (CompletableFuture.supplyAsync(host::counters, host).join().sentBytes() < CAPPED_BYTES) {
                Thread.yield();
            }
        }

        private long resent() {
            return CompletableFuture.supplyAsync(links::counters, host).join().resent();
        }

        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            links.onDatagram(from, bytes, length);
        }

        @Override
        public void onCrashHint(Address peer) {
            links.onCrashHint(peer);
        }

        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            received.add(message);
        }
    }
}
