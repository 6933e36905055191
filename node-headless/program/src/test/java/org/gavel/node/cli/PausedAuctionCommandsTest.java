package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the output of commands while an auction is paused for missing nodes, and after auctions have ended. */
class PausedAuctionCommandsTest {
    private static final String SENTENCE =
            "lamp-3 is paused: 1 of 3 replicas are reachable; amber and coral are missing";

    private final Program program = new Program();

    @BeforeEach
    void switchOff() {
        program.interactive = true;
        program.house.auctions = List.of(anAuction("lamp-3")
                .group(4)
                .itemId("lamp")
                .title("Banker's lamp")
                .status(AuctionStatus.ELECTING)
                .followers(List.of(FakeAuctionHouse.BIRCH.uid()))
                .priceCents(12_500)
                .leader("mika")
                .bids(3)
                .endsInMs(42_000)
                .notice(SENTENCE)
                .copies(new AuctionInfo.Copies(1, 3, List.of("amber", "coral"), false, null))
                .build());
    }

    @Test
    void shouldSayOnceWhatAnAuctionWaitsFor() {
        assertThat(program.run("status")).isZero();
        assertThat(program.out)
                .contains(
                        SENTENCE,
                        "If they never come back, 'recover lamp-3' continues the auction from a surviving replica, and"
                                + " 'release lamp' abandons it. Both show what may be lost and ask first.")
                .noneMatch(line -> line.contains("electing"));
        assertThat(program.out)
                .anyMatch(line -> line.startsWith("lamp-3   lamp  no quorum")
                        && line.contains("125.00")
                        && line.endsWith("0:42"));
    }

    @Test
    void shouldSayWhatABidWaitsForAndTakeItsAnswer() {
        CompletableFuture<BidResult> answer = new CompletableFuture<>();
        program.house.lateAnswer = answer;
        program.onError = () -> answer.complete(new BidResult(7, ReportedOutcome.of(program.house.bidOutcome)));

        assertThat(program.run("bid", "lamp-3", "130")).isZero();
        assertThat(program.err)
                .containsExactly(SENTENCE
                        + "; this command keeps trying until --timeout expires; 'status' shows which nodes are back");
        assertThat(program.out).containsExactly("130.00 is the high bid in lamp-3 (event 7)");
    }

    @Test
    void shouldWarnOfDataLossBeforeAnItemIsReleased() {
        program.input = "no\n";
        assertThat(program.run("release", "lamp")).isEqualTo(4);
        assertThat(program.err.get(0))
                .startsWith(SENTENCE
                        + ". The reachable replicas hold 3 bids, the highest 125.00 by mika; there may be later ones. ")
                .contains(
                        "If amber or coral are still running but unreachable, the item may already have been sold there");
        assertThat(program.house.asked).containsExactly("status");
    }

    @Test
    void shouldSayWhichAuctionNeedsTheNodeThatIsForgotten() {
        program.input = "no\n";
        assertThat(program.run("forget", "amber")).isEqualTo(4);
        assertThat(program.err.get(0))
                .contains(SENTENCE)
                .contains("125.00 by mika")
                .endsWith("The auction is waiting for the replica on amber, which may be lost with that node.");
    }

    @Test
    void shouldListTheResultsOfFinishedAuctions() {
        program.house.auctions = List.of(
                anAuction("lamp-1")
                        .group(4)
                        .itemId("lamp")
                        .title("Banker's lamp")
                        .status(AuctionStatus.FINISHED)
                        .priceCents(12_500)
                        .leader("mika")
                        .bids(3)
                        .build(),
                anAuction("vase-1")
                        .group(5)
                        .itemId("vase")
                        .title("Blue vase")
                        .status(AuctionStatus.FINISHED)
                        .priceCents(4_000)
                        .notice("nobody bid")
                        .build());
        assertThat(program.run("status")).isZero();
        assertThat(program.out)
                .containsSequence(
                        "no auction is running",
                        "",
                        "RESULT  ITEM           SOLD TO               FOR     BIDS",
                        "lamp-1  Banker's lamp  mika                  125.00  3",
                        "vase-1  Blue vase      not sold: nobody bid");
    }

    @Test
    void shouldAdviseReconnectingAnAuctionThatMayBeTakingBids() {
        AuctionInfo.Copies copies = new AuctionInfo.Copies(1, 3, List.of("amber", "coral"), true, null);
        program.house.auctions = List.of(anAuction("lamp-3")
                .group(4)
                .itemId("lamp")
                .title("Lamp")
                .status(AuctionStatus.PAUSED)
                .priceCents(12_500)
                .leader("mika")
                .bids(3)
                .endsInMs(42_000)
                .notice("out of reach")
                .copies(copies)
                .build());

        assertThat(program.run("status")).isZero();

        assertThat(program.out)
                .anyMatch(line -> line.startsWith("lamp-3   lamp  unknown"))
                .contains("Reconnect their machines or switch them on, or end an injected fault with 'heal'.")
                .noneMatch(line -> line.contains("paused") || line.contains("no quorum"))
                .filteredOn(line -> line.contains("recover"))
                .singleElement()
                .asString()
                .startsWith("If you have made sure that they are permanently off, ");
    }
}
