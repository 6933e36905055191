package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.money.Currencies;

/** Finds the one currency that a list names in its amounts, in their headers or in a column of its own. */
final class ListCurrency {
    /** Matches a symbol with any country before it, or a word, which may be a part of one such as 'PriceUSD'. */
    private static final Pattern HEADER_WORD =
            Pattern.compile("(?<!\\p{L})\\p{Lu}{1,3}\\p{Sc}|\\p{Sc}|\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?[\\p{L}&&\\P{Lu}]+");

    /** These are signs of currencies, but in a header they are words even in capitals, as in "KOOP NU". */
    private static final Pattern ORDINARY_WORD = Pattern.compile("(?i)nu|da|um|den|din|ar");

    private final Columns columns;
    private final Findings findings;
    private String currency = "";

    ListCurrency(Columns columns, Findings findings) {
        this.columns = columns;
        this.findings = findings;
        Row header = new Row(columns.header().lastRow(), List.of());
        for (Meaning meaning : columns.kind().meanings()) {
            if (columns.has(meaning) && (meaning.isAmount() || meaning == Meaning.VALUE)) {
                String name = columns.name(meaning);
                namedInHeader(name).forEach(named -> add(header, meaning, name, named));
            }
        }
    }

    /** Outside brackets, a word counts only if it can mean nothing but a currency. */
    private static List<String> namedInHeader(String header) {
        List<String> named = new ArrayList<>();
        for (String word :
                HEADER_WORD.matcher(header).results().map(MatchResult::group).toList()) {
            boolean bracketed = header.contains("(" + word + ")") || header.contains("[" + word + "]");
            if (bracketed && Currencies.isRecognised(word)
                    || !ORDINARY_WORD.matcher(word).matches() && Currencies.isUnmistakable(word)
                    || word.matches(".+\\p{Sc}")) {
                named.add(word);
            }
        }
        return named;
    }

    /** Takes note of a cell that was read as an amount, and reports it if it is in a second currency. */
    void add(Row row, Meaning meaning) {
        String text = columns.in(row, meaning).text();
        add(row, meaning, text, namedIn(text));
    }

    /** Takes note of what a lot has in the column of currencies. */
    void addStated(Row row) {
        Row.Cell cell = columns.in(row, Meaning.CURRENCY);
        if (Prices.isEmpty(cell) && !Currencies.isRecognised(cell.text())) {
            return;
        }
        if (SaleTerms.isCurrency(cell.text())) {
            add(row, Meaning.CURRENCY, cell.text(), cell.text());
        } else {
            findings.mistake(
                    row,
                    Meaning.CURRENCY,
                    "'" + cell.text() + "' is not a currency; write a sign or a code, such as EUR");
        }
    }

    private void add(Row row, Meaning meaning, String text, String named) {
        if (currency.isEmpty() || named.isEmpty() || Currencies.mayBeSame(named, currency)) {
            currency = Currencies.common(List.of(currency, named));
        } else {
            findings.mistake(
                    row,
                    meaning,
                    "'" + text + "' is not in " + currency + " like the amounts before it; a sale has one currency");
        }
    }

    /** Returns whether the headers or these amounts name a currency in which 12,500 may be twelve and a half. */
    boolean mayHaveThousandths(List<String> amounts) {
        return Currencies.mayHaveThousandths(currency)
                || findings.rows().stream()
                        .anyMatch(row -> Currencies.mayHaveThousandths(
                                columns.in(row, Meaning.CURRENCY).text()))
                || amounts.stream()
                        .distinct()
                        .map(ListCurrency::namedIn)
                        .distinct()
                        .anyMatch(Currencies::mayHaveThousandths);
    }

    private static String namedIn(String amount) {
        try {
            return TypedCells.currency(amount);
        } catch (IllegalArgumentException e) {
            return ""; // The two currencies of this amount are reported when its cell is read.
        }
    }

    /** Returns the most exact name of the currency, or an empty string if the list names none. */
    String name() {
        return currency;
    }
}
