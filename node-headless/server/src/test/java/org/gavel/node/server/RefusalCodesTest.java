package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests that a client can tell an unknown ID from other refusals without reading the message. */
class RefusalCodesTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final AuctionClient client = cluster.bidder("anna").client;

    private RefusalCode codeOf(CompletableFuture<?> answer) {
        cluster.refusal(answer);
        Throwable failure = answer.handle((value, thrown) -> thrown).join();
        return ((RefusedException) (failure instanceof RefusedException ? failure : failure.getCause())).code();
    }

    @Test
    void shouldGiveAnUnknownItemItsCode() {
        cluster.start(5).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        assertThat(codeOf(cluster.start("tove", "unicorn"))).isEqualTo(RefusalCode.NO_SUCH_ITEM);
        assertThat(codeOf(client.release("unicorn"))).isEqualTo(RefusalCode.NO_SUCH_ITEM);
        assertThat(codeOf(client.items().remove("unicorn"))).isEqualTo(RefusalCode.NO_SUCH_ITEM);
        assertThat(codeOf(client.items().remove("Not an ID"))).isEqualTo(RefusalCode.NO_SUCH_ITEM);
    }

    @Test
    void shouldGiveAnUnknownItemItsCodeWhileTheRingAwaitsItsFounders() {
        cluster.founders(5).start(2).settle();
        assertThat(codeOf(client.release("unicorn"))).isEqualTo(RefusalCode.NO_SUCH_ITEM);
    }

    @Test
    void shouldGiveAnUnknownAuctionItsCode() {
        cluster.start(5).settle();
        assertThat(codeOf(client.bid("unicorn-1", 100, null))).isEqualTo(RefusalCode.NO_SUCH_AUCTION);
        assertThat(codeOf(client.histories().previewRemoval("unicorn-1", 1))).isEqualTo(RefusalCode.NO_SUCH_AUCTION);
    }

    @Test
    void shouldKeepTheCodesOfOtherRefusals() {
        cluster.start(5).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        assertThat(codeOf(cluster.start("tove", "lamp"))).isEqualTo(RefusalCode.OTHER);
        assertThat(codeOf(client.items().remove("lamp"))).isEqualTo(RefusalCode.OTHER);
        assertThat(codeOf(cluster.start("tove", "sextant"))).isEqualTo(RefusalCode.NO_IDLE_NODES);
    }
}
