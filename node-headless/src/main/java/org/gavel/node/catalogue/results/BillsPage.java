package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.isolated;
import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.text.Markup;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.BillItem;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.PaymentNote;

/** Renders bills as printable HTML. Each bill starts on a new page. */
public final class BillsPage {
    private static final String STYLE =
            """
            section{padding:4mm 6mm}
            section+section{break-before:page}
            header,.guest{display:flex;justify-content:space-between;gap:10mm}
            header{align-items:baseline;border-bottom:.6mm solid #111;padding-bottom:3mm}
            h2{font-size:16pt;line-height:1.2}
            h1{font-size:22pt;line-height:1.2}
            .guest{margin:8mm 0}
            .paddle{font-size:22pt;font-weight:700;line-height:1.2}
            table{border-collapse:collapse;width:100%}
            tr,.totals{break-inside:avoid}
            td,th{text-align:left;vertical-align:top;padding:2mm 0 2mm 5mm;border-bottom:.2mm solid #ccc}
            td:first-child,th:first-child{padding-left:0}
            thead th{border-bottom:.3mm solid #111}
            .lot{width:12mm;white-space:nowrap}
            .group th{padding-top:5mm;break-after:avoid}
            .n{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}
            .totals{width:auto;min-width:80mm;margin:5mm 0 0 auto}
            .totals td{border:0;padding-top:1mm;padding-bottom:1mm}
            .totals .sum td{font-weight:700}
            .totals .due td{border-top:.6mm solid #111;padding-top:2mm;font-size:15pt;font-weight:700}
            .note{margin-top:6mm}
            .organisation{font-size:12pt;font-weight:600}
            .payment{margin-top:8mm;padding:4mm 5mm;border:.3mm solid #111;border-radius:2mm;break-inside:avoid}
            .payment .text{margin:1mm 0 2mm}
            a{color:inherit}
            @media screen{section+section{margin-top:16mm;padding-top:16mm;border-top:.2mm dashed #888}}
            """;

    private BillsPage() {}

    /** Returns the document, with the organisation and the payment note of the event's profile. */
    public static String html(Ledger ledger, EventProfile event, List<Bill> bills, LocalDate day) {
        String title = ledger.title().isEmpty() ? fallbackTitle(ledger) : ledger.title();
        String header = "<header><div>" + text("p", "organisation", event.get(EventField.ORGANISATION))
                + text("h2", "", title) + "</div><p class=\"n quiet\">" + day + "</p></header>\n";
        String body = bills.stream()
                .map(bill -> "<section>" + header + guest(bill.guest()) + lines(ledger, bill) + totals(bill)
                        + payment(event, bill) + notes(ledger, bill) + "</section>\n")
                .collect(Collectors.joining());
        return PrintedPage.html("Bills, " + title, STYLE, bills.isEmpty() ? "<p>There are no bills.</p>\n" : body);
    }

    /** Returns a document that opens the browser's print dialog by itself. */
    public static String printing(String html) {
        return html.replace("</head><body>", "</head><body onload=\"print()\">");
    }

    /** Returns a heading for an event without a title: the title of its only sale, if it has just one. */
    public static String fallbackTitle(Ledger ledger) {
        List<String> titles =
                ledger.rows().stream().map(ResultRow::saleTitle).distinct().toList();
        return titles.size() == 1 ? titles.get(0) : "Auction";
    }

    private static String guest(Guest guest) {
        boolean paddleBeside = !guest.name().isEmpty() && !guest.paddles().isEmpty();
        String paddles = guest.paddles().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "<div class=\"guest\"><div><p class=\"label\">Bill for</p>"
                + text("h1", "", paddleBeside ? guest.allNames() : guest.label()) + "</div>"
                + (paddleBeside
                        ? "<div class=\"n\"><p class=\"label\">Paddle</p><p class=\"paddle\">" + paddles + "</p></div>"
                        : "")
                + "</div>\n";
    }

    /** A column of amounts, with its cell for a lot and for an extra charge. */
    private record Column(String heading, Function<BillItem, Long> ofLot, Function<Bill.Extra, Long> ofExtra) {}

    private static List<Column> columns(List<BillItem> items) {
        List<Column> columns = new ArrayList<>();
        if (items.stream().anyMatch(item -> item.valueCents() > 0)) {
            columns.add(new Column(
                    "Stated value", item -> item.valueCents() > 0 ? item.valueCents() : null, extra -> null));
        }
        if (items.stream().anyMatch(item -> item.premiumCents() > 0)) {
            columns.add(new Column("Price", BillItem::priceCents, extra -> null));
            columns.add(new Column("Premium", BillItem::premiumCents, extra -> null));
        }
        columns.add(new Column("Amount", BillItem::totalCents, Bill.Extra::cents));
        return columns;
    }

    private static String lines(Ledger ledger, Bill bill) {
        List<BillItem> items = BillItem.of(ledger, bill);
        List<Column> columns = columns(items);
        StringBuilder table =
                new StringBuilder("<table><thead><tr class=\"label\"><th class=\"lot\">Lot</th><th>Item</th>");
        columns.forEach(column -> table.append("<th class=\"n\">" + column.heading() + "</th>"));
        table.append("</tr></thead><tbody>\n");
        String lastSale = null;
        for (BillItem item : items) {
            ResultRow row = item.first();
            boolean single = ledger.sale(row.saleId()).single();
            String sale = single ? "" : row.saleId();
            table.append(sale.equals(lastSale) ? "" : group(single ? "Single auctions" : row.saleTitle(), columns))
                    .append(line(
                            bill, item.lot(), item.title(), columns.stream().map(one -> one.ofLot.apply(item))));
            lastSale = sale;
        }
        table.append(bill.extras().isEmpty() ? "" : group("Extras", columns));
        for (Bill.Extra extra : bill.extras()) {
            table.append(line(bill, "", extra.title(), columns.stream().map(one -> one.ofExtra.apply(extra))));
        }
        return table.append("</tbody></table>\n").toString();
    }

    private static String group(String title, List<Column> columns) {
        return "<tr class=\"group\"><th colspan=\"" + (2 + columns.size()) + "\">" + isolated(title) + "</th></tr>\n";
    }

    /** An amount that is null leaves its cell empty. */
    private static String line(Bill bill, String lot, String title, Stream<Long> amounts) {
        return "<tr><td class=\"lot\">" + isolated(lot) + "</td><td>" + isolated(title) + "</td>"
                + amounts.map(cents -> "<td class=\"n\">" + (cents == null ? "" : Amount.number(cents, bill.currency()))
                                + "</td>")
                        .collect(Collectors.joining())
                + "</tr>\n";
    }

    /** Says how to pay, while something is due. */
    private static String payment(EventProfile event, Bill bill) {
        return event.paymentNote(bill.guest().paddle())
                .filter(note -> !bill.isPaid())
                .map(note -> "<div class=\"payment\"><p class=\"label\">How to pay</p><p class=\"text\"><bdi>"
                        + note.parts().stream().map(BillsPage::part).collect(Collectors.joining())
                        + "</bdi></p><p>Reference: <b>" + note.reference() + "</b></p></div>\n")
                .orElse("");
    }

    private static String part(PaymentNote.Part part) {
        String text =
                Stream.of(part.text().split("\n", -1)).map(Markup::escaped).collect(Collectors.joining("<br>"));
        return part.isLink() ? "<a href=\"" + text + "\" rel=\"noreferrer\">" + text + "</a>" : text;
    }

    private static String totals(Bill bill) {
        StringBuilder rows = new StringBuilder("<table class=\"totals\">");
        if (bill.premiumCents() > 0
                || !bill.extras().isEmpty() && !bill.purchases().isEmpty()) {
            rows.append(total("", "Lots", bill, bill.priceCents()))
                    .append(bill.premiumCents() > 0 ? total("", "Buyer's premium", bill, bill.premiumCents()) : "")
                    .append(bill.extras().isEmpty() ? "" : total("", "Extras", bill, bill.extraCents()));
        }
        if (!bill.payments().isEmpty()) {
            rows.append(total("sum", "Total", bill, bill.totalCents()));
        }
        for (Bill.Paid paid : bill.payments()) {
            String what =
                    (paid.cents() < 0 ? "Refunded (" : "Paid (") + paid.method().word() + ")";
            rows.append(total("", what, bill, -paid.cents()));
        }
        long balanceCents = bill.balanceCents();
        String due = balanceCents < 0 ? "Refund due" : bill.payments().isEmpty() ? "To pay" : "Left to pay";
        return rows.append(total("due", due, bill, Math.abs(balanceCents)))
                .append("</table>\n")
                .toString();
    }

    private static String total(String styleClass, String what, Bill bill, long cents) {
        return "<tr class=\"" + styleClass + "\"><td>" + what + "</td><td class=\"n\">"
                + Markup.escaped(bill.format(cents)) + "</td></tr>";
    }

    private static String notes(Ledger ledger, Bill bill) {
        String paid = bill.balanceCents() == 0 && !bill.payments().isEmpty() ? "Paid in full. Thank you. " : "";
        String collected = bill.isCollected() ? "All lots on this bill have been collected. " : "";
        String others =
                ledger.bills(bill.guest()).size() > 1 ? "Amounts in another currency are on a separate bill." : "";
        return text("p", "note quiet", (paid + collected + others).strip())
                + text("p", "note", String.join(" ", ledger.gaps()));
    }
}
