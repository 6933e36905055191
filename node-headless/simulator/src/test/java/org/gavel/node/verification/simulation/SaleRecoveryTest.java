package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.gavel.node.server.NodeInspection;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.simulation.DiskImage;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator continues an auction whose quorum is lost permanently from the best replica that is left. */
@Tag("ci")
class SaleRecoveryTest {
    private static final int SMALL_DATAGRAM_BYTES = 300;
    private static final long NOTICED_MS = 15_000;

    /** A session may have 1,024 commands in flight. */
    private static final int MORE_THAN_A_WINDOW = 1_100;

    private Computers event;
    private World world;
    private String survivor;
    private List<SimulatedNode> lost;
    private AuctionClient operator;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gavel.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldContinueWithAllBidsAfterTwoOfThreeComputersAreLost(long seed) {
        begin(new Computers(seed, seed % 2 == 0), "olive");
        SimulatedClient guest = event.clientOn(survivor);
        event.bid(guest);
        long cents = event.bid(guest);
        world.run(1_000);
        lost.forEach(SimulatedNode::powerOff);
        world.run(NOTICED_MS);

        SurvivingReplica preview = onlySurvivor();
        recover();

        assertThat(preview.bids()).isEqualTo(2);
        assertThat(preview.lastBid().orElseThrow().amountCents()).isEqualTo(cents);
        assertThat(preview.describe()).contains("has 2 bids; the last is ", " by " + guest.name());
        event.bid(guest);
        world.run(NOTICED_MS);
        assertThat(auction().auctionState().standing().bids()).isEqualTo(3);
        assertThat(auction().auctionGroup().committedConfiguration().acceptors())
                .hasSize(3);
        assertThat(event.answer(operator.survivingReplicas())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldContinueAfterTheComputerWithMostReplicasOfTwoIsLost(long seed) {
        Computers two = new Computers(seed, false, List.of("olive", "pearl"));
        long onOlive =
                two.world.active(two.auctionId).inside().auctionGroup().committedConfiguration().acceptors().stream()
                        .filter(acceptor -> two.nodesOn("olive").stream()
                                .anyMatch(n -> n.self().sameStart(acceptor.node())))
                        .count();
        begin(two, onOlive < 2 ? "olive" : "pearl");
        event.bid(event.clientOn(survivor));
        world.run(1_000);
        lost.forEach(SimulatedNode::powerOff);
        world.run(NOTICED_MS);

        recover();

        event.bid(event.clientOn(survivor));
        assertThat(auction().auctionState().standing().bids()).isEqualTo(2);
    }

    /**
     * The returning computers restore the committed configuration's quorum, but an election needs the next one's too.
     */
    @Test
    void shouldOfferARecoveryIfAnUncommittedConfigurationHasLostItsQuorum() {
        begin(new Computers(1, false), "olive");
        SimulatedNode auctioneer = world.active(event.auctionId);
        List<String> others = event.computers.stream()
                .filter(computer -> !computer.equals(auctioneer.machine()))
                .toList();
        event.nodesOn(others.get(0)).forEach(SimulatedNode::powerOff);
        assertThat(world.runUntil(
                        () -> isChangingAcceptors(others.get(1)) && isChangingAcceptors(auctioneer.machine()),
                        NOTICED_MS))
                .isTrue();
        List<Acceptor> next =
                auctioneer.inside().auctionGroup().latestConfiguration().acceptors();
        String withQuorum = event.computers.stream()
                .max(Comparator.comparingLong(computer -> event.nodesOn(computer).stream()
                        .filter(node ->
                                next.stream().anyMatch(one -> node.self().sameStart(one.node())))
                        .count()))
                .orElseThrow();

        world.livingNodes().forEach(SimulatedNode::kill);
        world.nodes().stream()
                .filter(node -> !node.machine().equals(withQuorum))
                .forEach(node -> world.restart(node, true, true));
        world.run(2 * NOTICED_MS);

        operator = event.clientOn(others.get(0)).client();
        assertThat(onlySurvivor().auctionId()).isEqualTo(event.auctionId);
    }

    private boolean isChangingAcceptors(String computer) {
        return event.nodesOn(computer).stream()
                .map(SimulatedNode::inside)
                .anyMatch(node -> node.auctionId() != null
                        && node.auctionGroup().configurations().size() > 1);
    }

    /** The lost computers were only cut off, and took bids of which the survivor knows nothing. */
    @Tag("release")
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldOverruleTheOldReplicasWhenTheyReturn(long seed) {
        begin(new Computers(seed, false), "olive");
        SimulatedClient early = event.clientOn("pearl");
        SimulatedClient late = event.clientOn("pearl");
        event.bid(early);
        world.run(1_000);
        List<SimulatedHost> beyond = new ArrayList<>(List.of(early.host(), late.host()));
        lost.forEach(node -> beyond.add(node.host()));
        SimulatedClient local = event.clientOn(survivor);
        List<SimulatedHost> here = new ArrayList<>(List.of(local.host()));
        event.nodesOn(survivor).forEach(node -> here.add(node.host()));
        operator = local.client();
        world.partition(here, beyond);
        event.bid(early);
        for (int i = 0; i < (seed == 1 ? MORE_THAN_A_WINDOW : 1); i++) {
            event.bid(late);
        }
        world.run(NOTICED_MS);
        recover();
        event.bid(local);

        world.heal();
        assertThat(world.runUntil(world::isSettled, Computers.PATIENCE_MS)).isTrue();
        world.run(NOTICED_MS);

        event.bid(early);
        long cents = event.bid(late);
        world.run(NOTICED_MS); // The manager may still be spreading the replicas over the computers.
        assertThat(world.livingNodes().stream()
                        .filter(node -> event.auctionId.equals(node.inside().auctionId()))
                        .map(node -> node.inside().auctionState().standing()))
                .hasSize(4)
                .allSatisfy(standing -> {
                    assertThat(standing.bids()).isEqualTo(4);
                    assertThat(standing.priceCents()).isEqualTo(cents);
                });
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSurviveAPowerCutDuringTheRecovery(long seed) {
        SurvivingReplica replica = loseQuorumAfterOneBid(seed);
        List<SimulatedNode> nodes = event.nodesOn(survivor);
        nodes.forEach(node -> node.host().storeDelay(20));

        CompletableFuture<Void> recovered = operator.recover(replica);
        world.run(seed * 17 % 120);
        nodes.forEach(SimulatedNode::powerOff);
        world.run(1_000);
        nodes.forEach(node -> world.restart(node, true, true));
        event.answer(recovered);

        event.bid(event.clientOn(survivor));
        assertThat(auction().auctionState().standing().bids()).isEqualTo(2);
    }

    @Test
    void shouldKeepAnOverruledLogThatReturnsAfterTheAuctionHasEnded() {
        begin(new Computers(1, false), "olive");
        event.bid(event.clientOn(survivor));
        SimulatedNode follower = world.followers(event.auctionId).stream()
                .filter(lost::contains)
                .findFirst()
                .orElseThrow();
        long group = follower.inside().auctionNumber();
        lost.forEach(SimulatedNode::powerOff);
        world.run(NOTICED_MS);
        recover();
        world.run(Computers.AUCTION_MS);

        SimulatedNode returned = world.restart(follower, true, true);
        world.run(Computers.PATIENCE_MS);

        assertThat(returned.inside().auctionId()).isNull();
        assertThat(returned.host().setAsideLogs().keySet()).anyMatch(log -> log.group() == group);
    }

    /** The view that admits the third computer cannot commit, but the next manager needs a quorum of it too. */
    @Test
    void shouldOfferToForgetNodesThatWereLostWhileJoining() {
        begin(new Computers(1, false, List.of("olive", "pearl")), "pearl");
        for (int i = 1; i <= 4; i++) {
            world.startNode(new Uid(i), "quartz");
        }
        ReplicatedGroup ring = world.manager().inside().ringGroup();
        assertThat(world.runUntil(() -> ring.configurations().size() > 1, NOTICED_MS))
                .isTrue();
        List<SimulatedNode> others = world.livingNodes().stream()
                .filter(node -> !node.machine().equals(world.manager().machine()))
                .toList();
        operator = event.clientOn(world.manager().machine()).client();
        others.forEach(SimulatedNode::powerOff);
        world.run(2 * NOTICED_MS);

        assertThat(event.answer(operator.status()).nodes().stream().filter(NodeInfo::isMissing))
                .hasSizeGreaterThan(4);
        forgetMissingNodes();

        assertThat(event.answer(operator.status()).quorums().writable()).isTrue();
    }

    @Test
    void shouldRefuseOnceTheQuorumIsBack() {
        begin(new Computers(1, false), "olive");
        lost.forEach(SimulatedNode::powerOff);
        world.run(NOTICED_MS);
        SurvivingReplica replica = onlySurvivor();
        lost.forEach(node -> world.restart(node, true, true));
        event.bid(event.clientOn(survivor));
        world.run(NOTICED_MS);

        assertThatThrownBy(() -> event.answer(operator.recover(replica)))
                .cause()
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("needs no recovery, because it is running");
    }

    private void begin(Computers computers, String survivingComputer) {
        event = computers;
        world = event.world;
        survivor = survivingComputer;
        lost = world.livingNodes().stream()
                .filter(node -> !node.machine().equals(survivor))
                .toList();
        operator = event.clientOn(survivor).client();
    }

    private void recover() {
        forgetMissingNodes();
        event.answer(operator.recover(onlySurvivor()));
    }

    private void forgetMissingNodes() {
        for (NodeInfo node : event.answer(operator.status()).nodes()) {
            if (node.isMissing()) {
                event.answer(operator.forget(node));
            }
        }
        world.run(NOTICED_MS);
    }

    private SurvivingReplica onlySurvivor() {
        List<SurvivingReplica> replicas = event.answer(operator.survivingReplicas());
        assertThat(replicas).hasSize(1);
        return replicas.get(0);
    }

    private NodeInspection auction() {
        return event.nodesOn(survivor).stream()
                .map(SimulatedNode::inside)
                .filter(NodeInspection::isActive)
                .findFirst()
                .orElseThrow();
    }

    /**
     * The restored node reads the operator's command again, although it has carried it out before. With odd seeds, it
     * does not notice the rollback.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotRepeatARecoveryFromARestoredFolder(long seed) {
        boolean isNoticed = seed % 2 == 0;
        SurvivingReplica replica = loseQuorumAfterOneBid(seed);
        SimulatedNode chosen = nodeOf(replica);
        DiskImage backup = chosen.host().copyDisk();
        event.answer(operator.recover(replica));
        world.run(NOTICED_MS);
        event.bid(event.clientOn(survivor));
        if (!isNoticed) {
            // A node that has forgotten the bid still votes, so the bid is safe only once both others have it.
            world.run(1_000);
        }
        List<SimulatedNode> nodes = event.nodesOn(survivor);
        nodes.forEach(SimulatedNode::powerOff);

        chosen.host().restoreDisk(backup);
        if (isNoticed) {
            StoredDoubt.raise(chosen.host().diskContents(), true, () -> {});
        }
        nodes.forEach(node -> world.restart(node, true, true));
        operator.survivingReplicas();
        world.run(NOTICED_MS);
        event.bid(event.clientOn(survivor));
        world.run(NOTICED_MS);

        assertThat(world.livingNodes().stream().map(SimulatedNode::inside).filter(node -> node.auctionId() != null))
                .isNotEmpty()
                .allSatisfy(node ->
                        assertThat(node.auctionState().standing().bids()).isEqualTo(3));
    }

    @Test
    void shouldFinishARecoveryWhoseClientHasEnded() {
        SurvivingReplica replica = loseQuorumAfterOneBid(1);
        SimulatedClient interrupted = event.clientOn(survivor);
        interrupted.client().recover(replica);
        assertThat(world.runUntil(() -> EpochGeneration.isHigher(recordedEpoch(), replica.epoch()), NOTICED_MS))
                .isTrue();

        interrupted.host().crash();

        event.bid(event.clientOn(survivor));
        assertThat(auction().auctionState().standing().bids()).isEqualTo(2);
    }

    /** Two recoveries in one generation would be two histories, of which neither overrules the other. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeginAnotherGenerationWhenARestoredFolderIsRecoveredAgain(boolean ringLags) {
        SurvivingReplica replica = loseQuorumAfterOneBid(1);
        SimulatedNode chosen = nodeOf(replica);
        DiskImage backup = chosen.host().copyDisk();
        event.answer(operator.recover(replica));
        world.run(NOTICED_MS);
        long firstEpoch = recordedEpoch();
        event.nodesOn(survivor).forEach(SimulatedNode::powerOff);
        chosen.host().restoreDisk(backup);
        long group = chosen.inside().auctionNumber();
        for (SimulatedNode node : List.copyOf(world.nodes())) {
            if (!lost.contains(node)) {
                if (node != chosen) {
                    node.host().loseLog(group);
                }
                world.restart(node, true, true);
            }
        }
        // The restored node receives heartbeats and requests, but not the entries that its replica of the ring lacks.
        AtomicBoolean isLagging = new AtomicBoolean(ringLags);
        Address restored = nodeOf(replica).self().address();
        world.network()
                .dropWhen(
                        sent -> isLagging.get() && sent.to().equals(restored) && sent.length() > SMALL_DATAGRAM_BYTES);
        world.run(NOTICED_MS);
        SurvivingReplica again = onlySurvivor();
        long knownEpoch = nodeOf(again)
                .inside()
                .ringState()
                .directory()
                .auction(event.auctionId)
                .orElseThrow()
                .group()
                .epoch();
        assertThat(knownEpoch < firstEpoch).isEqualTo(ringLags);
        isLagging.set(false);
        world.run(NOTICED_MS);
        assertThat(nodeOf(again).inside().isActive())
                .as("the auction runs after a mere preview")
                .isFalse();

        event.answer(operator.recover(again));

        assertThat(EpochGeneration.of(recordedEpoch())).isGreaterThan(EpochGeneration.of(firstEpoch));
        event.bid(event.clientOn(survivor));
    }

    private SurvivingReplica loseQuorumAfterOneBid(long seed) {
        begin(new Computers(seed, false), "olive");
        event.bid(event.clientOn(survivor));
        world.run(1_000);
        lost.forEach(SimulatedNode::powerOff);
        world.run(NOTICED_MS);
        forgetMissingNodes();
        return onlySurvivor();
    }

    private long recordedEpoch() {
        return world.manager()
                .inside()
                .ringState()
                .directory()
                .auction(event.auctionId)
                .orElseThrow()
                .group()
                .epoch();
    }

    private SimulatedNode nodeOf(SurvivingReplica replica) {
        return world.livingNodes().stream()
                .filter(node -> node.self().sameStart(replica.node().ref()))
                .findFirst()
                .orElseThrow();
    }
}
