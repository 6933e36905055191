package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.gavel.node.options.ExitCode;
import org.gavel.node.server.api.DownedNode;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands for faults against three simulated machines with two nodes each. */
class FaultCommandsTest {
    private static final String AUCTION = "lamp-1";

    private final World world = new World(3, WorldSettings.DEFAULTS.withLasting(true));
    private final Program program = new Program();
    private SimulatedClient bidder;
    private long amountCents = 10_000;

    private void start() {
        for (int i = 0; i < 6; i++) {
            world.startNode(new Uid(0x1100_0000_0000_0000L * (i + 1)), "machine-" + i / 2);
        }
        SimulatedHouse house = new SimulatedHouse(world);
        program.opener = house::open;
        program.console = house::console;
    }

    private void startAuction() {
        start();
        CompletableFuture<?> started = world.newClient("sela").start("lamp", 3_600_000);
        assertThat(world.runUntil(started::isDone, 10_000)).isTrue();
        world.run(3_000);
        bidder = world.newClient("mika");
    }

    private void run(String line) {
        assertThat(program.run(line.split(" "))).as("%s", program.err).isZero();
        world.run(100);
    }

    private long bidAndTime() {
        long beganMs = world.nowMs();
        amountCents += 1_000;
        CompletableFuture<BidResult> bid = bidder.bid(AUCTION, amountCents);
        assertThat(world.runUntil(bid::isDone, 15_000)).isTrue();
        assertThat(bid.join().accepted()).isTrue();
        return world.nowMs() - beganMs;
    }

    private List<InjectedFault.Kind> faults() {
        return world.livingNodes().stream()
                .flatMap(node -> node.status().faultsAfter(0).stream())
                .map(InjectedFault::kind)
                .toList();
    }

    private void awaitSuccessorOf(SimulatedNode former) {
        assertThat(world.runUntil(
                        () -> world.livingNodes().stream()
                                .anyMatch(
                                        node -> node != former && node.status().role() == Duty.ACTIVE),
                        30_000))
                .as("another node takes the auction over")
                .isTrue();
    }

    private void healAndAwaitRing() {
        run("heal");
        assertThat(faults()).isEmpty();
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
    }

    @Test
    void shouldShutTheAuctioneerDownWithAGoodbye() {
        startAuction();
        SimulatedNode former = world.active(AUCTION);
        List<TraceEvent> traced = new ArrayList<>();
        world.traces(traced::add);

        run("shutdown " + former.name());
        awaitSuccessorOf(former);

        assertThat(program.out).last().asString().startsWith(former.name()).endsWith("was shut down");
        assertThat(former.isAlive()).isFalse();
        assertThat(traced).noneMatch(event -> event.is(TraceKind.FAULT_ENDED));
        assertThat(traced)
                .filteredOn(event -> event.is(TraceKind.DEAD))
                .isNotEmpty()
                .allMatch(event -> event.finding().cause() == FailureCause.SHUTDOWN);
        bidAndTime();
    }

    @Test
    void shouldSilenceAWholeMachineUntilItIsHealed() {
        startAuction();
        SimulatedNode former = world.active(AUCTION);
        List<SimulatedNode> machine = world.nodes().stream()
                .filter(node -> node.machine().equals(former.machine()))
                .toList();
        run("unplug " + former.host().address().host() + " --for 10m");
        Set<Address> addressees = new HashSet<>();
        world.network()
                .onSend(
                        sent -> machine.stream().anyMatch(node -> node.host() == sent.from()),
                        sent -> addressees.add(sent.to()));
        long received = former.inside().linkCounters().received();
        awaitSuccessorOf(former);
        bidAndTime();

        assertThat(world.network().hosts())
                .filteredOn(host -> host.isAlive() && addressees.contains(host.address()))
                .isEmpty();
        assertThat(addressees).as("broadcasts").doesNotContain(Address.NONE);
        assertThat(former.inside().linkCounters().faulted()).isPositive();
        assertThat(former.inside().linkCounters().received()).isEqualTo(received);
        healAndAwaitRing();
        assertThat(program.out.get(1))
                .contains(machine.get(0).name(), machine.get(1).name(), "have ended");
    }

    @Test
    void shouldReplaceAnAuctioneerOnTheSmallSideAndKeepTheSidesApartAfterItsRestart() {
        startAuction();
        SimulatedNode former = world.active(AUCTION);
        run("partition " + former.name() + " --for 10m --json");
        assertThat(program.out.get(0)).contains("\"sides\":[[\"" + former.name() + "\"],[");
        awaitSuccessorOf(former);
        bidAndTime();

        former.kill();
        SimulatedNode again = world.restart(former, true, true);
        world.run(20_000);
        assertThat(world.isSettled()).isFalse();
        healAndAwaitRing();
        assertThat(again.status().phase()).isEqualTo(NodePhase.MEMBER);
    }

    @Test
    void shouldLetAClientThatReachesBothSidesAskTheOneWithTheManager() {
        start();
        run("partition 11,22 --for 10m");
        world.run(30_000);
        SimulatedClient client = world.newClient("mika");
        for (int i = 0; i < 30; i++) {
            CompletableFuture<ClusterStatus> status = client.client().status();
            world.run(1_000);
            assertThat(status.join().inm()).as("the manager in answer %d", i).isNotNull();
        }
    }

    @Test
    void shouldDropOnlyOneDirectionOfAOneWayPartition() {
        start();
        SimulatedNode mute = world.manager();
        run("partition " + mute.name() + " --one-way");
        long received = mute.inside().linkCounters().received();
        world.run(5_000);

        assertThat(mute.inside().linkCounters().received()).isGreaterThan(received);
        assertThat(world.livingNodes().stream().filter(node -> node != mute))
                .flatMap(node -> node.status().lastHeardMs())
                .filteredOn(heard -> heard.uid().equals(mute.uid().toString()))
                .allMatch(heard -> heard.ageMs() >= 5_000);
        assertThat(world.runUntil(
                        () -> world.livingNodes().stream()
                                .anyMatch(node -> node != mute && node.status().role() == Duty.INM),
                        30_000))
                .isTrue();
    }

    @Test
    void shouldLoseAndDelayDatagramsAndEndByItself() {
        startAuction();
        bidAndTime();
        run("degrade 100% --delay 200ms --for 10s");
        assertThat(bidAndTime()).as("to the auctioneer, to a follower and back").isBetween(600L, 900L);
        world.run(10_000);
        assertThat(faults()).isEmpty();
        assertThat(bidAndTime()).isLessThan(100);

        SimulatedNode active = world.active(AUCTION);
        run("degrade 20 --only " + active.name());
        long received = active.inside().linkCounters().received();
        for (int i = 0; i < 100; i++) {
            bidAndTime();
        }
        double lost = active.inside().linkCounters().faulted();
        assertThat(lost / (lost + active.inside().linkCounters().received() - received))
                .isBetween(0.15, 0.25);
        assertThat(faults()).containsExactly(InjectedFault.Kind.LOSE);

        run("heal");
        run("degrade 40 --bidders");
        assertThat(faults()).containsOnly(InjectedFault.Kind.LOSE_TO_CLIENTS);
        assertThat(LongStream.range(0, 20).map(i -> bidAndTime()).max().orElseThrow())
                .isGreaterThanOrEqualTo(FaultPlans.VISIBLE_RESEND_MS);
    }

    @ParameterizedTest
    @CsvSource({"kill,''", "shutdown,''", "pause,20s", "isolate,20s", "partition,--for 20s"})
    void shouldShowInTheStatusWhoCausedAFault(String command, String duration) {
        start();
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        SimulatedNode node = world.manager();
        run(command + " " + node.name() + " --as Prof " + duration);
        assertThat(node.status().faultsAfter(0)).extracting(InjectedFault::by).containsExactly("Prof");
    }

    @Test
    void shouldRestartANodeThatIsKeptDownByItsNameOrByHealing() {
        start();
        AtomicInteger restarts = new AtomicInteger();
        SimulatedHost supervisor = world.newHost("supervisor");
        supervisor.hearBroadcasts(true);
        supervisor.start(new DownedNode(
                        supervisor, world.settings().cluster(), new Uid(9), "kept", 60_000, restarts::incrementAndGet)
                .receiver());

        run("restart kept");
        assertThat(restarts).hasValue(1);
        run("heal");
        assertThat(restarts).hasValue(2);
    }

    @Test
    void shouldFindTheNodesThroughOneOfThemWhereBroadcastsAreLost() {
        start();
        world.network().blockBroadcast(true);
        SimulatedHouse house = new SimulatedHouse(world);
        List<String> found = new ArrayList<>();
        house.console()
                .call(console -> console.survey(List.of(world.manager().host().address())))
                .join()
                .replies()
                .forEach(reply -> found.add(reply.node().name()));
        assertThat(found).hasSize(6);
    }

    @Test
    void shouldNameAMemberThatMissedTheHealing() {
        start();
        run("degrade 1");
        SimulatedNode paused = world.nodes().get(0);
        paused.pause(3_000);
        run("heal");

        assertThat(program.err)
                .singleElement()
                .asString()
                .contains(paused.host().address() + "; if a node there");
        assertThat(faults()).hasSize(1);
    }

    @Test
    void shouldObeyOnlyAnOperatorEvenWhileIsolatedAndDelayed() {
        IdentityKey anna = IdentityKey.make();
        admit(anna, anna);
        start();
        run("degrade 100 --delay 50ms");
        run("unplug " + world.manager().name());
        admit(anna, IdentityKey.make());
        assertThat(program.run("heal")).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err).singleElement().asString().contains("only this cluster's operator (anna)");
        assertThat(faults()).hasSize(8);

        admit(anna, anna);
        List<String> recorded = new ArrayList<>();
        world.traces(event -> recorded.add(event.sentence()));
        healAndAwaitRing();
        assertThat(recorded).anyMatch(sentence -> sentence.startsWith("anna sent the command: heal"));
    }

    private void admit(IdentityKey operator, IdentityKey own) {
        String cluster = world.settings().cluster();
        Operators operators = new Operators(List.of(new Operator("anna", operator.open())), own);
        world.network().admit(Admission.to(cluster, Secured.KEY, operators, () -> {}));
    }

    /** Derives the key once, because that is slow on purpose. */
    private static final class Secured {
        static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "gavel");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            partition 11,22 22          | 2 | is on two sides
            partition 11,22,33,44,55,66 | 2 | all nodes are on one side
            partition 11 22 --one-way   | 2 | --one-way needs two sides, not 3
            partition 11 --for 2h       | 2 | at most 1h
            unplug 10.9.9.9             | 4 | no node in this cluster is called '10.9.9.9'
            degrade 0.2                 | 2 | whole percentage
            degrade 101                 | 2 | whole percentage
            degrade 5 --delay 11s       | 2 | at most 10s
            restart 11                  | 4 | is running
            restart nobody              | 4 | must be started on its own machine
            kill 11 --for 1m            | 4 | it stays down without --for
            shutdown 11 --for 1m        | 4 | it stays down without --for
            """)
    void shouldExplainAMistakeAndChangeNothing(String line, int exitCode, String message) {
        start();
        assertThat(program.run(line.split(" "))).isEqualTo(exitCode);
        assertThat(program.err).singleElement().asString().contains(message);
        assertThat(faults()).isEmpty();
    }
}
