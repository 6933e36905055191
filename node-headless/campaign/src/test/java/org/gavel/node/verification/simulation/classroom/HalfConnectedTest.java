package org.gavel.node.verification.simulation.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.node.server.DatagramCount;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.MessageType;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node of a class of nine reaches only a few of the others, and its ID would make it the manager. */
class HalfConnectedTest {
    private static final Uid HIGHEST = new Uid(10L << 56);

    private final List<TraceEvent> events = new ArrayList<>();
    private Classroom room;
    private World world;

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("gavel.seeds", TestProfile.size(2, 10)))
                .map(offset -> TestSeed.or(1) + offset);
    }

    private void settle(int lossPercent, long seed) {
        room = Classroom.settled(Conditions.onWifi(9, lossPercent), seed);
        world = room.world();
        world.traces(events::add);
    }

    private long count(String kind, Uid node) {
        return events.stream()
                .filter(event -> event.kind().equals(kind) && event.node().equals(node))
                .count();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldGetTheManagersRoleOnlyOnceItReachesTheOthers(long seed) {
        settle(5, seed);
        SimulatedNode manager = room.manager();
        List<SimulatedNode> others = room.idleNodes();
        SimulatedNode newcomer = world.startNode(HIGHEST);
        for (SimulatedNode other : others.subList(0, 7)) {
            world.cut(newcomer.host(), other.host());
        }

        room.run(60_000);
        assertThat(newcomer.inside().isMember()).isTrue();
        assertThat(count("started", manager.uid())).isZero();

        world.heal();
        assertThat(world.runUntil(() -> world.manager() == newcomer, 30_000)).isTrue();
    }

    /** A client or member that cannot reach that one relay would have no way to the manager. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldGiveTheRoleUpAsAManagerThatReachesTheOthersOnlyThroughARelay(long seed) {
        settle(5, seed);
        SimulatedNode manager = room.manager();
        room.idleNodes().stream().skip(1).forEach(other -> world.cut(manager.host(), other.host()));

        room.run(30_000);

        assertThat(world.manager()).isNotNull().isNotSameAs(manager);
        assertThat(events).filteredOn(event -> event.kind().equals("nominated")).hasSize(1);
    }

    /** Its token passes, because it reaches both its neighbours. No detour bridges this partition. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStandBackAfterItsFailoverHasFailed(long seed) {
        settle(0, seed);
        SimulatedNode nominee = room.idleNodesByFallingId().get(0);
        List<Uid> ring = new ArrayList<>(nominee.inside().view().uids());
        ring.remove(room.manager().uid());
        int place = ring.indexOf(nominee.uid());
        List<Uid> neighbours = List.of(
                ring.get((place + 1) % ring.size()), ring.get(Math.floorMod(place - 1, ring.size())), nominee.uid());
        nominee.separateFrom(room.idleNodes().stream()
                .filter(node -> !neighbours.contains(node.uid()))
                .toList());

        room.manager().kill();

        assertThat(world.runUntil(() -> world.manager() != null, 6_000)).isTrue();
        assertThat(count("take-over-failed", nominee.uid())).isPositive();
    }

    /** Only its requests for promises are lost, so it sees no reason for a detour, and its token always returns. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStandBackAfterTwoFailoversHaveFailedOverDirectLinks(long seed) {
        settle(0, seed);
        SimulatedNode nominee = room.idleNodesByFallingId().get(0);
        losePrepares(nominee);

        room.manager().kill();

        assertThat(world.runUntil(() -> world.manager() != null, 15_000)).isTrue();
        assertThat(count("nominated", nominee.uid())).isEqualTo(2);
    }

    /** A node with a newer view usually refuses, and starts the election itself. One that stands back starts none. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldGrantThePreVoteOfAnOlderViewOnlyWhileItStandsBack(long seed) {
        settle(0, seed);
        List<SimulatedNode> others = room.idleNodesByFallingId();
        SimulatedNode nominee = others.get(0);
        others.stream().skip(1).forEach(other -> other.election().replacePreVote(start -> {}));
        losePrepares(nominee);
        room.manager().kill();

        awaitFailedFailover(nominee);
        assertThat(grantsAnOlderView(nominee, others.get(1))).isFalse();

        // It now becomes half-connected while it is still a candidate, because it cannot begin another attempt.
        world.network()
                .dropWhen(
                        sent -> sent.from() == nominee.host() && DatagramCount.beginsWith(sent, MessageType.PRE_VOTE));
        others.stream().skip(2).forEach(other -> world.cut(nominee.host(), other.host()));
        assertThat(world.runUntil(nominee.election()::isHalfConnected, 8_000)).isTrue();
        assertThat(nominee.election().status().candidate()).isTrue();
        assertThat(grantsAnOlderView(nominee, others.get(1))).isTrue();
    }

    private void awaitFailedFailover(SimulatedNode nominee) {
        long before = count("take-over-failed", nominee.uid());
        assertThat(world.runUntil(() -> count("take-over-failed", nominee.uid()) > before, 15_000))
                .isTrue();
    }

    private boolean grantsAnOlderView(SimulatedNode voter, SimulatedNode asker) {
        long nonce = world.nowMs();
        ViewId view = voter.election().status().view();
        Message question = new Message.PreVote(
                nonce,
                new ViewId(view.foundation(), view.epoch(), view.number() - 1),
                voter.inside().ringGroup().highestEpoch(),
                asker.inside().ringGroup().logId());
        List<Boolean> answers = new ArrayList<>();
        world.network().onSend(sent -> sent.from() == voter.host(), sent -> messagesOf(sent)
                .filter(message -> message instanceof Message.PreVoteReply reply && reply.nonce() == nonce)
                .forEach(reply -> answers.add(((Message.PreVoteReply) reply).granted())));
        voter.host().execute(() -> voter.election().onMessage(asker.self(), question));
        assertThat(world.runUntil(() -> !answers.isEmpty(), 1_000)).isTrue();
        return answers.get(0);
    }

    private static Stream<Message> messagesOf(Sent sent) {
        try {
            return DatagramCodec.header(sent.datagram(), sent.length()).has(DatagramHeader.FRAGMENT)
                    ? Stream.empty()
                    : new MessageCodec()
                            .decodeAll(sent.datagram(), sent.length()).stream().map(one -> one.message());
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    private void losePrepares(SimulatedNode nominee) {
        AtomicBoolean isPrepare = new AtomicBoolean();
        world.network()
                .onSend(
                        sent -> sent.from() == nominee.host(),
                        sent -> isPrepare.set(DatagramCount.beginsWith(sent, MessageType.PREPARE)));
        world.network().cutWhen((from, to) -> from == nominee.host() && isPrepare.get());
    }

    /** It refuses such an epoch at once and asks nobody, so that says nothing about its signal. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotCountANominationForAnEpochThatItHasPromisedAsAFailover(long seed) {
        settle(0, seed);
        SimulatedNode nominee = room.idleNodesByFallingId().get(0);
        NodeRef manager = room.manager().self();
        ReplicatedGroup log = nominee.inside().ringGroup();
        long managersLogId = room.manager().inside().ringGroup().logId();
        Message prepare = new Message.Prepare(log.epoch() + 2, managersLogId, 0, 0, 0);
        nominee.election().replacePreVote(start -> {});
        losePrepares(nominee);

        room.manager().kill();
        nominee.host().execute(() -> log.onMessage(manager.peer(), manager, prepare));

        assertThat(world.runUntil(() -> world.manager() != null, 30_000)).isTrue();
        assertThat(count("nominated", nominee.uid())).isEqualTo(3);
        assertThat(count("candidate", nominee.uid())).isEqualTo(2);
    }

    /** The voters that it still reaches must all hear that it has no quorum, or they would defend it. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSoonBeReplacedAsAManagerWithOneVoterTooFew(long seed) {
        settle(20, seed);
        SimulatedNode manager = room.manager();
        List<SimulatedNode> others = room.idleNodes();
        others.subList(0, 3).forEach(SimulatedNode::powerOff);
        manager.separateFrom(others.subList(3, 5));

        assertThat(world.runUntil(() -> manager.inside().isRingPaused(), 15_000))
                .isTrue();
        assertThat(world.runUntil(
                        () -> others.stream()
                                .anyMatch(
                                        node -> node.isAlive() && node.inside().isManager()),
                        6_000))
                .isTrue();
    }
}
