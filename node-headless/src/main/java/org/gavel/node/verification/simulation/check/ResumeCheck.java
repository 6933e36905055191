package org.gavel.node.verification.simulation.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.AuctionState;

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
        for (SimulatedNode node : world.livingNodes()) {
            AuctionState state = node.inside().isActive() ? node.inside().auctionState() : null;
            if (state != null && state.phase() == AuctionPhase.RUNNING) {
                // An isolated former auctioneer may still believe it is the leader, but its auction time has stopped.
                Remaining left = new Remaining(
                        node.inside().auctionGroup().epoch(),
                        world.nowMs(),
                        leftMs(node),
                        mostLeftMs(node),
                        !node.inside().isAuctionPaused() && !hasSuccessor(node));
                expected.merge(
                        node.inside().auctionId(),
                        left,
                        (one, other) -> one.atMs == other.atMs && one.epoch > other.epoch ? one : other);
            }
        }
    }

    /** A deposed auctioneer hears its followers again a moment before it learns that a successor has used up time. */
    private boolean hasSuccessor(SimulatedNode auctioneer) {
        NodeInspection own = auctioneer.inside();
        return world.livingNodes().stream()
                .map(SimulatedNode::inside)
                .anyMatch(other -> own.auctionId().equals(other.auctionId())
                        && other.auctionGroup().lastEpoch() > own.auctionGroup().epoch());
    }

    /**
     * Returns the remaining time. Entries that an isolated auctioneer appended may be committed later, so their times
     * count.
     */
    private static long leftMs(SimulatedNode auctioneer) {
        return auctioneer.inside().auctionState().standing().endsAtMs()
                - Math.max(
                        auctioneer.inside().auctionTimeMs(),
                        auctioneer.inside().auctionGroup().lastTimeMs());
    }

    /**
     * An auctioneer that receives but cannot send keeps its clock running, although nothing commits. While it has
     * uncommitted entries, its followers may therefore know only the time of the last committed one.
     */
    private static long mostLeftMs(SimulatedNode auctioneer) {
        NodeInspection inside = auctioneer.inside();
        boolean hasUncommitted =
                inside.auctionGroup().lastIndex() > inside.auctionGroup().committedIndex();
        return hasUncommitted
                ? inside.auctionState().standing().endsAtMs()
                        - inside.auctionState().timeMs()
                : leftMs(auctioneer);
    }

    private void afterStep(SimulatedNode node) {
        Remaining before =
                expected.isEmpty() || !node.isAlive() || !node.inside().isActive()
                        ? null
                        : expected.get(node.inside().auctionId());
        if (before == null || before.atMs == world.nowMs()) {
            return;
        }
        expected.remove(node.inside().auctionId());
        resumed++;
        if (node.inside().auctionState().phase() != AuctionPhase.RUNNING) {
            return;
        }
        long leftMs = leftMs(node);
        boolean tooLate = before.certain && leftMs < before.leftMs - (world.nowMs() - node.startedAtMs()) - SLACK_MS;
        if (tooLate || leftMs > before.mostLeftMs + TIME_GAINED_MAX_MS) {
            throw new Violation(
                    InvariantNames.ALL_GOES_ON,
                    node.inside().auctionId() + " had " + before.leftMs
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
