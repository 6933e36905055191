package org.gavel.node.verification.modelcheck;

/** A directed graph, to be asked which of its nodes can be come back to from each other. */
final class Graph {
    private final int nodes;
    private final IntList sources = new IntList(1 << 8);
    private final IntList targets = new IntList(1 << 8);

    Graph(int nodes) {
        this.nodes = nodes;
    }

    void edge(int from, int to) {
        sources.add(from);
        targets.add(to);
    }

    /** Of each node a number that it shares with those whom it leads to and who lead to it: strongly connected components (Tarjan 1972), without recursion, as paths are long. */
    int[] components() {
        int[] starts = starts();
        int[] sorted = sorted(starts);
        int[] component = new int[nodes];
        int[] low = new int[nodes]; // 0: not met yet; nodes + 1: its component is complete
        int[] order = new int[nodes];
        int[] nextEdge = starts.clone();
        int[] path = new int[nodes];
        int[] open = new int[nodes];
        int pathSize = 0;
        int openSize = 0;
        int met = 0;
        for (int root = 0; root < nodes; root++) {
            int enter = low[root] == 0 ? root : -1;
            while (enter >= 0 || pathSize > 0) {
                if (enter >= 0) {
                    path[pathSize++] = enter;
                    open[openSize++] = enter;
                    order[enter] = ++met;
                    low[enter] = met;
                    enter = -1;
                }
                int node = path[pathSize - 1];
                if (nextEdge[node] < starts[node + 1]) {
                    int to = sorted[nextEdge[node]++];
                    enter = low[to] == 0 ? to : -1;
                    low[node] = low[to] == 0 ? low[node] : Math.min(low[node], low[to]);
                    continue;
                }
                pathSize--;
                if (pathSize > 0) {
                    low[path[pathSize - 1]] = Math.min(low[path[pathSize - 1]], low[node]);
                }
                if (low[node] == order[node]) {
                    int member;
                    do {
                        member = open[--openSize];
                        component[member] = node;
                        low[member] = nodes + 1;
                    } while (member != node);
                }
            }
        }
        return component;
    }

    /** Where the edges of each node begin when they are sorted by their sources. */
    private int[] starts() {
        int[] starts = new int[nodes + 1];
        for (int i = 0; i < sources.size(); i++) {
            starts[sources.get(i) + 1]++;
        }
        for (int node = 0; node < nodes; node++) {
            starts[node + 1] += starts[node];
        }
        return starts;
    }

    private int[] sorted(int[] starts) {
        int[] next = starts.clone();
        int[] sorted = new int[targets.size()];
        for (int i = 0; i < sources.size(); i++) {
            sorted[next[sources.get(i)]++] = targets.get(i);
        }
        return sorted;
    }
}
