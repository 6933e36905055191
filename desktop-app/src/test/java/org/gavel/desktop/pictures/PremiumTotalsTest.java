package org.gavel.desktop.pictures;

import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The list of sales and the Overview show different totals if there is a premium, so each says which it is. */
class PremiumTotalsTest {
    private final Studio studio = new Studio(1_366, 768);
    private final EveningTour evening = new EveningTour(studio, Sample.USUAL, (state, scene) -> {});

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldSayWhichTotalIncludesThePremiums() {
        studio.openEvent(new FakeEvent(), "Fair");
        String sale = evening.add("Evening", SaleWay.LIVE, 100);
        evening.say(sale, evening.lots(), SaleWord.begin(), SaleWord.bid("1", 90_00, 23), SaleWord.sold("1"));

        studio.awaitText("#overview-raised", "€99");
        studio.awaitText("#overview-raised-caption", "raised, with premiums");
        studio.open(ScreenId.AUCTIONS);
        studio.awaitText("#sales-total", "€90 so far, without premiums");
    }
}
