package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.desktop.screens.sale.BidLine;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.client.AuctionListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BidsCsvTest {
    private static final long EVENING_MS = 1_797_879_600_000L;

    private static BidLine bid(long seq, long timeMs, long receivedMs, String bidder, long cents, String reason) {
        return new BidLine(
                seq,
                timeMs,
                EVENING_MS + receivedMs,
                "",
                bidder,
                false,
                cents,
                reason.isEmpty(),
                Reason.ofText(reason),
                "",
                BidOrigin.DIRECT);
    }

    private static String csv(Locale region, BidsCsv.Auction... auctions) {
        return new BidsCsv(region, ZoneOffset.ofHours(1)).of(List.of(auctions));
    }

    @Test
    void shouldWriteTheUsFormat() {
        assertThat(csv(
                        Locale.US,
                        new BidsCsv.Auction(
                                "Banker's lamp",
                                "lamp-1",
                                List.of(
                                        bid(3, 0, 0, "noa", 5_000, ""),
                                        bid(4, 1_000, 1_000, "José", 5_050, "bid at least 55.00"),
                                        bid(5, 2_000, 2_000, "mika", 5_500, "")),
                                0,
                                true)))
                .isEqualTo("\uFEFFitem,auction,number,date and time,offset from UTC,bidder,amount,result\r\n"
                        + "\"Banker's lamp\",\"lamp-1\",3,2026-12-21 20:00:00,+01:00,\"noa\",50.00,\"accepted\"\r\n"
                        + "\"Banker's lamp\",\"lamp-1\",4,2026-12-21 20:00:01,+01:00,\"José\",50.50,\"rejected: bid at least 55.00\"\r\n"
                        + "\"Banker's lamp\",\"lamp-1\",5,2026-12-21 20:00:02,+01:00,\"mika\",55.00,\"won\"\r\n");
    }

    @Test
    void shouldSeparateColumnsWithSemicolonsWhereAmountsHaveAComma() {
        assertThat(csv(
                        Locale.GERMANY,
                        new BidsCsv.Auction("Lampe", "lamp-1", List.of(bid(3, 0, 0, "noa", 5_050, "")), 0, false)))
                .contains(";\"noa\";50,50;\"accepted\"\r\n");
    }

    @Test
    void shouldWriteTheSwissFormat() {
        assertThat(csv(
                        Locale.forLanguageTag("de-CH"),
                        new BidsCsv.Auction("Lampe", "lamp-1", List.of(bid(3, 0, 0, "noa", 5_050, "")), 0, false)))
                .contains(";\"noa\";50.50;\"accepted\"\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "fa-IR", "hi-IN-u-nu-deva", "th-TH-u-ca-buddhist-nu-thai"})
    void shouldWriteOneKindOfDigitsAndOneCalendar(String language) {
        assertThat(csv(
                        Locale.forLanguageTag(language),
                        new BidsCsv.Auction("Lamp", "lamp-1", List.of(bid(3, 0, 0, "noa", 5_050, "")), 0, false)))
                .endsWith("\"lamp-1\",3,2026-12-21 20:00:00,+01:00,\"noa\",50.50,\"accepted\"\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+49 30", "-3", "@noa", "\tx", "\uFF1D1"})
    void shouldEscapeTextThatASpreadsheetWouldRunAsAFormula(String name) {
        assertThat(csv(Locale.US, new BidsCsv.Auction(name, "lamp-1", List.of(bid(1, 2, 2, name, 300, "")), 0, false)))
                .contains("\r\n\"'" + name + "\",", ",\"'" + name + "\",3.00");
    }

    @Test
    void shouldQuoteQuotesAndLineBreaks() {
        assertThat(csv(
                        Locale.US,
                        new BidsCsv.Auction(
                                "A \"big\"\nvase", "vase-1", List.of(bid(1, 2, 2, "a,b", 300, "")), 0, false)))
                .contains("\"A \"\"big\"\"\nvase\"", "\"a,b\"");
    }

    /** The connection was lost for a minute, so all bids from that time arrived together. */
    @Test
    void shouldWriteWhenABidWasMadeAndNotWhenItArrived() {
        assertThat(csv(
                        Locale.US,
                        new BidsCsv.Auction(
                                "Vase",
                                "vase-1",
                                List.of(
                                        bid(1, 10_000, 70_000, "noa", 300, ""),
                                        bid(2, 40_000, 70_000, "noa", 400, ""),
                                        bid(3, 70_000, 70_000, "noa", 500, "")),
                                0,
                                false)))
                .contains(" 20:00:10,", " 20:00:40,", " 20:01:10,");
    }

    @Test
    void shouldExportAllAuctionsToOneFileAndReportMissingBids(@TempDir Path dir) throws IOException {
        Map<String, AuctionListener> listeners = new TreeMap<>();
        BoardModel model = new BoardModel(
                Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));
        model.tick(Auctions.view(
                1_000,
                Auctions.market(
                        1_000,
                        Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000),
                        Auctions.info("vase-2", "vase", "finished", 9_000, "noa", 7, 0))));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.NOA, "noa", 5_000));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 2, 2_000, Auctions.ME, "mika", 6_000));
        model.tick(Auctions.view(
                2_000, Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000))));
        Path file = dir.resolve("bids.csv");
        assertThat(BidsExport.write(file, model).sentence())
                .startsWith("2 bids from 2 auctions: ")
                .contains("7 earlier bids are missing because the app was not connected yet");
        assertThat(Files.readString(file))
                .startsWith("\uFEFFitem")
                .contains("\"lamp-1\"", "\"mika\"", "7 earlier bids are missing from this export");
    }

    @Test
    void shouldNameTheLotOfASale() {
        BidLine bid =
                new BidLine(3, 0, EVENING_MS, "", "noa", false, 5_050, true, Reason.NONE, "12a", BidOrigin.DIRECT);
        assertThat(csv(Locale.US, new BidsCsv.Auction("An evening", "evening-1", List.of(bid), 0, false)))
                .contains("\"An evening, lot 12a\",\"evening-1\",3,");
    }
}
