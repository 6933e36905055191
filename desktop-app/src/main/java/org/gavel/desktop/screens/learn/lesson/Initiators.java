package org.gavel.desktop.screens.learn.lesson;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.membership.LeaderElection;

/**
 * Makes exactly the chosen candidates start the next election, at the same instant. Every hop of that election then
 * takes equally long, as in the textbook, so that no token catches up with another.
 */
final class Initiators {
    /** The others wait this long for a candidate that has not noticed the leader's failure. */
    private static final long WAIT_MS_MAX = 150;
    /** The winner's token may need a lap to set out and a lap to return, and its announcement a third. */
    private static final int LAPS = 3;

    private final World world;
    private final List<SimulatedNode> candidates;
    private final List<SimulatedNode> chosen;
    private final List<LeaderElection> elections;
    private final Map<SimulatedNode, Runnable> starts = new HashMap<>();
    private boolean started;

    Initiators(World world, List<SimulatedNode> candidates, List<SimulatedNode> chosen) {
        this.world = world;
        this.candidates = candidates;
        this.chosen = chosen;
        elections = candidates.stream().map(SimulatedNode::election).toList();
    }

    /** Takes over the start of the next election. */
    void arm() {
        candidates.forEach(node -> node.election().replacePreVote(start -> onLeaderLost(node, start)));
    }

    private void onLeaderLost(SimulatedNode node, Runnable start) {
        starts.put(node, start);
        boolean allKnow = candidates.stream().filter(SimulatedNode::isAlive).allMatch(starts::containsKey);
        world.in(allKnow ? 0 : WAIT_MS_MAX, this::start);
    }

    private void start() {
        if (started) {
            return;
        }
        started = true;
        Faults usual = world.faults();
        Faults even = usual.withDelayNs(usual.maxDelayNs(), usual.maxDelayNs());
        world.faults(even);
        chosen.stream().filter(starts::containsKey).forEach(node -> node.host().execute(starts.get(node)));
        long lapNs = world.nodes().size() * usual.maxDelayNs();
        world.in(TimeUnit.NANOSECONDS.toMillis(LAPS * lapNs) + 1, () -> {
            elections.forEach(election -> election.replacePreVote(null));
            if (world.faults().equals(even)) {
                world.faults(usual);
            }
        });
    }
}
