package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how auctions are spread over machines. A layout such as "aabbcc" names the machine of each node in the order of
 * their IDs, so the last node is the manager.
 */
class MachineSpreadTest {
    private static final long LIMIT_MS = 30_000;
    private static final long HEARTBEAT_MS = HeartbeatSettings.DEFAULT.periodMs();

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
    private final List<String> moves = new ArrayList<>();
    private SimulatedClient bidder;
    private String auctionId;
    private long priceCents = 1_000_00;

    /** In "aabbcc" the auctioneer shares the manager's machine, and so has to be an acceptor. */
    @ParameterizedTest
    @ValueSource(strings = {"aabbcc", "abcabc", "ccabab"})
    void shouldSurviveTheLossOfEachMachineInTurn(String layout) {
        startAuction(layout);
        assertThat(acceptorMachines()).containsExactly("a", "b", "c");
        for (String machine : List.of("c", "a", "b", "c")) {
            List<SimulatedNode> lost = nodesOn(machine);
            lost.forEach(SimulatedNode::powerOff);
            bid();
            await(world::isSettled);
            world.run(10_000);
            assertThat(status().machineRisks()).hasSize(2);

            lost.forEach(node -> world.restart(node, true, true));
            await(() -> world.isSettled() && acceptorMachines().equals(List.of("a", "b", "c")));
            world.run(2_000);
            assertThat(status().machineRisks()).isEmpty();
        }
    }

    @Test
    void shouldKeepTheAuctioneerOutOfTheAcceptorsWhereItCan() {
        startAuction("abcabc");
        SimulatedNode auctioneer = world.active(auctionId);
        assertThat(auctioneer.inside().auctionGroup().committedConfiguration().contains(auctioneer.uid()))
                .isFalse();
    }

    @Test
    void shouldLeaveASpreadAuctionAloneWhoseAuctioneerIsAnAcceptor() {
        startAuction("aabbcc");
        world.run(10_000);
        long configuration = configurationIndex();
        world.run(60_000);
        assertThat(configurationIndex()).isEqualTo(configuration);
        assertThat(world.followers(auctionId)).hasSize(3);
    }

    @Test
    void shouldSpreadTwoAuctionsOverThreeMachines() {
        startAuction("aaabbbccc");
        auctionId = start(1);
        assertThat(acceptorMachines()).containsExactly("a", "b", "c");
    }

    @Test
    void shouldReplaceAFollowerFromItsOwnMachine() {
        startAuction("cccaaabbb");
        SimulatedNode lost = world.followers(auctionId).stream()
                .filter(node -> node.machine().equals("b"))
                .findFirst()
                .orElseGet(() -> world.active(auctionId));
        lost.kill();
        world.run(LIMIT_MS);
        assertThat(acceptorMachines()).containsExactly("a", "b", "c");
        assertThat(moves).isEmpty();
    }

    @Test
    void shouldMoveOneFollowerToAThirdMachineOnceItStays() {
        startAuction("aaabbb");
        SimulatedNode brief = world.startNode(new Uid(1), "c");
        world.run(3_000);
        brief.kill();
        world.run(LIMIT_MS);
        assertThat(moves).isEmpty();

        world.restart(brief, true, true);
        world.run(2 * LIMIT_MS);
        assertThat(moves).hasSize(1);
        assertThat(acceptorMachines()).containsExactly("a", "b", "c");
        assertThat(world.followers(auctionId)).hasSize(3);
        bid();
    }

    @Test
    void shouldNotWaitAgainForTheSecondOfTwoMoves() {
        startAuction("aaaaa");
        List<SimulatedNode> followers = world.followers(auctionId);
        world.startNode(new Uid(1), "b");
        world.startNode(new Uid(2), "c");
        await(() -> followers.stream()
                .anyMatch(node -> node.inside().auction(auctionId).isEmpty()));

        world.run(2 * HEARTBEAT_MS);
        assertThat(moves).hasSize(2);
    }

    @Test
    void shouldNotWaitAgainUnderANewManager() {
        startAuction("aaabbb");
        world.startNode(new Uid(1), "c");
        await(world::isSettled);
        world.run(5 * HEARTBEAT_MS / 2);
        assertThat(moves).isEmpty();
        world.manager().kill();
        await(world::isSettled);

        world.run(5 * HEARTBEAT_MS / 2);
        assertThat(moves).hasSize(1);
    }

    @Test
    void shouldNotWarnOnASingleMachine() {
        startAuction("aaaaa");
        assertThat(status().machineRisks()).isEmpty();
    }

    @Test
    void shouldAskForAThirdMachine() {
        startAuction("aaabb");
        assertThat(Tables.status(status(), List.of(), Uid.NOBODY))
                .containsSequence(
                        "Losing the machine at 10.0.0.1 (amber, birch, cedar) would pause " + auctionId
                                + " and stop new auctions, new sales and the recording of results.",
                        "Switch on any machine that has failed, or run nodes on a third machine, "
                                + "the same number on each.");
    }

    @Test
    void shouldCountTheNodesThatTheRingLacks() {
        startAuction("bcaaaa");
        assertThat(status().machineRisks()).singleElement().satisfies(risk -> {
            assertThat(risk.stopsRing()).isTrue();
            assertThat(risk.stopsAuctions()).isEmpty();
            assertThat(risk.remedy()).isEqualTo("Start 3 more nodes on other machines.");
        });
    }

    @Test
    void shouldAskForANodeBesideAManagerThatIsAloneOnItsMachine() {
        startAuction("aabbc");
        assertThat(status().machineRisks())
                .extracting(MachineRisk::machine, MachineRisk::stopsRing, MachineRisk::remedy)
                .containsExactly(tuple("10.0.0.1", false, "Start another node on the machine at 10.0.0.3."));

        world.startNode(new Uid(1), "c");
        world.run(3_000);
        assertThat(status().machineRisks().get(0).remedy()).startsWith("No action is needed");
        world.run(LIMIT_MS);
        assertThat(status().machineRisks()).isEmpty();
    }

    private void startAuction(String layout) {
        new Invariants(world).disturbed(true);
        world.traces(event -> {
            if (event.kind().equals("rebalanced")) {
                moves.add(event.sentence());
            }
        });
        for (int i = 0; i < layout.length(); i++) {
            world.startNode(new Uid(0x0100L * (i + 1) << 48), layout.substring(i, i + 1));
        }
        await(world::isSettled);
        bidder = world.newClient("bidder");
        auctionId = start(0);
    }

    private String start(int item) {
        SimulatedClient seller = world.newClient("seller-" + item);
        return answer(seller.start(world.settings().items().get(item).id(), 3_600_000))
                .auctionId();
    }

    private void bid() {
        priceCents += 100_00;
        assertThat(answer(bidder.bid(auctionId, priceCents)).accepted()).isTrue();
    }

    private ClusterStatus status() {
        return answer(bidder.client().status());
    }

    private List<SimulatedNode> nodesOn(String machine) {
        return world.livingNodes().stream()
                .filter(node -> node.machine().equals(machine))
                .toList();
    }

    private long configurationIndex() {
        return world.active(auctionId)
                .inside()
                .auctionGroup()
                .latestConfiguration()
                .index();
    }

    private List<String> acceptorMachines() {
        SimulatedNode auctioneer = world.active(auctionId);
        return auctioneer == null
                ? List.of()
                : auctioneer.inside().auctionGroup().committedConfiguration().acceptors().stream()
                        .map(acceptor -> acceptor.node().process().host())
                        .sorted()
                        .toList();
    }

    private <T> T answer(CompletableFuture<T> call) {
        await(call::isDone);
        return call.join();
    }

    private void await(BooleanSupplier condition) {
        assertThat(world.runUntil(condition, LIMIT_MS))
                .as(() -> String.join("\n", world.states()))
                .isTrue();
    }
}
