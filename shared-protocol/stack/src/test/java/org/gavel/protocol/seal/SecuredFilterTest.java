package org.gavel.protocol.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

class SecuredFilterTest {
    private static final String HALL = "hall";
    private static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), HALL);
    private static final ClusterKey OTHER_KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wolf"), HALL);

    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final List<byte[]> recorded = new ArrayList<>();
    private final Peer anna = new Peer("anna", KEY);
    private final Peer bert = new Peer("bert", KEY);
    private final SimulatedHost attacker = network.newHost("stranger");

    SecuredFilterTest() {
        network.onSend(
                sent -> sent.from() != attacker, sent -> recorded.add(Arrays.copyOf(sent.datagram(), sent.length())));
    }

    /** A host that only records what its protocols would receive. */
    private final class Peer implements DatagramReceiver {
        private final List<String> received = new ArrayList<>();
        private SimulatedHost host;
        private int lockoutReports;

        Peer(String name, ClusterKey key) {
            host = network.newHost(name);
            begin(key);
        }

        void begin(ClusterKey key) {
            host.admit(Admission.to(HALL, key, () -> lockoutReports++));
            host.start(this);
        }

        /** Starts a new process that has none of the previous one's state. */
        void restart() {
            host.crash();
            host = network.restart(host, true, false);
            received.clear();
            begin(KEY);
        }

        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            received.add(new String(
                    bytes, DatagramCodec.CHECKED_FROM, length - DatagramCodec.CHECKED_FROM, StandardCharsets.UTF_8));
        }

        @Override
        public void onCrashHint(Address peer) {}

        void send(Peer to, String text) {
            byte[] datagram =
                    DatagramCodec.refusal(DatagramCodec.clusterId(HALL), text); // Any datagram of the cluster will do.
            host.execute(() -> {
                if (to == null) {
                    host.broadcast(datagram, datagram.length);
                } else {
                    host.send(to.host.address(), datagram, datagram.length);
                }
            });
            network.run(20);
        }
    }

    private void inject(Peer to, byte[] datagram) {
        attacker.send(to.host.address(), datagram, datagram.length);
        network.run(5);
    }

    /** Replays every datagram that was sent so far, twice. */
    private void replayTo(Peer to) {
        List<byte[]> all = List.copyOf(recorded);
        all.forEach(datagram -> inject(to, datagram));
        all.forEach(datagram -> inject(to, datagram));
    }

    @Test
    void shouldAcceptAPeerWithThePassphraseFromItsFirstDatagram() {
        anna.send(null, "who is there?");
        bert.send(anna, "bert");
        anna.send(bert, "hello");
        assertThat(bert.received).containsExactly("who is there?", "hello");
        assertThat(anna.received).containsExactly("bert");
    }

    @Test
    void shouldNotSendPlaintext() {
        anna.send(bert, "125.00 for the lamp");
        assertThat(recorded).isNotEmpty().noneMatch(datagram -> new String(datagram, StandardCharsets.ISO_8859_1)
                .contains("lamp"));
    }

    @Test
    void shouldDropModifiedAndTruncatedDatagrams() {
        anna.send(bert, "first");
        recorded.clear();
        network.cut(anna.host, bert.host);
        anna.send(bert, "second");
        byte[] real = recorded.get(0);
        for (int i = 0; i < real.length; i++) {
            byte[] changed = real.clone();
            changed[i] ^= (byte) (1 << i % 8);
            inject(bert, changed);
            inject(bert, Arrays.copyOf(real, i));
        }
        assertThat(bert.received).containsExactly("first");
        inject(bert, real);
        assertThat(bert.received).containsExactly("first", "second");
    }

    @Test
    void shouldAcceptADatagramOnlyOnce() {
        anna.send(bert, "first");
        anna.send(null, "second");
        replayTo(bert);
        replayTo(anna);
        assertThat(bert.received).containsExactly("first", "second");
        assertThat(anna.received).isEmpty();
    }

    @Test
    void shouldRejectReplaysOfAnEndedSessionAfterARestart() {
        anna.send(bert, "bid 100");
        anna.send(null, "hello");
        anna.restart();
        bert.restart();
        replayTo(bert);
        assertThat(bert.received).isEmpty();
        anna.send(bert, "bid 200");
        replayTo(bert);
        assertThat(bert.received).containsExactly("bid 200");
    }

    @Test
    void shouldRejectOldDatagramsOfALivePeerAfterARestart() {
        anna.send(bert, "bid 100");
        network.run(60_000);
        bert.restart();
        replayTo(bert);
        assertThat(bert.received).isEmpty();
        anna.send(bert, "bid 200");
        assertThat(bert.received).containsExactly("bid 200");
    }

    /** The network lost the datagram, or an attacker held it back. */
    @Test
    void shouldRejectAnOldDatagramEvenIfItNeverArrivedBefore() {
        anna.send(bert, "bid 100");
        network.cut(anna.host, bert.host);
        recorded.clear();
        anna.send(bert, "bid 200");
        network.heal();
        network.run(60_000);
        replayTo(bert);
        assertThat(bert.received).containsExactly("bid 100");
        anna.send(bert, "bid 300");
        assertThat(bert.received).containsExactly("bid 100", "bid 300");
    }

    /** One of two directly connected filters, each with a clock that the test controls. */
    private static final class Side implements Door.Sides {
        private final Address address;
        private final List<String> received = new ArrayList<>();
        private Door door;
        private Side other;
        private List<byte[]> samples;
        private long nowMs;

        Side(int port) {
            address = new Address(127 << 24 | 1, port);
            door = Admission.to(HALL, KEY, () -> {}).door(this);
        }

        void send(String text) {
            door.send(null, text.getBytes(StandardCharsets.UTF_8), text.length());
        }

        @Override
        public void toNetwork(Address to, byte[] datagram, int length) {
            byte[] copy = Arrays.copyOf(datagram, length);
            if (samples != null) {
                samples.add(copy);
            }
            other.door.onDatagram(address, copy, length);
        }

        @Override
        public void toProtocols(Address from, byte[] datagram, int length) {
            received.add(new String(datagram, 0, length, StandardCharsets.UTF_8));
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long secret() {
            return address.port();
        }

        @Override
        public Address address() {
            return address;
        }
    }

    @Test
    void shouldTolerateAPeerThatSleptOrWhoseClockDrifts() {
        Side one = new Side(1);
        Side two = new Side(2);
        one.other = two;
        two.other = one;
        one.send("first");
        for (int hour = 1; hour < 100; hour++) {
            one.nowMs += 3_600_000;
            two.nowMs += 3_600_000 + 2_000; // This is a drift of about 550 parts per million.
            one.send("hour " + hour);
            two.send("hour " + hour);
        }
        assertThat(two.received).hasSize(100);
        assertThat(one.received).hasSize(99);
        two.nowMs += 3_600_000; // The machine of side one slept for an hour, and its clock stopped.
        one.send("asked for the time");
        two.send("asked for the time");
        one.send("awake");
        two.send("awake");
        assertThat(two.received).hasSize(101).endsWith("awake");
        assertThat(one.received).hasSize(100).endsWith("awake");
    }

    /** Run with {@code -Dgavel.hostile=10000000} to fuzz with ten million datagrams. */
    @Test
    void shouldRejectAFloodOfReplaysAndForgeries() {
        long datagrams = Long.getLong("gavel.hostile", 100_000);
        Side sender = new Side(1);
        Side target = new Side(2);
        Side earlier = new Side(3);
        List<byte[]> samples = new ArrayList<>();
        for (Side side : List.of(sender, earlier)) {
            side.other = target;
            target.other = side;
            side.samples = samples;
            for (int i = 0; i < 50; i++) {
                side.send("bid ".repeat(1 + i * 3) + i);
            }
        }
        target.other = sender;
        target.received.clear();
        SplittableRandom random = new SplittableRandom(1);
        long sinceNs = System.nanoTime();
        for (long n = 0; n < datagrams; n++) {
            byte[] datagram = samples.get(random.nextInt(samples.size())).clone();
            int length = datagram.length;
            switch (random.nextInt(5)) {
                case 0 -> {}
                case 1 -> length = random.nextInt(length);
                case 2 -> datagram[random.nextInt(length)] ^= (byte) (1 << random.nextInt(8));
                case 3 -> EncryptedFormat.putLong(datagram, EncryptedFormat.MARK_AT, random.nextLong());
                default ->
                    EncryptedFormat.putLong(
                            datagram, EncryptedFormat.NUMBER_AT, random.nextLong() >>> random.nextInt(64));
            }
            target.nowMs = n / 1_000;
            sender.nowMs = target.nowMs;
            target.door.onDatagram(sender.address, datagram, length);
        }
        if (datagrams > 1_000_000) {
            System.out.println(
                    datagrams + " hostile datagrams, " + (System.nanoTime() - sinceNs) / datagrams + " ns each");
        }
        assertThat(target.received).isEmpty();
        sender.send("still heard");
        assertThat(target.received).containsExactly("still heard");
    }

    @Test
    void shouldNeverReuseANonceWithOneKey() {
        for (int start = 0; start < 3; start++) {
            anna.send(null, "hello");
            anna.send(bert, "same words");
            anna.send(bert, "same words");
            bert.send(anna, "same words");
            anna.restart();
        }
        Map<String, byte[]> byNonce = new HashMap<>();
        for (byte[] datagram : recorded) {
            byte[] before = byNonce.put(
                    Arrays.toString(
                            Arrays.copyOfRange(datagram, EncryptedFormat.MARK_AT, EncryptedFormat.HEADER_BYTES)),
                    datagram);
            assertThat(before == null || Arrays.equals(before, datagram)).isTrue();
        }
        assertThat(byNonce).hasSizeGreaterThan(12);
    }

    @Test
    void shouldNotifyAPeerWithTheWrongPassphrase() {
        Peer eve = new Peer("eve", OTHER_KEY);
        for (int i = 0; i < 10; i++) {
            eve.send(null, "hello");
            network.run(300);
        }
        assertThat(eve.lockoutReports).isBetween(1, 3);
        assertThat(bert.received).isEmpty();
        assertThat(anna.lockoutReports + bert.lockoutReports)
                .as("members are not locked out by a peer with a wrong passphrase")
                .isZero();
    }

    @Test
    void shouldNotifyAPeerWithoutAPassphraseUnlessAnOpenClusterAnswers() {
        Peer max = new Peer("max", null);
        for (int i = 0; i < 4; i++) {
            max.send(null, "hello");
            network.run(100);
        }
        assertThat(max.lockoutReports).isOne();
        Peer moritz = new Peer("moritz", null);
        moritz.send(max, "hello");
        network.run(2_000);
        max.send(null, "hello");
        assertThat(max.lockoutReports).isOne();
        assertThat(moritz.received).containsExactly("hello");
        assertThat(bert.received).isEmpty();
    }

    @Test
    void shouldNotAnswerANotice() {
        byte[] notice = EncryptedFormat.notice(DatagramCodec.clusterId(HALL));
        recorded.clear();
        for (int i = 0; i < 100; i++) {
            inject(bert, notice);
        }
        assertThat(recorded).isEmpty();
    }
}
