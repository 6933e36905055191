package org.gavel.desktop.screens.sale.clerk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfoBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClerkControllerTest {
    private final SampleSale lots = SampleSale.waiting("live", 3, SampleSale.ME).open(1);
    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
    private final List<SaleWord> sent = new ArrayList<>();
    private final CompletableFuture<BidResult> answer = new CompletableFuture<>();
    private final CompletableFuture<RemovalPreview> preview = new CompletableFuture<>();
    private final ClerkController clerk = new ClerkController(
            (id, command) -> {
                sent.add(command);
                return answer;
            },
            (id, command) -> preview,
            Runnable::run,
            new ManualClock(),
            () -> 0,
            () -> {});

    @BeforeEach
    void follow() {
        sale.update(List.of(), lots.info(), 0);
        clerk.follow(sale);
    }

    @Test
    void shouldHoldAHugeBidThroughStrayKeysUntilTheClerkTypesYes() {
        clerk.type("17 900");
        clerk.type("");
        clerk.type("gy");
        for (ClerkKey key : ClerkKey.values()) {
            assertThat(clerk.press(key)).isFalse();
        }
        assertThat(sent).isEmpty();
        assertThat(clerk.question().orElseThrow().text()).contains("ten times");
        clerk.type("Y");
        assertThat(sent).containsExactly(SaleWord.bid("1", 90_000, 17));
        assertThat(clerk.question()).isEmpty();
    }

    /** Typed without the slash, the first letter of 'pause' would pass the lot. */
    @Test
    void shouldAdviseCommandsAsTheyAreTypedHere() {
        clerk.type("/pausse");
        assertThat(clerk.answer()).endsWith("did you mean '/pause'?");
        clerk.type("xylophone");
        assertThat(clerk.answer()).startsWith("'xylophone' is not").contains("'/help' lists them");
        clerk.type("/bid");
        assertThat(clerk.answer()).contains("as in: /bid 12 47 130");
        clerk.type("/end 2");
        assertThat(clerk.question().orElseThrow().text()).contains("'/sold', '/passed' or '/close 12'");
        for (String same : List.of("'buy it' is not understood", "write 'buy' after the paddles, as in: #2 17 buy")) {
            assertThat(ClerkLine.withSlashes(same)).isEqualTo(same);
        }
        assertThat(ClerkLine.withSlashes("Lot 1 is open; enter 'sold' or 'close 1', as the lot's end is near"))
                .isEqualTo("Lot 1 is open; enter '/sold' or '/close 1', as the lot's end is near");
    }

    @Test
    void shouldPreviewARemovalInItsQuestion() {
        clerk.type("remove-bids 17");
        preview.complete(new RemovalPreview(
                Stream.of("1", "2", "3", "4")
                        .map(lot -> new RemovalPreview.Change(lot, 2, null, null))
                        .toList(),
                List.of()));

        assertThat(clerk.question().orElseThrow().text())
                .contains("Lot 1 loses 2 bids", "4 lots change", "cannot be undone")
                .doesNotContain("Lot 4");
        assertThat(sent).isEmpty();
        clerk.type("y");
        assertThat(sent).containsExactly(SaleWord.removeBids(17, ""));
    }

    @Test
    void shouldPreviewAnUndoForAPaddleButNotAPlainOne() {
        clerk.type("#1 17 undo");
        preview.complete(new RemovalPreview(List.of(new RemovalPreview.Change("1", 1, null, null)), List.of()));

        assertThat(clerk.question().orElseThrow().text()).contains("Lot 1 loses 1 bid", "paddle 17 on lot 1?");
        assertThat(sent).isEmpty();

        clerk.type("y");
        clerk.type("#1 undo");

        assertThat(sent).containsExactly(SaleWord.undoOf("1", 17, ""), SaleWord.undo("1", ""));
    }

    @Test
    void shouldKeepALatePreviewOutOfTheNextQuestion() {
        clerk.type("remove-bids 17");
        clerk.type("n");
        clerk.type("17 900");
        Assessment asked = clerk.question().orElseThrow();

        preview.complete(new RemovalPreview(List.of(), List.of()));

        assertThat(clerk.question()).contains(asked);
    }

    @Test
    void shouldDropTheBidAfterANoAndSendTheCorrectedLine() {
        clerk.type("17 900");
        clerk.type("n");
        assertThat(clerk.answer()).startsWith("Cancelled");

        clerk.type("17 900");
        clerk.type("17 90");
        clerk.type("n");

        assertThat(clerk.question()).isEmpty();
        assertThat(sent).containsExactly(SaleWord.bid("1", 9_000, 17));
    }

    @Test
    void shouldKeepTheQuestionWhileFurtherBidsWaitBehindIt() {
        clerk.type("17 900");
        clerk.type("18 90");
        clerk.type("19 95");
        assertThat(clerk.answer()).isEqualTo("2 more bids wait for your answer.");
        clerk.type("/sold");

        assertThat(sent).isEmpty();
        assertThat(clerk.answer()).contains("Nothing was sent", "Answer the question first");
        assertThat(clerk.question().orElseThrow().text()).contains("paddle 17");
        clerk.type("y");
        assertThat(sent).extracting(SaleWord::paddle).containsExactly(17, 18, 19);
    }

    @Test
    void shouldPriceAWaitingPaddleOnlyAfterTheAnswerToTheBidBeforeIt() {
        clerk.type("17 900");
        clerk.type("18");
        assertThat(clerk.refuses("g")).isTrue();
        assertThat(clerk.refuses("y")).isFalse();
        clerk.type("y");
        assertThat(clerk.press(ClerkKey.SOLD)).isFalse();

        answer.complete(new BidResult(
                9,
                ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"accepted\",\"lot\":\"1\",\"minimumCents\":95000}")));

        assertThat(clerk.question().orElseThrow().text()).contains("has risen", "950.00 by paddle 18");
        clerk.type("y");
        assertThat(sent).containsExactly(SaleWord.bid("1", 90_000, 17), SaleWord.bid("1", 95_000, 18));
    }

    @Test
    void shouldKeepAQuestionWhileAnotherSaleIsShown() {
        SaleModel other = new SaleModel(SampleSale.ME, "", 0, false);
        other.update(List.of(), SaleInfoBuilder.aSale("other-2", "Other").build(), 0);
        clerk.type("17 900");

        clerk.follow(other);
        assertThat(clerk.question()).isEmpty();
        clerk.follow(sale);

        assertThat(clerk.question()).isPresent();
    }

    @Test
    void shouldSendABidBelowTheAskingPriceOnlyOnceItIsConfirmed() {
        clerk.type("17 5");
        assertThat(clerk.question().orElseThrow().text()).contains("below the start price");
        clerk.type("y");

        assertThat(sent).containsExactly(SaleWord.bid("1", 500, 17).belowAsking());
    }

    @Test
    void shouldAskAboutAPaddleThatNoGuestOfTheEventHolds() {
        sale.guests(Map.of(4, "Mika"));
        clerk.type("4");
        clerk.type("44");
        assertThat(sent).containsExactly(SaleWord.bid("1", 1_000, 4));
        assertThat(clerk.question().orElseThrow().text()).contains("Paddle 44");
    }

    @Test
    void shouldAskBeforeAStrayWordReplacesAName() {
        sale.guests(Map.of(4, "Mika"));
        clerk.type("5 Noa");
        clerk.type("4 raffle");
        assertThat(sent).containsExactly(SaleWord.paddle(5, "Noa"));
        assertThat(clerk.question().orElseThrow().text()).contains("belongs to Mika", "'raffle'");
    }

    private void sellTicketsUpToAnUnknownPaddle() {
        sale.update(List.of(), lots.offer(1, 5_00).info(), 0);
        sale.guests(Map.of(5, "Mika", 13, "Noa"));
        clerk.type("#1 5 88 13 buy");
        assertThat(sent).extracting(SaleWord::paddle).containsExactly(5);
    }

    @Test
    void shouldSellOneTicketForEachMentionOfAPaddle() {
        sale.update(List.of(), lots.offer(1, 5_00).info(), 0);

        clerk.type("#1 5 5 8 5 buy");

        assertThat(sent).extracting(SaleWord::paddle).containsExactly(5, 5, 8, 5);
    }

    @Test
    void shouldLoseNoBuyerToTheNextLine() {
        sellTicketsUpToAnUnknownPaddle();

        clerk.type("#1 5 buy");
        clerk.type("y");

        assertThat(sent).extracting(SaleWord::paddle).containsExactly(5, 88, 13, 5);
    }

    @Test
    void shouldKeepAQuestionWhoseDoubtHasGone() {
        sellTicketsUpToAnUnknownPaddle();
        sale.guests(Map.of(5, "Mika", 13, "Noa", 88, "Ada"));
        clerk.follow(sale);

        assertThat(sent).hasSize(1);
        clerk.type("y");
        assertThat(sent).extracting(SaleWord::paddle).containsExactly(5, 88, 13);
        answer.completeExceptionally(new IllegalStateException("no answer"));
        assertThat(clerk.answer()).contains("Paddle 5: ", "Paddle 88: ");
    }

    @Test
    void shouldAskBeforeEndingWhileLotsWait() {
        lots.end(1, "passed");
        follow();
        clerk.type("/end");
        assertThat(sent).isEmpty();
        clerk.reply(true);
        assertThat(sent).containsExactly(SaleWord.end());
    }

    @Test
    void shouldNotMoveAConfirmedBidToTheNextLot() {
        clerk.type("17 900");
        lots.end(1, "passed").open(2);
        follow();

        assertThat(clerk.question().orElseThrow().text()).contains("on lot 1");
        clerk.reply(true);

        assertThat(sent).containsExactly(SaleWord.bid("1", 90_000, 17));
    }

    @Test
    void shouldPointToTheCorrectionWhenItIsTooLateToUndo() {
        lots.bid(1, SampleSale.NOA, 2_000).end(1, "sold").open(2);
        follow();
        clerk.type("#1 undo");
        answer.complete(new BidResult(9, ReportedOutcome.of("{\"type\":\"undo\",\"result\":\"rejected\"}")));
        assertThat(sent).containsExactly(SaleWord.undo("1", ""));
        assertThat(clerk.answer()).contains("too late to undo lot 1", "Results");
    }

    @Test
    void shouldAskWhereAHashMayHaveBeenForgotten() {
        clerk.type("3 1 250");
        assertThat(sent).isEmpty();
        assertThat(clerk.question().orElseThrow().text()).contains("1,250.00 by paddle 3 on lot 1", "'#3 1 250'");
        clerk.type("y");
        assertThat(sent).containsExactly(SaleWord.bid("1", 125_000, 3));
    }

    @Test
    void shouldSayWhatAnUndoTookBack() {
        sale.guests(Map.of(4, "Mika"));
        clerk.press(ClerkKey.UNDO);
        answer.complete(
                new BidResult(
                        9,
                        ReportedOutcome.of(
                                "{\"type\":\"undo\",\"result\":\"accepted\",\"lot\":\"1\",\"undone\":\"maximum\",\"undonePaddle\":4}")));
        assertThat(clerk.answer()).startsWith("Lot 1: took back the last change to the maximum of Mika (4).");
    }
}
