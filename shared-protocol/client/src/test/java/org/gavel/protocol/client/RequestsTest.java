package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Requests to the manager (protocol.md sections 3 and 10). */
class RequestsTest {
    private static final String STATUS = "{\"cluster\":\"gavel\",\"viewId\":\"1.1\",\"inm\":\"00000000000000a1\",\"nodes\":["
            + "{\"uid\":\"%s\",\"name\":\"amber\",\"address\":\"%s\",\"role\":\"inm\",\"incarnation\":1,\"lastHeardMs\":0},"
            + "{\"uid\":\"00000000000000b2\",\"name\":\"birch\",\"address\":\"10.0.0.9:4711\",\"role\":\"idle\",\"incarnation\":1,\"lastHeardMs\":40}]}";

    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final FakeHouse house = new FakeHouse(network);

    @Test
    void shouldListWhatTheManagerAnswers() {
        FakeHouse.Node manager = house.node("amber").manages();
        manager.replyBody = "{\"items\":[{\"id\":\"lamp\",\"title\":\"Lamp\",\"startPriceCents\":1000,\"incrementCents\":100}],\"auctions\":[]}";
        TestClient client = new TestClient(network, "mika");
        AuctionList list = client.get(client.call(AuctionClient::list));
        assertThat(list.items()).containsExactly(new ItemInfo("lamp", "Lamp", null, 1_000, 100, null, null, null, false));
        assertThat(list.auctions()).isEmpty();
    }

    @Test
    void shouldSayThatNoClusterWasHeardWhenNobodyAnswers() {
        TestClient client = new TestClient(network, "mika");
        Throwable failure = client.failure(client.call(AuctionClient::status));
        assertThat(failure).isInstanceOf(NoClusterException.class).hasMessageContaining("'gavel'").hasMessageNotContaining("--timeout");
        assertThat(network.nowMs()).isBetween(5_000.0, 5_100.0);
    }

    @Test
    void shouldAdviseALargerTimeoutAfterAHastySearch() {
        TestClient client = new TestClient(network, "mika", ClientSettings.defaults("gavel", new Uid(7), "mika").withTimeoutMs(500));
        assertThat(client.failure(client.call(AuctionClient::status))).isInstanceOf(NoClusterException.class).hasMessageContaining("a larger --timeout");
    }

    @Test
    void shouldSearchForAsLongAsTheTimeoutSays() {
        TestClient client = new TestClient(network, "mika", ClientSettings.defaults("gavel", new Uid(7), "mika").withTimeoutMs(30_000));
        assertThat(client.failure(client.call(AuctionClient::status))).isInstanceOf(NoClusterException.class);
        assertThat(network.nowMs()).isBetween(30_000.0, 30_100.0);
    }

    @Test
    void shouldSayThatNoAnswerCameWhenTheClusterIsHeardAndStaysSilent() {
        house.node("amber").manages().repliesToRequests = false;
        TestClient client = new TestClient(network, "mika");
        Throwable failure = client.failure(client.call(AuctionClient::list));
        assertThat(failure).isInstanceOf(NoAnswerException.class).hasMessageContaining("15000 ms");
        assertThat(network.nowMs()).isBetween(15_000.0, 15_100.0);
    }

    @Test
    void shouldRepeatTheSameRequestIdUntilANewManagerAnswers() {
        FakeHouse.Node old = house.node("amber").manages();
        old.repliesToRequests = false;
        TestClient client = new TestClient(network, "mika");
        var answer = client.call(c -> c.start(StartRequest.of("lamp", 60_000)));
        network.run(500);
        assertThat(old.got).filteredOn(m -> m instanceof AuctionMessage.Request).hasSize(1);
        old.host.crash();
        FakeHouse.Node next = house.node("birch").manages();
        next.replyBody = "{\"auctionId\":\"lamp-3\",\"group\":4,\"active\":\"10.0.0.1:4711\",\"activeUid\":\"00000000000000a1\"}";
        assertThat(client.get(answer)).isEqualTo(new StartResult("lamp-3", 4, "10.0.0.1:4711", "00000000000000a1"));
        AuctionMessage.Request first = (AuctionMessage.Request) requests(old).get(0);
        assertThat(requests(next)).isNotEmpty().allSatisfy(m -> assertThat(((AuctionMessage.Request) m).requestId()).isEqualTo(first.requestId()));
    }

    @Test
    void shouldSendAChangeWithoutALookupToAManagerWhoseAnswerWasLate() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyBody = "{\"auctionId\":\"lamp-3\",\"group\":4,\"active\":\"10.0.0.1:4711\",\"activeUid\":\"00000000000000a1\"}";
        network.cutWhen((from, to) -> from == node.host && !requests(node).isEmpty() && node.manager);
        TestClient client = new TestClient(network, "mika");
        var late = client.call(c -> c.start(StartRequest.of("lamp", 60_000)));
        network.run(500);
        assertThat(late).isNotDone();
        node.manager = false; // Its answer now gets through, but it answers no more lookups.
        client.get(late);
        node.got.clear();

        client.call(c -> c.start(StartRequest.of("clock", 60_000)));
        network.run(50);

        assertThat(requests(node)).isNotEmpty();
    }

    @Test
    void shouldAskAgainWhenTheAskedOneIsNotTheManager() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyCode = ReplyCode.NOT_MANAGER;
        TestClient client = new TestClient(network, "mika");
        var answer = client.call(AuctionClient::list);
        network.run(300);
        assertThat(answer).isNotDone();
        node.replyCode = ReplyCode.OK;
        node.replyBody = "{\"items\":[],\"auctions\":[]}";
        assertThat(client.get(answer).items()).isEmpty();
    }

    @Test
    void shouldNotAskAManagerThatHandsOverAsFastAsTheNetworkGoes() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyCode = ReplyCode.NOT_MANAGER; // as one that drains does, up to 2 s
        TestClient client = new TestClient(network, "mika");
        client.call(c -> c.start(StartRequest.of("lamp", 60_000)));
        network.run(2_000);
        assertThat(requests(node)).hasSizeBetween(2, 20);
    }

    /** A web node has a request for each guest who checks in, and every node must answer each of its lookups. */
    @Test
    void shouldShareOneLookupAmongAllRequestsThatWaitForAManager() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyCode = ReplyCode.NOT_MANAGER;
        TestClient client = new TestClient(network, "mika");
        for (int i = 0; i < 30; i++) {
            client.call(c -> c.start(StartRequest.of("lamp", 60_000)));
            network.run(7);
        }
        node.got.clear();
        network.run(2_000);
        assertThat(node.got).filteredOn(m -> m instanceof AuctionMessage.Lookup).hasSizeBetween(10, 21);
        assertThat(requests(node)).hasSizeGreaterThan(30 * 10);
    }

    @Test
    void shouldFailWithTheReasonWhenTheManagerRefuses() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyCode = ReplyCode.REFUSED;
        node.replyBody = "there is no item 'lmap'";
        TestClient client = new TestClient(network, "mika");
        Throwable failure = client.failure(client.call(c -> c.start(StartRequest.of("lmap", 60_000))));
        assertThat(failure).isInstanceOf(RefusedException.class).hasMessage("there is no item 'lmap'");
    }

    @Test
    void shouldSendAFaultToTheStartThatStatusNames() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyBody = String.format(STATUS, node.ref.uid(), node.ref.address());
        TestClient client = new TestClient(network, "mika");
        NodeInfo hit = client.get(client.call(c -> c.fault("amber", "pause", 10_000)));
        assertThat(hit.name()).isEqualTo("amber");
        assertThat(node.got).filteredOn(m -> m instanceof Message.Fault).hasSize(1).first()
                .satisfies(m -> assertThat(((Message.Fault) m).target()).isEqualTo(node.ref.peer()));
    }

    /** Else a client without a deadline could send no more of them after the 256th. */
    @Test
    void shouldGiveUpAFaultThatIsNotAnsweredEvenWithoutATimeout() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyBody = String.format(STATUS, node.ref.uid(), node.ref.address());
        TestClient client = new TestClient(network, "mika", ClientSettings.defaults("gavel", new Uid(0x77), "mika").withTimeoutMs(0));
        assertThat(client.failure(client.call(c -> c.fault("birch", "kill", 0)))).isInstanceOf(NoAnswerException.class).hasMessageStartingWith("birch at 10.0.0.9:4711 did not answer");
    }

    @Test
    void shouldRefuseAFaultToANodeThatNobodyKnows() {
        FakeHouse.Node node = house.node("amber").manages();
        node.replyBody = String.format(STATUS, node.ref.uid(), node.ref.address());
        TestClient client = new TestClient(network, "mika");
        assertThat(client.failure(client.call(c -> c.fault("zebra", "kill", 0)))).isInstanceOf(RefusedException.class).hasMessageContaining("'zebra'");
    }

    @Test
    void shouldNotTrustAnAnswerThatIsNoJson() {
        house.node("amber").manages().replyBody = "{\"items\":[[[";
        TestClient client = new TestClient(network, "mika");
        assertThat(client.failure(client.call(AuctionClient::list))).isInstanceOf(NoAnswerException.class);
    }

    @Test
    void shouldFailWhateverIsUnderWayWhenClosed() {
        TestClient client = new TestClient(network, "mika");
        var answer = client.call(AuctionClient::list);
        network.run(10);
        client.host.execute(client.client::close);
        assertThat(client.failure(answer)).isInstanceOf(NoAnswerException.class).hasMessageContaining("closed");
    }

    private static List<Message> requests(FakeHouse.Node node) {
        return node.got.stream().filter(m -> m instanceof AuctionMessage.Request).toList();
    }
}
