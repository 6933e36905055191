package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** Tests a watcher with a hundred nodes that each have a long event history. */
class ClusterWatcherTest {
    private static final int NODES = 100;
    private static final int EVENTS = 350;
    private static final int MUTE = 40;

    private final SimulatedNetwork net = new SimulatedNetwork(8);
    private final Map<Uid, List<TraceEvent>> remembered = new LinkedHashMap<>();
    private int pieces;
    private int answering;
    private int answeringAtOnce;

    @Test
    void shouldFetchAHundredHistoriesAlthoughOneNodeDoesNotAnswer() {
        net.keepTraces(0);
        List<Node> nodes = new ArrayList<>();
        for (int i = 1; i <= NODES; i++) {
            nodes.add(new Node(i));
        }
        SimulatedHost host = net.newHost("watcher");
        ClusterWatcher watcher = new ClusterWatcher(
                host,
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, "lab", listener);
                    host.start(links);
                    return links;
                },
                new Listener(),
                false);
        host.execute(watcher::start);
        host.execute(watcher::recall);
        nodes.forEach(node -> node.host.execute(
                () -> node.links.broadcast(Links.NODE_GROUP, new Message.Hello(node.self, ViewId.NONE, 0, false))));

        net.run(20_000);

        assertThat(remembered).hasSize(NODES - 1).doesNotContainKey(new Uid(MUTE));
        assertThat(remembered.values()).allSatisfy(events -> assertThat(events)
                .hasSize(EVENTS)
                .isSortedAccordingTo((a, b) -> Long.compare(a.atMs(), b.atMs())));
        assertThat(pieces).isGreaterThan(3 * (NODES - 1));
        assertThat(answeringAtOnce).isLessThanOrEqualTo(HistoryFetcher.AT_ONCE);
    }

    private final class Node {
        private final SimulatedHost host;
        private final NodeRef self;
        private final LinkLayer links;
        private final Watchers watchers;

        private Node(int uid) {
            host = net.newHost("node-" + uid);
            self = new NodeRef(new Uid(uid), 1, host.address(), host.name(), ProcessIdentity.UNKNOWN);
            links = new LinkLayer(host, self, "lab", this::onMessage);
            watchers = new Watchers(host, links, watched -> {});
            host.start(links);
            for (int i = 0; i < EVENTS; i++) {
                watchers.offer(
                        TraceEvent.of(host.wallClockMs() + i, self.uid(), "ring", "view", 1, Uid.NOBODY, "view " + i));
            }
        }

        private void onMessage(PeerId from, Address address, long group, Message message) {
            NodeRef sender = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
            if (message instanceof Message.Subscribe subscribe) {
                watchers.subscribe(sender, subscribe);
                watchers.publish(WatchersTest.status());
            } else if (message instanceof Message.Recall recall && self.uid().value() != MUTE) {
                pieces++;
                answering += recall.before() == 0 ? 1 : 0;
                answeringAtOnce = Math.max(answeringAtOnce, answering);
                watchers.recall(sender, recall);
            }
        }
    }

    private final class Listener implements WatchListener {
        @Override
        public void onStatus(NodeRef node, NodeStatus status) {
            // All statuses are the same.
        }

        @Override
        public void onTraces(NodeRef node, List<TraceEvent> events, long dropped) {
            // The watcher does not subscribe to traces.
        }

        @Override
        public void onMemory(NodeRef node, List<TraceEvent> events) {
            answering--;
            remembered.put(node.uid(), events);
        }

        @Override
        public void onLost(NodeRef node, DownCause cause) {
            // No node is lost in this test.
        }
    }
}
