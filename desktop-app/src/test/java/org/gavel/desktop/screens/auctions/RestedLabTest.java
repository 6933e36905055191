package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.OptionalLong;
import javafx.scene.control.Button;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Test;

class RestedLabTest extends AuctionsWindow {
    private static final String END = "end-rested-auctions";

    private void openLab(boolean readOnly) {
        open(readOnly, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000));
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
    }

    private void rest() {
        ZoneId zone = VirtualTime.clock().now().getZone();
        house.histories.restedSinceMs = OptionalLong.of(
                LocalDateTime.of(2026, 3, 3, 14, 5).atZone(zone).toInstant().toEpochMilli());
    }

    private void awaitBanner() {
        String sentence =
                "This lab has rested since Tuesday, 3 March, 14:05. An auction from then is running again, and keeps its nodes busy.";
        TestWindow.await("the banner", () -> robot.lookup(sentence).tryQuery().isPresent());
    }

    @Test
    void shouldSaySinceWhenTheLabHasRestedAndEndItsAuctionAfterAQuestion() {
        rest();
        openLab(false);
        awaitBanner();

        TestWindow.run(window.find(END, Button.class)::fire);
        assertThat(house.said).isEmpty();
        TestWindow.run(window.find(Ids.yes("end-rested-question"), Button.class)::fire);

        TestWindow.await("the request", () -> house.said.size() == 1);
        assertThat(house.said.get(0).saleId()).isEqualTo("lamp-1");
        assertThat(house.said.get(0).word()).isEqualTo(SaleWord.endEarly());
        feed.market(Auctions.market(feed.nowMs()));
        TestWindow.await("the banner goes with the auction", () -> !isThereNow(Ids.BANNERS));
    }

    @Test
    void shouldOfferNoEndInAWindowThatMayChangeNothing() {
        rest();
        openLab(true);
        awaitBanner();
        assertThat(isThere(END)).isFalse();
    }

    @Test
    void shouldSayNothingAboutAnAuctionThatHasNotRested() {
        openLab(false);
        TestWindow.await(
                "the app has asked", () -> house.histories.queries.stream().anyMatch(query -> query.limit() == 1));
        TestWindow.pass(1_000);
        assertThat(isThere(Ids.BANNERS)).isFalse();
    }
}
