package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the datagrams that a disturbance adds to those of an idle ring, for each member. */
@Tag("ci")
class FailureCostTest {
    /** The larger rings take over a minute, so only {@code mvn -Prelease} runs them. */
    private static final List<Integer> SIZES = TestProfile.isFull() ? List.of(10, 30, 100) : List.of(10);

    private static final long WINDOW_MS = 20_000;
    private static final long FOR_EVER_MS = 3_600_000;
    private static final int NODES_OF_SHARED_MACHINE = 4;
    private static final String AUCTION = "lamp-1";

    enum Disturbance {
        MANAGER_KILLED(80),
        MANAGER_UNPLUGGED(120),
        /** A client is waiting for its answer, so the members suspect it early and need witnesses. */
        BUSY_MANAGER_UNPLUGGED(120),
        IDLE_NODE_KILLED(80),
        AUCTIONEER_KILLED(80),
        /** The manager is one of the four. */
        MACHINE_OF_FOUR_UNPLUGGED(200),
        /** A third of the ring is cut off and evicted. The bound is for each of those nodes. */
        PARTITION_BEGUN(80),
        /** They return and join again. The bound is for each of them. */
        PARTITION_HEALED(20),
        ALL_STARTED_AT_ONCE(80);

        private final int datagramsMax;

        Disturbance(int datagramsMax) {
            this.datagramsMax = datagramsMax;
        }

        int datagramsMax(int size) {
            return datagramsMax * (this == PARTITION_BEGUN || this == PARTITION_HEALED ? size / 3 : 1);
        }
    }

    private final DatagramCount sent = new DatagramCount();
    private SimulatedCluster cluster;
    private SimulatedCluster.Bidder seller;
    private long weight;

    @ParameterizedTest
    @MethodSource("cases")
    void shouldCostEachMemberAFewDatagrams(Disturbance disturbance, int size, long seed, boolean isOnWifi) {
        cluster = new SimulatedCluster(seed);
        seller = cluster.bidder("sam");
        if (isOnWifi) {
            cluster.net.faults(Faults.NONE.withDelayNs(2_000_000, 30_000_000));
        }
        cluster.net.onSend(any -> weight != 0, datagram -> sent.add(datagram, weight));
        startNodes(size, disturbance);
        count(disturbance == Disturbance.ALL_STARTED_AT_ONCE ? 1 : 0);
        assertThat(cluster.isSettled()).isTrue();
        if (disturbance == Disturbance.AUCTIONEER_KILLED || disturbance == Disturbance.BUSY_MANAGER_UNPLUGGED) {
            cluster.await("the start", seller.client.start(StartRequest.of("lamp", FOR_EVER_MS)), WINDOW_MS);
            cluster.run(WINDOW_MS / 4);
        }
        count(-1);
        if (disturbance != Disturbance.ALL_STARTED_AT_ONCE) {
            inject(disturbance);
            count(1);
        }

        long each = sent.total() / size;
        Map<String, Long> byType = sent.each(size);
        System.out.println(
                disturbance + " in a ring of " + size + ": " + each + " datagrams for each member " + byType);
        if (disturbance == Disturbance.PARTITION_BEGUN) {
            assertThat(cluster.state().view().size()).isEqualTo(size - size / 3);
        } else {
            assertThat(cluster.isSettled())
                    .as("the living nodes share a view and a manager")
                    .isTrue();
        }
        assertThat(each)
                .as("datagrams for each member, %s", byType)
                .isLessThanOrEqualTo(disturbance.datagramsMax(size));
    }

    /** The loss of one node is also played with the delays of Wi-Fi, and with five seeds under {@code -Prelease}. */
    static Stream<Arguments> cases() {
        long first = TestSeed.or(1);
        List<Arguments> cases = new ArrayList<>();
        for (Disturbance disturbance : Disturbance.values()) {
            boolean isOfOneNode = disturbance.compareTo(Disturbance.MACHINE_OF_FOUR_UNPLUGGED) < 0;
            int seeds = isOfOneNode && TestProfile.isFull() ? 5 : 1;
            for (int size : SIZES) {
                for (long seed = first; seed < first + seeds; seed++) {
                    cases.add(Arguments.of(disturbance, size, seed, false));
                    if (isOfOneNode) {
                        cases.add(Arguments.of(disturbance, size, seed, true));
                    }
                }
            }
        }
        return cases.stream();
    }

    /** The IDs are shuffled, so that LCR has its average cost. The last node becomes the manager. */
    private void startNodes(int size, Disturbance disturbance) {
        List<Long> ids = LongStream.range(1, size).boxed().collect(Collectors.toList());
        Collections.shuffle(ids, new Random(cluster.net.seed()));
        ids.add((long) size);
        for (int i = 0; i < size; i++) {
            if (disturbance == Disturbance.MACHINE_OF_FOUR_UNPLUGGED && i == size - NODES_OF_SHARED_MACHINE) {
                cluster.onMachine("shared");
            }
            cluster.startNode(ids.get(i) << 55);
        }
    }

    private void count(long newWeight) {
        weight = newWeight;
        cluster.run(WINDOW_MS);
        weight = 0;
    }

    private void inject(Disturbance disturbance) {
        List<SimulatedHost> hosts =
                cluster.nodes.stream().map(node -> node.host).toList();
        Running manager = cluster.inm();
        List<SimulatedHost> others =
                hosts.stream().filter(host -> host != manager.host).toList();
        switch (disturbance) {
            case MANAGER_KILLED -> manager.host.crash();
            case MANAGER_UNPLUGGED -> manager.host.powerOff();
            case BUSY_MANAGER_UNPLUGGED -> {
                manager.host.powerOff();
                seller.client.list();
            }
            case IDLE_NODE_KILLED -> others.get(0).crash();
            case AUCTIONEER_KILLED -> cluster.active(AUCTION).host.crash();
            case MACHINE_OF_FOUR_UNPLUGGED ->
                hosts.subList(hosts.size() - NODES_OF_SHARED_MACHINE, hosts.size())
                        .forEach(SimulatedHost::powerOff);
            case PARTITION_BEGUN -> cutOff(others.subList(0, hosts.size() / 3), hosts);
            case PARTITION_HEALED -> {
                cutOff(others.subList(0, hosts.size() / 3), hosts);
                count(0);
                cluster.net.heal();
            }
            case ALL_STARTED_AT_ONCE -> throw new IllegalArgumentException("the start is counted before");
        }
    }

    private void cutOff(List<SimulatedHost> minority, List<SimulatedHost> all) {
        cluster.net.partition(
                minority, all.stream().filter(host -> !minority.contains(host)).toList());
    }
}
