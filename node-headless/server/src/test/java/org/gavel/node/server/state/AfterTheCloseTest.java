package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.DoubtKind;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a closed lot keeps for paper bids and for its bill, under the present and the earlier rules. */
class AfterTheCloseTest {
    private static final Uid STRANGER = new Uid(2);

    /** Sells the lot at 30 to paddle 7, whose maximum is 400. */
    private static SaleOnPaper sold(RuleSet rules, String currency) {
        SaleOnPaper sale = new SaleOnPaper(2, rules, 125, currency);
        sale.maximum(7, 400);
        sale.say(SaleWord.closeLots("1"));
        sale.apply(Uid.NOBODY, AuctionCommand.close());
        return sale;
    }

    private static SaleInfo seenBy(Uid reader, SaleOnPaper sale) throws MalformedException {
        AuctionSnapshot stored = AuctionSnapshot.fromBytes(
                sale.machine.state().snapshot().toJson().getBytes(StandardCharsets.UTF_8));
        return SaleInfo.of(stored, 0, 0, reader, Operators.NONE, new LotInfoCache());
    }

    private static Ledger ledger(SaleInfo sale) {
        return Ledger.of(List.of(SaleResults.of(sale)), List.of());
    }

    private static PaperBids paper(SaleInfo sale) {
        PaperSheet sheet = new PaperSheet(List.of(new PaperSheet.Bid(1, "1", 8, 150_00)), List.of(), List.of());
        return new PaperBids(sheet, ledger(sale), sale, AmountNotation.TERMINAL);
    }

    private static List<String> doubtsAboutTerms(PaperBids bids) {
        return bids.assess(AmountNotation.TERMINAL).doubts().stream()
                .filter(doubt -> doubt.kind() == DoubtKind.UNKNOWN_TERMS)
                .map(Doubt::sentence)
                .toList();
    }

    @Test
    void shouldAnswerWithTheMaximumThatASnapshotHasKept() throws MalformedException {
        PaperBids bids = paper(seenBy(SaleOnPaper.CLERK, sold(RuleSet.CURRENT, "")));

        assertThat(bids.lines().get(0).sentence()).endsWith("the maximum of paddle 7, who now pays 155.00");
        assertThat(bids.assess(AmountNotation.TERMINAL).doubts())
                .as("only the paper's paddle, which has never bid, is in doubt")
                .extracting(Doubt::kind)
                .containsExactly(DoubtKind.UNKNOWN_PADDLE);
    }

    @Test
    void shouldAskIfAnEarlierVersionHasSoldTheLot() throws MalformedException {
        PaperBids bids = paper(seenBy(SaleOnPaper.CLERK, sold(RuleSet.FORMAT_19, "")));

        assertThat(doubtsAboutTerms(bids)).anyMatch(doubt -> doubt.contains("an earlier version has not kept"));
    }

    @Test
    void shouldKeepTheMaximumFromABidderWhileTheSaleRuns() throws MalformedException {
        SaleInfo seen = seenBy(STRANGER, sold(RuleSet.CURRENT, ""));

        assertThat(seen.secrets().closingTerms()).isEmpty();
        assertThat(doubtsAboutTerms(paper(seen))).anyMatch(doubt -> doubt.contains("only the sale's clerks can know"));
    }

    @ParameterizedTest
    @CsvSource({
        "FORMAT_19, ₫, 375",
        "FORMAT_21, ₫, 400",
        "FORMAT_22, ₫, 400",
        "FORMAT_19, ¥, 400",
        "FORMAT_19, JPY, 400",
        "FORMAT_21, €, 375"
    })
    void shouldRoundThePremiumAsWhenTheSaleWasHeld(RuleSet rules, String currency, long premiumCents)
            throws MalformedException {
        Ledger ledger = ledger(seenBy(SaleOnPaper.CLERK, sold(rules, currency)));

        assertThat(ledger.row("fair-1", "1").premiumCents()).isEqualTo(premiumCents);
    }
}
