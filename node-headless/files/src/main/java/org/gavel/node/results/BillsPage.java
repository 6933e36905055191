package org.gavel.node.results;

import static org.gavel.node.results.PrintedPage.isolated;
import static org.gavel.node.results.PrintedPage.text;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.text.Markup;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.BillItem;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.OpenLead;
import org.gavel.protocol.ledger.PaymentMethod;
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
            thead th{border-bottom:.3mm solid #111;vertical-align:bottom;overflow-wrap:normal}
            thead .n{white-space:normal}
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

    private final GuestLanguage words;

    BillsPage(GuestLanguage words) {
        this.words = words;
    }

    /** Returns the document, with the language, the organisation and the payment note of the event's profile. */
    public static String html(Ledger ledger, EventProfile event, List<Bill> bills, LocalDate day) {
        return new BillsPage(GuestLanguage.of(event.locale())).document(ledger, event, bills, day);
    }

    String document(Ledger ledger, EventProfile event, List<Bill> bills, LocalDate day) {
        String title = title(words, ledger);
        String header = "<header><div>" + text("p", "organisation", event.get(EventField.ORGANISATION))
                + text("h2", "", title) + "</div><p class=\"n quiet\">" + words.date(day) + "</p></header>\n";
        String body = bills.stream()
                .map(bill -> "<section>" + header + guest(bill.guest()) + lines(ledger, bill) + totals(ledger, bill)
                        + leads(ledger, bill) + payment(event, bill) + notes(ledger, bill) + "</section>\n")
                .collect(Collectors.joining());
        return PrintedPage.html(
                words,
                words.text("print.bill.title", "title", title),
                STYLE,
                bills.isEmpty()
                        ? text("p", "", words.text(ledger.isIncomplete() ? "print.bill.incomplete" : "print.bill.none"))
                        : body);
    }

    /** Returns a document that opens the browser's print dialog by itself. */
    public static String printing(String html) {
        return html.replace("</head><body>", "</head><body onload=\"print()\">");
    }

    /** Returns the event's title. Without one, it is the title of the only sale, if there is just one. */
    public static String title(GuestLanguage words, Ledger ledger) {
        if (!ledger.title().isEmpty()) {
            return ledger.title();
        }
        List<String> titles =
                ledger.rows().stream().map(ResultRow::saleTitle).distinct().toList();
        return titles.size() == 1 ? titles.get(0) : words.text("auction");
    }

    private String guest(Guest guest) {
        boolean paddleBeside = !guest.name().isEmpty() && !guest.paddles().isEmpty();
        String paddles = GuestLanguage.paddles(guest);
        return "<div class=\"guest\"><div>" + PrintedPage.label(words, "print.bill.for")
                + text("h1", "", paddleBeside ? guest.allNames() : words.guest(guest)) + "</div>"
                + (paddleBeside
                        ? "<div class=\"n\">" + PrintedPage.label(words, "paddleWord") + "<p class=\"paddle\">"
                                + paddles + "</p></div>"
                        : "")
                + "</div>\n";
    }

    /** A column of amounts, with its cell for a lot and for an extra charge. */
    private record Column(String headingKey, Function<BillItem, Long> ofLot, Function<Bill.Extra, Long> ofExtra) {}

    private static List<Column> columns(List<BillItem> items) {
        List<Column> columns = new ArrayList<>();
        if (items.stream().anyMatch(item -> item.valueCents() > 0)) {
            columns.add(
                    new Column("statedValue", item -> item.valueCents() > 0 ? item.valueCents() : null, extra -> null));
        }
        if (items.stream().anyMatch(item -> item.premiumCents() > 0)) {
            columns.add(new Column("price", BillItem::priceCents, extra -> null));
            columns.add(new Column("print.bill.premium", BillItem::premiumCents, extra -> null));
        }
        columns.add(new Column("print.bill.amount", BillItem::totalCents, Bill.Extra::cents));
        return columns;
    }

    private String lines(Ledger ledger, Bill bill) {
        List<BillItem> items = BillItem.of(ledger, bill);
        List<Column> columns = columns(items);
        StringBuilder table = new StringBuilder("<table><thead><tr class=\"label\"><th class=\"lot\">"
                + words.html("print.bill.lot") + "</th><th>" + words.html("print.bill.item") + "</th>");
        columns.forEach(column -> table.append("<th class=\"n\">" + words.html(column.headingKey()) + "</th>"));
        table.append("</tr></thead><tbody>\n");
        String lastSale = null;
        for (BillItem item : items) {
            ResultRow row = item.first();
            boolean single = ledger.sale(row.saleId()).single();
            String sale = single ? "" : row.saleId();
            table.append(
                            sale.equals(lastSale)
                                    ? ""
                                    : group(single ? words.text("print.bill.singles") : row.saleTitle(), columns))
                    .append(line(
                            bill,
                            item.lot(),
                            isolated(item.title()) + numbers(item),
                            columns.stream().map(one -> one.ofLot.apply(item))));
            lastSale = sale;
        }
        table.append(bill.extras().isEmpty() ? "" : group(words.text("bill.extras"), columns));
        for (Bill.Extra extra : bill.extras()) {
            table.append(
                    line(bill, "", isolated(extra.title()), columns.stream().map(one -> one.ofExtra.apply(extra))));
        }
        return table.append("</tbody></table>\n").toString();
    }

    private static String group(String title, List<Column> columns) {
        return "<tr class=\"group\"><th colspan=\"" + (2 + columns.size()) + "\">" + isolated(title) + "</th></tr>\n";
    }

    private String numbers(BillItem item) {
        String numbers = item.numbers().stream().map(PrintedPage::isolated).collect(Collectors.joining(", "));
        return numbers.isEmpty() ? "" : " · " + words.html("bill.numbers", "numbers", numbers);
    }

    /** An amount that is null leaves its cell empty. */
    private String line(Bill bill, String lot, String titleHtml, Stream<Long> amounts) {
        return "<tr><td class=\"lot\">" + isolated(lot) + "</td><td>" + titleHtml + "</td>"
                + amounts.map(cents -> "<td class=\"n\">"
                                + (cents == null ? "" : words.amounts().number(cents, bill.currency())) + "</td>")
                        .collect(Collectors.joining())
                + "</tr>\n";
    }

    /** Lists the open lots that the guest is winning. */
    private String leads(Ledger ledger, Bill bill) {
        List<OpenLead> leads = ledger.leads(bill.guest());
        if (leads.isEmpty()) {
            return "";
        }
        return "<p class=\"note\"><b>" + words.html("print.bill.provisional") + "</b></p><table>"
                + leads.stream()
                        .map(lead -> "<tr><td class=\"lot\">"
                                + (ledger.sale(lead.saleId()).single() ? "" : isolated(lead.lot())) + "</td><td>"
                                + isolated(lead.title()) + "</td><td class=\"n\">"
                                + Markup.escaped(words.amounts()
                                        .billed(
                                                lead.price().cents(),
                                                lead.price().currency()))
                                + "</td></tr>\n")
                        .collect(Collectors.joining())
                + "</table>\n";
    }

    /** Says how to pay, while something is due. */
    private String payment(EventProfile event, Bill bill) {
        int paddle = bill.guest().paddle();
        String reference = paddle == 0 ? words.html("yourName") : words.html("paddle", "paddle", paddle);
        return event.paymentNote(paddle)
                .filter(note -> !bill.isPaid())
                .map(note -> "<div class=\"payment\">" + PrintedPage.label(words, "bill.howToPay")
                        + "<p class=\"text\"><bdi>"
                        + note.parts().stream().map(BillsPage::part).collect(Collectors.joining())
                        + "</bdi></p><p>" + words.html("bill.reference", "reference", "<b>" + reference + "</b>")
                        + "</p></div>\n")
                .orElse("");
    }

    private static String part(PaymentNote.Part part) {
        String text =
                Stream.of(part.text().split("\n", -1)).map(Markup::escaped).collect(Collectors.joining("<br>"));
        return part.isLink() ? "<a href=\"" + text + "\" rel=\"noreferrer\">" + text + "</a>" : text;
    }

    private String totals(Ledger ledger, Bill bill) {
        StringBuilder rows = new StringBuilder("<table class=\"totals\">");
        if (bill.premiumCents() > 0
                || !bill.extras().isEmpty() && !bill.purchases().isEmpty()) {
            rows.append(total("", words.html("bill.lots"), bill, bill.priceCents()))
                    .append(
                            bill.premiumCents() > 0
                                    ? total("", words.html("bill.premium"), bill, bill.premiumCents())
                                    : "")
                    .append(
                            bill.extras().isEmpty()
                                    ? ""
                                    : total("", words.html("bill.extras"), bill, bill.extraCents()));
        }
        if (!bill.payments().isEmpty()) {
            rows.append(total("sum", words.html("bill.total"), bill, bill.totalCents()));
        }
        for (Bill.Paid paid : bill.payments()) {
            String what = words.html(
                    paid.cents() < 0 ? "print.bill.refunded" : "print.bill.paid",
                    "method",
                    words.html(key(paid.method())));
            rows.append(total("", what, bill, -paid.cents()));
        }
        long balanceCents = bill.balanceCents();
        String toPay = !ledger.leads(bill.guest()).isEmpty()
                ? "bill.toPaySoFar"
                : bill.payments().isEmpty() ? "bill.toPay" : "bill.leftToPay";
        String due = balanceCents < 0 ? "bill.refundDue" : toPay;
        return rows.append(
                        ledger.isUnconfirmed(bill) ? "" : total("due", words.html(due), bill, Math.abs(balanceCents)))
                .append("</table>\n")
                .toString();
    }

    private String total(String styleClass, String what, Bill bill, long cents) {
        return "<tr class=\"" + styleClass + "\"><td>" + what + "</td><td class=\"n\">"
                + Markup.escaped(words.amounts().billed(cents, bill.currency())) + "</td></tr>";
    }

    private String notes(Ledger ledger, Bill bill) {
        boolean isSettled = bill.balanceCents() == 0
                && !bill.payments().isEmpty()
                && !ledger.isUnconfirmed(bill)
                && ledger.leads(bill.guest()).isEmpty();
        String paid = isSettled ? words.text("bill.paidInFull") + " " : "";
        String collected = bill.isCollected() ? words.text("print.bill.collected") + " " : "";
        String others = ledger.bills(bill.guest()).size() > 1 ? words.text("print.bill.otherCurrency") : "";
        return text("p", "note quiet", (paid + collected + others).strip())
                + text("p", "note", ledger.isIncomplete() ? words.text("print.bill.incomplete") : "");
    }

    private static String key(PaymentMethod method) {
        return switch (method) {
            case CASH -> "print.bill.cash";
            case CARD -> "print.bill.card";
            case OTHER -> "print.bill.other";
        };
    }
}
