package org.gavel.node.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SellerNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how cards and the workbook show sellers, categories and payments. */
class SellersAndPaymentsTest {
    private static final Bidder IDA = Bidder.inTheRoom("fair-1", 7, "Ida");

    private static LotInfo lot(String number, String seller, String category) {
        LotTexts texts = LotTexts.of("Tea", null).with(LotField.SELLER, seller).with(LotField.CATEGORY, category);
        return aLotInfo(number, texts)
                .phase(LotPhase.SOLD)
                .priceCents(500)
                .bids(1)
                .leader(IDA.id().toString())
                .leaderName("Ida")
                .paddle(7)
                .build();
    }

    private static SaleInfo sale(LotInfo... lots) {
        return aSale("fair-1", "Fair")
                .way(SaleWay.SILENT)
                .seq(1)
                .currency("€")
                .lots(List.of(lots))
                .build();
    }

    @ParameterizedTest
    @CsvSource({"7,false,Ida", "#07,false,Ida", "٧,false,Ida", "7,true,", "8,false,", "Class 7,true,Class 7"})
    void shouldPrintASellersNameOrNothing(String seller, boolean paddlesOnly, String shown) {
        SaleInfo sale = sale(lot("1", seller, null));
        SellerNames names = SellerNames.of(Ledger.of(List.of(SaleResults.of(sale)), List.of()), paddlesOnly);
        String html = new LotCards(
                        GuestLanguage.of(Locale.ENGLISH), names, Optional.empty(), (any, lot) -> Optional.empty())
                .html("", List.of(sale));

        assertThat(Pattern.compile("class=\"seller\".*?>([^<>]+)<")
                        .matcher(html)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst())
                .isEqualTo(Optional.ofNullable(shown));
    }

    @Test
    void shouldSaveSellersCategoriesAndPayments(@TempDir Path folder) throws IOException {
        SaleInfo sale = sale(lot("1", "7", "İçecek"), lot("2", "8", "içecek"), lot("3", "#8", "n/a"));
        Ledger ledger = Ledger.of(
                List.of(SaleResults.of(sale)),
                List.of(payment(1, PaymentMethod.CARD, 20_00), payment(2, PaymentMethod.CASH, -5_00)));
        Path file = folder.resolve("results.xlsx");
        ResultsFile.write(file, Report.ofEvent(ledger), BidsSheet.NONE, Locale.US);

        try (ReadableWorkbook saved = new ReadableWorkbook(file.toFile())) {
            assertThat(saved.getSheets().map(sheet -> sheet.getName()))
                    .containsExactly("Items", "Bidders", "Sellers", "Totals", "Payments");
            assertThat(cells(saved, "Items", 6, 12))
                    .containsExactly("seller|category", "Ida (7)|İçecek", "paddle 8|İçecek", "paddle 8|");
            assertThat(cells(saved, "Items", 8, 13)).startsWith("sale|sale title", "fair-1|Fair");
            assertThat(cells(saved, "Sellers", 0, 1)).containsExactly("seller|sold", "Ida (7)|1", "paddle 8|2");
            assertThat(cells(saved, "Payments", 2, 3, 4))
                    .containsExactly("bidder|method|amount", "Ida (7)|card|20.00", "Ida (7)|cash|-5.00");
        }
    }

    /** The clocks go back in that night, so only the zone tells the two payments apart. */
    @Test
    void shouldSaveTimesAsDatesWithTheirZone(@TempDir Path folder) throws IOException {
        Ledger ledger = Ledger.of(
                List.of(SaleResults.of(sale(lot("1", "7", "Tea")))),
                List.of(
                        payment(1, PaymentMethod.CARD, 5_00, Instant.parse("2026-10-25T00:30:07.900Z")),
                        payment(2, PaymentMethod.CARD, 5_00, Instant.parse("2026-10-25T01:30:07Z"))));
        Path file = folder.resolve("results.xlsx");
        TimeZone usual = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            ResultsFile.write(file, Report.ofEvent(ledger), BidsSheet.NONE, Locale.US);
        } finally {
            TimeZone.setDefault(usual);
        }

        try (ReadableWorkbook saved = new ReadableWorkbook(file.toFile(), new ReadingOptions(true, false))) {
            List<Row> rows = saved.findSheet("Payments").orElseThrow().read();
            assertThat(rows.get(0).getCellText(1)).isEqualTo("time");
            for (Row row : rows.subList(1, 3)) {
                assertThat(row.getCell(1).asDate()).isEqualTo("2026-10-25T02:30:07");
                assertThat(row.getCell(1).getDataFormatString()).isEqualTo("yyyy-mm-dd hh:mm:ss");
            }
            assertThat(cells(saved, "Payments", 6))
                    .containsExactly("time zone", "Europe/Berlin (UTC+02:00)", "Europe/Berlin (UTC+01:00)");
        }
    }

    private static LedgerEntry payment(int number, PaymentMethod method, long cents) {
        return payment(number, method, cents, Instant.EPOCH);
    }

    private static LedgerEntry payment(int number, PaymentMethod method, long cents, Instant at) {
        return new LedgerEntry(
                number,
                new Uid(1),
                "Clara",
                at.toEpochMilli(),
                "",
                new Change.Payment(IDA, method, List.of(new Amount(cents, "€")), number - 1));
    }

    private static List<String> cells(ReadableWorkbook workbook, String sheet, int... columns) throws IOException {
        return workbook.findSheet(sheet).orElseThrow().read().stream()
                .map(row -> IntStream.of(columns).mapToObj(row::getCellText).collect(Collectors.joining("|")))
                .toList();
    }
}
