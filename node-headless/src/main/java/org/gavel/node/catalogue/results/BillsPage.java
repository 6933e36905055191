package org.gavel.node.catalogue.results;

import static org.gavel.node.catalogue.results.PrintedPage.isolated;
import static org.gavel.node.catalogue.results.PrintedPage.text;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.node.text.Markup;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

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
            @media screen{section+section{margin-top:16mm;padding-top:16mm;border-top:.2mm dashed #888}}
            """;

    private BillsPage() {}

    /**
     * Returns the document.
     *
     * @param fallbackTitle the heading to use if the event has no title
     */
    public static String html(Ledger ledger, List<Bill> bills, String fallbackTitle, LocalDate day) {
        String title = ledger.title().isEmpty() ? fallbackTitle : ledger.title();
        String body = bills.stream()
                .map(bill -> "<section><header>" + text("h2", "", title) + "<p class=\"n quiet\">" + day
                        + "</p></header>\n" + guest(bill.guest()) + lines(ledger, bill) + totals(bill)
                        + notes(ledger, bill) + "</section>\n")
                .collect(Collectors.joining());
        return PrintedPage.html("Bills, " + title, STYLE, bills.isEmpty() ? "<p>There are no bills.</p>\n" : body);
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
                + text("h1", "", paddleBeside ? guest.name() : guest.label()) + "</div>"
                + (paddleBeside
                        ? "<div class=\"n\"><p class=\"label\">Paddle</p><p class=\"paddle\">" + paddles + "</p></div>"
                        : "")
                + "</div>\n";
    }

    private static String lines(Ledger ledger, Bill bill) {
        boolean premium = bill.premiumCents() > 0;
        StringBuilder table = new StringBuilder(
                        "<table><thead><tr class=\"label\"><th class=\"lot\">Lot</th><th>Item</th>")
                .append(premium ? "<th class=\"n\">Price</th><th class=\"n\">Premium</th>" : "")
                .append("<th class=\"n\">Amount</th></tr></thead><tbody>\n");
        String group = null;
        for (ResultRow row : bill.purchases()) {
            boolean single = ledger.sale(row.saleId()).single();
            String sale = single ? "Single auctions" : row.saleTitle() + " (" + row.saleId() + ")";
            table.append(sale.equals(group) ? "" : group(sale, premium))
                    .append(line(row.lot(), row.title()))
                    .append(premium ? number(bill, row.priceCents()) + number(bill, row.premiumCents()) : "")
                    .append(number(bill, row.totalCents()))
                    .append("</tr>\n");
            group = sale;
        }
        table.append(bill.extras().isEmpty() ? "" : group("Extras", premium));
        for (Bill.Extra extra : bill.extras()) {
            table.append(line("", extra.title()))
                    .append(premium ? "<td></td><td></td>" : "")
                    .append(number(bill, extra.cents()))
                    .append("</tr>\n");
        }
        return table.append("</tbody></table>\n").toString();
    }

    private static String group(String title, boolean premium) {
        return "<tr class=\"group\"><th colspan=\"" + (premium ? 5 : 3) + "\">" + isolated(title) + "</th></tr>\n";
    }

    private static String line(String lot, String title) {
        return "<tr><td class=\"lot\">" + isolated(lot) + "</td><td>" + isolated(title) + "</td>";
    }

    private static String number(Bill bill, long cents) {
        return "<td class=\"n\">" + Amount.number(cents, bill.currency()) + "</td>";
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
