package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that strangers with phones can neither fill a sale nor make its result too large for the ring. */
@Tag("release")
class FullSaleTest {
    private static final Uid CLERK = new Uid(0xc);
    private static final String NAME = "\"".repeat(Participant.NAME_CHARS_MAX);
    private static final int CLIENTS = 500;

    private final AuctionState sale = new AuctionState();
    private long commands;

    private void accept(Uid client, long timeMs, byte[] body) {
        var outcome = sale.apply(timeMs, new CommandId(client, -1, ++commands), body);
        assertThat(outcome.accepted()).as(outcome.why().sentence()).isTrue();
    }

    /** The second list has the longest categories, and fills the limit of a list with characters that JSON escapes. */
    @ParameterizedTest
    @CsvSource({"é,250,0", "\",133,250"})
    void shouldLeaveRoomForOtherBiddersAndKeepTheResultWhenAllGuestsHaveBid(
            String letter, int textChars, int categoryChars) {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 60_000, 0, 0, 0, "", Steps.USUAL);
        Item item = Item.ofSale("fair", "Fair", terms);
        accept(Uid.NOBODY, 0, AuctionCommand.open(new AuctionTerms("fair-1", item, CLERK, "Clara", 86_400_000, 0)));
        String text = letter.repeat(textChars);
        LotTexts texts = LotTexts.of(text, null)
                .with(LotField.SELLER, text)
                .with(LotField.CATEGORY, letter.repeat(categoryChars));
        int auctioned = SaleWord.LOTS_MAX - 1;
        List<SaleLot> lots = IntStream.range(0, auctioned)
                .mapToObj(i -> SaleLot.takingBids("lot-" + i, texts, 10_00, 1_00, 20_00, 90_00)
                        .withValue(Money.AMOUNT_CENTS_MAX))
                .toList();
        accept(CLERK, 0, SaleWord.lots(lots).toBytes());
        long ticketCents = Money.AMOUNT_CENTS_MAX / Purchases.PER_SALE_MAX;
        accept(
                CLERK,
                0,
                SaleWord.lots(List.of(SaleLot.atFixedPrice("t", LotTexts.of(text, null), ticketCents, 0)))
                        .toBytes());
        accept(CLERK, 0, SaleWord.begin().toBytes());
        for (int i = 0; i < Purchases.PER_SALE_MAX; i++) {
            accept(CLERK, 0, SaleWord.buyNow("t", ticketCents, 1).toBytes());
        }
        for (int i = 0; i < WebLimits.GUESTS_MAX; i++) {
            int paddle = SaleWord.FIRST_OWN_PADDLE + i;
            String lot = "lot-" + i % auctioned;
            long cents = Money.AMOUNT_CENTS_MAX / 2 + i * 1_00L;
            accept(CLERK, 0, new RelayedBid(new Uid(paddle), NAME, paddle, i, BidKind.BID, lot, cents, 1).toBytes());
        }
        for (int paddle = 1; paddle < SaleWord.FIRST_OWN_PADDLE; paddle++) {
            accept(CLERK, 0, SaleWord.paddle(paddle, NAME).toBytes());
        }
        for (int i = 0; i < CLIENTS; i++) {
            Uid client = new Uid(100_000 + i);
            accept(client, 0, Attendance.join(NAME));
            long cents = Money.AMOUNT_CENTS_MAX - 1;
            accept(client, 0, SaleWord.bid("lot-" + i, cents, 0).toBytes());
        }
        while (!sale.phase().isOver()) {
            accept(Uid.NOBODY, 60_000, AuctionCommand.close());
        }

        assertThat(SaleRecord.of(sale.resultJson()).length()).isBetween(1_000_000, DirectoryEntry.RECORD_CHARS_MAX);
        assertThat(new DirectoryCommand.Settle("fair-1", sale.resultJson(), "").toBytes().length)
                .isLessThan(MessageCodec.MESSAGE_BYTES_MAX);
    }
}
