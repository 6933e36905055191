package org.gavel.node.verification.modelcheck;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Whether a world can come back to where it was. On a cycle each node comes back to its state, and each message that is taken is sent again by such a step. So steps
 * to a state from which a node never returns are taken away, and those by messages that none of the rest sends, until nothing changes: if nothing is left, every path ends.
 */
final class Recurrence {
    /** @param from who sent {@code message}, or -1 where the step is no delivery */
    private record Recurring(int node, int state, int next, int from, int message, int[] to, int[] sent) { }

    private final int[] states;
    private List<Recurring> left = new ArrayList<>();

    /** @param states how many each node has */
    Recurrence(int[] states) {
        this.states = states;
    }

    void add(int node, int state, int next, int from, int message, int[] to, int[] sent) {
        left.add(new Recurring(node, state, next, from, message, to, sent));
    }

    boolean isImpossible() {
        for (int before = -1; before != left.size(); ) {
            before = left.size();
            int[][] returns = new int[states.length][];
            for (int node = 0; node < states.length; node++) {
                Graph graph = new Graph(states[node]);
                int at = node;
                left.stream().filter(step -> step.node() == at).forEach(step -> graph.edge(step.state(), step.next()));
                returns[node] = graph.components();
            }
            left.removeIf(step -> returns[step.node()][step.state()] != returns[step.node()][step.next()]);
            Set<Long> sent = new HashSet<>();
            for (Recurring step : left) {
                for (int i = 0; i < step.to().length; i++) {
                    sent.add(key(step.node(), step.to()[i] - 1, step.sent()[i]));
                }
            }
            left.removeIf(step -> step.from() >= 0 && !sent.contains(key(step.from(), step.node(), step.message())));
        }
        return left.isEmpty();
    }

    private static long key(int from, int to, int message) {
        return (long) message << 8 | from << 4 | to;
    }
}
