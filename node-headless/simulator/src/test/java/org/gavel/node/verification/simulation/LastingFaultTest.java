package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One of three computers gets a fault that never ends, and the guests on the other two keep bidding. */
@Tag("release")
class LastingFaultTest {
    private static final long SEED = Long.getLong("gavel.seed", 1);
    private static final long OBSERVED_MS = 40_000;

    private enum Role {
        AUCTIONEER,
        MANAGER
    }

    /** The sample has every fault once, and the roles take turns. */
    static Stream<Arguments> faults() {
        return Arrays.stream(MachineFault.values()).flatMap(fault -> Arrays.stream(Role.values())
                .filter(role -> TestProfile.isFull() || role.ordinal() == fault.ordinal() % 2)
                .map(role -> Arguments.of(fault, role)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void shouldKeepServingTheOtherComputers(MachineFault fault, Role role) {
        Computers event = new Computers(SEED, role == Role.MANAGER);
        World world = event.world;
        String faulty = (role == Role.MANAGER ? world.manager() : world.active(event.auctionId)).machine();
        List<String> healthy = new ArrayList<>(event.computers);
        healthy.remove(faulty);
        List<SimulatedClient> guests = healthy.stream().map(event::clientOn).toList();
        guests.forEach(event::bid);

        fault.inject(world, faulty, new SplittableRandom(SEED));

        long longestMs = 0;
        long endMs = world.nowMs() + OBSERVED_MS;
        for (int turn = 0; world.nowMs() < endMs; turn++) {
            long sinceMs = world.nowMs();
            event.bid(turn % 5 == 4 ? event.clientOn(healthy.get(turn % 2)) : guests.get(turn % 2));
            longestMs = Math.max(longestMs, world.nowMs() - sinceMs);
            world.run(500);
        }
        assertThat(longestMs).isLessThan(10_000);
        Ledger ledger = event.answer(guests.get(0).client().ledger());
        assertThat(event.answer(guests.get(0).client().record(ledger.changes().name(7, "Noor"), ""))
                        .guest("7"))
                .isNotNull();
    }

    /** The first node has declared all others dead by then, and its probes must find them at their new ports. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void shouldResumeWhenNodesReturnLateAndAtOtherPorts(int first) {
        World world = new World(SEED, WorldSettings.DEFAULTS.withLasting(true)).startNodes(5);
        assertThat(world.runUntil(world::isSettled, Computers.PATIENCE_MS)).isTrue();
        world.newClient("sela").start("lamp", Computers.AUCTION_MS);
        world.run(5_000);
        List<SimulatedNode> nodes = new ArrayList<>(world.nodes());
        nodes.forEach(SimulatedNode::powerOff);
        world.restart(nodes.remove(first), false, true);
        world.run(10_000);

        nodes.forEach(node -> world.restart(node, false, true));

        assertThat(world.runUntil(() -> world.manager() != null && world.active("lamp-1") != null, 10_000))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAF", "MUTE", "FIREWALL", "FROZEN"})
    void shouldLeaveAHealthyAuctioneerInOffice(MachineFault fault) {
        for (int computer = 0; computer < 2; computer++) {
            Computers event = new Computers(SEED, false);
            SimulatedNode auctioneer = event.world.active(event.auctionId);
            long epoch = auctioneer.inside().auctionGroup().epoch();
            List<String> others = new ArrayList<>(event.computers);
            others.remove(auctioneer.machine());

            fault.inject(event.world, others.get(computer), new SplittableRandom(SEED));
            event.world.run(OBSERVED_MS);

            event.bid(event.clientOn(auctioneer.machine()));
            assertThat(auctioneer.inside().isActive()).isTrue();
            assertThat(auctioneer.inside().auctionGroup().epoch()).isEqualTo(epoch);
        }
    }

    /** Its requests for new followers still arrive, but it would never use the nodes that are reserved for it. */
    @Test
    void shouldReserveNoNodesForADeafAuctioneerThatHasLostItsFollowers() {
        World world = new World(SEED, WorldSettings.DEFAULTS.withLasting(true)).startNodes(9);
        assertThat(world.runUntil(world::isSettled, Computers.PATIENCE_MS)).isTrue();
        SimulatedClient seller = world.newClient("sela");
        seller.start("lamp", Computers.AUCTION_MS);
        world.run(5_000);
        SimulatedHost deaf = world.active("lamp-1").host();
        world.followers("lamp-1").forEach(SimulatedNode::powerOff);
        world.network().cutWhen((from, to) -> to == deaf);
        world.run(OBSERVED_MS);

        CompletableFuture<?> start =
                seller.start(world.settings().items().get(1).id(), Computers.AUCTION_MS);

        assertThat(world.runUntil(start::isDone, Computers.PATIENCE_MS)).isTrue();
        assertThat(start).isCompleted();
    }

    @Test
    void shouldFreeANodeThatWasReservedJustBeforeTheAuctionLostItsQuorum() {
        World world = new World(SEED, WorldSettings.DEFAULTS.withLasting(true)).startNodes(9);
        assertThat(world.runUntil(world::isSettled, Computers.PATIENCE_MS)).isTrue();
        SimulatedClient seller = world.newClient("sela");
        seller.start("lamp", Computers.AUCTION_MS);
        world.run(5_000);
        List<SimulatedNode> group = new ArrayList<>(world.followers("lamp-1"));
        group.add(world.active("lamp-1"));
        group.remove(0).kill();
        assertThat(world.runUntil(() -> !reservedFor("lamp-1", world).isEmpty(), Computers.PATIENCE_MS))
                .isTrue();

        group.forEach(SimulatedNode::powerOff);
        world.run(OBSERVED_MS);

        assertThat(reservedFor("lamp-1", world)).isEmpty();
    }

    private static List<Uid> reservedFor(String auctionId, World world) {
        return world.manager()
                .inside()
                .ringState()
                .directory()
                .auction(auctionId)
                .orElseThrow()
                .group()
                .reserved();
    }

    /** A search keeps its request ID, which selects one of three pages of members. Each page must name the relay. */
    @Test
    void shouldNameANodeOfEveryMachineInEveryLookupReply() {
        Computers event = new Computers(SEED, false, List.of("olive", "pearl"));
        World world = event.world;
        SimulatedNode relay = world.startNode(new Uid(1), "quartz");
        assertThat(world.runUntil(() -> relay.inside().isMember(), Computers.PATIENCE_MS))
                .isTrue();
        List<String> datagrams = new ArrayList<>();
        SimulatedHost manager = world.manager().host();
        world.network()
                .onSend(
                        sent -> sent.from() == manager,
                        sent -> datagrams.add(
                                new String(sent.datagram(), 0, sent.length(), StandardCharsets.ISO_8859_1)));

        for (int guest = 0; guest < 8; guest++) {
            event.bid(event.clientOn("ruby"));
        }

        // A reply takes two datagrams.
        assertThat(String.join("", datagrams).split("\"answerer\""))
                .filteredOn(text -> text.contains("\"servers\"") && text.contains(event.auctionId))
                .hasSizeGreaterThanOrEqualTo(8)
                .allMatch(text -> text.contains(relay.host().address().toString()));
    }

    /** The only relay to the auctioneer is on one of the reply's three pages of members, and has no replica. */
    @Test
    void shouldRelayThroughAMachineWithoutAFollower() {
        Computers event = new Computers(SEED, false, List.of("olive", "pearl"));
        World world = event.world;
        SimulatedNode relay = world.startNode(new Uid(1), "quartz");
        assertThat(world.runUntil(() -> relay.inside().isMember(), Computers.PATIENCE_MS))
                .isTrue();
        SimulatedHost manager = world.manager().host();
        SimulatedHost auctioneer = world.active(event.auctionId).host();
        Set<SimulatedHost> introduced = new HashSet<>();
        world.network().onSend(sent -> relay.host().address().equals(sent.to()), sent -> introduced.add(sent.from()));
        // The relay hears no broadcast of a client that has not been given its address.
        world.network()
                .cutWhen((from, to) ->
                        to == relay.host() && from.process().host().equals("ruby") && !introduced.contains(from));
        world.network().cutWhen((from, to) -> {
            List<SimulatedHost> ends = List.of(from, to);
            boolean isClient =
                    ends.stream().anyMatch(end -> end.process().host().equals("ruby"));
            return isClient
                    ? !ends.contains(relay.host()) && !ends.contains(manager)
                    : ends.containsAll(List.of(auctioneer, manager));
        });

        List<CompletableFuture<?>> bids = new ArrayList<>();
        for (int guest = 1; guest <= 6; guest++) {
            bids.add(event.clientOn("ruby").bid(event.auctionId, 100_000L * guest));
        }

        assertThat(world.runUntil(() -> bids.stream().allMatch(CompletableFuture::isDone), 3_000))
                .isTrue();
        assertThat(bids).noneMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(relay.inside().auctionId()).isNull();
        assertThat(world.active(event.auctionId).host()).isSameAs(auctioneer);
    }
}
