package org.gavel.desktop.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.node.verification.mutation.BrokenRule;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class AuctionCheckTest {
    @Test
    void shouldPassAfterAPartitionAndAFailover() {
        try (CheckedAuction auction = new CheckedAuction()) {
            List<String> report = auction.get();
            assertThat(report.get(0)).isEqualTo("lamp-1 passed the check");
            assertThat(String.join("\n", report))
                    .contains("PASSED 3 accepted bids of this app are in the log once and in order")
                    .containsPattern("PASSED The replicas .* agree up to entry")
                    .containsPattern("sent 3 bids. The longest wait was ([2-9]\\d\\d ms|\\d+\\.\\d s)\\.")
                    // The app learns of a crash only if a datagram of its own meets the closed port.
                    .containsPattern("auctioneer of lamp-1\\) (crashed|stopped responding)")
                    .contains("saw faults and failures", "stopped responding", "Partition: ", "other bidders");
        }
    }

    @Test
    void shouldFailTheSameAuctionIfBidsAreAnsweredBeforeTheyAreReplicated() throws Exception {
        Class<?> patched =
                BrokenRule.named("answer-at-once").orElseThrow().classes().loadClass(CheckedAuction.class.getName());
        try (AutoCloseable auction = (AutoCloseable) patched.getConstructor().newInstance()) {
            String report = ((Supplier<?>) auction).get().toString();
            assertThat(report)
                    .contains("lamp-1 failed the check")
                    .containsPattern("FAILED The bid of \\S*200\\S* was accepted as entry \\d+, but the log of")
                    .doesNotContain("once and in order");
        }
    }

    @Tag("release")
    @Test
    void shouldCountTheWholeWaitOfABidThatIsAnsweredAfterItsTimeout() {
        try (CheckedAuction auction = new CheckedAuction()) {
            auction.start(600_000);
            auction.await(auction.bid(9_000));
            List<Uid> followers =
                    auction.living(Role.FOLLOWER).stream().map(NodeView::uid).toList();
            auction.await(auction.feed
                    .nodes()
                    .inject(FaultPlans.each(followers, InjectedFault.of(InjectedFault.Kind.ISOLATE, 60_000))));
            auction.pass(100);
            CompletableFuture<BidResult> tooLow = auction.bid(8_000);
            auction.pass(40_000);
            assertThat(tooLow).isCompletedExceptionally();
            assertThat(String.join("\n", auction.check()))
                    .containsPattern("longest wait was 4\\d\\.\\d s, without an answer");

            auction.await(auction.feed.nodes().healAll());
            auction.pass(30_000);

            assertThat(String.join("\n", auction.check()))
                    .containsPattern("sent 2 bids. The longest wait was [4-7]\\d\\.\\d s\\.")
                    .doesNotContain("without an answer");
        }
    }

    @Tag("release")
    @Test
    void shouldSayWhatItCouldNotCheck() {
        try (CheckedAuction auction = new CheckedAuction()) {
            auction.start(40_000);
            assertThat(String.join("\n", auction.check()))
                    .contains("only in part", "UNCHECKED Not checked: whether accepted bids were kept", "saw no fault");

            auction.await(auction.bid(9_000));
            List<NodeView> followers = auction.living(Role.FOLLOWER);
            auction.await(auction.feed
                    .nodes()
                    .inject(FaultPlans.each(
                            followers.stream().map(NodeView::uid).toList(),
                            InjectedFault.of(InjectedFault.Kind.ISOLATE, 60_000))));
            auction.pass(100);
            auction.bid(20_000);
            auction.pass(6_000);
            List<String> report = auction.check();
            assertThat(String.join("\n", report))
                    .contains("only in part", "1 bid without an answer", "fewer than two could be compared")
                    .containsPattern(followers.get(0).name() + ".*no current report")
                    .doesNotContain("agree up to");

            auction.await(auction.feed.nodes().healAll());
            auction.pass(70_000);
            assertThat(String.join("\n", auction.check()))
                    .contains(
                            "the nodes drop the log",
                            "PASSED The history and the stored result agree",
                            "with the confirmed place and amount",
                            "went to the high bidder")
                    .doesNotContain("once and in order", "agree up to");
        }
    }
}
