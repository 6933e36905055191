package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.DownCause;
import org.junit.jupiter.api.Test;

/** Tests what the header and the title say, without a window. */
class HeaderTest {
    private final FakeFeed feed = FakeFeed.ringOf(3);
    private final ClusterModel model = new ClusterModel();

    @Test
    void shouldClaimNothingBeforeANodeHasReported() {
        Header header = Header.of(feed, ClusterView.EMPTY);
        assertThat(header.status()).isEqualTo("Searching");
        assertThat(header.nodes()).isEmpty();
        assertThat(header.manager().text()).isEmpty();
    }

    @Test
    void shouldNotCallALostClusterLive() {
        ClusterView live = model.absorb(feed.take());
        assertThat(Header.of(feed, live).status()).isEqualTo("Live");
        assertThat(Header.details(feed, live)).contains(feed.place(), "Membership view 1.1", "0 dropped");

        feed.pass(60_000);
        Header lost = Header.of(feed, model.absorb(feed.take()));
        assertThat(lost.status()).isEqualTo("No connection");
        assertThat(lost.nodes()).isEqualTo("0 of 3 nodes responding");
        assertThat(lost.manager().agreement()).isNotEqualTo(Header.Agreement.AGREED);
    }

    @Test
    void shouldNotCallAMinorityLive() {
        model.absorb(feed.take());
        feed.lose(Statuses.member(0, 3), DownCause.SILENT);
        feed.lose(Statuses.member(1, 3), DownCause.SILENT);
        feed.say(Statuses.with(Statuses.member(2, 3), Duty.IDLE, "", List.of(), true));

        Header header = Header.of(feed, model.absorb(feed.take()));

        assertThat(header.status()).as("the two silent nodes may be a quorum").isEqualTo("Out of reach");
        assertThat(header.nodes()).isEqualTo("1 of 3 nodes responding");
    }

    @Test
    void shouldNameTheBidderInTheTitleOnlyWhereOneCanBid() {
        feed.cluster("hall");
        assertThat(Header.title(feed, "Sam")).isEqualTo("hall – Sam – Gavel");
        assertThat(Header.title(feed, "")).isEqualTo("hall – Gavel");
        feed.mode(FeedMode.REPLAY);
        assertThat(Header.title(feed, "Sam")).isEqualTo("hall (replay) – Gavel");
    }
}
