package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.auction.history.LateBid;
import org.junit.jupiter.api.Test;

class LateBidTest extends AuctionsWindow {
    @Test
    void shouldReportABidThatCameAfterTheEnd() {
        openOnLamp();
        type("70");
        // The form ignores presses for a moment after the price has changed.
        TestWindow.await("the bid is sent", () -> {
            window.find(Ids.Auctions.BID, Button.class).fire();
            return !house.bids.isEmpty();
        });
        house.bids.get(0).answer().complete(answer(0, "rejected", 5_000, "the auction has ended"));

        TestWindow.await("the report", () -> !house.histories.late.isEmpty());
        assertThat(house.histories.late).extracting(LateBid::amountCents).containsExactly(7_000L);
    }
}
