package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Removals;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.recovery.Difference;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Constructs the situations in which a computer's data cannot be trusted, or an event has no majority left. */
@Tag("release")
class DoubtfulDataTest {
    private static final long RESUME_MS = 10_000;

    /** Leaves all three computers off. The first is rolled back, and only the second has the last bid and payment. */
    private static Evening withRolledBackFirstDesk(long seed, boolean detected) {
        Evening evening = Evening.on(3, seed);
        evening.awaitVotes();
        evening.faults.backUp(evening.desks.get(0));
        evening.desks.get(2).stop();
        evening.assertWorks(evening.desks.get(0), RESUME_MS);
        evening.world.run(1_000);
        evening.desks.subList(0, 2).forEach(SimulatedComputer::cutPower);
        evening.faults.restore(evening.desks.get(0), detected);
        return evening;
    }

    private static EventHealth health(SimulatedComputer desk) {
        return desk.overview().orElseThrow().health();
    }

    /** Follows the Overviews' advice to a working event, and requires that nothing is lost silently. */
    private static void settle(Evening evening) {
        new Settlement(evening.venue, evening.organiser, evening.sales).require(evening.random);
    }

    private static Difference difference(Evening evening, SimulatedComputer desk, SimulatedComputer of)
            throws MalformedException {
        CompletableFuture<EventSnapshot> event = desk.open("").eventSnapshot();
        evening.await(event::isDone);
        return new Difference(of.node().host().diskContents().readSetAside(), event.join());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldWaitForTheComputerThatHasTheLastBid(long seed) {
        Evening evening = withRolledBackFirstDesk(seed, true);
        evening.desks.get(0).switchOn();
        evening.desks.get(2).switchOn();
        evening.world.run(20_000);

        assertThat(evening.sales.bidFrom(evening.desks.get(2))).containsExactly(Evening.SALE);
        assertThat(evening.await(evening.desks.get(2), Protection.Kind.BIDDING_PAUSED))
                .containsExactly("Desk 2");
        assertThat(EventSentences.advice(health(evening.desks.get(2))))
                .startsWith("Desk 1 may lack the latest bids")
                .contains("Switch on Desk 2");
        evening.desks.get(1).switchOn();
        evening.awaitVotes();
        assertThat(evening.contents()).containsExactly(2L, 7);
        evening.venue.losses().judge();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldShowWhatTheLosingHistoryHadAfterARollbackThatNobodyNoticed(long seed) {
        Evening evening = withRolledBackFirstDesk(seed, false);
        evening.desks.get(0).switchOn();
        evening.desks.get(2).switchOn();
        evening.assertWorks(evening.desks.get(2), RESUME_MS);

        settle(evening);

        assertThat(evening.desks)
                .anyMatch(desk -> !desk.node().host().setAsideLogs().isEmpty());
    }

    @Test
    void shouldResumeAnEventThatWasMovedWholeOnceAllAreOn() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        List<Number> contents = evening.contents();
        for (SimulatedComputer desk : evening.desks) {
            desk.cutPower();
            StoredDoubt.raise(desk.node().host().diskContents(), true, () -> {});
            desk.markAsDamaged();
        }
        evening.desks.subList(0, 2).forEach(SimulatedComputer::switchOn);
        assertThat(evening.await(evening.desks.get(0), Protection.Kind.BIDDING_PAUSED))
                .containsExactly("Desk 3");

        evening.desks.get(2).switchOn();
        evening.awaitVotes();

        assertThat(evening.contents()).isEqualTo(contents);
        evening.desks.get(0).cutPower();
        evening.assertWorks(evening.desks.get(1), RESUME_MS);
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 3", "1, -1"})
    void shouldTellTheClerkWhatTheOverviewSaysOfTwoDamagedLogs(int file, int readableEntries) {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer intact = evening.desks.get(2);
        evening.desks.forEach(SimulatedComputer::cutPower);
        evening.desks.subList(0, 2).forEach(desk -> evening.faults.damage(desk, file, readableEntries));
        evening.desks.forEach(SimulatedComputer::switchOn);
        evening.await(intact, Protection.Kind.STRANDED);

        CompletableFuture<BidResult> answer = intact.open("clerk").say(Evening.SALE, SaleWord.clerk());
        evening.await(answer::isDone);

        assertThatThrownBy(answer::join)
                .hasMessageContainingAll("is paused", "Desk 1 and Desk 2 have no trusted logs", "'event continue'");
        evening.organiser.continueEvent(intact);
        evening.assertWorks(intact, Evening.PATIENCE_MS);
    }

    @Test
    void shouldOfferToContinueWhenTwoOfThreeLogsAreCutShort() {
        Evening evening = Evening.on(3, 1);
        List<Number> contents = evening.contents();
        evening.desks.forEach(SimulatedComputer::cutPower);
        evening.desks.subList(0, 2).forEach(desk -> evening.faults.damage(desk, 0, 3));
        evening.desks.forEach(SimulatedComputer::switchOn);

        assertThat(evening.await(evening.desks.get(0), Protection.Kind.STRANDED))
                .containsExactly("Desk 1", "Desk 2");
        assertThat(health(evening.desks.get(0)).nextStep()).isEqualTo(NextStep.CONTINUE);
        evening.organiser.continueEvent(evening.desks.get(0));

        evening.await(evening.desks.get(0), Protection.Kind.PROTECTED);
        assertThat(evening.contents()).isEqualTo(contents);
    }

    @Test
    void shouldNotTellAWipedComputerToSwitchItselfOn() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer wiped = evening.desks.get(1);
        evening.desks.get(0).cutPower();
        evening.faults.loseIdentity(wiped, true, evening.random);
        wiped.switchOn();
        evening.world.run(15_000);

        assertThat(evening.await(wiped, Protection.Kind.BIDDING_PAUSED)).containsExactly("Desk 1");
        assertThat(health(wiped).computers())
                .extracting(EventHealth.Row::state)
                .containsExactly(ComputerState.OFF, ComputerState.REFILLING, ComputerState.CONNECTED);
    }

    @Test
    void shouldLetANewComputerReplaceOneOfTwo() {
        Evening evening = Evening.on(2, 1);
        List<Number> contents = evening.contents();
        evening.desks.get(1).lose();
        SimulatedComputer newcomer = evening.venue.add(evening.random, any -> {});
        evening.await(newcomer, Protection.Kind.BIDDING_PAUSED);

        assertThat(EventSentences.button(health(newcomer))).isEqualTo("This computer replaces Desk 2…");
        CompletableFuture<ComputerRemoval> plan = ComputerRemoval.planContinuation(newcomer.open(""), newcomer.id());
        evening.await(plan::isDone);
        assertThat(Removals.question(plan.join())).isEqualTo("Replace Desk 2 with this computer?");
        assertThat(Removals.outcome(plan.join())).startsWith("This computer is now Desk 2.");
        evening.organiser.continueEvent(newcomer);

        evening.await(newcomer, Protection.Kind.TWO_COMPUTERS);
        assertThat(health(newcomer).computers())
                .extracting(row -> row.computer().name())
                .containsExactly("Desk 1", "Desk 2");
        assertThat(evening.contents()).isEqualTo(contents);
    }

    @Test
    void shouldIgnoreAndNameAComputerOfAnotherVersion() {
        Evening evening = Evening.on(3, 1);
        evening.desks.get(2).cutPower();
        evening.desks.get(2).runOtherVersion();
        evening.world.run(10_000);

        evening.assertWorks(evening.desks.get(0), 2_000);
        evening.await(evening.desks.get(0), Protection.Kind.VULNERABLE);
        for (int look = 0; look < 20; look++) {
            evening.world.run(2_000);
            assertThat(EventSentences.advice(health(evening.desks.get(0)))).startsWith("Desk 3 runs another version");
        }
        assertThat(EventSentences.of(health(evening.desks.get(0)))).startsWith("Desk 3 is not taking part");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldTakeBidsAfterOneOfTwoWasCloned(long seed) {
        Evening evening = Evening.on(2, seed);

        evening.faults.runClone(evening.desks.get((int) seed % 2), evening.random);

        settle(evening);
    }

    /** The computer gets heartbeats and probes, but no entries. */
    @Test
    void shouldNotCallAComputerConnectedThatStoresNothing() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer first = evening.desks.get(0);
        evening.await(first, Protection.Kind.PROTECTED);
        evening.world
                .network()
                .dropWhen(sent -> sent.from() == first.node().host() && isData(sent, evening.desks.get(2)));
        evening.assertWorks(first, 2_000);

        evening.await(first, Protection.Kind.VULNERABLE);

        assertThat(health(first).computers().get(2).connected()).isFalse();
    }

    private static boolean isData(Sent sent, SimulatedComputer receiver) {
        try {
            return sent.to().equals(receiver.node().host().address())
                    && DatagramCodec.header(sent.datagram(), sent.length()).isData();
        } catch (MalformedException e) {
            return false;
        }
    }

    @Test
    void shouldShowAGivenUpComputerWhatOnlyItHas() throws MalformedException {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer stale = evening.desks.get(2);
        stale.cutPower();
        evening.assertWorks(evening.desks.get(0), RESUME_MS);
        evening.desks.subList(0, 2).forEach(SimulatedComputer::cutPower);
        stale.switchOn();
        evening.await(stale, Protection.Kind.CUT_OFF);
        evening.organiser.continueEvent(stale);
        SimulatedComputer returning = evening.desks.get(0);

        returning.switchOn();
        evening.await(returning::hasOldCopy);
        evening.world.run(100);

        Difference missing = difference(evening, stale, returning);
        assertThat(missing.commands())
                .extracting(one -> one.line().bidder().name(), one -> one.line().amountCents())
                .containsExactly(Tuple.tuple("bidder 2", 200L));
        assertThat(missing.entries())
                .extracting(entry -> entry.entry().number())
                .containsExactly(5, 6, 7);
        assertThat(difference(evening, stale, stale).isEmpty()).isTrue();
        settle(evening);
    }

    @Test
    void shouldKeepASaleThatNoRemainingLogOfTheRingLists() {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer stale = evening.desks.get(1);
        stale.cutPower();
        assertThat(evening.sales.start(evening.desks.get(0))).isTrue();
        evening.assertWorks(evening.desks.get(0), RESUME_MS);
        evening.desks.get(0).lose();
        evening.loseLog(evening.desks.get(2), Links.RING_GROUP);
        stale.switchOn();
        evening.world.run(15_000);

        evening.organiser.continueEvent(stale);

        assertThat(evening.world
                        .active("sale2-2")
                        .inside()
                        .auction("sale2-2")
                        .orElseThrow()
                        .machine()
                        .state()
                        .standing()
                        .bids())
                .isEqualTo(1);
        settle(evening);
    }

    /** Each run cuts the power one step later, from the first request until the other computer has been refilled. */
    @ParameterizedTest
    @ValueSource(ints = {0b01, 0b10, 0b11})
    void shouldLoseNothingWhereverAContinuationIsInterrupted(int victims) {
        int stride = TestProfile.size(3, 1);
        int cuts = 0;
        for (boolean unfinished = true; unfinished; cuts++) {
            Evening evening = Evening.on(3, 1);
            SimulatedComputer stale = evening.desks.get(0);
            SimulatedComputer damaged = evening.desks.get(1);
            stale.cutPower();
            evening.assertWorks(damaged, RESUME_MS);
            List<Number> contents = evening.contents();
            evening.desks.get(2).lose();
            evening.faults.damage(damaged, -1);
            List.of(stale, damaged).forEach(SimulatedComputer::switchOn);
            evening.await(stale, Protection.Kind.BIDDING_PAUSED);
            CompletableFuture<ComputerRemoval> plan = ComputerRemoval.planContinuation(stale.open(""), stale.id());
            evening.await(plan::isDone);
            evening.venue.onContinuation();
            plan.join().run(stale.open(""), stale::timer);

            for (int step = 0; step <= cuts * stride && unfinished; step++) {
                List<?> before = progress(evening);
                unfinished = evening.world.runUntil(() -> !progress(evening).equals(before), 10_000);
            }
            IntStream.of(0, 1)
                    .filter(desk -> (victims >> desk & 1) == 1)
                    .forEach(desk -> evening.desks.get(desk).cutPower());
            settle(evening);

            assertThat(evening.contents().get(1))
                    .as("the ledger after cut %d", cuts)
                    .isEqualTo(contents.get(1));
            assertThat(evening.contents().get(0))
                    .as("the bids, with a last one")
                    .isEqualTo(contents.get(0).longValue() + 1);
        }
        assertThat(cuts * stride).as("the steps of the continuation").isGreaterThan(10);
    }

    private static List<?> progress(Evening evening) {
        return evening.world.nodes().stream()
                .map(node -> List.of(
                        node.isAlive(),
                        node.inside().isSuspended(),
                        node.host().storedGroups(),
                        node.host().store().writeInProgress() != 0
                                && node.inside().isSuspended(),
                        node.inside().ringGroup() == null
                                ? 0
                                : node.inside().ringGroup().committedIndex()))
                .toList();
    }

    /** The second computer has stored the bid, but has lost power before it heard that the bid was committed. */
    @Test
    void shouldKeepAnAcknowledgedBidThatALaterLeaderReplaces() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        SimulatedComputer first = evening.desks.get(0);
        evening.faults.backUp(first);
        evening.desks.get(2).stop();
        evening.world.run(10_000);
        List<String> waiting = evening.sales.beginBidsAndPayment(first, RESUME_MS);
        assertThat(evening.world.runUntil(() -> !waiting.contains(Evening.SALE), RESUME_MS))
                .isTrue();
        evening.desks.subList(0, 2).forEach(SimulatedComputer::cutPower);
        evening.faults.restore(first, false);
        List.of(first, evening.desks.get(2)).forEach(SimulatedComputer::switchOn);
        evening.assertWorks(first, RESUME_MS);

        settle(evening);

        assertThat(evening.desks.get(1).node().host().setAsideLogs()).isNotEmpty();
    }

    /** A later incarnation in another folder does not prove that the earlier one has ended. */
    @Test
    void shouldAdmitAComputerThatLosesItsLogsAfterItsFolderWasMoved() {
        Evening evening = Evening.on(3, 1);
        evening.awaitVotes();
        SimulatedComputer original = evening.desks.get(2);
        original.cutPower();
        evening.world.nameComputer("moved", original.id());
        SimulatedNode moved =
                evening.world.startCopy(original.node(), original.node().host().copyDisk(), "moved");
        evening.world.run(RESUME_MS);
        moved.powerOff();
        moved.host().damageFacts();
        original.markAsDamaged();

        SimulatedNode later = evening.world.restart(moved, true, true);

        assertThat(evening.world.runUntil(
                        () -> evening.world
                                .manager()
                                .inside()
                                .ringState()
                                .view()
                                .contains(later.self().peer()),
                        30_000))
                .isTrue();
    }

    /** The computers that were given up still count on those replicas, and the writer might meet them again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNeverReuseTheLogIdsFromBeforeAContinuation(boolean isLogLost) {
        Evening evening = Evening.on(3, 1);
        SimulatedComputer writer = evening.desks.get(0);
        AuctionGroup sale = writer.node().inside().auction(Evening.SALE).orElseThrow();
        evening.desks.subList(1, 3).forEach(SimulatedComputer::cutPower);
        if (isLogLost) {
            evening.loseLog(writer, sale.number());
        }
        evening.await(writer, isLogLost ? Protection.Kind.BIDDING_PAUSED : Protection.Kind.CUT_OFF);

        evening.organiser.continueEvent(writer);

        evening.await(writer, Protection.Kind.ONLY_HERE);
        assertThat(new PersistentState(writer.node().host().store()).hasLeft(sale.logId()))
                .isTrue();
    }

    /** The second computer returns as a later incarnation, with views that the first one no longer knows. */
    @Test
    void shouldRefillAComputerWhoseViewWasLostInARollback() {
        Evening evening = Evening.on(2, 1);
        evening.awaitVotes();
        SimulatedComputer first = evening.desks.get(0);
        SimulatedComputer second = evening.desks.get(1);
        evening.faults.backUp(first);
        evening.faults.damage(second, -1);
        second.switchOn();
        evening.awaitVotes();
        evening.join();
        evening.join();
        evening.desks.forEach(SimulatedComputer::cutPower);
        evening.desks.subList(2, 4).forEach(SimulatedComputer::lose);
        evening.faults.restore(first, false);

        List.of(first, second).forEach(SimulatedComputer::switchOn);

        evening.world.run(Evening.PATIENCE_MS);
        evening.await(first, Protection.Kind.TWO_COMPUTERS);
    }
}
