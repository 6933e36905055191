package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Checks that busy nodes stand for manager only while elections are failing. */
class ManagerCandidatesTest {
    private final World world = new World(TestSeed.or(1), WorldSettings.DEFAULTS.withLasting(true));
    private final List<Uid> nominees = new ArrayList<>();
    private List<Uid> busy;

    private void start(int firstId, int lastId) {
        for (long id = firstId; id <= lastId; id++) {
            world.startNode(new Uid(id << 56), "lab");
        }
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
    }

    private void occupyTheHighestIds() {
        world.newClient("sela").start("lamp", 600_000);
        world.run(10_000);
        start(1, 2);
        busy = world.nodes().stream()
                .filter(node -> node.inside().auctionId() != null)
                .map(SimulatedNode::uid)
                .toList();
        world.traces(event -> {
            if (event.type() == TraceKind.NOMINATED && event.group() == Links.RING_GROUP) {
                nominees.add(event.node());
            }
        });
    }

    @Test
    void shouldNotStandWhileBusyBecauseOfElectionsThatFailedEarlier() {
        start(11, 16);
        long untilMs = world.nowMs() + 30_000;
        world.network().dropWhen(sent -> world.nowMs() < untilMs && hasResult(sent));
        world.nodes().forEach(node -> node.host().stallDisk(30_000));
        world.manager().kill();
        world.run(29_000);
        assertThat(world.manager()).isNull();
        world.run(60_000);
        occupyTheHighestIds();

        assertNextManagerIsIdle();
    }

    @Test
    void shouldPreferIdleNodesAgainAfterFailedElections() {
        start(11, 15);
        occupyTheHighestIds();
        world.nodes().forEach(node -> node.host().stallDisk(20_000));
        world.manager().kill();
        world.run(90_000);
        assertThat(nominees).as("the nominees while no promise could be stored").containsAnyElementsOf(busy);

        assertNextManagerIsIdle();
    }

    private void assertNextManagerIsIdle() {
        nominees.clear();

        world.manager().kill();
        world.run(5_000);

        assertThat(nominees).isNotEmpty().doesNotContainAnyElementsOf(busy);
    }

    private static boolean hasResult(Sent sent) {
        try {
            if (DatagramCodec.header(sent.datagram(), sent.length()).isData()) {
                return false;
            }
            int at = DatagramHeader.BYTES;
            while (at < sent.length()) {
                int length = DatagramCodec.shortAt(sent.datagram(), at);
                if (new MessageCodec()
                                .decode(sent.datagram(), at + Short.BYTES, length)
                                .message()
                        instanceof Message.Elected) {
                    return true;
                }
                at += Short.BYTES + length;
            }
            return false;
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }
}
