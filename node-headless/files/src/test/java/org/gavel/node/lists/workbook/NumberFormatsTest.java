package org.gavel.node.lists.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.gavel.node.lists.table.Row.Cell;
import org.gavel.node.lists.table.Row.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows numbers by the format codes that spreadsheets write. */
class NumberFormatsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            1 | 000                             | 001               | NUMBER
            1234 | 000                             | 1234              | NUMBER
            7 | "A-"00                          | A-07              | NUMBER
            12345 | 00-000                          | 12-345            | NUMBER
            12 | @                               | 12                | NUMBER
            0.30000000000000004 | General                         | 0.3               | NUMBER
            100 | General" days"                  | 100 days          | NUMBER
            0.1 | 0%                              | 10%               | PERCENT
            0.125 | 0.00%                           | 12.50%            | PERCENT
            10 | 0"%"                            | 10%               | NUMBER
            1250 | #,##0.00\\ [$EUR-407]           | 1,250.00 EUR      | NUMBER
            1234567.5 | [$$-409]#,##0.0#                | $1,234,567.5      | NUMBER
            0.5 | #.00                            | .50               | NUMBER
            -5 | 0.00                            | -5.00             | NUMBER
            -5 | 0.00_);[Red]\\(0.00\\)          | (5.00)            | NUMBER
            0 | _($* 0_);_($* (0);_($* "-"??_)  | $-                | NUMBER
            12000 | 0,"k"                           | 12k               | NUMBER
            50 | [>=1000]0,"k";0.0               | 50.0              | NUMBER
            50 | ;;;                             | 50                | NUMBER
            1.5 | 0.00E+00                        | 1.5               | NUMBER
            46154 | dd. mmm                         | 12. May           | DATE
            46154 | [$-F800]dddd\\,\\ mmmm\\ d      | Tuesday, May 12   | DATE
            46154.75 | m/d/yy h:mm AM/PM               | 5/12/26 6:00 PM   | DATE
            1 | yyyy-mm-dd;@                    | 1900-01-01        | DATE
            1.5 | [h]:mm:ss                       | 36:00:00          | DATE
            """)
    void shouldShowANumberAsTheSpreadsheetDoes(BigDecimal value, String code, String text, Kind kind) {
        Cell cell = NumberFormats.show(value, code, false, false);

        assertThat(cell.text()).isEqualTo(text);
        assertThat(cell.kind()).isEqualTo(kind);
    }

    @Test
    void shouldRoundResultsAsShownAndKeepTypedPrices() {
        assertThat(number("19.996", "$0.00", true)).isEqualByComparingTo("20");
        assertThat(number("12.5", "0", true)).isEqualByComparingTo("13");
        assertThat(number("33.333333", "0.00", false)).isEqualByComparingTo("33.33");
        assertThat(number("33.333333", "General", true)).isEqualByComparingTo("33.333333");
        assertThat(number("12.5", "0", false)).isEqualByComparingTo("12.5");
    }

    private static BigDecimal number(String value, String code, boolean calculated) {
        return NumberFormats.show(new BigDecimal(value), code, calculated, false)
                .number();
    }
}
