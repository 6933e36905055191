package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

class WatchersTest {
    private final SimulatedNetwork net = new SimulatedNetwork(3);
    private final SimulatedHost nodeHost = net.newHost("node");
    private final SimulatedHost watcherHost = net.newHost("watcher");
    private final List<Message> received = new ArrayList<>();
    private final List<Boolean> watched = new ArrayList<>();
    private final LinkLayer nodeLinks = new LinkLayer(nodeHost, ref(nodeHost, 1), "lab", (from, address, group, message) -> received.add(message));
    private final LinkLayer watcherLinks = new LinkLayer(watcherHost, ref(watcherHost, 2), "lab", (from, address, group, message) -> received.add(message));
    private final Watchers watchers = new Watchers(nodeHost, nodeLinks, watched::add);

    WatchersTest() {
        nodeHost.start(nodeLinks);
        watcherHost.start(watcherLinks);
    }

    @Test
    void shouldSendStatusesAndEventsToWhoeverSubscribed() throws MalformedException {
        onNode(() -> {
            watchers.subscribe(ref(watcherHost, 2), new Message.Subscribe(10_000, true, 0));
            watchers.publish(status());
            watchers.offer(event("token-sent"));
        });

        assertThat(MonitorJson.readStatus(Compression.expand(((Message.Status) received.get(0)).bytes()))).isEqualTo(status());
        assertThat(EventBatches.decode(((Message.Traces) received.get(1)).bytes())).containsExactly(event("token-sent"));
        assertThat(watched).containsExactly(true);
    }

    @Test
    void shouldLapseWithoutRenewal() {
        onNode(() -> watchers.subscribe(ref(watcherHost, 2), new Message.Subscribe(1_000, true, 0)));
        net.run(2_000);
        onNode(() -> watchers.publish(status()));

        assertThat(received).isEmpty();
        assertThat(watchers.isEmpty()).isTrue();
        assertThat(watched).containsExactly(true, false);
    }

    @Test
    void shouldDropAndCountTheOldestEventsWhenTooMany() {
        onNode(() -> {
            watchers.subscribe(ref(watcherHost, 2), new Message.Subscribe(10_000, true, 0));
            for (int i = 0; i < Watchers.EVENTS_MAX + 7; i++) {
                watchers.offer(event("kind-" + i));
            }
        });

        long dropped = received.stream().mapToLong(m -> ((Message.Traces) m).dropped()).sum();
        assertThat(dropped).isEqualTo(7);
    }

    @Test
    void shouldNeverDropTheEventsOfAnElection() throws MalformedException {
        onNode(() -> {
            watchers.subscribe(ref(watcherHost, 2), new Message.Subscribe(10_000, true, 0));
            for (int i = 0; i < 2 * Watchers.EVENTS_MAX; i++) {
                watchers.offer(event("token-sent").with(1, 1, i, null));
                watchers.offer(event("other"));
            }
        });

        List<TraceEvent> events = new ArrayList<>();
        for (Message message : received) {
            events.addAll(EventBatches.decode(((Message.Traces) message).bytes()));
        }
        assertThat(events).filteredOn(TraceEvent::isOfLeadership).hasSize(2 * Watchers.EVENTS_MAX);
    }

    @Test
    void shouldTellAClientsNameAndReadWhatAnEarlierVersionWrote() throws MalformedException {
        TraceEvent taken = TraceEvent.ofMessage(1, new Uid(1), "replication", "submit-received", 2, new Uid(9), "takes command 3 of tove as entry 41", new Uid(8), 57, "tove");
        String json = TraceJson.write(List.of(taken));

        assertThat(TraceJson.readEvents(json)).containsExactly(taken);
        TraceEvent earlier = TraceJson.readEvents(json.replace(",\"peerName\":\"tove\"", "")).get(0);
        assertThat(earlier.peerName()).isEmpty();
        assertThat(earlier.message()).isEqualTo(57);
    }

    @Test
    void shouldRefuseReportsThatAreNone() {
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> MonitorJson.readStatus("nonsense{")).isInstanceOf(MalformedException.class);
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> TraceJson.readEvents("")).isInstanceOf(MalformedException.class);
    }

    private void onNode(Runnable task) {
        nodeHost.execute(task);
        net.run(500);
    }

    private static TraceEvent event(String kind) {
        return TraceEvent.ofMessage(1, new Uid(1), "election", kind, 1, new Uid(2), "sent 2 to 3", new Uid(3), 7, "");
    }

    static NodeStatus status() {
        return new NodeStatus("0000000000000001", "amber", "10.0.0.1:4000", 5, NodePhase.MEMBER, Duty.IDLE, "", "1.2", 1, "0000000000000002", false, "", "", List.of(),
            ElectionState.IDLE, new NodeStatus.LogStatus(GroupStatus.Role.FOLLOWER, 1, 9, 8, List.of("1.8+", "1.9-"), "", null, null), null, List.of(new NodeStatus.Heard("0000000000000002", 30)), 4, 0, 1, null);
    }

    private static NodeRef ref(SimulatedHost host, long uid) {
        return new NodeRef(new Uid(uid), 1, host.address(), host.name(), ProcessIdentity.UNKNOWN);
    }
}
