package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.junit.jupiter.api.Test;

class PowerViewTest {
    private static final int RING = 3;
    private static final long START_MS = 100_000;

    private final FeedBuffer feed = new FeedBuffer();
    private final ClusterModel model = new ClusterModel();

    private ClusterView at(long ms) {
        return model.absorb(feed.take(START_MS + ms));
    }

    private void cutPower() {
        for (int i = 0; i < RING; i++) {
            feed.status(Statuses.member(i, RING), START_MS);
            feed.poweredOff(Statuses.uid(i).toString(), START_MS);
        }
    }

    @Test
    void shouldSayThatThePowerIsOffInsteadOfThatTheConnectionIsLost() {
        cutPower();
        feed.status(Statuses.member(0, RING), START_MS + 5); // This status was in flight.
        ClusterView view = at(50);
        assertThat(view.alive()).isZero();
        assertThat(view.power().count(NodePower.OFF)).isEqualTo(RING);
        assertThat(view.banners()).containsExactly(Banner.of(Banner.Kind.POWER_OFF, "The power is off."));
    }

    @Test
    void shouldShowANodeAsStartingUntilItHasRejoinedOrTheWaitIsOver() {
        cutPower();
        feed.starting(Statuses.uid(0).toString(), START_MS + 2_000);
        feed.starting(Statuses.uid(1).toString(), START_MS + 2_000);
        assertThat(at(2_000).power().count(NodePower.STARTING)).isEqualTo(2);
        feed.status(Statuses.member(0, RING), START_MS + 3_000);
        ClusterView view = at(3_000);
        assertThat(view.nodes())
                .extracting(node -> view.power().of(node.uid()))
                .containsExactlyInAnyOrder(NodePower.ON, NodePower.STARTING, NodePower.OFF);
        assertThat(view.banners().get(0).sentence()).isEqualTo("The power is off on 1 of 3 nodes.");
        assertThat(at(60_000).power().isStarting()).isFalse();
    }

    @Test
    void shouldShowAMachineThatWasOffBeforeTheAppOpenedUntilItIsForgotten() {
        feed.status(Statuses.member(0, RING), START_MS);
        List<NodeInfo> members = IntStream.range(0, RING)
                .mapToObj(i -> new NodeInfo(
                        Statuses.uid(i).toString(), Statuses.name(i), "", Duty.IDLE, null, 1, 0, i == 2 ? true : null))
                .toList();
        feed.market(ringOf(members));
        ClusterView view = at(0);
        assertThat(view.nodes()).extracting(NodeView::name).containsExactly(Statuses.name(0), Statuses.name(2));
        assertThat(view.power().of(Statuses.uid(2))).isEqualTo(NodePower.ABSENT);
        assertThat(view.node(Statuses.uid(2)).orElseThrow().health()).isEqualTo(NodeHealth.DEAD);
        feed.market(ringOf(members.subList(0, 2)));
        assertThat(at(50).node(Statuses.uid(2))).isEmpty();
    }

    private static Market ringOf(List<NodeInfo> members) {
        return new Market(null, aStatus("gavel").viewId("1.2").nodes(members).build(), START_MS, "");
    }
}
