package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.gavel.protocol.client.requests.LedgerPage;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests that a client with many sales does not overwhelm a node that is slow or cannot serve them. */
class RecoveryTrafficTest implements LinkListener {
    private static final int SALES = 16;

    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final SimulatedHost host = network.newHost("amber");
    private final NodeRef node = new NodeRef(new Uid(1), 1, host.address(), "amber", ProcessIdentity.UNKNOWN);
    private final LinkLayer links = new LinkLayer(host, node, "gavel", this);
    private final TestClient web = new TestClient(
            network, "web", ClientSettings.defaults("gavel", new Uid(7), "web").withTimeoutMs(0));
    private final List<Message> received = new ArrayList<>();
    private NodeRef auctioneer = node;
    private long snapshotMs;
    private long busyUntilMs;

    @Test
    void shouldLetItsSearchesTakeTurns() {
        auctioneer = null;
        watch(SALES);
        network.run(20_000);
        received.clear();
        network.run(5_000);

        // Each lookup arrives twice, by broadcast and directly.
        assertThat(received(AuctionMessage.Lookup.class)).hasSizeLessThanOrEqualTo(2 * 21);
        assertThat(received(AuctionMessage.Lookup.class).stream()
                        .map(AuctionMessage.Lookup::auctionId)
                        .distinct())
                .hasSize(SALES);
    }

    @Test
    void shouldAskASlowAuctioneerForEachSnapshotOnce() {
        snapshotMs = 2_000;
        watch(SALES);
        network.run(60_000);

        assertThat(received(AuctionMessage.Attach.class)).hasSize(SALES);
        assertThat(web.events).hasSize(SALES);
    }

    @Test
    void shouldRepeatAnUnansweredAttachAfterGrowingPauses() {
        snapshotMs = 60_000;
        watch(1);
        network.run(30_000);

        assertThat(received(AuctionMessage.Attach.class)).hasSize(6);
    }

    @Test
    void shouldSendOneHeartbeatForAllSalesOfANode() {
        watch(SALES);
        network.run(10_500);

        assertThat(received(Message.Heartbeat.class)).hasSize(10);
    }

    @Test
    void shouldNotPileUpReadsOfReplicasAtANodeThatIsBehind() {
        host.start(links);
        web.get(web.call(AuctionClient::ledger));

        assertThat(received(AuctionMessage.Request.class))
                .extracting(AuctionMessage.Request::kind)
                .containsExactly("ledger", "status", "replica");
    }

    private void watch(int sales) {
        host.start(links);
        web.host.execute(() -> IntStream.range(0, sales).forEach(i -> web.client.watch("table-" + (10 + i), web)));
    }

    private <T> List<T> received(Class<T> type) {
        return received.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void onMessage(PeerId from, Address address, long group, Message message) {
        NodeRef client = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
        received.add(message);
        if (message instanceof AuctionMessage.Lookup lookup) {
            String sale = lookup.auctionId();
            links.sendUnreliable(
                    client,
                    group,
                    new AuctionMessage.LookupReply(
                            lookup.requestId(),
                            new ViewId(1, 1, 1),
                            node,
                            node,
                            List.of(),
                            sale,
                            auctioneer == null ? LookupState.ELECTING : LookupState.RUNNING,
                            sale == null ? 0 : Long.parseLong(sale.split("-")[1]),
                            auctioneer,
                            null));
        } else if (message instanceof AuctionMessage.Attach attach) {
            busyUntilMs = Math.max(busyUntilMs, host.nowMs()) + snapshotMs;
            host.schedule(busyUntilMs - host.nowMs(), () -> {
                links.send(
                        client,
                        group,
                        new AuctionMessage.Attached(attach.auctionId(), node, 1, "{\"state\":\"running\"}"));
                beat(client, group);
            });
        } else if (message instanceof AuctionMessage.Request request
                && !request.kind().equals("replica")) {
            links.send(
                    client,
                    group,
                    new AuctionMessage.Reply(
                            request.requestId(),
                            ReplyCode.OK,
                            new Gson().toJson(request.kind().equals("status") ? status() : pageOfPausedSales())));
        }
    }

    private void beat(NodeRef client, long group) {
        links.sendUnreliable(client, group, new Message.Heartbeat(ViewId.NONE, 1, 0, 0, 0, List.of(), false));
        host.schedule(1_000, () -> beat(client, group));
    }

    private ClusterStatus status() {
        NodeInfo only =
                new NodeInfo(node.uid().toString(), "amber", host.address().toString(), Duty.INM, null, 1, 0, null);
        return aStatus("gavel")
                .viewId("1.1")
                .inm(only.uid())
                .nodes(List.of(only))
                .build();
    }

    private static LedgerPage pageOfPausedSales() {
        List<AuctionInfo> sales = IntStream.range(10, 10 + SALES)
                .mapToObj(group -> Map.of(
                        "auctionId",
                        "table-" + group,
                        "group",
                        group,
                        "state",
                        "paused",
                        "copies",
                        Map.of("here", 1, "total", 3),
                        "way",
                        "silent"))
                .map(fields -> AuctionClient.read(new Gson().toJson(fields), AuctionInfo.class))
                .toList();
        return new LedgerPage(
                0,
                List.of(),
                new LedgerPage.Position(1, 1, 0, "", ""),
                false,
                sales,
                List.of(),
                0,
                false,
                null,
                false,
                null);
    }
}
