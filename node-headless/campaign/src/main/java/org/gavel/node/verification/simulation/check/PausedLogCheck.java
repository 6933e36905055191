package org.gavel.node.verification.simulation.check;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.replication.ReplicatedGroup;

/**
 * Checks that the log of a leader without a quorum stops growing (invariant 9). Clients' commands do not count, because
 * each is appended once, and their number has a limit of its own.
 */
final class PausedLogCheck {
    private static final long LOOK_MS = 1_000;

    /** News may still arrive during a pause: each auction can elect an auctioneer, end, and free its nodes. */
    private static final int GROWING_LOOKS_MAX = 10;

    /** A pause without any commit, and in how many looks the leader has added entries of its own during it. */
    private record Pause(long epoch, long committedIndex, long lastIndex, int growingLooks) {}

    private final World world;
    private Map<ReplicatedGroup, Pause> pauses = Map.of();
    private long nextLookMs;

    PausedLogCheck(World world) {
        this.world = world;
    }

    void look() {
        if (world.nowMs() < nextLookMs) {
            return;
        }
        nextLookMs = world.nowMs() + LOOK_MS;
        Map<ReplicatedGroup, Pause> before = pauses;
        pauses = new IdentityHashMap<>();
        for (SimulatedNode node : world.livingNodes()) {
            look(node, "the ring", node.inside().ringGroup(), before);
            node.inside().auctions().forEach(replica -> look(node, replica.auctionId(), replica.group(), before));
        }
    }

    private void look(SimulatedNode node, String name, ReplicatedGroup log, Map<ReplicatedGroup, Pause> before) {
        if (log == null || !log.isPausedLeader()) {
            return;
        }
        int growingLooks = growingLooks(log, before.get(log));
        if (growingLooks > GROWING_LOOKS_MAX) {
            throw new Violation(
                    InvariantNames.LIMITS,
                    node + " keeps appending to the log of " + name + " without a quorum: "
                            + (log.lastIndex() - log.committedIndex()) + " entries are waiting");
        }
        pauses.put(log, new Pause(log.epoch(), log.committedIndex(), log.lastIndex(), growingLooks));
    }

    private static int growingLooks(ReplicatedGroup log, Pause pause) {
        if (pause == null || pause.epoch != log.epoch() || pause.committedIndex != log.committedIndex()) {
            return 0;
        }
        boolean hasGrown = LongStream.rangeClosed(pause.lastIndex + 1, log.lastIndex())
                .anyMatch(index -> log.entry(index).client().isNobody());
        return pause.growingLooks + (hasGrown ? 1 : 0);
    }
}
