package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.node.client.prompts.PaperSheet.Bid;
import org.gavel.node.client.prompts.PaperSheet.Mistake;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.text.Digits;

/** Converts the rows below the header to paper bids. A row that may hold a bid is never skipped. */
final class BidRows {
    /** The order of the columns in a sheet without a header. */
    static final List<Meaning> COLUMNS = List.of(Meaning.LOT, Meaning.PADDLE, Meaning.BID);

    private final Columns columns;
    private final String currency;
    private final Findings findings;
    private final ListCurrency named;
    private final List<Bid> bids = new ArrayList<>();
    private final List<Mistake> mistakes = new ArrayList<>();

    /** @param currency the sale's currency */
    BidRows(Columns columns, String currency) {
        this.columns = columns;
        this.currency = currency;
        findings = new Findings(columns);
        named = new ListCurrency(columns, findings);
    }

    /** Reads a table, whose amounts are written as in a list of lots. */
    PaperSheet ofTable(Reading reading) {
        List<String> amounts = findings.rows().stream()
                .map(row -> columns.in(row, Meaning.BID))
                .filter(cell -> cell.number() == null)
                .map(Row.Cell::text)
                .toList();
        boolean hasThousandths = Currencies.mayHaveThousandths(currency) || named.mayHaveThousandths(amounts);
        Prices prices = new Prices(
                amounts, (char) 0, hasThousandths ? 0 : columns.table().separator());
        SplitAmounts.report(columns, findings);
        return sheet(reading, cell -> cents(prices, cell));
    }

    private static long cents(Prices prices, Row.Cell cell) {
        if (cell.number() == null && Prices.SCIENTIFIC.matcher(cell.text()).matches()) {
            throw new IllegalArgumentException(
                    "'" + cell.text() + "' may have been rounded by the spreadsheet; format the cell as a number");
        }
        return prices.cents(cell);
    }

    /** Reads lines whose amounts are written as in any other field. */
    PaperSheet ofTyped(TypedLines lines, Reading reading, AmountNotation notation) {
        mistakes.addAll(lines.mistakes());
        return sheet(reading, cell -> notation.parse(cell.text(), currency));
    }

    private PaperSheet sheet(Reading reading, ToLongFunction<Row.Cell> amounts) {
        Currencies.objection(named.name(), currency)
                .ifPresent(
                        objection -> mistakes.add(new Mistake(columns.header().lastRow(), objection)));
        columns.table().rows().stream()
                .filter(row -> row.number() < columns.header().firstRow() && mayBeBid(row))
                .forEach(row -> mistakes.add(new Mistake(row.number(), "move this bid below the header")));
        for (Row row : findings.rows()) {
            try {
                add(row, amounts);
            } catch (IllegalArgumentException e) {
                mistakes.add(new Mistake(row.number(), e.getMessage()));
            }
            if (bids.size() > PaperSheet.BIDS_MAX) {
                mistakes.add(new Mistake(row.number(), "enter at most " + PaperSheet.BIDS_MAX + " lines at a time"));
                break;
            }
        }
        findings.mistakes().forEach(mistake -> mistakes.add(new Mistake(mistake.row(), mistake.textWithoutRow())));
        List<String> notes = columns.header().firstRow() == 0 && columns.table().isText()
                ? List.of()
                : Stream.concat(reading.report().stream(), findings.notes("bid").stream())
                        .toList();
        return new PaperSheet(bids, mistakes, notes);
    }

    private static boolean mayBeBid(Row row) {
        return row.cells().stream().filter(Content::isNumber).count() >= COLUMNS.size() - 1
                || row.filled() == 1 && row.cell(0).text().matches("#?\\d\\S*\\h+\\d+\\h+\\D?\\d\\S*");
    }

    private void add(Row row, ToLongFunction<Row.Cell> amounts) {
        if (!COLUMNS.stream().allMatch(meaning -> findings.isUsable(row, meaning))) {
            return;
        }
        String lot = Digits.toAscii(findings.line(row, Meaning.LOT));
        String paddle = findings.line(row, Meaning.PADDLE);
        Row.Cell amount = columns.in(row, Meaning.BID);
        boolean hasHeader = columns.header().firstRow() > 0;
        boolean isTotal = paddle.isEmpty() && Layout.isTotalLabel(lot) || Layout.isTotalLabel(paddle);
        if (hasHeader && (isTotal || paddle.isEmpty() && Prices.isEmpty(amount) && !mayBeBid(alone(lot)))) {
            findings.skip(row);
            return;
        }
        if (lot.isEmpty()
                || paddle.isEmpty()
                || Prices.isEmpty(amount)
                || !hasHeader && row.filled() > COLUMNS.size()) {
            throw new IllegalArgumentException(TypedLines.REMEDY);
        }
        if (GuestRows.paddle(paddle) == 0) {
            throw new IllegalArgumentException(
                    "'" + paddle + "' is not a paddle; use a number from 1 to " + SaleWord.PADDLE_MAX);
        }
        long cents = amounts.applyAsLong(amount);
        Changes.requireCurrency(new TypedAmount(cents, TypedCells.currency(amount.text())), currency);
        Row.Cell stated = columns.in(row, Meaning.CURRENCY);
        if (!Prices.isEmpty(stated) || Currencies.isRecognised(stated.text())) {
            Changes.requireCurrency(new TypedAmount(cents, stated.text()), currency);
        }
        bids.add(new Bid(row.number(), lot, GuestRows.paddle(paddle), cents));
    }

    private static Row alone(String text) {
        return new Row(0, List.of(Row.Cell.of(text, null)));
    }
}
