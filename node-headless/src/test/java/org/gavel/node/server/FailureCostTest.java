package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MessageType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the datagrams that a failure adds to those of an idle ring, for each member. */
@Tag("full")
class FailureCostTest {
    private static final List<Integer> SIZES = Stream.of(
                    System.getProperty("gavel.sizes", "10,30").split(","))
            .map(Integer::valueOf)
            .toList();
    private static final long WINDOW_MS = 20_000;
    private static final long FOR_EVER_MS = 3_600_000;
    private static final String AUCTION = "lamp-1";

    enum Failure {
        MANAGER_KILLED(80),
        MANAGER_UNPLUGGED(120),
        IDLE_NODE_KILLED(80),
        AUCTIONEER_KILLED(80);

        private final int datagramsMax;

        Failure(int datagramsMax) {
            this.datagramsMax = datagramsMax;
        }
    }

    private final SimulatedCluster cluster = new SimulatedCluster(SimulatedNetwork.seedOr(1));
    /** The datagrams by the type of their first message, for the message of a failure. */
    private final Map<Integer, Long> sent = new HashMap<>();

    private long weight;

    @ParameterizedTest
    @MethodSource("cases")
    void shouldCostEachMemberAFewDatagrams(Failure failure, int size) {
        start(size, failure);
        count(-1);
        inject(failure);
        count(1);

        long each = sent.values().stream().mapToLong(Long::longValue).sum() / size;
        System.out.println(
                failure + " in a ring of " + size + ": " + each + " datagrams for each member " + byType(size));
        assertThat(cluster.alive().stream()
                        .filter(node ->
                                node.node.isManager() && !node.node.ring().isPaused()))
                .hasSize(1);
        assertThat(each).as("datagrams for each member, %s", byType(size)).isLessThanOrEqualTo(failure.datagramsMax);
    }

    static Stream<Arguments> cases() {
        return Stream.of(Failure.values()).flatMap(failure -> SIZES.stream().map(size -> Arguments.of(failure, size)));
    }

    /** The IDs are shuffled, so that LCR has its average cost. */
    private void start(int size, Failure failure) {
        List<Long> ids = LongStream.rangeClosed(1, size).boxed().collect(Collectors.toList());
        Collections.shuffle(ids, new Random(cluster.net.seed()));
        ids.forEach(id -> cluster.startNode(id << 55));
        cluster.settle();
        cluster.run(WINDOW_MS);
        if (failure == Failure.AUCTIONEER_KILLED) {
            cluster.await(
                    "the start", cluster.bidder("sam").client.start(StartRequest.of("lamp", FOR_EVER_MS)), WINDOW_MS);
            cluster.run(WINDOW_MS / 4);
        }
        cluster.net.onSend(any -> true, datagram -> sent.merge(typeOf(datagram), weight, Long::sum));
    }

    private void count(long newWeight) {
        weight = newWeight;
        cluster.run(WINDOW_MS);
    }

    private void inject(Failure failure) {
        switch (failure) {
            case MANAGER_KILLED -> cluster.inm().host.crash();
            case MANAGER_UNPLUGGED -> cluster.inm().host.powerOff();
            case IDLE_NODE_KILLED ->
                cluster.alive().stream()
                        .filter(node -> node != cluster.inm())
                        .findFirst()
                        .orElseThrow()
                        .host
                        .crash();
            case AUCTIONEER_KILLED -> cluster.active(AUCTION).host.crash();
        }
    }

    /** Returns 0 for a link's acknowledgement. A fragment is counted under whichever byte it has there. */
    private static int typeOf(Sent datagram) {
        int at = DatagramHeader.BYTES + Short.BYTES;
        return datagram.length() > at ? datagram.datagram()[at] : 0;
    }

    private Map<String, Long> byType(int size) {
        Map<String, Long> each = new TreeMap<>();
        sent.forEach((code, count) -> each.merge(
                Arrays.stream(MessageType.values())
                        .filter(type -> type.code() == code)
                        .map(MessageType::name)
                        .findFirst()
                        .orElse("OTHER"),
                count / size,
                Long::sum));
        each.values().removeIf(count -> count == 0);
        return each;
    }
}
