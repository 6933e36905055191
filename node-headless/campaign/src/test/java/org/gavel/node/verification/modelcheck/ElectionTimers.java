package org.gavel.node.verification.modelcheck;

/** Which timers of an election's world may run out: they are slower than messages, unless the world lets some be early. */
final class ElectionTimers {
    private static final int[] NONE = {};

    private final ElectionWorld world;
    private final int epochsMax;

    /** @param epochsMax nobody tries again above this epoch */
    ElectionTimers(ElectionWorld world, int epochsMax) {
        this.world = world;
        this.epochsMax = epochsMax;
    }

    /** Hops that nobody will acknowledge. */
    void hopsToTheDead(int[] state, IntList out) {
        for (int node = 0; node < world.nodes; node++) {
            for (int timer : running(state, node)) {
                int awaited = awaited(state, node, timer);
                if (awaited != 0 && !world.isAlive(state, awaited - 1)) {
                    out.add(Ensemble.move(Ensemble.FIRE, node, 0, timer));
                }
            }
        }
    }

    /** Nothing is under way: unacknowledged hops are sent again, and who has no leader tries again. True if the world's epochs are used up. */
    boolean dueAtRest(int[] state, IntList out) {
        boolean cut = false;
        for (int node = 0; node < world.nodes; node++) {
            boolean leaderless = world.isAlive(state, node) && world.of(state, node).leader() == 0;
            boolean mayRetry = leaderless && world.of(state, node).epoch() < epochsMax;
            for (int timer : running(state, node)) {
                if (mayRetry || awaited(state, node, timer) != 0) {
                    out.add(Ensemble.move(Ensemble.FIRE, node, 0, timer));
                }
            }
            cut |= leaderless && !mayRetry;
        }
        return cut || out.size() > 0;
    }

    /** All that run, though nothing asks for it. */
    void early(int[] state, IntList out) {
        for (int node = 0; node < world.nodes; node++) {
            for (int timer : running(state, node)) {
                if (!name(timer).equals("RETRY") || world.of(state, node).epoch() < epochsMax) {
                    out.add(Ensemble.move(Ensemble.EARLY, node, 0, timer));
                }
            }
        }
    }

    private int[] running(int[] state, int node) {
        return world.isAlive(state, node) ? world.behaviours.get(node).timers(state[node]) : NONE;
    }

    /** Uid of the member whose acknowledgement the timer waits for, or 0. */
    private int awaited(int[] state, int node, int timer) {
        return world.of(state, node).awaited(name(timer));
    }

    private String name(int timer) {
        return ((Stimulus.Fire) world.tables.stimulus(timer)).timer();
    }
}
