package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.MoneyFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AwaitedBidsTest {
    private final AuctionBook book = new AuctionBook(Auctions.ME);
    private final AwaitedBids awaited = new AwaitedBids();

    @BeforeEach
    void bidWithoutAnAnswer() {
        book.absorb(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 6_000), 1_000);
        awaited.add(new AwaitedBids.Bid("lamp-1", 2, "Lamp", 6_000, 3, MoneyFormat.PLAIN));
    }

    @Test
    void shouldLeaveABidUnresolvedUntilItsEventArrives() {
        book.absorb(Auctions.bid("lamp-1", 4, 2_000, Auctions.NOA, "noa", 6_500), 2_000);
        assertThat(awaited.settled(id -> book))
                .as("an earlier bid of the same amount is a different bid")
                .isEmpty();
    }

    @Test
    void shouldLearnFromTheEventsAfterAFailoverThatTheBidWasAccepted() {
        book.absorb(Auctions.bid("lamp-1", 5, 2_000, Auctions.ME, "mika", 6_000), 2_000);
        assertThat(awaited.settled(id -> book)).singleElement().satisfies(resolution -> {
            assertThat(resolution.accepted()).isTrue();
            assertThat(resolution.sentence()).isEqualTo("Your bid of 60.00 was accepted");
        });
        assertThat(awaited.settled(id -> book)).as("reported once").isEmpty();
    }

    @Test
    void shouldLearnFromTheResultThatItDidNotWin() {
        book.absorb(Auctions.closed("lamp-1", 9, Auctions.NOA, "noa", 7_000), 2_000);
        assertThat(awaited.settled(id -> book))
                .singleElement()
                .satisfies(resolution -> assertThat(resolution.sentence()).isEqualTo("Your bid of 60.00 did not win"));
    }
}
