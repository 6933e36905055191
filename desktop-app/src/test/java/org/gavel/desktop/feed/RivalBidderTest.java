package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.Test;

/** Tests the automatic rival against simulated nodes, on virtual time. */
class RivalBidderTest {
    private static final long ANSWER_MS = 10_000;

    private final World world = new World(3).startNodes(5);

    private <T> T await(CompletableFuture<T> answer) {
        assertThat(world.runUntil(answer::isDone, ANSWER_MS)).isTrue();
        return answer.join();
    }

    private AuctionInfo later(AuctionClient client) {
        world.run(ANSWER_MS);
        return await(client.list()).auctions().get(0);
    }

    @Test
    void shouldNeverBidFirstAnswerEachBidOnceAndFinallyLetTheUserWin() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        RivalBidder.join(world);
        AuctionClient user = world.newClient("mika").client();
        String id = await(world.newClient("sam").client().start(StartRequest.of("lamp", 600_000)))
                .auctionId();
        assertThat(later(user).bidding().bids()).isZero();

        for (int round = 1; round <= RivalBidder.BIDS_MAX; round++) {
            await(user.bid(id, await(user.quote(id)).minimumCents(), null));
            AuctionInfo auction = later(user);
            assertThat(auction.bidding().leader()).isEqualTo("Robin (automatic)");
            assertThat(auction.bidding().bids()).isEqualTo(2L * round);
        }

        await(user.bid(id, await(user.quote(id)).minimumCents(), null));
        assertThat(later(user).bidding().leader()).isEqualTo("mika");
    }
}
