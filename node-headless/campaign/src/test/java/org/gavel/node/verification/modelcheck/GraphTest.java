package org.gavel.node.verification.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class GraphTest {
    @Test
    void shouldTellWhatLeadsToEachOther() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            int nodes = 1 + random.nextInt(9);
            Graph graph = new Graph(nodes);
            boolean[][] leads = new boolean[nodes][nodes];
            for (int edge = random.nextInt(2 * nodes); edge > 0; edge--) {
                int from = random.nextInt(nodes);
                int to = random.nextInt(nodes);
                graph.edge(from, to);
                leads[from][to] = true;
            }
            for (int by = 0; by < nodes; by++) {
                for (int from = 0; from < nodes; from++) {
                    for (int to = 0; to < nodes; to++) {
                        leads[from][to] |= from == to || leads[from][by] && leads[by][to];
                    }
                }
            }
            int[] components = graph.components();
            for (int from = 0; from < nodes; from++) {
                for (int to = 0; to < nodes; to++) {
                    assertThat(components[from] == components[to]).as("round %d: %d and %d", round, from, to).isEqualTo(leads[from][to] && leads[to][from]);
                }
            }
        }
    }
}
