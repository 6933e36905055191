package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A minute of an auction in which nodes are paused, cut off or ended in the very moment in which something is decided: a candidate nominated, a node found dead, a
 * newcomer assigned. The campaign draws such moments rarely. One node at most is ended before the cluster is whole again. {@code -Dgavel.seed=N} runs one seed,
 * {@code -Dgavel.seeds=N} so many.
 */
@Tag("ci")
class WorstMomentTest {
    private static final Set<String> DECISIONS = Set.of("nominated", "elected", "promised", "serving", "assigned", "left", "joined", "dead", "no-copy", "take-over-failed",
        "suspected", "searching", "refused", "cleared", "founding", "view", "learner", "draining", "forgotten", "token-passed", "token-swallowed");
    private static final String LAMP = "lamp-1";
    private static final int FAULTS_AT_ONCE = 3;
    private static final int BIDS = 90;
    private static final int UNANSWERED_MAX = 20;
    private static final long STEP_CENTS = 10_000;

    private Random dice;
    private SimulatedCluster cluster;
    private int everyNth;
    private boolean faultsAllowed;
    private int underWay;
    private boolean oneHasEnded;

    static LongStream seeds() {
        Long one = Long.getLong("gavel.seed");
        return one == null ? LongStream.rangeClosed(1, Long.getLong("gavel.seeds", TestProfile.size(5, 60))) : LongStream.of(one);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldBeWholeAgainWithEachAcceptedBid(long seed) {
        dice = new Random(seed * 7919);
        cluster = new SimulatedCluster(seed).lasting();
        if (dice.nextInt(3) == 0) {
            cluster.onOneMachine();
        }
        if (dice.nextInt(4) == 0) {
            cluster.withoutCrashHints();
        }
        everyNth = 4 + dice.nextInt(20);
        cluster.start(5 + dice.nextInt(4)).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 900_000);
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, LAMP);
        cluster.run(2_000);

        List<CompletableFuture<BidResult>> answers = bidUnderFaults(mika);
        cluster.await("whole again", this::isAtRest, 45_000);
        cluster.run(15_000);
        cluster.await("and still", this::isAtRest, 1_000);
        cluster.await("each bid is answered", () -> answers.stream().allMatch(CompletableFuture::isDone), 30_000);
        long accepted = answers.stream().map(CompletableFuture::join).filter(BidResult::accepted).mapToLong(BidResult::priceCents).max().orElse(0);
        assertThat(cluster.minimumCents(LAMP)).as("after a bid of %s was accepted", accepted).isGreaterThan(accepted);
        assertThat(cluster.bid(mika, LAMP, STEP_CENTS * 1_000).accepted()).isTrue();
    }

    private List<CompletableFuture<BidResult>> bidUnderFaults(Bidder mika) {
        cluster.net.onTrace(e -> faultsAllowed && DECISIONS.contains(e.kind()) && dice.nextInt(everyNth) == 0,
            e -> cluster.net.in(dice.nextInt(4) == 0 ? dice.nextInt(300) : 0, () -> strike(e.node())));
        if (dice.nextInt(3) == 0) {
            cluster.net.faults(Faults.NONE.withLoss(dice.nextInt(15)).withDuplicates(dice.nextInt(10)).withReordering(dice.nextInt(10))
                .withDelayNs(50_000, 50_001 + dice.nextInt(100) * 1_000_000L));
        }
        faultsAllowed = true;
        List<CompletableFuture<BidResult>> answers = new ArrayList<>();
        for (int i = 1; i <= BIDS; i++) {
            if (answers.stream().filter(a -> !a.isDone()).count() < UNANSWERED_MAX) {
                answers.add(mika.client.bid(LAMP, STEP_CENTS * i, null));
            }
            if (dice.nextInt(12) == 0) {
                strike(any().uid()); // so that there is something to decide
            }
            cluster.run(500 + dice.nextInt(500));
        }
        faultsAllowed = false;
        cluster.net.faults(Faults.NONE);
        cluster.run(15_100); // the last fault is over
        cluster.net.heal();
        return answers;
    }

    private boolean isWhole() {
        boolean allHaveAPart = cluster.idle().isEmpty() && cluster.copies(LAMP).size() == 3;
        return cluster.isSettled() && cluster.inm() != null && cluster.active(LAMP) != null && (cluster.isWhole(LAMP) || allHaveAPart);
    }

    /** Nobody is left in a duty that is over. */
    private boolean isAtRest() {
        return isWhole() && cluster.alive().stream().filter(n -> n.node.auctions().current() != null).count() <= 4
            && cluster.alive().stream().filter(n -> n.node.isManager()).count() == 1;
    }

    // ---------------------------------------------------------------- faults

    /** @param decides whose moment it is */
    private void strike(Uid decides) {
        if (!faultsAllowed || underWay >= FAULTS_AT_ONCE) {
            return;
        }
        oneHasEnded &= !isWhole();
        Running one = whom(decides);
        long ms = dice.nextInt(3) == 0 ? 50 + dice.nextInt(1_500) : 1_000 + dice.nextInt(14_000);
        underWay++;
        cluster.net.in(ms, () -> underWay--);
        switch (dice.nextInt(oneHasEnded ? 8 : 11)) {
            case 0, 1 -> one.host.pause(ms);
            case 2, 3 -> one.host.isolate(ms);
            case 4 -> cut(List.of(one), cluster.alive(), ms);
            case 5 -> cut(cluster.alive(), List.of(one), ms);
            case 6 -> cut(List.of(one), List.of(any()), ms);
            case 7 -> partition(ms);
            default -> end(one, ms);
        }
    }

    private Running whom(Uid decides) {
        Running one = switch (dice.nextInt(6)) {
            case 0, 1 -> cluster.alive().stream().filter(n -> n.uid().equals(decides)).findFirst().orElse(null);
            case 2 -> cluster.inm();
            case 3 -> cluster.active(LAMP);
            default -> null;
        };
        return one != null ? one : any();
    }

    private Running any() {
        return cluster.alive().get(dice.nextInt(cluster.alive().size()));
    }

    private void cut(List<Running> from, List<Running> to, long ms) {
        for (SimulatedHost sender : from.stream().map(n -> n.host).toList()) {
            for (SimulatedHost receiver : to.stream().map(n -> n.host).filter(host -> host != sender).toList()) {
                cluster.net.cut(sender, receiver);
                cluster.net.in(ms, () -> cluster.net.mend(sender, receiver));
            }
        }
    }

    /** One time in three in one direction only. */
    private void partition(long ms) {
        List<Running> all = new ArrayList<>(cluster.alive());
        Collections.shuffle(all, dice);
        int border = 1 + dice.nextInt(all.size() - 1);
        cut(all.subList(0, border), all.subList(border, all.size()), ms);
        if (dice.nextInt(3) > 0) {
            cut(all.subList(border, all.size()), all.subList(0, border), ms);
        }
    }

    private void end(Running one, long ms) {
        oneHasEnded = true;
        if (dice.nextInt(3) == 0) {
            one.host.powerOff();
        } else {
            one.host.crash();
        }
        boolean withDisk = dice.nextBoolean();
        cluster.net.in(ms, () -> {
            if (withDisk) {
                cluster.restartWithDisk(one);
            } else {
                cluster.restart(one);
            }
        });
    }
}
