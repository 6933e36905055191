package org.gavel.node.catalogue.results;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.node.text.RegionalCsv;

/** Exports results as a workbook, or as CSV in the regional format that the local spreadsheet program expects. */
final class SaleResultsFile {
    private static final List<String> HEADERS =
            List.of("item", "title", "bidder", "price", "premium", "to pay", "seller");
    private static final double CENTS = 100;

    private SaleResultsFile() {}

    /** Writes a workbook if the file name ends in .xlsx, and CSV otherwise. */
    public static void write(Path file, Results results, Locale region) throws IOException {
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx")) {
            try (OutputStream out = Files.newOutputStream(file)) {
                workbook(out, results);
            }
        } else {
            Files.writeString(file, csv(results, region));
        }
    }

    private static String csv(Results results, Locale region) {
        RegionalCsv csv = new RegionalCsv(region);
        StringBuilder text = new StringBuilder(RegionalCsv.BYTE_ORDER_MARK).append(csv.row(HEADERS));
        items(results)
                .forEach(row -> text.append(csv.row(Stream.of(row)
                        .map(cell -> cell == null
                                ? ""
                                : cell instanceof Long cents ? csv.amount(cents) : RegionalCsv.text((String) cell))
                        .toList())));
        return text.toString();
    }

    /**
     * Returns one row for each item, in the order of {@link #HEADERS}. A cell is a string, an amount in cents or null.
     */
    private static List<Object[]> items(Results results) {
        List<Object[]> items = new ArrayList<>();
        results.sold()
                .forEach(one -> items.add(new Object[] {
                    one.itemId(),
                    one.title(),
                    one.bidder(),
                    one.priceCents(),
                    one.premiumCents(),
                    one.owedCents(),
                    one.seller()
                }));
        results.unsold()
                .forEach(one -> items.add(
                        new Object[] {one.itemId(), one.title(), unsold(one), null, null, null, one.seller()}));
        return items;
    }

    private static String unsold(Results.Unsold one) {
        return one.reason().isEmpty() ? "not sold" : "not sold: " + one.reason();
    }

    private static void workbook(OutputStream out, Results results) throws IOException {
        try (Workbook workbook = new Workbook(out, "Gavel", null)) {
            sheet(workbook.newWorksheet("Items"), HEADERS, items(results));
            List<Object[]> bidders = new ArrayList<>();
            results.bills()
                    .forEach(bill -> bidders.add(
                            new Object[] {bill.bidder(), bill.purchases().size(), bill.owedCents()}));
            sheet(workbook.newWorksheet("Bidders"), List.of("bidder", "items", "to pay"), bidders);
            List<Object[]> sellers = new ArrayList<>();
            results.proceeds()
                    .forEach(one ->
                            sellers.add(new Object[] {one.seller(), one.sold(), one.unsold(), one.priceCents()}));
            if (!sellers.isEmpty()) {
                sheet(
                        workbook.newWorksheet("Sellers"),
                        List.of("seller", "sold", "not sold", "prices together"),
                        sellers);
            }
        }
    }

    /**
     * Fills a sheet. Strings become text cells, so they are never evaluated as formulas.
     *
     * @param rows strings, amounts in cents (Long) and counts (Integer)
     */
    private static void sheet(Worksheet sheet, List<String> names, List<Object[]> rows) {
        for (int column = 0; column < names.size(); column++) {
            sheet.value(0, column, names.get(column));
            sheet.style(0, column).bold().set();
        }
        for (int row = 0; row < rows.size(); row++) {
            for (int column = 0; column < rows.get(row).length; column++) {
                if (rows.get(row)[column] instanceof Long cents) {
                    sheet.value(row + 1, column, cents / CENTS);
                    sheet.style(row + 1, column).format("#,##0.00").set();
                } else if (rows.get(row)[column] instanceof Integer count) {
                    sheet.value(row + 1, column, count);
                } else if (rows.get(row)[column] != null) {
                    sheet.value(row + 1, column, (String) rows.get(row)[column]);
                }
            }
        }
        sheet.freezePane(0, 1);
    }
}
