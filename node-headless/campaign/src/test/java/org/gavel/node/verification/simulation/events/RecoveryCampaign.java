package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.replication.InvariantViolation;

/**
 * Leads an event of three computers straight into a situation that random faults rarely produce. The organiser then
 * follows the Overviews, and the invariants of the event campaign judge the outcome.
 */
public final class RecoveryCampaign {
    private enum Situation {
        DETECTED_ROLLBACK,
        UNNOTICED_ROLLBACK,
        MOST_COPIES_DAMAGED,
        MAJORITY_GIVEN_UP,
        OTHER_VERSION,
        INTERRUPTED_REFILL
    }

    private static final long RESUME_MS = 10_000;

    /** A datagram that is larger than this carries log entries. */
    private static final int ENTRIES_BYTES = 700;

    private final Evening evening;
    private final List<SimulatedComputer> desks;

    private RecoveryCampaign(long seed) {
        evening = Evening.on(3, seed);
        evening.awaitVotes();
        desks = evening.desks;
    }

    /** Returns null if all invariants held, or else the broken one, the simulated time in ms and the explanation. */
    public static String[] run(long seed) {
        RecoveryCampaign campaign = new RecoveryCampaign(seed);
        try {
            campaign.play(Situation.values()[Math.floorMod(seed - 1, Situation.values().length)]);
            return null;
        } catch (Violation e) {
            return campaign.failure(e.invariant(), e);
        } catch (InvariantViolation e) {
            return campaign.failure(e.invariant(), e);
        } catch (AssertionError e) {
            return campaign.failure("majority-works", e);
        }
    }

    private String[] failure(String invariant, Throwable cause) {
        return new String[] {invariant, Long.toString(evening.world.nowMs()), cause.getMessage()};
    }

    private void play(Situation situation) {
        Runnable faults =
                switch (situation) {
                    case DETECTED_ROLLBACK -> () -> rollBack(true);
                    case UNNOTICED_ROLLBACK -> () -> rollBack(false);
                    case MOST_COPIES_DAMAGED -> this::damageMostCopies;
                    case MAJORITY_GIVEN_UP -> this::giveUpMajority;
                    case OTHER_VERSION -> this::runOtherVersion;
                    case INTERRUPTED_REFILL -> this::interruptRefill;
                };
        faults.run();
        new Settlement(evening.venue, evening.organiser, evening.sales).require(evening.random);
    }

    /** Leaves all computers off. The third lacks the bids and payments of the last rounds. */
    private void leaveThirdBehind(int rounds) {
        desks.get(2).stop();
        for (int round = 0; round < rounds; round++) {
            evening.assertWorks(desks.get(0), RESUME_MS);
        }
        evening.world.run(1_000);
        desks.subList(0, 2).forEach(SimulatedComputer::cutPower);
    }

    private void rollBack(boolean detected) {
        evening.faults.backUp(desks.get(0));
        leaveThirdBehind(1);
        evening.faults.restore(desks.get(0), detected);
        desks.get(0).switchOn();
        desks.get(2).switchOn();
        evening.world.run(20_000);
        evening.sales.bidFrom(desks.get(2));
    }

    /** The only computer with the last payments fails when it has sent some of them. */
    private void interruptRefill() {
        evening.faults.backUp(desks.get(0));
        leaveThirdBehind(10);
        evening.faults.restore(desks.get(0), true);
        desks.forEach(SimulatedComputer::switchOn);
        SimulatedHost source = desks.get(1).node().host();
        AtomicInteger left = new AtomicInteger(1 + evening.random.nextInt(4));
        evening.world
                .network()
                .dropWhen(sent -> sent.from() == source && left.addAndGet(sent.length() > ENTRIES_BYTES ? -1 : 0) < 0);
        evening.world.runUntil(() -> left.get() < 0, Evening.PATIENCE_MS);
        desks.get(1).cutPower();
        evening.world.run(20_000);
    }

    private void damageMostCopies() {
        desks.forEach(SimulatedComputer::cutPower);
        desks.subList(0, 2).forEach(desk -> evening.faults.damage(desk, 0, 3));
    }

    private void giveUpMajority() {
        leaveThirdBehind(1);
        desks.get(2).switchOn();
        evening.await(desks.get(2), Protection.Kind.CUT_OFF);
        evening.organiser.continueEvent(desks.get(2));
    }

    private void runOtherVersion() {
        desks.get(2).cutPower();
        desks.get(2).runOtherVersion();
        // The other version limits its refusals, so only a client that asks at once is sure to get one.
        CompletableFuture<?> request = desks.get(0).open("").eventSnapshot();
        evening.await(request::isDone);
        assertThat(request).isCompleted();
        evening.world.run(10_000);
        evening.assertWorks(desks.get(0), RESUME_MS);
    }
}
