package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.Removals;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when a computer that has been away gives its logs up, and that it keeps what only it has. */
@Tag("ci")
class ReturningComputerTest {
    private static SimulatedComputer manager(Evening evening) {
        return evening.desks.stream()
                .filter(desk -> desk.isAwake() && desk.node().inside().isManager())
                .findFirst()
                .orElseThrow();
    }

    /** The former manager wakes up with a view that lacks the newcomer, which has no manager at that time. */
    @Tag("release")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepItsLogsWhenAFormerManagerTurnsItAway(long seed) {
        Evening evening = Evening.on(3, seed);
        evening.awaitVotes();
        manager(evening).sleep(40_000);
        evening.world.run(15_000);
        SimulatedComputer newcomer = evening.join();
        manager(evening).cutPower();

        evening.world.run(70_000);

        assertThat(newcomer.node().host().setAsideLogs()).isEmpty();
        evening.assertWorks(newcomer, 10_000);
    }

    /** A computer whose {@code event.json} is damaged joins again under a new ID, with the node that it had. */
    @Test
    void shouldOfferToContinueOnAComputerThatIsListedUnderItsFormerId() {
        Evening evening = Evening.on(2, 1);
        SimulatedComputer first = evening.desks.get(0);
        Uid newId = new Uid(9);
        evening.desks.get(1).lose();
        first.cutPower();
        evening.world.nameComputer(first.node().machine(), newId);
        first.switchOn();
        evening.await(first, Protection.Kind.BIDDING_PAUSED);

        CompletableFuture<ComputerRemoval> plan = ComputerRemoval.planContinuation(first.open(""), newId);

        evening.await(plan::isDone);
        assertThat(Removals.question(plan.join())).isEqualTo("Continue without Desk 2?");
    }

    /** Nobody bids, and the restored copy knows none of the computers that run the event now. */
    @Test
    void shouldRefillARestoredComputerThatKnowsNoLeader() {
        Evening evening = Evening.on(2, 1);
        evening.awaitVotes();
        SimulatedComputer restored = evening.desks.get(1);
        evening.faults.backUp(restored);
        List<SimulatedComputer> later = List.of(evening.join(), evening.join());
        evening.awaitVotes();
        evening.remove(later.get(0), 0);
        evening.awaitVotes();
        restored.cutPower();
        evening.assertWorks(later.get(0), 10_000);
        restored.switchOn();
        evening.world.run(10_000);
        restored.cutPower();
        evening.faults.restore(restored, true);

        restored.switchOn();

        assertThat(evening.world.runUntil(
                        () -> restored.node().inside().copyState() == CopyStatus.State.CURRENT, 12_000))
                .isTrue();
    }

    /** The computer that has continued the event loses its logs, so it resumes on those that were given up. */
    @Test
    void shouldShowTheEventAgainOnADeskThatHasReadALostContinuation() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        SimulatedComputer writer = evening.desks.get(0);
        List<SimulatedComputer> givenUp = evening.desks.subList(1, 3);
        givenUp.forEach(SimulatedComputer::cutPower);
        evening.await(writer, Protection.Kind.CUT_OFF);
        evening.organiser.continueEvent(writer);
        SimulatedClient desk = evening.world.newClient("");
        AuctionHouse house = new ConfinedClient(desk.host()::execute, desk.client(), "closed");
        assertThat(listed(evening, house)).hasSize(1);
        writer.lose();

        givenUp.forEach(SimulatedComputer::switchOn);

        for (int read = 0; read < 10; read++) {
            evening.world.run(2_000);
            listed(evening, house);
        }
        assertThat(listed(evening, house)).hasSize(3);
    }

    private static List<Computer> listed(Evening evening, AuctionHouse house) {
        CompletableFuture<WebDirectory> directory = house.webDirectory();
        evening.await(directory::isDone);
        return directory.join().event().computers();
    }

    /** A newcomer hears both generations, of which the later one has no manager that would announce it. */
    @Test
    void shouldNotRestartForEverBetweenTwoPausedGenerations() {
        Evening evening = Evening.on(4, 1);
        evening.awaitVotes();
        SimulatedComputer asleep = manager(evening);
        List<SimulatedComputer> others =
                evening.desks.stream().filter(desk -> desk != asleep).toList();
        others.get(2).cutPower();
        evening.assertWorks(asleep, 10_000);
        asleep.sleep(80_000);
        evening.await(others.get(0), Protection.Kind.BIDDING_PAUSED);
        evening.organiser.continueEvent(others.get(0));
        evening.await(others.get(0), Protection.Kind.TWO_COMPUTERS);
        manager(evening).lose();
        evening.world.runUntil(asleep::isAwake, 80_000);

        others.get(2).switchOn();

        new Settlement(evening.venue, evening.organiser, evening.sales).require(evening.random);
    }

    /**
     * Two of five computers continue the event, and one of them is then lost. The other is unplugged while the three
     * that were given up return, so it misses their {@code Hello}. They are a majority of the old generation.
     */
    @Tag("release")
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void shouldSupersedeAnOldMajorityFromAPausedGeneration(boolean losesManager, boolean hasFirewall) {
        Evening evening = Evening.on(5, 1);
        evening.awaitVotes();
        List<SimulatedComputer> kept = evening.desks.subList(0, 2);
        List<SimulatedComputer> givenUp = evening.desks.subList(2, 5);
        givenUp.forEach(SimulatedComputer::cutPower);
        evening.await(kept.get(0), Protection.Kind.BIDDING_PAUSED);
        evening.organiser.continueEvent(kept.get(0));
        evening.await(kept.get(0), Protection.Kind.TWO_COMPUTERS);
        SimulatedComputer survivor = kept.get((manager(evening) == kept.get(0)) == losesManager ? 1 : 0);
        kept.stream().filter(desk -> desk != survivor).forEach(SimulatedComputer::lose);
        survivor.unplug(15_000);
        givenUp.forEach(SimulatedComputer::switchOn);
        evening.world.run(14_000);
        assertThat(givenUp).anyMatch(desk -> desk.node().inside().isManager());
        if (hasFirewall) {
            survivor.impair(MachineFault.FIREWALL, evening.random);
        }

        evening.world.run(6_000);

        assertThat(givenUp).allSatisfy(desk -> assertThat(desk.node().host().setAsideLogs())
                .isNotEmpty());
        if (!hasFirewall) {
            new Settlement(evening.venue, evening.organiser, evening.sales).require(evening.random);
        }
    }

    /** The deaf computer does not know the newcomer, and so sends it nothing but its broadcasts. */
    @Test
    void shouldNotCallADeafComputerWithAnOldViewConnected() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer deaf = evening.desks.get(2);
        deaf.cutPower();
        SimulatedComputer newcomer = evening.join();
        evening.world.run(3_000);
        evening.desks.forEach(SimulatedComputer::cutPower);
        deaf.impair(MachineFault.DEAF, evening.random);

        List.of(deaf, newcomer).forEach(SimulatedComputer::switchOn);

        evening.world.run(ProtectionCheck.NOTICE_MS + ProtectionCheck.DEAF_EXTRA_MS);
        assertThat(newcomer.report().orElseThrow().showsConnected(deaf)).isFalse();
    }

    /** The deaf computer sends its heartbeats to the other one's former port, so only its broadcasts arrive. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotCallADeafComputerConnectedWhateverItsView(boolean isNewer) {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer returning = evening.desks.get(1);
        SimulatedComputer deaf = evening.desks.get(2);
        returning.cutPower();
        if (isNewer) {
            evening.join();
            evening.world.run(3_000);
        }
        evening.desks.forEach(SimulatedComputer::cutPower);
        deaf.impair(MachineFault.DEAF, evening.random);

        List.of(deaf, returning).forEach(SimulatedComputer::switchOn);

        evening.world.run(ProtectionCheck.NOTICE_MS + ProtectionCheck.DEAF_EXTRA_MS);
        assertThat(returning.report().orElseThrow().showsConnected(deaf)).isFalse();
    }

    /** The manager remembers what the computer once held, and the gap is too large for one message. */
    @Test
    void shouldSendAgainWhatAComputerHasLostInARollbackThatNobodyNoticed() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        SimulatedComputer follower = evening.desks.get(2);
        evening.faults.backUp(follower);
        for (int round = 0; round < 30; round++) {
            evening.assertWorks(evening.desks.get(0), 10_000);
        }
        evening.world.run(3_000);
        long committed = follower.node().inside().ringGroup().committedIndex();
        follower.cutPower();
        evening.faults.restore(follower, false);

        follower.switchOn();

        evening.world.run(4_000);
        assertThat(follower.node().inside().ringGroup().committedIndex()).isGreaterThanOrEqualTo(committed);
    }

    /** The other computer starts the election, and does not know the epochs that the nominee has promised. */
    @Test
    void shouldElectAtOnceAboveTheEpochsThatTheNomineeHasPromised() {
        Evening evening = Evening.pairWithHigherId(0);
        SimulatedComputer nominee = evening.desks.get(0);
        long logId = nominee.node().inside().ringGroup().logId();
        evening.desks.forEach(SimulatedComputer::cutPower);
        nominee.node().host().diskContents().storePromise(Links.RING_GROUP, 9, logId, () -> {});
        evening.desks.get(1).switchOn();
        evening.world.run(10_000);

        nominee.switchOn();

        assertThat(evening.world.runUntil(() -> nominee.node().inside().isManager(), 1_500))
                .isTrue();
    }

    /**
     * An earlier continuation is stranded on a damaged computer. The two others are empty, and keep hearing of its
     * generation while they hand over. The answer of one is delayed.
     */
    @Test
    void shouldNotMistakeAnEarlierContinuationForTheOneThatIsBeingWritten() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        SimulatedComputer stranded = evening.desks.get(2);
        List<SimulatedComputer> emptied = evening.desks.subList(0, 2);
        emptied.forEach(SimulatedComputer::cutPower);
        evening.await(stranded, Protection.Kind.CUT_OFF);
        evening.organiser.continueEvent(stranded);
        evening.loseLog(
                stranded,
                stranded.node().inside().auction(Evening.SALE).orElseThrow().number());
        emptied.forEach(SimulatedComputer::switchOn);
        evening.world.run(20_000);
        evening.await(stranded, Protection.Kind.STRANDED);
        SimulatedNode delayed = emptied.get(1).node();
        long delayedUntilMs = evening.world.nowMs() + 5_000;
        evening.world
                .network()
                .cutWhen((from, to) -> from == delayed.host()
                        && delayed.inside().isSuspended()
                        && evening.world.nowMs() < delayedUntilMs);

        evening.organiser.continueEvent(stranded);

        evening.assertWorks(stranded, 10_000);
    }

    /**
     * The ring lists the writer of a continuation as the sale's only first acceptor, but that log did not begin empty.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotRestartAContinuedSaleWithAnEmptyLog(boolean detected) {
        Evening evening = Evening.on(2, 1);
        evening.awaitVotes();
        SimulatedComputer writer = evening.desks.get(0);
        evening.desks.get(1).lose();
        evening.faults.damage(writer, -1);
        writer.switchOn();
        evening.world.run(20_000);
        evening.faults.backUp(writer);
        evening.organiser.continueEvent(writer);
        SimulatedComputer newcomer = evening.join();
        evening.awaitVotes();
        evening.assertWorks(newcomer, 10_000);
        List<Number> contents = evening.contents();

        writer.cutPower();
        evening.faults.restore(writer, detected);
        writer.switchOn();
        evening.awaitVotes();

        assertThat(evening.contents()).isEqualTo(contents);
    }

    /** The backup is older than the sale, which began with two voters. The other one has lost its first log since. */
    @Tag("release")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldKeepTheBidsOfASaleThatARestoredComputerHasForgotten(long seed) {
        Evening evening = Evening.on(2, seed);
        evening.awaitVotes();
        SimulatedComputer restored = evening.desks.get(0);
        SimulatedComputer other = evening.desks.get(1);
        evening.faults.backUp(restored);
        assertThat(evening.sales.start(restored)).isTrue();
        evening.join();
        evening.awaitVotes();
        evening.loseLog(
                other, other.node().inside().auction("sale2-2").orElseThrow().number());
        evening.awaitVotes();
        evening.assertWorks(other, 10_000);
        evening.desks.forEach(SimulatedComputer::cutPower);

        evening.faults.restore(restored, seed % 2 == 0);
        List.of(restored, other).forEach(SimulatedComputer::switchOn);
        evening.world.run(30_000);
        evening.desks.get(2).switchOn();
        evening.awaitVotes();

        evening.venue.losses().judge();
        evening.assertWorks(restored, 10_000);
    }

    /** The simulator lets a computer return only if nothing but an outranked continuation has removed it. */
    @Test
    void shouldNotExcuseALaterRemovalOfAComputerThatAnOutrankedContinuationGaveUp() {
        Evening evening = Evening.on(3, 1);
        long lower = EpochGeneration.above(1, 0);
        long higher = EpochGeneration.above(lower, 0);
        SimulatedComputer computer = evening.desks.get(2);
        evening.desks.get(1).markAsGivenUp(higher);

        computer.markAsGivenUp(lower);
        assertThat(computer.mayReturn()).isTrue();
        computer.markAsRemoved();
        assertThat(computer.mayReturn()).isFalse();
    }

    /** The node's disk has an empty log of a ring that it is no longer joining, which is not a continuation. */
    @Test
    void shouldJoinAfterRestartingInTheMiddleOfAnAbandonedJoin() {
        Evening evening = Evening.on(2, 1);
        evening.awaitVotes();
        SimulatedComputer newcomer = evening.venue.add(evening.random, any -> {});
        SimulatedNode node = newcomer.node();
        assertThat(evening.world.runUntil(
                        () -> node.host().storedGroups().contains(Links.RING_GROUP), Evening.PATIENCE_MS))
                .isTrue();
        evening.desks.forEach(SimulatedComputer::cutPower);
        evening.venue.onContinuation(); // Only a continuation that does not complete causes such a restart.
        evening.world.traces(event -> {
            if (event.node().equals(node.uid()) && event.is(TraceKind.SEARCHING) && node.isAlive()) {
                node.restart("the event has not been continued");
            }
        });
        evening.await(node::hasAskedForRestart);
        assertThat(node.host().storedGroups()).contains(Links.RING_GROUP);

        evening.desks.forEach(SimulatedComputer::switchOn);

        evening.awaitVotes();
        evening.assertWorks(newcomer, 10_000);
    }
}
