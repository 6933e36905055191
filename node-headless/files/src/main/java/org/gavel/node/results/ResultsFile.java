package org.gavel.node.results;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Proceeds;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;

/**
 * Exports results as a workbook, or as CSV in the regional format that the local spreadsheet program expects. A cell is
 * a string, an {@link Amount}, a count, a time or null.
 */
public final class ResultsFile {
    static final String APPLICATION = "Gavel";

    private static final List<String> HEADERS = List.of(
            "item",
            "title",
            "bidder",
            "price",
            "premium",
            "to pay",
            "seller",
            "currency",
            "sale",
            "status",
            "hammer price",
            "hammer bidder");
    /** Files of earlier versions have only this many of the columns. */
    private static final int FIRST_COLUMNS = 7;

    private static final List<String> BIDDERS =
            List.of("bidder", "items", "to pay", "currency", "paid", "still due", "phone", "e-mail");
    private static final List<String> SELLERS = List.of("seller", "sold", "not sold", "prices together", "currency");

    private static final List<String> TOTALS = List.of("total", "amount", "currency");

    private static final List<String> PAYMENTS =
            List.of("entry", "time", "bidder", "method", "amount", "currency", "time zone");

    /** The workbook has more columns than the CSV file, whose header programs rely on. */
    private static final List<String> ITEMS =
            Stream.concat(HEADERS.stream(), Stream.of("category", "sale title")).toList();

    private static final String TIME_FORMAT = "yyyy-mm-dd hh:mm:ss";

    private ResultsFile() {}

    /** Writes a report as a workbook or as CSV. A failure leaves an earlier file as it was. */
    public static void write(Path file, Report report, BidsSheet bids, Locale region) throws IOException {
        ExportFile.Kind.SPREADSHEET.check(file);
        byte[] content = ExportFile.endsWith(file, ".xlsx") ? workbook(report, bids) : csv(report, region);
        ExportFile.write(file, content, ExportFile.Readers.OWNER);
    }

    static boolean isStartOfCsv(String head) {
        return Stream.of(HEADERS, HEADERS.subList(0, FIRST_COLUMNS))
                .flatMap(headers -> Stream.of(",", ";").map(separator -> String.join(separator, headers)))
                .anyMatch(line -> head.startsWith(RegionalCsv.BYTE_ORDER_MARK + line + "\r\n"));
    }

    private static byte[] csv(Report report, Locale region) {
        RegionalCsv csv = new RegionalCsv(region);
        StringBuilder text = new StringBuilder(RegionalCsv.BYTE_ORDER_MARK).append(csv.row(HEADERS));
        items(report, row -> item(row, lotInCsv(row), row.seller()))
                .forEach(row -> text.append(
                        csv.row(row.stream().map(cell -> field(csv, cell)).toList())));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** CSV cannot mark a cell as text, so a spreadsheet would read the purchase 2/7 as a date. */
    private static String lotInCsv(ResultRow row) {
        return row.lot().replaceFirst("/(\\d+)$", " ($1)");
    }

    private static String field(RegionalCsv csv, Object cell) {
        if (cell instanceof Amount amount) {
            return isWhole(amount) ? Amount.number(amount.cents(), amount.currency()) : csv.amount(amount.cents());
        }
        return cell == null ? "" : RegionalCsv.text((String) cell);
    }

    private static boolean isWhole(Amount amount) {
        return !Amount.number(amount.cents(), amount.currency()).contains(".");
    }

    /** Returns the lots, the extra charges and any warnings. The column "to pay" adds up to the bills. */
    private static List<List<Object>> items(Report report, Function<ResultRow, List<Object>> lots) {
        List<List<Object>> items = new ArrayList<>();
        report.rows().forEach(row -> items.add(lots.apply(row)));
        for (Bill bill : report.bills()) {
            for (Bill.Extra extra : bill.extras()) {
                items.add(cells(
                        null,
                        extra.title(),
                        bill.guest().label(),
                        null,
                        null,
                        new Amount(extra.cents(), bill.currency()),
                        null,
                        bill.currency(),
                        null,
                        "extra charge",
                        null,
                        null));
            }
        }
        for (String gap : report.gaps()) {
            items.add(cells(null, gap, null, null, null, null, null, null, null, "possibly incomplete", null, null));
        }
        return items;
    }

    /** Returns the workbook's items, with names for the sellers and one spelling for each category. */
    private static List<List<Object>> namedItems(Report report) {
        SellerNames sellers = new SellerNames(report.ledger());
        Map<String, String> spellings = new HashMap<>();
        Map<String, String> titles = new HashMap<>();
        report.ledger().sales().forEach(sale -> titles.put(sale.saleId(), sale.title()));
        return items(report, row -> {
            List<Object> cells = new ArrayList<>(item(row, row.lot(), sellers.forOrganisers(row.seller())));
            String category = report.ledger().category(row);
            cells.add(spellings.computeIfAbsent(Names.key(category), key -> category));
            cells.add(titles.get(row.saleId()));
            return cells;
        });
    }

    /** Returns the payments and refunds that are in effect, in the order of their entries. */
    private static List<List<Object>> payments(Report report) {
        return report.bills().stream()
                .flatMap(bill -> bill.payments().stream().map(paid -> Map.entry(paid.entry(), payment(bill, paid))))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<Object> payment(Bill bill, Bill.Paid paid) {
        return cells(
                paid.entry(),
                BidsSheet.time(paid.atMs()),
                bill.guest().label(),
                paid.method().word(),
                new Amount(paid.cents(), bill.currency()),
                bill.currency(),
                BidsSheet.zone(paid.atMs()));
    }

    private static List<Object> item(ResultRow row, String lot, String seller) {
        boolean sold = row.isSold();
        boolean hammer = row.differsFromHammer();
        return cells(
                lot,
                row.title(),
                ResultWords.bidder(row),
                ResultWords.price(row),
                sold ? new Amount(row.premiumCents(), row.currency()) : null,
                sold ? new Amount(row.totalCents(), row.currency()) : null,
                seller,
                row.currency(),
                row.saleId(),
                ResultWords.status(row),
                hammer ? new Amount(row.hammer().priceCents(), row.currency()) : null,
                hammer ? row.hammerBuyer().label() : null);
    }

    private static int bidderColumns(Report report) {
        if (!report.withPayments()) {
            return BIDDERS.indexOf("paid");
        }
        return report.contacts().equals(GuestContacts.NONE) ? BIDDERS.indexOf("phone") : BIDDERS.size();
    }

    private static List<Object> bidder(Ledger ledger, Bill bill, GuestContact contact) {
        String currency = bill.currency();
        return cells(
                bill.guest().label(),
                bill.purchases().size(),
                new Amount(bill.totalCents(), currency),
                currency,
                new Amount(bill.paidCents(), currency),
                ledger.isUnconfirmed(bill) ? "unconfirmed" : new Amount(bill.balanceCents(), currency),
                contact.phone(),
                contact.email());
    }

    private static List<Object> seller(Proceeds one) {
        return cells(
                one.seller(), one.sold(), one.unsold(), new Amount(one.priceCents(), one.currency()), one.currency());
    }

    private static Stream<List<Object>> totals(GrandTotal total) {
        return Stream.of(
                        total.sources(),
                        List.of(new GrandTotal.Figure("Raised", total.raisedCents())),
                        total.settlement())
                .flatMap(List::stream)
                .map(one -> cells(one.name(), new Amount(one.cents(), total.currency()), total.currency()));
    }

    private static List<Object> cells(Object... cells) {
        return Arrays.asList(cells);
    }

    private static byte[] workbook(Report report, BidsSheet bids) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(out, APPLICATION, null)) {
            sheet(report, workbook.newWorksheet("Items"), ITEMS, namedItems(report));
            sheet(
                    report,
                    workbook.newWorksheet("Bidders"),
                    BIDDERS.subList(0, bidderColumns(report)),
                    report.bills().stream()
                            .map(bill -> bidder(
                                    report.ledger(), bill, report.contacts().of(bill.guest())))
                            .toList());
            List<Proceeds> sellers = report.sellers();
            if (!sellers.isEmpty()) {
                sheet(
                        report,
                        workbook.newWorksheet("Sellers"),
                        SELLERS,
                        sellers.stream().map(ResultsFile::seller).toList());
            }
            if (!report.totals().isEmpty()) {
                sheet(
                        report,
                        workbook.newWorksheet("Totals"),
                        TOTALS,
                        report.totals().stream().flatMap(ResultsFile::totals).toList());
            }
            if (!bids.rows().isEmpty()) {
                sheet(report, workbook.newWorksheet("Bids"), BidsSheet.HEADERS, bids.rows());
            }
            List<List<Object>> payments = payments(report);
            if (!payments.isEmpty()) {
                sheet(report, workbook.newWorksheet("Payments"), PAYMENTS, payments);
            }
        }
        return out.toByteArray();
    }

    /** Fills the columns that have a header. Strings become text cells, so they are never evaluated as formulas. */
    private static void sheet(Report report, Worksheet sheet, List<String> headers, List<List<Object>> content) {
        List<List<Object>> rows = new ArrayList<>(content);
        if (!report.gaps().isEmpty()) {
            rows.add(cells("This sheet may be incomplete."));
        }
        for (int column = 0; column < headers.size(); column++) {
            sheet.value(0, column, headers.get(column));
            sheet.style(0, column).bold().set();
            for (int row = 1; row <= rows.size(); row++) {
                List<Object> cells = rows.get(row - 1);
                Object cell = column < cells.size() ? cells.get(column) : null;
                if (cell instanceof Amount amount) {
                    sheet.value(row, column, BigDecimal.valueOf(amount.cents(), 2));
                    sheet.style(row, column)
                            .format(isWhole(amount) ? "#,##0" : "#,##0.00")
                            .set();
                } else if (cell instanceof LocalDateTime time) {
                    sheet.value(row, column, time);
                    sheet.style(row, column).format(TIME_FORMAT).set();
                    sheet.width(column, TIME_FORMAT.length() + 2); // A date that does not fit is shown as ###.
                } else if (cell instanceof Number count) {
                    sheet.value(row, column, count);
                } else if (cell != null) {
                    sheet.value(row, column, (String) cell);
                }
            }
        }
        sheet.freezePane(0, 1);
    }
}
