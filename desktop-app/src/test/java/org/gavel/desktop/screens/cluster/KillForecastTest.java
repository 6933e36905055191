package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.status.Duty;
import org.junit.jupiter.api.Test;

/** Tests what the kill dialog predicts for each role. The manager is birch, and cedar is the auctioneer. */
class KillForecastTest {
    private static String forecast(int victim, int nodes, int followers) {
        FakeFeed feed = FakeFeed.ringOf(nodes);
        for (int i = 1; i <= 1 + followers; i++) {
            feed.say(Statuses.of(i, nodes, i == 1 ? Duty.ACTIVE : Duty.FOLLOWER, "lamp-1", null));
        }
        ClusterView view = new ClusterModel().absorb(feed.take());
        return KillForecast.of(view.node(Statuses.uid(victim)).orElseThrow(), view);
    }

    @Test
    void shouldNameOnlyTheFollowersAsCandidatesForAuctioneer() {
        assertThat(forecast(1, 7, 3))
                .contains("Its followers (amber, delta and ember) elect the one with the highest ID")
                .doesNotContain("successor", "fjord", "grove");
    }

    @Test
    void shouldNotPromiseATakeOverWithoutAMajority() {
        assertThat(forecast(1, 7, 1)).contains("Only amber", "may stay paused").doesNotContain("elect the");
        assertThat(forecast(1, 7, 0)).contains("No follower can take over");
    }

    @Test
    void shouldNameOnlyTheIdleNodesAsCandidatesForManager() {
        assertThat(forecast(0, 7, 3))
                .contains("The idle nodes (fjord and grove)", "not candidates, whatever their ID", "Bidding continues");
        assertThat(forecast(0, 6, 3)).contains("fjord is the only idle node");
        assertThat(forecast(0, 5, 3)).contains("all remaining nodes are candidates");
    }

    @Test
    void shouldNotPromiseANewManagerWithoutAMajority() {
        assertThat(forecast(0, 2, 0)).contains("only 1 of 2 nodes").doesNotContain("highest ID");
    }

    @Test
    void shouldPredictNoElectionForAFollowerOrAnIdleNode() {
        assertThat(forecast(2, 7, 3)).contains("no election", "An idle node replaces it");
        assertThat(forecast(2, 5, 3)).contains("No idle node is left");
        assertThat(forecast(2, 5, 1)).contains("may stay paused");
        assertThat(forecast(6, 7, 3)).contains("no election", "bypasses");
    }
}
