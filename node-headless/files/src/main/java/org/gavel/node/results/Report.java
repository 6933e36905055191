package org.gavel.node.results;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Proceeds;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.web.GuestContacts;

/**
 * The part of the ledger that a table or a spreadsheet of results shows.
 *
 * @param rows the lots that have a result, and the open lots with bids of a sale that cannot be reached
 * @param pending the number of lots that are still waiting or open
 * @param withPayments false for one sale, because payments and extra charges belong to the whole event
 * @param gaps sentences on why the report may be incomplete
 * @param totals what the event has raised; empty for one sale
 * @param sellers what the rows have brought in for each seller
 * @param contacts how the guests can be reached, as far as the reader may know
 * @param ledger the whole ledger, which has the categories and the names of sellers
 */
public record Report(
        List<ResultRow> rows,
        int pending,
        List<Bill> bills,
        boolean withPayments,
        List<String> gaps,
        List<GrandTotal> totals,
        List<Proceeds> sellers,
        GuestContacts contacts,
        Ledger ledger) {
    public static Report ofEvent(Ledger ledger) {
        return of(ledger, ledger.rows(), ledger.bills(), true, ledger.gaps(), ledger.grandTotals());
    }

    /** Returns the lots of one sale, and each buyer's share of them. */
    public static Report ofSale(Ledger ledger, String saleId) {
        List<ResultRow> rows = ledger.rows(saleId);
        List<Bill> shares = rows.stream()
                .filter(ResultRow::isSold)
                .collect(Collectors.groupingBy(row -> row.buyer().label()))
                .values()
                .stream()
                .map(bought -> new Bill(bought.get(0).buyer(), bought.get(0).currency(), bought, List.of(), List.of()))
                .sorted(Comparator.comparing(bill -> bill.guest().label(), String.CASE_INSENSITIVE_ORDER))
                .toList();
        return of(ledger, rows, shares, false, ledger.gapsOf(saleId), List.of());
    }

    private static Report of(
            Ledger ledger,
            List<ResultRow> all,
            List<Bill> bills,
            boolean withPayments,
            List<String> gaps,
            List<GrandTotal> totals) {
        List<ResultRow> ended = all.stream()
                .filter(row -> row.status() != ResultRow.Status.PENDING || row.isInterrupted())
                .toList();
        return new Report(
                ended,
                all.size() - ended.size(),
                bills,
                withPayments,
                gaps,
                totals,
                new SellerNames(ledger).forOrganisers(Proceeds.of(all, ledger)),
                GuestContacts.NONE,
                ledger);
    }

    public Report withContacts(GuestContacts known) {
        return new Report(rows, pending, bills, withPayments, gaps, totals, sellers, known, ledger);
    }
}
