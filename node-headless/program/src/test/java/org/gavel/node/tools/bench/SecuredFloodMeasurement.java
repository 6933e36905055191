package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.DatagramCodec;
import org.junit.jupiter.api.Test;

/**
 * Measures bidding in a secured cluster on this machine while it is flooded with invalid datagrams. The build does not
 * run it.
 *
 * <p>{@code -Dgavel.rain=N} sets the total number of datagrams, and {@code -Dgavel.rain.rate=N} the number per second.
 * Generating the flood takes CPU too, so the rounds alternate between no flood, a flood sent to an unused socket and a
 * flood sent to the cluster.
 *
 * <p>Run it with {@code mvn -pl node-headless/program -am test -Dtest=SecuredFloodMeasurement
 * -Dsurefire.failIfNoSpecifiedTests=false}.
 */
class SecuredFloodMeasurement {
    private static final long FLOOD_DATAGRAMS = Long.getLong("gavel.rain", 10_000_000);
    private static final long RATE = Long.getLong("gavel.rain.rate", 100_000);
    private static final String LOOPBACK_BROADCAST = "127.255.255.255";
    private static final int DEPTH = 128;
    private static final long WARM_MS = 20_000;
    /** Each condition is measured this many times, because the machine's speed varies. */
    private static final int ROUNDS = 10;

    private static final long QUIET_MS = 5_000;
    /** The control flood has the size of the real one divided by this. */
    private static final int CONTROL_DIVISOR = 2;

    private static final int AT_ONCE = 100;
    /** One datagram in this many is a broadcast. */
    private static final int BROADCAST = 50;

    private interface Condition {
        void apply() throws IOException, InterruptedException;
    }

    /** @param cpuMicrosPerBid the CPU time of the nodes and the bidder, excluding that of generating the flood */
    private record Round(double bidsPerSecond, double seconds, double cpuMicrosPerBid) {}

    private final ConcurrentLinkedQueue<byte[]> recorded = new ConcurrentLinkedQueue<>();
    private final SplittableRandom random = new SplittableRandom(1);

    private final class Eavesdropper implements DatagramReceiver {
        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            recorded.add(Arrays.copyOf(bytes, length));
        }

        @Override
        public void onCrashHint(Address peer) {}
    }

    @Test
    void measure() throws IOException, InterruptedException {
        try (BenchGroup group = new BenchGroup(JvmLauncher.current(), JvmFlags.NODE, List.of(), null, true);
                GavelClient client = group.client("bencher", Bench.BIDDER)) {
            Load load;
            try (UdpHost eavesdropper =
                    UdpHost.open(UdpHostSettings.of(group.bind(), group.port()).withDaemon(true))) {
                eavesdropper.start(new Eavesdropper());
                group.startNodes();
                group.client("gone", new Uid(9)).close(); // This records the lookup of a client that has exited.
                recordWrongPassphrase(group);
                ItemInfo item = group.item();
                load = new Load(
                        client, Load.raises(start(group, item), item.startPriceCents(), item.incrementCents(), null));
                load.run(DEPTH);
                TimeUnit.MILLISECONDS.sleep(WARM_MS);
            }
            String before = leaders(client);
            measure(load, group, client);
            assertThat(leaders(client)).as("no node was declared dead").isEqualTo(before);
            Waiting.on(load.run(0));
        }
    }

    private static String leaders(GavelClient client) throws InterruptedException {
        ClusterStatus status = Waiting.on(client.status());
        return status.viewId() + " " + status.inm() + " "
                + status.auctions().stream()
                        .map(auction -> auction.nodes().active())
                        .toList();
    }

    private void measure(Load load, BenchGroup group, GavelClient client) throws IOException, InterruptedException {
        List<InetSocketAddress> members = Waiting.on(client.status()).nodes().stream()
                .map(node -> Address.parse(node.address()))
                .map(address -> new InetSocketAddress(address.host(), address.port()))
                .toList();
        InetSocketAddress all = new InetSocketAddress(LOOPBACK_BROADCAST, group.port());
        List<ProcessHandle> processes =
                new ArrayList<>(group.living().stream().map(LocalNode::handle).toList());
        processes.add(ProcessHandle.current());
        CpuMeter cpu = new CpuMeter(processes);
        List<Round> quiet = new ArrayList<>();
        List<Round> control = new ArrayList<>();
        List<Round> flooded = new ArrayList<>();
        try (DatagramChannel sink =
                DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0))) {
            InetSocketAddress elsewhere = (InetSocketAddress) sink.getLocalAddress();
            for (int round = 0; round < ROUNDS; round++) {
                quiet.add(round(load, cpu, () -> TimeUnit.MILLISECONDS.sleep(QUIET_MS)));
                control.add(round(
                        load,
                        cpu,
                        () -> flood(FLOOD_DATAGRAMS / ROUNDS / CONTROL_DIVISOR, List.of(elsewhere), elsewhere)));
                flooded.add(round(load, cpu, () -> flood(FLOOD_DATAGRAMS / ROUNDS, members, all)));
            }
        }
        System.out.println(FLOOD_DATAGRAMS + " invalid datagrams, "
                + Math.round(FLOOD_DATAGRAMS
                        / flooded.stream().mapToDouble(Round::seconds).sum()) + " per second; no flood: "
                + describe(quiet) + "; flood to another socket: " + describe(control) + "; flood to the cluster: "
                + describe(flooded));
        assertThat(median(flooded, Round::bidsPerSecond)).isGreaterThan(median(quiet, Round::bidsPerSecond) / 2);
    }

    private static Round round(Load load, CpuMeter cpu, Condition condition) throws IOException, InterruptedException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long ownNs = threads.getCurrentThreadCpuTime();
        cpu.start();
        load.startMeasuring();
        condition.apply();
        Load.Result result = load.result();
        assertThat(result.rejected()).isZero();
        return new Round(
                result.bidsPerSecond(),
                result.elapsedNs() / 1e9,
                (cpu.usedNs() - threads.getCurrentThreadCpuTime() + ownNs) / 1e3 / result.bids());
    }

    private static String describe(List<Round> rounds) {
        return Math.round(median(rounds, Round::bidsPerSecond)) + " bids/s, each for "
                + Math.round(10 * median(rounds, Round::cpuMicrosPerBid)) / 10.0 + " us of CPU time";
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return rounds.stream()
                .mapToDouble(figure)
                .sorted()
                .skip(rounds.size() / 2)
                .findFirst()
                .orElseThrow();
    }

    /** Starts the auction. On a busy machine that may take longer than the seller's timeout. */
    private static String start(BenchGroup group, ItemInfo item) throws InterruptedException {
        try {
            return group.startAuction(item).auctionId();
        } catch (NoAnswerException e) {
            String first = item.id() + "-1";
            group.awaitWhole(first);
            return first;
        }
    }

    private void recordWrongPassphrase(BenchGroup group) throws IOException, InterruptedException {
        ClusterKey other = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "bench");
        byte[] datagram = DatagramCodec.refusal(DatagramCodec.clusterId("bench"), "let me in");
        try (UdpHost eve = UdpHost.open(UdpHostSettings.of(group.bind(), group.port())
                        .withDaemon(true)
                        .withAdmission(Admission.to("bench", other, () -> {})))
                .start(new Eavesdropper())) {
            for (int i = 0; i < 20; i++) {
                eve.execute(() -> eve.broadcast(datagram, datagram.length));
                TimeUnit.MILLISECONDS.sleep(1);
            }
        }
        recorded.add(datagram);
    }

    private void flood(long datagrams, List<InetSocketAddress> targets, InetSocketAddress all) throws IOException {
        List<byte[]> samples = List.copyOf(recorded); // Recording has stopped.
        ByteBuffer out = ByteBuffer.allocateDirect(1 << 16);
        long sinceNs = System.nanoTime();
        try (DatagramChannel sender = DatagramChannel.open()) {
            sender.setOption(StandardSocketOptions.SO_BROADCAST, true);
            sender.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
            for (long n = 0; n < datagrams; n++) {
                byte[] real = samples.get(random.nextInt(samples.size()));
                out.clear().put(real);
                switch (random.nextInt(4)) {
                    case 0 -> {}
                    case 1 -> out.position(random.nextInt(real.length));
                    case 2 -> out.put(random.nextInt(real.length), (byte) random.nextInt());
                    default -> out.putLong(random.nextInt(real.length - 7), random.nextLong());
                }
                sender.send(out.flip(), n % BROADCAST == 0 ? all : targets.get((int) (n % targets.size())));
                if (n % AT_ONCE == 0) {
                    LockSupport.parkNanos(sinceNs + n * 1_000_000_000 / RATE - System.nanoTime());
                }
            }
        }
    }
}
