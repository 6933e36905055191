package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.gavel.desktop.feed.EqualBidders;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Does the tasks of the worksheet's part 6 in their order, and checks its model answers. */
@Tag("release")
class WorksheetOnRealNodesTest {
    private static final long BID_CENTS = 50_00;

    private LiveWindow live;
    private String auction;

    @Test
    void shouldShowWhatTheModelAnswersSay() throws IOException {
        try (LiveWindow opened = LiveWindow.open(6)) {
            live = opened;
            live.see("one ring", live::isOneRing);
            auction = live.feed()
                    .house()
                    .start(new StartRequest("lamp", 600_000, null, null, null, true, null))
                    .join()
                    .auctionId();
            assertThat(live.feed().house().bid(auction, BID_CENTS, null).join().accepted())
                    .isTrue();

            discovery();
            faultTolerance();
            election();
            multicast();
        }
    }

    private void discovery() {
        Uid lowest = live.feed().nodes().startNode(ShortIds.below(live.uids())).join();
        await(
                nameOf(lowest) + " joined the ring",
                Stage.HELLO,
                Stage.ANSWERS,
                Stage.JOIN_REQUEST,
                Stage.LOG,
                Stage.NEW_VIEW);
    }

    private void faultTolerance() {
        List<Uid> before = followers();
        live.feed().nodes().kill(before.get(0));
        live.see(
                "a replacement",
                view -> followers(view).size() == 3 && !followers(view).contains(before.get(0)));
        Uid added = followers().stream()
                .filter(node -> !before.contains(node))
                .findFirst()
                .orElseThrow();
        await(nameOf(added) + " became a follower", Stage.REQUEST, Stage.IDLE_NODE, Stage.CATCH_UP);
    }

    private void election() {
        Uid highest = followers().stream().max(Comparator.naturalOrder()).orElseThrow();
        live.see(
                "a manager with a higher ID",
                view -> view.accounts().ring().leader().compareTo(highest) > 0);
        live.feed().nodes().kill(auctioneer());
        live.see("the highest follower leads at the same price", view -> view.group(auction)
                .filter(group -> group.active().equals(highest) && group.priceCents() == BID_CENTS)
                .isPresent());
        await("mika found the new auctioneer", Stage.SEARCH, Stage.CATCH_UP);
    }

    private void multicast() {
        live.feed()
                .nodes()
                .inject(FaultPlans.lossToBidders(List.of(auctioneer()), 40, 60_000))
                .join();
        List<EqualBidders.Placed> bids = live.feed().bidEqually(auction).join();
        assertThat(bids).extracting(bid -> bid.result().accepted()).containsExactly(true, false);
        live.see(
                "every row has both",
                view -> AuctionBidders.of(view, auction).rows().size() > 1
                        && AuctionBidders.of(view, auction).rows().stream()
                                .allMatch(row -> row.acknowledged()
                                        >= bids.get(1).result().seq()));
    }

    private Uid auctioneer() {
        ClusterView led = live.see("the auctioneer", view -> LiveWindow.leading(view, Role.ACTIVE) != null);
        return LiveWindow.leading(led, Role.ACTIVE).uid();
    }

    private List<Uid> followers() {
        return followers(live.see("three followers", view -> followers(view).size() == 3));
    }

    private static List<Uid> followers(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> node.role() == Role.FOLLOWER && node.health().isLiving())
                .map(NodeView::uid)
                .toList();
    }

    private void await(String headline, Stage... stages) {
        TestWindow.await(headline, () -> live.window().window().past().stories().all().stream()
                .anyMatch(story -> story.summary().headline().equals(headline)
                        && story.stages().containsAll(List.of(stages))));
    }

    private String nameOf(Uid node) {
        return live.see("the node", view -> view.node(node).isPresent()).nameOf(node);
    }
}
