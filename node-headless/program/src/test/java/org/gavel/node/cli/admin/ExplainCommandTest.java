package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.Program;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.recording.InferredElections;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.Watchers;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The explain command asks scripted nodes over loopback. Each of them remembers that it was elected a minute ago. */
class ExplainCommandTest {
    private static final long HOUR_MS = 3_600_000;

    private final Program program = new Program();
    private final List<Node> nodes = new ArrayList<>();
    private final long electedMs = System.currentTimeMillis() - 60_000;
    private int port;

    @BeforeEach
    void findAPort() throws IOException {
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    @AfterEach
    void stopTheNodes() {
        nodes.forEach(node -> node.host.close());
    }

    @Test
    void shouldDateAnElectionByTheAskingMachinesClock() throws IOException {
        Node amber = new Node("amber", -5 * HOUR_MS, null);

        List<JsonObject> elections = explain(amber, null);

        assertThat(elections).hasSize(1);
        // The estimate includes the answer's delay, which is long on an overloaded machine.
        assertThat(elections.get(0).get("atMs").getAsLong()).isBetween(electedMs, electedMs + 50_000);
    }

    @Test
    void shouldLeaveOutTheElectionsOfASecondCluster() throws IOException {
        Node leftover = new Node("zinc", 0, null);
        Node amber = new Node("amber", 0, leftover);

        List<JsonObject> elections = explain(amber, "two clusters are named 'gavel'");

        assertThat(elections)
                .extracting(election -> election.get("leaderName").getAsString())
                .containsExactly("amber");
    }

    private List<JsonObject> explain(Node manager, String warning) {
        String uid = manager.self.uid().toString();
        NodeInfo member =
                new NodeInfo(uid, manager.self.name(), manager.self.address().toString(), Duty.INM, null, 1, 0, null);
        ClusterStatus status = aStatus("gavel")
                .viewId("1.1")
                .inm(uid)
                .nodes(List.of(member))
                .warning(warning)
                .build();
        program.opener = options -> new WrappedHouse(new RefusingHouse("the test does not expect this call"))
                .on(HouseCall.ReadStatus.class, call -> CompletableFuture.completedFuture(status));
        int code = program.run("explain", "--json", "--bind", "loopback", "--port", Integer.toString(port));
        assertThat(code).as("%s", program.err).isZero();
        return program.out.stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private final class Node {
        private final UdpHost host;
        private final NodeRef self;
        private final LinkLayer links;
        private final Watchers watchers;
        private final long clockErrorMs;
        private final Node quicker;
        private final CompletableFuture<Void> recalled = new CompletableFuture<>();

        /** Starts a node. It sends its election history only after the quicker node, unless that is null. */
        Node(String name, long clockErrorMs, Node quicker) throws IOException {
            this.clockErrorMs = clockErrorMs;
            this.quicker = quicker;
            host = UdpHost.open(
                    UdpHostSettings.of(BindAddress.resolve("loopback"), port).withDaemon(true));
            nodes.add(this);
            Uid uid = new Uid(nodes.size());
            self = new NodeRef(uid, 1, host.address(), name, ProcessIdentity.UNKNOWN);
            links = new LinkLayer(host, self, "gavel", this::onMessage);
            watchers = new Watchers(host, links, watched -> {});
            host.start(links);
            TraceEvent serving = TraceEvent.of(
                            electedMs + clockErrorMs, uid, "replication", "serving", Links.RING_GROUP, uid, "serves")
                    .with(uid.value(), 1, 1, null);
            host.execute(() -> InferredElections.complete(List.of(serving)).forEach(watchers::offer));
        }

        private void onMessage(PeerId from, Address address, long group, Message message) {
            NodeRef sender = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
            if (message instanceof AuctionMessage.Lookup) {
                links.broadcast(Links.NODE_GROUP, new Message.Hello(self, ViewId.NONE, 0, false));
            } else if (message instanceof Message.Subscribe subscribe) {
                watchers.subscribe(sender, subscribe);
                watchers.publish(new NodeStatus(
                        self.uid().toString(),
                        self.name(),
                        self.address().toString(),
                        1,
                        NodePhase.MEMBER,
                        Duty.INM,
                        "",
                        "1.1",
                        1,
                        "",
                        false,
                        "",
                        "",
                        List.of(),
                        ElectionState.IDLE,
                        null,
                        null,
                        List.of(),
                        0,
                        0,
                        host.wallClockMs() + clockErrorMs,
                        null));
            } else if (message instanceof Message.Recall recall) {
                CompletableFuture<Void> turn =
                        quicker == null ? CompletableFuture.completedFuture(null) : quicker.recalled;
                turn.thenRunAsync(
                        () -> {
                            watchers.recall(sender, recall);
                            host.atFlush(() -> recalled.complete(null));
                        },
                        host);
            }
        }
    }
}
