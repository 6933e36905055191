package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Constructs the situations in which an event must work because most of its computers can talk. */
@Tag("release")
class EventVotersTest {
    private static final long RESUME_MS = 5_000;

    @ParameterizedTest
    @CsvSource({"0,1", "0,2", "1,0", "1,2", "2,0", "2,1"})
    void shouldWorkWithAnyTwoOfThreeComputers(int returning, int off) {
        Evening evening = Evening.on(3, 3L * returning + off);
        SimulatedComputer staying = evening.desks.get(3 - returning - off);
        evening.desks.get(returning).cutPower();
        evening.world.run(25_000);
        assertThat(evening.sales.start(staying))
                .as("a sale that the first one misses")
                .isTrue();
        evening.assertWorks(staying, 1_000);
        evening.desks.get(off).cutPower();
        evening.world.run(25_000);

        evening.desks.get(returning).switchOn();

        evening.assertWorks(staying, RESUME_MS);
        for (SimulatedComputer desk : List.of(staying, evening.desks.get(returning))) {
            assertThat(evening.await(desk, Protection.Kind.VULNERABLE)).containsExactly("Desk " + (off + 1));
        }
    }

    @Test
    void shouldCountAComputerThatHasMissedTwoJoins() {
        Evening evening = Evening.on(3, 1);
        evening.desks.get(1).cutPower();
        evening.join();
        SimulatedComputer last = evening.join();
        evening.awaitVotes();
        evening.desks.get(0).cutPower();
        evening.desks.get(2).cutPower();
        evening.world.run(15_000);

        evening.desks.get(1).switchOn();

        evening.assertWorks(last, RESUME_MS);
    }

    enum Absence {
        SLEEP,
        RESTART,
        SLOW_RESTART,
        UNPLUGGED,
        RESTART_WHILE_UNPLUGGED
    }

    /** Each computer has its turn, so the leader and the highest node ID are among them. */
    @ParameterizedTest
    @EnumSource(Absence.class)
    void shouldNeitherElectNorWaitWhenAComputerReturns(Absence absence) {
        for (int number = 0; number < 3; number++) {
            Evening evening = Evening.on(3, 2);
            SimulatedComputer away = evening.desks.get(number);
            SimulatedComputer desk = evening.desks.get((number + 1) % 3);
            switch (absence) {
                case SLEEP -> away.sleep(15_000);
                case UNPLUGGED -> away.cable().unplug(15_000);
                case RESTART, SLOW_RESTART, RESTART_WHILE_UNPLUGGED -> away.cutPower();
            }
            evening.assertWorks(desk, RESUME_MS);
            List<Long> epochs = evening.epochs();
            evening.world.run(10_000);
            if (!away.isOn()) {
                away.slowDown(absence == Absence.SLOW_RESTART ? 20 : 1);
                away.switchOn();
                away.cable().unplug(absence == Absence.RESTART_WHILE_UNPLUGGED ? 10_000 : 0);
            }

            for (int second = 0; second < 20; second++) {
                evening.assertWorks(desk, 1_000);
                evening.world.run(1_000);
            }

            evening.await(desk, Protection.Kind.PROTECTED);
            assertThat(evening.epochs()).isEqualTo(epochs);
        }
    }

    /** The three files are the ring's log, the sale's log and the node's own. */
    @ParameterizedTest
    @CsvSource({"2,0", "2,1", "3,0", "3,1"})
    void shouldRefillADamagedComputer(int computers, int damaged) {
        for (int file = 0; file < 3; file++) {
            Evening evening = Evening.on(computers, file);
            List<Number> contents = evening.contents();

            evening.faults.damage(evening.desks.get(damaged), file);
            evening.desks.get(damaged).switchOn();
            evening.awaitVotes();

            assertThat(evening.contents()).isEqualTo(contents);
            evening.desks.stream().skip(2).forEach(SimulatedComputer::cutPower);
            evening.assertWorks(evening.desks.get(damaged), RESUME_MS);
        }
    }

    /** The computer that is off may have the only copy of a bid or a payment. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldNotCountADamagedComputerBeforeItHasCaughtUp(int file) {
        Evening evening = Evening.on(3, file);
        evening.desks.get(2).cutPower();
        evening.assertWorks(evening.desks.get(0), RESUME_MS);
        List<Number> contents = evening.contents();
        evening.desks.get(0).cutPower();
        evening.faults.damage(evening.desks.get(1), file);

        evening.desks.get(1).switchOn();
        evening.desks.get(2).switchOn();
        evening.world.run(20_000);

        assertThat(evening.await(evening.desks.get(2), Protection.Kind.BIDDING_PAUSED))
                .containsExactly("Desk 1");
        evening.desks.get(0).switchOn();
        evening.awaitVotes();
        assertThat(evening.contents()).isEqualTo(contents);
    }

    /** The first computer leads, and the second is the first follower that a reply names. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void shouldLetANewClientBidPastFirewalls(int computers) {
        Evening evening = Evening.on(computers, 3);
        evening.desks.subList(0, computers / 2).forEach(desk -> desk.impair(MachineFault.FIREWALL, evening.random));
        evening.world.run(40_000);

        assertThat(evening.world.active(Evening.SALE))
                .isSameAs(evening.desks.get(0).node());
        assertThat(evening.sales.bidFrom(evening.desks.get(computers - 1))).isEmpty();
    }

    @Test
    void shouldNotCallAComputerOffThatStallsForASecond() {
        Evening evening = Evening.on(2, 4);
        SimulatedComputer first = evening.desks.get(0);
        SimulatedNode stalling = evening.desks.get(1).node();
        stalling.pause(3_000);
        evening.sales.beginBidsAndPayment(first, RESUME_MS);
        evening.await(() -> first.node().inside().presumesDead(stalling.uid()));

        CompletableFuture<ClusterStatus> status = first.open("").status();
        evening.await(status::isDone);

        assertThat(first.node().inside().presumesDead(stalling.uid())).isTrue();
        assertThat(status.join().nodes()).hasSize(2).noneMatch(NodeInfo::isMissing);
    }

    @Test
    void shouldSayProtectedOnlyOnceThePhotosAreCopied() {
        Evening evening = Evening.on(3, 5);
        SimulatedComputer first = evening.desks.get(0);

        evening.sales.addPhotos(first, 6);

        evening.await(first, Protection.Kind.COPYING);
        evening.await(first, Protection.Kind.PROTECTED);
        assertThat(first.page().isCopiedTo(any -> true)).isTrue();
    }

    @Test
    void shouldPassItsPhotosOnBeforeItLeaves() {
        Evening evening = Evening.on(2, 6);
        SimulatedComputer first = evening.desks.get(0);
        evening.sales.addPhotos(first, 100);

        evening.remove(first, 0);
        evening.await(() -> !first.isOn());

        assertThat(evening.desks.get(1).page().photos()).hasSize(100);
    }

    @Test
    void shouldNotKeepSuspectingAComputerThatWasStoppedAndResumed() {
        Evening evening = Evening.on(3, 7);
        evening.desks.get(1).stop();
        evening.world.run(5_000);
        evening.desks.get(1).switchOn();
        evening.world.run(5_000);
        List<TraceEvent> suspicions = new ArrayList<>();
        evening.world.network().onTrace(event -> event.is(TraceKind.SUSPECTED), suspicions::add);

        evening.world.run(5_000);

        assertThat(suspicions).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldGiveUpALostComputerWhileAnotherAwaitsItsRefill(int file) {
        Evening evening = Evening.on(3, file);
        SimulatedComputer intact = evening.desks.get(2);
        List<Number> contents = evening.contents();
        evening.desks.get(0).lose();
        evening.faults.damage(evening.desks.get(1), file);
        evening.desks.get(1).switchOn();
        evening.world.run(20_000);

        evening.remove(intact, 0);
        evening.awaitVotes();

        evening.await(intact, Protection.Kind.TWO_COMPUTERS);
        assertThat(evening.contents()).isEqualTo(contents);
    }

    @Test
    void shouldGiveUpAComputerThatWasLostWhileItsNewIncarnationJoined() {
        Evening evening = Evening.on(3, 8);
        SimulatedComputer first = evening.desks.get(0);
        SimulatedComputer refilled = evening.desks.get(1);
        ReplicatedGroup ring = first.node().inside().ringGroup();
        evening.desks.get(2).lose();
        evening.faults.damage(refilled, -1);
        refilled.switchOn();
        assertThat(evening.world.runUntil(ring::isReconfiguring, Evening.PATIENCE_MS))
                .isTrue();
        refilled.lose();
        evening.world.run(20_000);
        assertThat(ring.configurations())
                .hasSize(2)
                .allMatch(one -> one.contains(refilled.node().uid()));

        evening.remove(first, 2);

        evening.await(first, Protection.Kind.ONLY_HERE);
    }

    /**
     * Of the computers that are on, the one with the highest ID would answer, but may have missed a view in its sleep.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldAnswerFromTheLatestViewWithoutAMajority(int sleeping) {
        Evening evening = Evening.on(4, 9);
        SimulatedComputer awake = evening.desks.get(3 - sleeping);
        evening.desks.get(sleeping).sleep(30_000);
        evening.join();
        evening.world.run(5_000);

        Stream.of(0, 3, 4).map(evening.desks::get).forEach(SimulatedComputer::cutPower);
        evening.world.run(45_000);

        assertThat(evening.await(awake, Protection.Kind.BIDDING_PAUSED)).containsExactly("Desk 1", "Desk 4", "Desk 5");
    }

    /** The auctioneer has the higher ID, and wins the election that follows the other computer's absence. */
    @Test
    void shouldHandOverToAComputerThatStopsInTheMiddleOfIt() {
        Evening evening = Evening.pairWithHigherId(0);
        SimulatedComputer first = evening.desks.get(0);
        SimulatedComputer second = evening.desks.get(1);
        ReplicatedGroup sale =
                first.node().inside().auction(Evening.SALE).orElseThrow().group();
        first.open("")
                .changeEvent(new EventChange.PutComputer(
                        first.id(),
                        Computer.Platform.LINUX,
                        List.of(first.node().uid()),
                        Departure.KEEP_COPIES));
        assertThat(evening.world.runUntil(
                        () -> sale.isConfigurationSettled()
                                && !sale.committedConfiguration()
                                        .contains(first.node().uid()),
                        Evening.PATIENCE_MS))
                .isTrue();
        second.stop();
        evening.world.run(15_000);
        second.switchOn();
        evening.await(second, Protection.Kind.ONLY_HERE);
    }

    /** The damaged computer has the higher ID, so it is nominated while the view still lists its lost log. */
    @Test
    void shouldResumeWhenARefillIsInterruptedOnBothComputers() {
        Evening evening = Evening.pairWithHigherId(1);
        SimulatedComputer damaged = evening.desks.get(1);
        List<Number> contents = evening.contents();
        evening.loseLog(damaged, Links.RING_GROUP);
        evening.world.run(300);
        assertThat(damaged.node().inside().view()).isNotNull();
        assertThat(damaged.node().inside().isMember()).isFalse();
        evening.desks.forEach(SimulatedComputer::cutPower);
        evening.desks.forEach(SimulatedComputer::switchOn);
        evening.awaitVotes();
        assertThat(evening.contents()).isEqualTo(contents);
    }

    /** The manager hears no broadcast, so all clients depend on the other computer. */
    @Test
    void shouldForwardEachClientsLookupPastAFirewall() {
        Evening evening = Evening.on(2, 3);
        SimulatedComputer desk = evening.desks.get(1);
        evening.desks.get(0).impair(MachineFault.FIREWALL, evening.random);
        evening.world.run(40_000);
        List<CompletableFuture<ClusterStatus>> calls =
                Stream.generate(() -> desk.open("").status()).limit(30).toList();
        evening.world.run(RESUME_MS);
        assertThat(calls).allMatch(call -> call.isDone() && !call.isCompletedExceptionally());
    }

    /** Its reply is the only one that the client's first lookup gets, as if it had been working off old lookups. */
    @Test
    void shouldNotTakeTheStatusFromAComputerThatHearsNoOtherNode() {
        Evening evening = Evening.on(3, 3);
        SimulatedHost lonely = evening.desks.get(2).node().host();
        List<SimulatedHost> nodes =
                evening.desks.stream().map(desk -> desk.node().host()).toList();
        long backAtMs = evening.world.nowMs() + 20_000;
        evening.world
                .network()
                .cutWhen((from, to) -> to == lonely && (nodes.contains(from) || evening.world.nowMs() < backAtMs));
        evening.world.run(19_000);
        AuctionHouse house = evening.desks.get(1).open("");
        evening.await(house.status()::isDone);
        evening.world.run(1_500);
        evening.world.manager().pause(200);
        CompletableFuture<ClusterStatus> status = house.status();
        evening.await(status::isDone);
        assertThat(status.join().quorums().writable()).isTrue();
    }

    @Test
    void shouldNotJoinAgainAfterItsUnfinishedJoinWasRemoved() {
        Evening evening = Evening.on(1, 1);
        SimulatedComputer first = evening.desks.get(0);
        SimulatedComputer joining = evening.venue.add(evening.random, any -> {});
        joining.node().pause(Evening.PATIENCE_MS);
        evening.await(first, Protection.Kind.JOINING);
        joining.cutPower();
        evening.remove(first, 1);

        joining.switchOn();

        evening.await(() -> joining.role() != ComputerRole.JOINING);
        assertThat(joining.role()).isEqualTo(ComputerRole.DESK);
    }

    @Test
    void shouldNameADeafComputerThatAwaitsItsRefill() {
        Evening evening = Evening.on(4, 1);
        SimulatedComputer deaf = evening.desks.get(2);
        evening.desks.get(3).cutPower();
        evening.faults.damage(deaf, -1);
        deaf.impair(MachineFault.DEAF, evening.random);
        deaf.switchOn();
        evening.world.run(20_000);

        assertThat(evening.await(evening.desks.get(0), Protection.Kind.BIDDING_PAUSED))
                .containsExactly("Desk 3", "Desk 4");
    }

    /** The refill cannot be completed without a majority, but it has brought everything that the lost computer had. */
    @Test
    void shouldKeepWhatAnUnfinishedRefillHasCopiedWhenItsSourceIsGivenUp() {
        for (int seed = 1; seed <= 4; seed++) {
            Evening evening = Evening.on(3, seed);
            SimulatedComputer stale = evening.desks.get(1);
            SimulatedComputer refilled = evening.desks.get(2);
            stale.cutPower();
            assertThat(evening.sales.start(refilled)).isTrue();
            evening.assertWorks(refilled, RESUME_MS);
            List<Number> contents = evening.contents();
            evening.loseLog(refilled, Links.RING_GROUP);
            evening.world.run(15_000);
            evening.desks.get(0).lose();
            stale.switchOn();
            evening.world.run(15_000);

            evening.remove(stale, 0);

            evening.awaitVotes();
            assertThat(evening.contents()).isEqualTo(contents);
            evening.assertWorks(stale, RESUME_MS);
        }
    }

    /** The first removal is planned before the auctioneer knows that only two of the sale's four logs are left. */
    @Test
    void shouldGiveUpAComputerWhoseRemovalALostLogHasInterrupted() {
        Evening evening = Evening.on(4, 1);
        SimulatedComputer first = evening.desks.get(0);
        List<Number> contents = evening.contents();
        evening.desks.get(2).cutPower();
        evening.world.run(15_000);
        evening.loseLog(
                evening.desks.get(3),
                first.node()
                        .inside()
                        .ringState()
                        .directory()
                        .auction(Evening.SALE)
                        .orElseThrow()
                        .assignment()
                        .group());
        evening.remove(first, 2);
        assertThat(evening.await(first, Protection.Kind.BIDDING_PAUSED)).containsExactly("Desk 3");

        evening.organiser.continueEvent(first);
        evening.await(first, Protection.Kind.PROTECTED);
        assertThat(evening.contents()).isEqualTo(contents);
    }

    @Test
    void shouldGiveUpAComputerThatOnlyAnUnfinishedRefillKnows() {
        for (int seed = 1; seed <= 4; seed++) {
            Evening evening = Evening.on(3, seed);
            SimulatedComputer stale = evening.desks.get(1);
            stale.cutPower();
            SimulatedComputer late = evening.join();
            evening.awaitVotes();
            evening.assertWorks(late, RESUME_MS);
            List<Number> contents = evening.contents();
            evening.loseLog(evening.desks.get(2), Links.RING_GROUP);
            evening.world.run(15_000);
            evening.desks.get(0).lose();
            late.lose();
            stale.switchOn();
            evening.world.run(15_000);

            evening.remove(stale, 0);
            if (evening.world.manager() == null) {
                // The question came from the older log, so the organiser has not been asked about the fourth computer.
                assertThat(evening.await(stale, Protection.Kind.BIDDING_PAUSED)).contains("Desk 4");
                evening.remove(stale, 0);
            }

            evening.await(stale, Protection.Kind.TWO_COMPUTERS);
            assertThat(evening.contents()).isEqualTo(contents);
        }
    }

    /** The sleeper sends no heartbeat to a computer that it does not know, and so never names its older view. */
    @Test
    void shouldNotLeaveTheAnswerToAComputerThatSleptThroughItsJoin() {
        for (int seed = 1, cases = 0; cases < 2; seed++) {
            Evening evening = Evening.on(3, seed);
            evening.desks.get(2).sleep(30_000);
            SimulatedComputer late = evening.join();
            if (late.node().uid().compareTo(evening.desks.get(2).node().uid()) > 0) {
                continue; // Only a higher ID is expected to answer.
            }
            cases++;
            evening.world.run(5_000);
            evening.desks.subList(0, 2).forEach(SimulatedComputer::lose);
            evening.world.run(45_000);

            assertThat(evening.await(late, Protection.Kind.BIDDING_PAUSED)).containsExactly("Desk 1", "Desk 2");
            evening.remove(late, 0);
            evening.await(late, Protection.Kind.TWO_COMPUTERS);
        }
    }

    /** The former manager answers the sleeper's probes, but is no member any more and sends it no heartbeat. */
    @Test
    void shouldNotKeepFollowingAManagerThatLeftWhileItSlept() {
        Evening evening = Evening.on(4, 1);
        SimulatedComputer leaving = evening.desks.get(0);
        evening.desks.get(1).sleep(30_000);
        evening.world.run(15_000);
        leaving.open("")
                .changeEvent(new EventChange.PutComputer(
                        leaving.id(),
                        Computer.Platform.LINUX,
                        List.of(leaving.node().uid()),
                        Departure.KEEP_COPIES));
        assertThat(evening.world.runUntil(
                        () -> !leaving.node().inside().isMember()
                                && leaving.node().inside().ringGroup() != null,
                        10_000))
                .isTrue();
        evening.venue.computers(one -> one.node() == evening.world.manager()).forEach(SimulatedComputer::lose);
        evening.await(evening.desks.get(1)::isAwake);
        assertThat(leaving.node().isAlive()).isTrue();

        evening.assertWorks(evening.desks.get(1), 10_000);
    }

    /** No promise is stored in time, and without a bid the auctioneer never hears of the epoch that was used up. */
    @Test
    void shouldHandOverAgainAfterItsSuccessorsFirstAttemptHasFailed() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer leaving = evening.desks.get(0);
        List<TraceEvent> elections = new ArrayList<>();
        evening.world.network().onTrace(event -> event.is(TraceKind.STARTED), elections::add);
        leaving.open("")
                .changeEvent(new EventChange.PutComputer(
                        leaving.id(),
                        Computer.Platform.LINUX,
                        List.of(leaving.node().uid()),
                        Departure.KEEP_COPIES));
        assertThat(evening.world.runUntil(() -> !elections.isEmpty(), Evening.PATIENCE_MS))
                .isTrue();

        evening.desks.subList(1, 3).forEach(desk -> desk.node().host().stallDisk(1_500));

        evening.await(evening.desks.get(1), Protection.Kind.TWO_COMPUTERS);
        evening.await(() -> !leaving.isOn());
    }

    @Test
    void shouldNameADeafComputerThatHasLostOnlyTheLogOfTheRing() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer deaf = evening.desks.get(2);
        evening.desks.subList(0, 2).forEach(SimulatedComputer::cutPower);
        evening.loseLog(deaf, Links.RING_GROUP);
        deaf.impair(MachineFault.DEAF, evening.random);
        evening.world.run(30_000);
        evening.desks.get(0).switchOn();
        evening.world.run(20_000);

        evening.await(evening.desks.get(0), Protection.Kind.CUT_OFF);
    }
}
