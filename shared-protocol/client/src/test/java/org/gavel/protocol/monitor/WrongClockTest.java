package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.Host;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watcher dates a node's events by its own clock, also when the node shares its IP address. */
class WrongClockTest implements WatchListener {
    private static final Gson GSON = new Gson();

    private final SimulatedNetwork network = new SimulatedNetwork(3);
    private final SimulatedHost node = network.newHost("amber");
    private final SimulatedHost asker = network.newHost("asker");
    private final NodeRef self = new NodeRef(new Uid(1), 1, node.address(), "amber", ProcessIdentity.UNKNOWN);
    private final LinkLayer links = new LinkLayer(node, self, "lab", this::onNodeMessage);
    private final Watchers watchers = new Watchers(node, links, watched -> {});
    private final List<TraceEvent> recalled = new ArrayList<>();
    private long statusDelayMs;

    @ParameterizedTest
    @CsvSource({"3600000,true", "-3600000,true", "-2000,true", "3600000,false", "-3600000,false"})
    void shouldDateAnEventByTheAskingClock(long wrongByMs, boolean sameAddress) {
        node.jumpWallClock(wrongByMs);

        assertThat(datingErrorMs(sameAddress)).isCloseTo(0, within(50L));
    }

    @Test
    void shouldNotTakeASlowAnswerOnTheSameMachineForAWrongClock() {
        statusDelayMs = 900;

        assertThat(datingErrorMs(true)).isZero();
    }

    private long datingErrorMs(boolean sameAddress) {
        node.start(links);
        long happenedMs = asker.wallClockMs();
        watchers.offer(TraceEvent.of(node.wallClockMs(), self.uid(), "ring", "view", 1, Uid.NOBODY, "view 1"));
        network.run(10_000);

        Host host = (Host) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Host.class},
                (proxy, method, args) ->
                        method.getName().equals("staysHere") ? sameAddress : method.invoke(asker, args));
        ClusterWatcher watcher = new ClusterWatcher(
                host,
                (ref, listener) -> {
                    LinkLayer own = new LinkLayer(asker, ref, "lab", listener);
                    asker.start(own);
                    return own;
                },
                this,
                false);
        asker.execute(watcher::start);
        asker.execute(watcher::recall);
        node.execute(() -> links.broadcast(Links.NODE_GROUP, new Message.Hello(self, ViewId.NONE, 0, false)));
        network.run(5_000);

        assertThat(recalled).hasSize(1);
        return recalled.get(0).atMs() - happenedMs;
    }

    private void onNodeMessage(PeerId from, Address address, long group, Message message) {
        NodeRef sender = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
        if (message instanceof Message.Subscribe subscribe) {
            JsonObject status = GSON.toJsonTree(WatchersTest.status()).getAsJsonObject();
            status.addProperty("sentAtMs", node.wallClockMs());
            watchers.subscribe(sender, subscribe);
            node.schedule(statusDelayMs, () -> watchers.publish(GSON.fromJson(status, NodeStatus.class)));
        } else if (message instanceof Message.Recall recall) {
            watchers.recall(sender, recall);
        }
    }

    @Override
    public void onMemory(NodeRef from, List<TraceEvent> events) {
        recalled.addAll(events);
    }

    @Override
    public void onStatus(NodeRef from, NodeStatus status) {
        // Only remembered events matter here.
    }

    @Override
    public void onTraces(NodeRef from, List<TraceEvent> events, long dropped) {
        // The watcher does not subscribe to traces.
    }

    @Override
    public void onLost(NodeRef from, DownCause cause) {
        throw new AssertionError(cause);
    }
}
