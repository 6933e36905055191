package org.gavel.node.cli.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.results.ResultWords;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Proceeds;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.GuestContacts;

/** Lays out results and bills for a terminal. */
final class LedgerTables {
    private LedgerTables() {}

    /** A column, which is left out if it is empty in every row. */
    record Column<T>(String header, Function<T, String> cell) {}

    static <T> List<String> table(List<T> items, List<Column<T>> columns) {

        List<List<String>> rows = new ArrayList<>();
        rows.add(columns.stream().map(Column::header).toList());
        items.forEach(item -> rows.add(
                columns.stream().map(column -> column.cell().apply(item)).toList()));
        return TerminalColumns.aligned(rows, 0);
    }

    static List<String> results(Ledger ledger, List<ResultRow> rows) {
        boolean severalSales = rows.stream().map(ResultRow::saleId).distinct().count() > 1
                && rows.stream().anyMatch(row -> !ledger.sale(row.saleId()).single());
        return table(
                rows,
                List.of(
                        new Column<>("ITEM", row -> severalSales ? address(ledger, row) : row.lot()),
                        new Column<>("TITLE", ResultRow::title),
                        new Column<>("PRICE", row -> Optional.ofNullable(ResultWords.price(row))
                                .map(price -> Amount.format(price.cents(), price.currency()))
                                .orElse("")),
                        new Column<>("BIDDER", row -> Objects.requireNonNullElse(ResultWords.bidder(row), "")),
                        new Column<>("STATUS", ResultWords::status),
                        new Column<>(
                                "AT THE HAMMER",
                                row -> row.differsFromHammer()
                                        ? Amount.format(row.hammer().priceCents(), row.currency()) + " by "
                                                + row.hammerBuyer().label()
                                        : "")));
    }

    /** Returns the lot as {@code correct} accepts it. */
    private static String address(Ledger ledger, ResultRow row) {
        return ledger.sale(row.saleId()).single() ? row.saleId() : row.address();
    }

    static List<String> bills(Ledger ledger, List<Bill> bills, boolean withStatus, GuestContacts contacts) {
        return table(
                bills,
                List.of(
                        new Column<>("BIDDER", bill -> bill.guest().label()),
                        new Column<>(
                                "ITEMS",
                                bill -> Integer.toString(bill.purchases().size())),
                        new Column<>("TO PAY", bill -> bill.format(bill.totalCents())),
                        new Column<>("STATUS", bill -> withStatus ? ResultWords.status(ledger, bill) : ""),
                        new Column<>("CONTACT", bill -> contacts.text(bill.guest()))));
    }

    /** Returns one guest's bill, whose last line says what the cashier must take or give back. */
    static List<String> bill(Ledger ledger, Bill bill) {
        List<List<String>> items = new ArrayList<>();
        for (ResultRow row : bill.purchases()) {
            boolean premium = row.premiumCents() > 0;
            items.add(List.of(
                    address(ledger, row),
                    row.title(),
                    premium ? bill.format(row.priceCents()) : "",
                    premium ? bill.format(row.premiumCents()) : "",
                    bill.format(row.totalCents()),
                    row.collected() ? "yes" : ""));
        }
        bill.extras()
                .forEach(extra -> items.add(
                        List.of("entry " + extra.entry(), extra.title(), "", "", bill.format(extra.cents()), "")));

        List<String> lines = new ArrayList<>(List.of("Bill for " + bill.guest().label()));
        if (!items.isEmpty()) {
            items.add(0, List.of("ITEM", "TITLE", "PRICE", "PREMIUM", "AMOUNT", "COLLECTED"));
            lines.addAll(TerminalColumns.aligned(items, 0));
        }
        for (Bill.Paid paid : bill.payments()) {
            lines.add((paid.cents() < 0 ? "Refunded " : "Paid ") + bill.format(Math.abs(paid.cents())) + " ("
                    + paid.method().word() + ", entry " + paid.entry() + ")");
        }
        lines.add("Total " + bill.format(bill.totalCents()) + ": " + ResultWords.status(ledger, bill));
        return lines.stream().map(PlainText::line).toList();
    }

    /** Lists the open lots that a guest is winning. */
    static List<String> leads(Ledger ledger, Guest guest) {
        List<List<String>> rows = ledger.leads(guest).stream()
                .map(lead -> List.of(
                        ledger.sale(lead.saleId()).single() ? lead.saleId() : lead.saleId() + "/" + lead.lot(),
                        lead.title(),
                        lead.price().text()))
                .toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("This bill is provisional. " + guest.label()
                + " is winning these lots, which are billed when they close:"));
        lines.addAll(TerminalColumns.aligned(
                Stream.concat(Stream.of(List.of("ITEM", "TITLE", "HIGH BID")), rows.stream())
                        .toList(),
                0));
        return lines.stream().map(PlainText::line).toList();
    }

    /** Says in one line what was raised in a currency, and where that money is. */
    static String raised(GrandTotal total) {
        String where = total.settlement().stream()
                .map(one -> one.name().toLowerCase(Locale.ROOT) + " "
                        + Amount.format(Math.abs(one.cents()), total.currency()))
                .collect(Collectors.joining(", "));
        return PlainText.line("Raised " + Amount.format(total.raisedCents(), total.currency())
                + (where.isEmpty() ? "" : ": " + where));
    }

    /** Breaks a total down by source, by payment method and by donor. */
    static List<String> breakdown(GrandTotal total, SellerNames sellers) {
        List<String> lines = new ArrayList<>(List.of(raised(total)));
        if (!total.sources().isEmpty()) {
            lines.add("");
            lines.addAll(table(
                    total.sources(),
                    List.of(
                            new Column<>("FROM", GrandTotal.Figure::name),
                            new Column<>("AMOUNT", one -> Amount.format(one.cents(), total.currency())))));
        }
        if (!total.donors().isEmpty()) {
            lines.add("");
            lines.addAll(table(
                    sellers.forOrganisers(total.donors()),
                    List.of(
                            new Column<>("DONOR", Proceeds::seller),
                            new Column<>("SOLD", one -> Integer.toString(one.sold())),
                            new Column<>("AMOUNT", one -> Amount.format(one.priceCents(), total.currency())))));
        }
        return lines;
    }

    /** Lists one amount per currency. */
    static String amounts(List<Amount> amounts) {
        return PlainText.line(amounts.stream().map(Amount::text).collect(Collectors.joining(" and ")));
    }
}
