package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks {@code recover}, and the offer of it after {@code forget}. */
class RecoverCommandTest {
    private static final String LAST_BID =
            "The surviving copy of 'Spring fair' has 3 bids; the last is 125.00 EUR by mika"
                    + " for lot 4. Any bid that it lacks is lost, even an accepted one, and must be placed again.";

    private final Program program = new Program();

    @BeforeEach
    void loseTheQuorum() {
        ReportedOutcome bid = ReportedOutcome.ofFields(
                "type", "bid", "result", "accepted", "name", "mika", "amountCents", 12_500, "lot", "4");
        program.house.auctions = List.of(auction("fair-1", "fair"), auction("lamp-2", "lamp"));
        program.house.survivors = List.of(
                new SurvivingReplica("fair-1", "Spring fair", FakeAuctionHouse.BIRCH, 2, 3, Optional.of(bid), "EUR"));
    }

    private static AuctionInfo auction(String id, String item) {
        return anAuction(id)
                .group(4)
                .itemId(item)
                .title(item)
                .status(AuctionStatus.ELECTING)
                .build();
    }

    @Test
    void shouldShowTheLastBidAndChangeNothingWithoutAYes() {
        program.interactive = true;
        program.input = "no\n";

        assertThat(program.run("recover", "fair-1")).isEqualTo(4);

        assertThat(program.err.get(0)).isEqualTo(LAST_BID);
        assertThat(program.house.asked).containsExactly("status");
    }

    @Test
    void shouldRequireTheOptionInAScript() {
        assertThat(program.run("recover", "fair-1")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains(LAST_BID, "--yes");

        assertThat(program.run("recover", "fair-1", "--yes", "--json")).isZero();
        assertThat(program.out).containsExactly("{\"recovered\":\"fair-1\",\"node\":\"birch\",\"bids\":3}");
        assertThat(program.house.asked).containsOnlyOnce("recover fair-1");
    }

    @Test
    void shouldTakeAnItemForItsAuction() {
        assertThat(program.run("recover", "fair", "--yes")).isZero();

        assertThat(program.house.asked).last().isEqualTo("recover fair-1");
    }

    @Test
    void shouldNameWhatCanBeRecovered() {
        assertThat(program.run("recover", "lamp-2", "--yes")).isEqualTo(4);

        assertThat(program.err).singleElement().asString().endsWith("these can be recovered: fair-1");
    }

    @Test
    void shouldOfferTheRecoveryAfterANodeIsForgotten() {
        program.interactive = true;
        program.input = "yes\nyes\n";

        assertThat(program.run("forget", "amber")).isZero();

        assertThat(program.err).contains("fair-1 still has no quorum. " + LAST_BID, "fair-1 continues");
        assertThat(program.house.asked).last().isEqualTo("recover fair-1");
    }

    @Test
    void shouldOnlyTellAScriptThatForgetsANode() {
        assertThat(program.run("forget", "amber", "--yes")).isZero();

        assertThat(program.err).singleElement().asString().contains(LAST_BID, "'recover fair-1' continues it");
        assertThat(program.house.asked).doesNotContain("recover fair-1");
    }
}
