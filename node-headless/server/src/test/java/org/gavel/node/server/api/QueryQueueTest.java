package org.gavel.node.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class QueryQueueTest {
    private static final PeerId MIKA = new PeerId(new Uid(1), 1);
    private static final PeerId TOVE = new PeerId(new Uid(2), 1);

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final SimulatedHost host = network.newHost("node");
    private final QueryQueue queue = new QueryQueue(host);
    private final List<String> done = new ArrayList<>();

    @Test
    void shouldAnswerCopiesOfARequestOnceAndInItsFirstPlace() {
        queue.add(MIKA, 1, () -> done.add("mika"));
        queue.add(TOVE, 1, () -> done.add("tove"));
        queue.add(MIKA, 1, () -> done.add("mika"));

        network.run(1);

        assertThat(done).containsExactly("mika", "tove");
    }

    @Test
    void shouldLetWorkThatArrivesMeanwhileOvertakeTheRemainingReads() {
        queue.add(MIKA, 1, () -> done.add("first read"));
        queue.add(MIKA, 2, () -> done.add("second read"));
        host.execute(() -> done.add("bid"));

        network.run(1);

        assertThat(done).containsExactly("first read", "bid", "second read");
    }

    @Test
    void shouldDropReadsWhoseClientsHaveGivenUp() {
        queue.add(MIKA, 1, () -> host.pause(QueryQueue.ABANDONED_MS + 1));
        queue.add(MIKA, 2, () -> done.add("abandoned"));
        queue.add(MIKA, 3, () -> done.add("repeated"));
        network.run(QueryQueue.ABANDONED_MS);
        queue.add(MIKA, 3, () -> done.add("repeated"));
        queue.add(TOVE, 1, () -> done.add("exited"));
        queue.remove(TOVE);

        network.run(10);

        assertThat(done).containsExactly("repeated");
    }
}
