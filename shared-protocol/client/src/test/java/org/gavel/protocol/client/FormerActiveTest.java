package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** An active that stood still, and answers what its clients had asked it before they found its successor. */
class FormerActiveTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final FakeHouse house = new FakeHouse(network);
    private final FakeHouse.Node present = house.node("ash").manages().leads();
    private final FakeHouse.Node former = house.node("birch");
    private final TestClient mika = new TestClient(network, "mika");

    @Test
    void shouldStayWithTheActiveThatItFollowsWhenAFormerOneAnswersLate() {
        mika.get(mika.join());
        mika.get(mika.bid(1_000));
        mika.get(mika.bid(2_000));
        for (long next = 2; next <= 4; next++) {
            answerLate(next);
        }

        assertThat(mika.get(mika.bid(3_000)).accepted()).isTrue();
        assertThat(mika.notices).isEmpty();
        assertThat(former.got).as("is given no bid").noneMatch(Message.Submit.class::isInstance);
        assertThat(present.got).filteredOn(AuctionMessage.Attach.class::isInstance).as("asked once").hasSize(1);
    }

    /** @param next where the client stood when it asked */
    private void answerLate(long next) {
        NodeRef client = present.participants.values().iterator().next();
        former.host.execute(() -> former.links.send(client, FakeHouse.GROUP, new AuctionMessage.Attached(FakeHouse.AUCTION, former.ref, next, "")));
        network.run(1_000);
    }
}
