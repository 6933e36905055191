package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.Release;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks a client on a network on which one node runs another protocol version. */
class OtherVersionTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final FakeHouse house = new FakeHouse(network);
    private final TestClient client = new TestClient(network, "mika");

    @BeforeEach
    void startAnOlderNode() {
        byte[] refusal =
                DatagramCodec.refusal(DatagramCodec.clusterId("gavel"), Release.refusal(DatagramCodec.VERSION));
        refusal[2] = DatagramCodec.VERSION - 1;
        DatagramCodec.protect(refusal, refusal.length);
        SimulatedHost older = network.newHost("older");
        older.start(new DatagramReceiver() {
            @Override
            public void onDatagram(Address from, byte[] bytes, int length) {
                older.send(from, refusal, refusal.length);
            }

            @Override
            public void onCrashHint(Address peer) {}
        });
    }

    @Test
    void shouldIgnoreTheRefusalWhenACompatibleNodeAnswersLater() {
        FakeHouse.Node manager = house.node("amber").manages();
        manager.replyBody = "{\"items\":[],\"auctions\":[]}";
        manager.host.pause(3_000); // A ring that is replacing its manager is as silent.

        assertThat(client.get(client.call(AuctionClient::list)).items()).isEmpty();
    }

    @Test
    void shouldWaitForASlowManagerThatHasJustAnswered() {
        FakeHouse.Node manager = house.node("amber").manages();
        manager.replyBody = "{\"items\":[],\"auctions\":[]}";
        client.get(client.call(AuctionClient::list));
        manager.host.pause(4_000);

        assertThat(client.get(client.call(AuctionClient::list)).items()).isEmpty();
    }

    @Test
    void shouldReportTheVersionWhenNoCompatibleNodeAnswers() {
        assertThat(client.failure(client.call(AuctionClient::list)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("use the same version everywhere");
        assertThat(network.nowMs()).isLessThan(ClientSettings.DISCOVERY_MS + 100);
    }
}
