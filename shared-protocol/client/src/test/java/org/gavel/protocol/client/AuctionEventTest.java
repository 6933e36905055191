package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuctionEventTest {
    private static final Uid CLERK = new Uid(1);

    /** A sale rejects an unknown command under the command's own name, which must not pass for an event. */
    @ParameterizedTest
    @ValueSource(strings = {"closed", "cancelled", "snapshot", "opened", "joined", "left", "extended"})
    void shouldHideARejectedCommandThatIsNamedLikeAnEvent(String name) {
        AuctionState state = new AuctionState();
        Item sale = Item.ofSale("fair", "Fair", new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL));
        state.apply(
                0, CommandId.NONE, AuctionCommand.open(new AuctionTerms("fair-1", sale, CLERK, "Clara", 100_000, 0)));

        byte[] command = new SaleWord(name, "", 0, 0, "", List.of(), 0, 1, 0, 0, "", false).toBytes();
        ReportedOutcome outcome = ReportedOutcome.of(
                state.apply(1, new CommandId(new Uid(2), 1, 1), command).toJson());
        AuctionEvent event = AuctionEvent.of("fair-1", 2, 1, outcome, false);

        assertThat(outcome.isRejected()).isTrue();
        assertThat(event.kind()).isEqualTo(EventKind.OTHER);
        assertThat(event.hidden()).isTrue();
    }
}
