package org.gavel.node.catalogue.results;

import java.time.LocalDate;
import org.gavel.node.catalogue.results.Results.Bill;
import org.gavel.node.catalogue.results.Results.Purchase;
import org.gavel.node.text.Markup;
import org.gavel.protocol.auction.Money;

/** Renders the bills as printable HTML, with one page for each bidder. */
final class SaleBillsPage {
    private static final String STYLE =
            "body{font:12pt sans-serif;color:#000;margin:0}section{page-break-after:always;padding:2em;max-width:48em}h1{font-size:20pt;margin:0 0 .2em}"
                    + "p{margin:0 0 1.5em}table{border-collapse:collapse;width:100%}td,th{text-align:left;padding:.35em .6em .35em 0;border-bottom:1px solid #999;vertical-align:top}"
                    + ".n{text-align:right;white-space:nowrap}tfoot td{font-weight:bold;border-bottom:0}";

    private SaleBillsPage() {}

    /**
     * Returns the HTML document.
     *
     * @param place the cluster's name
     */
    public static String html(Results results, String place, LocalDate day) {
        StringBuilder page = new StringBuilder(
                        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>Bills, ")
                .append(Markup.escaped(place))
                .append("</title><style>")
                .append(STYLE)
                .append("</style></head><body>\n");
        results.bills().forEach(bill -> page.append(section(bill, place, day)));
        return page.append("</body></html>\n").toString();
    }

    private static String section(Bill bill, String place, LocalDate day) {
        boolean premium = bill.purchases().stream().anyMatch(one -> one.premiumCents() > 0);
        StringBuilder rows = new StringBuilder();
        for (Purchase one : bill.purchases()) {
            rows.append("<tr><td>")
                    .append(Markup.escaped(one.itemId()))
                    .append("</td><td>")
                    .append(Markup.escaped(one.title()))
                    .append("</td>")
                    .append(amount(one.priceCents()))
                    .append(premium ? amount(one.premiumCents()) + amount(one.owedCents()) : "")
                    .append("</tr>\n");
        }
        return "<section><h1>" + Markup.escaped(bill.bidder()) + "</h1><p>" + Markup.escaped(place) + ", " + day
                + "</p>\n<table><thead><tr><th>Item</th><th></th><th class=\"n\">Price</th>"
                + (premium ? "<th class=\"n\">Premium</th><th class=\"n\">To pay</th>" : "") + "</tr></thead><tbody>\n"
                + rows + "</tbody><tfoot><tr><td colspan=\"" + (premium ? 4 : 2)
                + "\">To pay</td>" + amount(bill.owedCents()) + "</tr></tfoot></table></section>\n";
    }

    private static String amount(long cents) {
        return "<td class=\"n\">" + Money.format(cents) + "</td>";
    }
}
