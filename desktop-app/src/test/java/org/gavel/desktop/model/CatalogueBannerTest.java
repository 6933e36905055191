package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.CatalogueStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.junit.jupiter.api.Test;

class CatalogueBannerTest {
    private static Market market(String problem, int waiting) {
        CatalogueStatus catalogue = new CatalogueStatus("shop", problem, waiting, List.of());
        return new Market(
                null,
                new ClusterStatus("test", "1.1", null, List.of(), List.of(), null, null, null, null, null, catalogue),
                1,
                "");
    }

    @Test
    void shouldSayHowManyResultsWaitForADatabaseThatIsDown() {
        Banner banner = CatalogueBanner.of(market("connection refused", 3)).orElseThrow();

        assertThat(banner.sentence()).contains("database is unavailable", "3 results are waiting");
        assertThat(banner.details()).isEqualTo("connection refused");
    }

    @Test
    void shouldShowNothingWhileTheDatabaseWorksOrItsStateIsUnknown() {
        assertThat(CatalogueBanner.of(market(null, 1))).isEmpty();
        assertThat(CatalogueBanner.of(Market.NONE)).isEmpty();
        assertThat(CatalogueBanner.of(market("connection refused", 3).withTrouble("no answer")))
                .isEmpty();
    }
}
