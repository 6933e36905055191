package org.gavel.node.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.web.EventProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {
    private static final String ANNA = "aa00000000000001";
    private static final String OTHER_ANNA = "bb00000000000002";
    private static final String STRANGER = "cc00000000000003";
    /** Bidders can choose any name, including this one. */
    private static final String FORMULA = "=HYPERLINK(\"x\")<b>";

    @TempDir
    Path folder;

    private static AuctionInfo auction(String item, String state, long priceCents, String winner, String name) {
        return anAuction(item + "-1")
                .group(7)
                .itemId(item)
                .title("The " + item)
                .status(AuctionStatus.of(state))
                .priceCents(priceCents)
                .leader(name)
                .bids(3)
                .winner(winner)
                .build();
    }

    private static Ledger evening() {
        List<AuctionInfo> auctions = List.of(
                auction("lamp", "finished", 1_005, ANNA, "Anna"),
                auction("globe", "finished", 2_000, OTHER_ANNA, "Anna"),
                auction("atlas", "finished", 3_001, ANNA, "Anna"),
                auction("map", "finished", 100, STRANGER, FORMULA),
                auction("vase", "finished", 500, null, null),
                auction("clock", "running", 900, null, "Anna"));
        return Ledger.of(auctions.stream().map(SaleResults::of).toList(), List.of());
    }

    @Test
    void shouldBillBiddersWithTheSameNameSeparately() {
        Report report = Report.ofEvent(evening());

        assertThat(report.bills())
                .extracting(bill -> bill.guest().label(), Bill::totalCents)
                .containsExactlyInAnyOrder(
                        tuple("Anna (aa00)", 4_006L), tuple("Anna (bb00)", 2_000L), tuple(FORMULA, 100L));
        assertThat(report.rows())
                .filteredOn(row -> !row.isSold())
                .extracting(ResultRow::lot)
                .containsExactly("vase");
    }

    /** 12.5% of 10.05 is 1.25625, and 12.5% of 30.01 is 3.75125. */
    @Test
    void shouldRoundThePremiumOfEachItem() {
        Ledger ledger = evening().withSinglePremium(125);
        Bill anna = ledger.bills(ledger.guest(ANNA)).get(0);

        assertThat(anna.purchases()).extracting(ResultRow::premiumCents).containsExactly(126L, 375L);
        assertThat(anna.totalCents()).isEqualTo(1_005 + 126 + 3_001 + 375);
    }

    @Test
    void shouldEscapeNamesInEverySpreadsheetAndPage() throws IOException {
        Path csv = folder.resolve("results.csv");
        Path workbook = folder.resolve("results.xlsx");
        ResultsFile.write(csv, Report.ofEvent(evening()), BidsSheet.NONE, Locale.GERMANY);
        ResultsFile.write(workbook, Report.ofEvent(evening()), BidsSheet.NONE, Locale.GERMANY);

        assertThat(Files.readString(csv)).startsWith("\ufeffitem;").contains("\"'=HYPERLINK(\"\"x\"\")<b>\";1,00;");
        try (InputStream in = Files.newInputStream(workbook);
                ReadableWorkbook read = new ReadableWorkbook(in)) {
            Row row = read.getFirstSheet().read().get(4);
            assertThat(row.getCell(2).getType()).isEqualTo(CellType.STRING);
            assertThat(row.getCell(2).getText()).isEqualTo(FORMULA);
            assertThat(row.getCell(3).asNumber()).isEqualByComparingTo("1");
        }
        for (String page : List.of(
                BillsPage.html(evening(), EventProfile.NONE, evening().bills(), LocalDate.EPOCH),
                PaddleCards.html(
                        GuestLanguage.of(Locale.GERMAN), FORMULA, List.of(new PaddleCards.Card(1, FORMULA))))) {
            assertThat(page).contains("=HYPERLINK(&quot;x&quot;)&lt;b&gt;").doesNotContain("<b>");
        }
    }

    @Test
    void shouldRecogniseItsOwnFilesIncludingThoseOfEarlierVersions() throws IOException {
        ResultsFile.write(folder.resolve("new.csv"), Report.ofEvent(evening()), BidsSheet.NONE, Locale.US);
        ResultsFile.write(folder.resolve("new.XLSX"), Report.ofEvent(evening()), BidsSheet.NONE, Locale.US);
        ExportFile.writePage(
                folder.resolve("new.html"),
                PaddleCards.html(GuestLanguage.of(Locale.GERMAN), "", List.of()),
                ExportFile.Readers.OWNER);
        Files.writeString(folder.resolve("old.csv"), "\ufeffitem;title;bidder;price;premium;to pay;seller\r\n");
        Files.writeString(
                folder.resolve("old.html"),
                "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>Bills, hall</title>"
                        + "<style>body{font:12pt sans-serif;color:#000;margin:0}");

        assertThat(folder.toFile().listFiles()).hasSize(5).noneMatch(file -> ExportFile.isForeign(file.toPath()));
    }

    @Test
    void shouldTreatEverythingElseAsTheUsersFile() throws IOException {
        Files.writeString(
                folder.resolve("edited.csv"), "\ufeffitem,title,bidder,price,premium,to pay,seller,notes\r\n");
        Files.writeString(folder.resolve("page.html"), "<!doctype html><title>Bills, Gavel</title>");
        Files.writeString(folder.resolve("damaged.xlsx"), "Gavel");
        try (OutputStream out = Files.newOutputStream(folder.resolve("lots.xlsx"));
                Workbook workbook = new Workbook(out, "Microsoft Excel", null)) {
            workbook.newWorksheet("Items").value(0, 0, "item");
        }

        assertThat(folder.toFile().listFiles()).hasSize(4).allMatch(file -> ExportFile.isForeign(file.toPath()));
    }
}
