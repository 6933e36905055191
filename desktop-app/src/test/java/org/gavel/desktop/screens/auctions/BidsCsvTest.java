package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BidsCsvTest {
    private static HistoryLine bid(long seq, long afterMs, String bidder, long cents, String reason) {
        return FakeHistories.line(
                reason.isEmpty() ? HistoryLine.Kind.BID : HistoryLine.Kind.REFUSED_BID,
                seq,
                afterMs,
                bidder,
                cents,
                reason);
    }

    private static String csv(Locale region, BidsCsv.Auction... auctions) {
        return new BidsCsv(region, ZoneOffset.ofHours(1)).of(List.of(auctions));
    }

    @Test
    void shouldCallOnlyTheBidOfTheCorrectedBuyerWon() {
        List<HistoryLine> lines = List.of(
                bid(3, 0, "noa", 35_00, ""),
                bid(4, 1, "tom", 50_00, ""),
                FakeHistories.line(HistoryLine.Kind.SOLD, 5, 2, "tom", 50_00, ""),
                FakeHistories.line(HistoryLine.Kind.CORRECTED, 5, 3, "noa", 35_00, ""));

        assertThat(csv(Locale.US, new BidsCsv.Auction("Lamp", "lamp-1", lines, List.of())))
                .contains("35.00,\"won\"", "50.00,\"accepted\"");
    }

    @Test
    void shouldWriteTheUsFormat() {
        assertThat(csv(
                        Locale.US,
                        new BidsCsv.Auction(
                                "Banker's lamp",
                                "lamp-1",
                                List.of(
                                        bid(3, 0, "noa", 5_000, ""),
                                        bid(4, 1_000, "José", 5_050, "bid at least 55.00"),
                                        bid(5, 2_000, "mika", 5_500, ""),
                                        FakeHistories.line(HistoryLine.Kind.SOLD, 6, 3_000, "mika", 5_500, "")),
                                List.of())))
                .isEqualTo(
                        "\uFEFFitem,auction,number,date and time,offset from UTC,bidder,amount,result,paddle,how,units\r\n"
                                + "\"Banker's lamp\",\"lamp-1\",3,2026-12-21 20:00:00,+01:00,\"noa\",50.00,\"accepted\",,\"phone\",1\r\n"
                                + "\"Banker's lamp\",\"lamp-1\",4,2026-12-21 20:00:01,+01:00,\"José\",50.50,\"rejected: bid at least 55.00\",,\"phone\",1\r\n"
                                + "\"Banker's lamp\",\"lamp-1\",5,2026-12-21 20:00:02,+01:00,\"mika\",55.00,\"won\",,\"phone\",1\r\n");
    }

    @Test
    void shouldSeparateColumnsWithSemicolonsWhereAmountsHaveAComma() {
        assertThat(csv(
                        Locale.GERMANY,
                        new BidsCsv.Auction("Lampe", "lamp-1", List.of(bid(3, 0, "noa", 5_050, "")), List.of())))
                .contains(";\"noa\";50,50;\"accepted\";;\"phone\";1\r\n");
    }

    @Test
    void shouldNotMarkABidAsWonIfSomebodyElseHasBoughtTheLot() {
        List<HistoryLine> lines = List.of(
                bid(3, 0, "noa", 5_000, ""), FakeHistories.line(HistoryLine.Kind.SOLD, 6, 3_000, "mika", 5_500, ""));

        assertThat(csv(Locale.US, new BidsCsv.Auction("Lamp", "lamp-1", lines, List.of())))
                .contains("accepted")
                .doesNotContain("won");
    }

    @Test
    void shouldWriteTheSwissFormat() {
        assertThat(csv(
                        Locale.forLanguageTag("de-CH"),
                        new BidsCsv.Auction("Lampe", "lamp-1", List.of(bid(3, 0, "noa", 5_050, "")), List.of())))
                .contains(";\"noa\";50.50;\"accepted\";;\"phone\";1\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "fa-IR", "hi-IN-u-nu-deva", "th-TH-u-ca-buddhist-nu-thai"})
    void shouldWriteOneKindOfDigitsAndOneCalendar(String language) {
        assertThat(csv(
                        Locale.forLanguageTag(language),
                        new BidsCsv.Auction("Lamp", "lamp-1", List.of(bid(3, 0, "noa", 5_050, "")), List.of())))
                .endsWith("\"lamp-1\",3,2026-12-21 20:00:00,+01:00,\"noa\",50.50,\"accepted\",,\"phone\",1\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+49 30", "-3", "@noa", "\tx", "\uFF1D1"})
    void shouldEscapeTextThatASpreadsheetWouldRunAsAFormula(String name) {
        assertThat(csv(Locale.US, new BidsCsv.Auction(name, "lamp-1", List.of(bid(1, 2, name, 300, "")), List.of())))
                .contains("\r\n\"'" + name + "\",", ",\"'" + name + "\",3.00");
    }

    @Test
    void shouldQuoteQuotesAndLineBreaks() {
        assertThat(csv(
                        Locale.US,
                        new BidsCsv.Auction(
                                "A \"big\"\nvase", "vase-1", List.of(bid(1, 2, "a,b", 300, "")), List.of())))
                .contains("\"A \"\"big\"\"\nvase\"", "\"a,b\"");
    }

    @Test
    void shouldMarkAStruckBidAndLeaveAnUnknownTimeEmpty() {
        HistoryLine bid = new HistoryLine(
                0,
                OptionalLong.empty(),
                "12a",
                HistoryLine.Kind.BID,
                HistoryLine.Source.UNKNOWN,
                new HistoryLine.Person(new Uid(1), "", 17),
                HistoryLine.Person.NOBODY,
                5_050,
                1,
                true,
                Reason.NONE);
        assertThat(csv(Locale.US, new BidsCsv.Auction("Fair", "fair-1", List.of(bid), List.of())))
                .contains("\"Fair, lot 12a\",\"fair-1\",,,,\"paddle 17\",50.50,\"struck out\",17,");
    }

    @Test
    void shouldExportBidsThatTheAppNeverSawAndSayWhatIsMissing(@TempDir Path dir) throws IOException {
        FakeHouse house = new FakeHouse();
        BoardModel model = new BoardModel(Auctions.ME, "mika", house::watch);
        model.tick(Auctions.view(
                1_000, Auctions.market(1_000, Auctions.info("vase-2", "vase", "finished", 9_000, "noa", 7, 0))));
        house.histories.lines.add(FakeHistories.bid(9, "noa", 9_000));
        house.histories.unrecorded = 6;
        Path file = dir.resolve("bids.csv");

        assertThat(BidsExport.write(file, BidsExport.read(house, model, true).join())
                        .sentence())
                .startsWith("1 bid from 1 auction: ")
                .contains("what is missing");
        assertThat(Files.readString(file)).contains("\"noa\"", "6 earlier bids were not recorded");

        house.histories.failure = new NoAnswerException("no node answers");
        BidsExport.write(file, BidsExport.read(house, model, true).join());
        assertThat(Files.readString(file)).contains("could not be read: no node answers");
    }
}
