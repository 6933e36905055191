package org.gavel.node.verification.simulation.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.AuctionPhase;

/**
 * Checks that auctions resume after a total power cut with the time they had left, because auction time stops while
 * nobody can bid. The other checks cover their contents, since the logs are the same as before.
 */
public final class ResumeCheck {
    /**
     * An auction may gain this much time: it is known only up to the last heartbeat but one, and the last bids may have
     * extended it.
     */
    private static final long TIME_GAINED_MAX_MS = 10_000;
    /** Allows for the time between two checks. */
    private static final long SLACK_MS = 100;

    /**
     * @param mostLeftMs the remaining time by the latest auction time that the followers are sure to know
     * @param certain false if the auctioneer could not commit, so a successor that has since crashed may have continued
     */
    private record Remaining(long epoch, long atMs, long leftMs, long mostLeftMs, boolean certain) {}

    private final World world;
    private final Map<String, Remaining> expected = new LinkedHashMap<>();
    private int resumed;

    public ResumeCheck(World world) {
        this.world = world;
        world.afterStepOfNode(this::afterStep);
    }

    /** Records the remaining time of each auction. Call this just before all machines lose power. */
    public void allGoOff() {
        for (AuctionGroup replica : livingReplicas().toList()) {
            if (replica.isAuctioneer() && replica.machine().state().phase() == AuctionPhase.RUNNING) {
                // An isolated former auctioneer may still believe it is the leader, but its auction time has stopped.
                Remaining left = new Remaining(
                        replica.group().epoch(),
                        world.nowMs(),
                        leftMs(replica),
                        mostLeftMs(replica),
                        !replica.isPaused() && !hasSuccessor(replica));
                expected.merge(
                        replica.auctionId(),
                        left,
                        (one, other) -> one.atMs == other.atMs && one.epoch > other.epoch ? one : other);
            }
        }
    }

    /** A deposed auctioneer hears its followers again a moment before it learns that a successor has used up time. */
    private boolean hasSuccessor(AuctionGroup own) {
        return livingReplicas()
                .anyMatch(other -> own.auctionId().equals(other.auctionId())
                        && other.group().lastEpoch() > own.group().epoch());
    }

    private Stream<AuctionGroup> livingReplicas() {
        return world.livingNodes().stream().flatMap(node -> node.inside().auctions().stream());
    }

    /**
     * Returns the remaining time. Entries that an isolated auctioneer appended may be committed later, so their times
     * count.
     */
    private static long leftMs(AuctionGroup replica) {
        return replica.machine().state().standing().endsAtMs()
                - Math.max(replica.clock().nowMs(), replica.group().lastTimeMs());
    }

    /**
     * An auctioneer that receives but cannot send keeps its clock running, although nothing commits. While it has
     * uncommitted entries, its followers may therefore know only the time of the last committed one.
     */
    private static long mostLeftMs(AuctionGroup replica) {
        boolean hasUncommitted = replica.group().lastIndex() > replica.group().committedIndex();
        return hasUncommitted
                ? replica.machine().state().standing().endsAtMs()
                        - replica.machine().state().timeMs()
                : leftMs(replica);
    }

    private void afterStep(SimulatedNode node) {
        if (!expected.isEmpty() && node.isAlive()) {
            node.inside().auctions().stream()
                    .filter(AuctionGroup::isAuctioneer)
                    .forEach(replica -> look(node, replica));
        }
    }

    private void look(SimulatedNode node, AuctionGroup replica) {
        Remaining before = expected.get(replica.auctionId());
        if (before == null || before.atMs == world.nowMs()) {
            return;
        }
        expected.remove(replica.auctionId());
        resumed++;
        if (replica.machine().state().phase() != AuctionPhase.RUNNING) {
            return;
        }
        long leftMs = leftMs(replica);
        boolean tooLate = before.certain && leftMs < before.leftMs - (world.nowMs() - node.startedAtMs()) - SLACK_MS;
        if (tooLate || leftMs > before.mostLeftMs + TIME_GAINED_MAX_MS) {
            throw new Violation(
                    InvariantNames.ALL_GOES_ON,
                    replica.auctionId() + " had " + before.leftMs
                            + " ms left when all machines lost power, but resumes with " + leftMs);
        }
    }

    /**
     * Runs the final check. Call this once the faults have ended.
     *
     * @param isOver tests whether an auction has ended
     * @return the number of auctions that resumed
     * @throws Violation if one did not resume
     */
    public int judge(Predicate<String> isOver) {
        expected.keySet().stream().filter(isOver.negate()).findFirst().ifPresent(auctionId -> {
            throw new Violation(
                    InvariantNames.ALL_GOES_ON,
                    auctionId + " was running when all machines lost power, but did not resume after they restarted");
        });
        return resumed;
    }
}
