package org.gavel.desktop.screens.sale.results;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Proceeds;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.text.PlainText;

/** The ways to group the results of one sale. Each turns the ledger into rows whose first cell names the row. */
enum ResultsView {
    LOT("By lot", List.of("Lot", "Title", "Price", "To pay", "Bidder", "Before correction", "Seller")) {
        @Override
        List<List<String>> rows(Ledger ledger, SaleInfo sale) {
            return ledger.rows(sale.saleId()).stream()
                    .filter(row -> row.status() != ResultRow.Status.PENDING)
                    .map(row -> List.of(
                            row.lot(),
                            row.title(),
                            row.isSold() ? LedgerModel.money(row.priceCents(), row.currency()) : "",
                            row.isSold() ? LedgerModel.money(row.totalCents(), row.currency()) : "",
                            buyer(row),
                            beforeCorrection(row),
                            new SellerNames(ledger).forOrganisers(row.seller())))
                    .toList();
        }
    },
    BIDDER("By bidder", List.of("Bidder", "Lots", "To pay")) {
        @Override
        List<List<String>> rows(Ledger ledger, SaleInfo sale) {
            Map<String, List<ResultRow>> bought = sold(ledger, sale).stream()
                    .collect(Collectors.groupingBy(row -> row.buyer().label()));
            return bought.keySet().stream()
                    .sorted(String.CASE_INSENSITIVE_ORDER)
                    .map(guest -> List.of(
                            guest,
                            bought.get(guest).stream().map(ResultRow::lot).collect(Collectors.joining(", ")),
                            toPay(bought.get(guest))))
                    .toList();
        }
    },
    SELLER("By seller", List.of("Seller", "Sold", "Not sold", "Total")) {
        @Override
        List<List<String>> rows(Ledger ledger, SaleInfo sale) {
            return new SellerNames(ledger)
                    .forOrganisers(Proceeds.of(ledger.rows(sale.saleId()), ledger)).stream()
                            .map(one -> List.of(
                                    one.seller(),
                                    Integer.toString(one.sold()),
                                    Integer.toString(one.unsold()),
                                    LedgerModel.money(one.priceCents(), one.currency())))
                            .toList();
        }
    },
    /** Lists every paddle of the sale, including those that bought nothing. */
    PADDLE("Paddles", List.of("Paddle", "Name", "Bids")) {
        @Override
        List<List<String>> rows(Ledger ledger, SaleInfo sale) {
            List<Bidder> bidders = ledger.sale(sale.saleId()).bidders();
            List<List<String>> rows = new ArrayList<>();
            for (BidderInfo one : sale.bidders().stream()
                    .sorted(Comparator.comparingInt(BidderInfo::paddle))
                    .toList()) {
                String name = bidders.stream()
                        .filter(bidder -> bidder.paddle() == one.paddle())
                        .findFirst()
                        .flatMap(ledger::guest)
                        .map(Guest::name)
                        .orElse(one.name());
                rows.add(List.of(Integer.toString(one.paddle()), PlainText.line(name), Long.toString(one.bids())));
            }
            return rows;
        }
    };

    private final String title;
    private final List<String> columns;

    ResultsView(String title, List<String> columns) {
        this.title = title;
        this.columns = columns;
    }

    List<String> columns() {
        return columns;
    }

    /** Returns the rows of a sale that the ledger knows. */
    abstract List<List<String>> rows(Ledger ledger, SaleInfo sale);

    /** Says how much is sold after all corrections. */
    static String summary(Ledger ledger, SaleInfo sale) {
        List<ResultRow> sold = sold(ledger, sale);
        String prices =
                LedgerModel.list(Amount.totals(sold.stream().map(row -> new Amount(row.priceCents(), row.currency()))));
        return (ledger.isExcluded(sale.saleId()) ? "Left out of the bills. " : "")
                + sold.size() + " sold"
                + (sold.isEmpty() ? "" : " for " + prices)
                + (toPay(sold).equals(prices) ? "" : ", with premiums " + toPay(sold));
    }

    /** Returns the price and the buyer at the fall of the hammer. */
    static String hammer(ResultRow row) {
        return LedgerModel.money(row.hammer().priceCents(), row.currency()) + " to "
                + row.hammerBuyer().label();
    }

    /** Returns the values at the hammer that a correction has replaced. */
    private static String beforeCorrection(ResultRow row) {
        if (row.isCorrected() && row.buyer().equals(row.hammerBuyer())) {
            return LedgerModel.money(row.hammer().priceCents(), row.currency());
        }
        return row.differsFromHammer() ? hammer(row) : "";
    }

    private static String buyer(ResultRow row) {
        if (row.isSold()) {
            return row.buyer().label();
        }
        return row.status() == ResultRow.Status.VOIDED
                ? "voided"
                : "not sold" + (row.reason().isEmpty() ? "" : ": " + row.reason());
    }

    private static List<ResultRow> sold(Ledger ledger, SaleInfo sale) {
        return ledger.rows(sale.saleId()).stream().filter(ResultRow::isSold).toList();
    }

    private static String toPay(List<ResultRow> rows) {
        return LedgerModel.list(Amount.totals(rows.stream().map(row -> new Amount(row.totalCents(), row.currency()))));
    }

    @Override
    public String toString() {
        return title;
    }
}
