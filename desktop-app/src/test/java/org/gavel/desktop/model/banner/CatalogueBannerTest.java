package org.gavel.desktop.model.banner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.junit.jupiter.api.Test;

class CatalogueBannerTest {
    private static Market market(String problem, int waiting) {
        return market(new CatalogueStatus("shop", problem, waiting, List.of(), 0, problem == null ? 0 : 5_000, null));
    }

    private static Market market(CatalogueStatus catalogue) {
        return new Market(
                null, aStatus("test").viewId("1.1").catalogue(catalogue).build(), 1, "");
    }

    @Test
    void shouldSayHowManyResultsWaitForADatabaseThatIsDown() {
        Banner banner = CatalogueBanner.of(market("connection refused", 3)).get(0);

        assertThat(banner.sentence()).contains("database is down", "3 results are waiting");
        assertThat(banner.details()).isEqualTo("connection refused");
    }

    @Test
    void shouldTellAMissingOptionAndARefusedResultFromAnOutage() {
        CatalogueStatus status = new CatalogueStatus(null, "no --catalogue", 0, List.of(), 0, 0, "lamp is sold");

        assertThat(CatalogueBanner.of(market(status)))
                .noneMatch(banner -> banner.sentence().contains("down"))
                .extracting(Banner::details)
                .containsExactly("no --catalogue", "lamp is sold");
    }

    @Test
    void shouldShowNothingWhileTheDatabaseWorksOrItsStateIsUnknown() {
        assertThat(CatalogueBanner.of(market(null, 1))).isEmpty();
        assertThat(CatalogueBanner.of(Market.NONE)).isEmpty();
        assertThat(CatalogueBanner.of(market("connection refused", 3).withTrouble("no answer")))
                .isEmpty();
    }
}
