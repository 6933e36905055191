package org.gavel.desktop.model.banner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.ClusterStatus;
import org.junit.jupiter.api.Test;

class LimitBannerTest {
    private static Market market(String warning) {
        ClusterStatus status = aStatus("test")
                .viewId("1.1")
                .nodes(null)
                .auctions(null)
                .limitWarning(warning)
                .build();
        return new Market(null, status, 1_000, "");
    }

    @Test
    void shouldWarnOnlyIfTheStatusDoes() {
        assertThat(LimitBanner.of(market("This cluster holds 2700 of at most 3000.")))
                .get()
                .asString()
                .contains("little room", "2700");
        assertThat(LimitBanner.of(market(null))).isEmpty();
        assertThat(LimitBanner.of(Market.NONE)).isEmpty();
    }
}
