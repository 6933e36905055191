package org.gavel.desktop.screens.sale.clerk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistypes the lines that name nobody, and requires that none of them gives a guest a name. */
class MistypedLinesTest {
    private static final String KEYS = "abcdefghijklmnopqrstuvwxyz0123456789 #.,-/";
    private static final List<String> LINES = List.of(
            "47",
            "47 5",
            "47 130",
            "47 12.50",
            "47 max 200",
            "47 maximum 80",
            "47 buy",
            "47 buy now",
            "5 8 13 buy",
            "8 undo",
            "#3 47",
            "#3 47 130",
            "#3 47 max 200",
            "#2 5 8 buy",
            "#2 5 undo",
            "#12 undo",
            "#12 withdraw",
            "#12 extend 10m",
            "#12 undo because misheard",
            "bid 12 47 130",
            "max 12 47 200",
            "buy 12 47",
            "next 12",
            "close 12",
            "sold");

    @ParameterizedTest
    @ValueSource(strings = {"live", "timed", "silent"})
    @Tag("ci")
    void shouldRenameNobody(String way) {
        SaleInfo sale = SampleSale.waiting(way, 20, SampleSale.ME).open(3).info();
        Random random = new Random(1);
        int understood = 0;
        for (int i = 0; i < 10_000; i++) {
            String typed = mistyped(LINES.get(random.nextInt(LINES.size())), random);
            try {
                assertThat(ClerkInput.read(typed, sale).command().action())
                        .as(typed)
                        .isNotEqualTo(SaleAction.PADDLE);
                understood++;
            } catch (IllegalArgumentException refusal) {
                assertThat(refusal).as(typed).isNotInstanceOf(NumberFormatException.class);
            }
        }
        assertThat(understood).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5 Undo", "5 UNDO", "5 Refund", "5 Maxx 80"})
    void shouldRefuseACommandWithCapitalLetters(String typed) {
        SaleInfo sale = SampleSale.waiting("silent", 20, SampleSale.ME).open(3).info();
        assertThatThrownBy(() -> ClerkInput.read(typed, sale)).hasMessageContaining("name " + typed);
    }

    /** Drops, adds or replaces one key, or swaps two. */
    private static String mistyped(String line, Random random) {
        StringBuilder text = new StringBuilder(line);
        int at = random.nextInt(line.length());
        char key = KEYS.charAt(random.nextInt(KEYS.length()));
        return switch (random.nextInt(4)) {
            case 0 -> text.deleteCharAt(at).toString();
            case 1 -> text.insert(at + random.nextInt(2), key).toString();
            case 2 -> text.replace(at, at + 1, String.valueOf(key)).toString();
            default ->
                text.deleteCharAt(at)
                        .insert(Math.max(0, at - 1), line.charAt(at))
                        .toString();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"Guy", "May", "Max", "max mustermann", "anna", "Jo", "Table 5", "李", "Van Buy"})
    void shouldStillTakeAName(String name) {
        SaleInfo sale = SampleSale.waiting("live", 20, SampleSale.ME).open(3).info();
        assertThat(ClerkInput.read("47 " + name, sale).command()).isEqualTo(SaleWord.paddle(47, name));
    }
}
