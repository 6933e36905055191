package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.junit.jupiter.api.Test;

/** Tests how the app shows an auction that has lost its quorum. */
class PausedAuctionTest extends AuctionsWindow {
    private static final String SENTENCE = "lamp-1 stands still: 1 of 3 copies here; birch and coral are missing";

    private static AuctionInfo waiting() {
        return anAuction("lamp-1")
                .group(2)
                .itemId("lamp")
                .title("Banker's lamp")
                .status(AuctionStatus.PAUSED)
                .active("000000000000000b")
                .priceCents(7_000)
                .leader("noa")
                .bids(2)
                .endsInMs(60_000)
                .notice(SENTENCE)
                .copies(new AuctionInfo.Copies(1, 3, List.of("birch", "coral"), false, null))
                .build();
    }

    @Test
    void shouldNameTheMissingNodesAndWarnBeforeARelease() {
        open(false, waiting());
        TestWindow.await(
                "the bid form explains the pause", () -> message().startsWith("No contact with birch and coral."));
        assertThat(TestWindow.call(() ->
                        window.find(Ids.Auctions.DETAIL_STATE, Label.class).getText()))
                .isEqualTo("no quorum");
        TestWindow.run(() -> window.find(Ids.Auctions.RELEASE, Button.class).fire());
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.Auctions.RELEASE_QUESTION)
                .tryQuery()
                .isPresent());
        Label warning = robot.lookup("#" + Ids.Auctions.RELEASE_QUESTION + " .overlay-content .label")
                .query();
        assertThat(warning.getText())
                .contains("2 bids, the highest 70.00 by noa")
                .contains("sold twice");
        assertThat(house.released).isEmpty();
        Button yes = robot.lookup("#" + Ids.yes(Ids.Auctions.RELEASE_QUESTION)).queryButton();
        TestWindow.run(yes::fire);
        TestWindow.await("it is released", () -> house.released.equals(List.of("lamp")));
    }

    @Test
    void shouldNotOfferToReleaseARunningAuction() {
        openOnLamp();
        assertThat(isThere(Ids.Auctions.RELEASE)).isFalse();
    }
}
