package org.gavel.node.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.List;
import java.util.function.Function;
import org.gavel.node.clerk.ClerkInput;
import org.gavel.node.cli.options.PremiumConverter;
import org.gavel.node.cli.options.RangeConverter;
import org.gavel.node.cli.options.WebConverter;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.web.ShortCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks that Arabic, Persian, Devanagari and full-width digits are read as ASCII digits are. */
class OtherDigitsTest {
    private static final LotInfo LOT = aLotInfo("12", LotTexts.of("Rug", null))
            .priceCents(500)
            .minimumCents(500)
            .build();
    private static final SaleInfo SALE =
            aSale("fair-1", "Fair").seq(1).front("12").lots(List.of(LOT)).build();

    private static void assertReadAlike(String ascii, Function<String, Object> reader) {
        for (char zero : "٠۰०０".toCharArray()) {
            StringBuilder typed = new StringBuilder();
            ascii.chars().forEach(c -> typed.appendCodePoint(Character.isDigit(c) ? zero + c - '0' : c));
            assertThat(reader.apply(typed.toString())).as("%s", typed).isEqualTo(reader.apply(ascii));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "501",
                "501 130",
                "#12 501 max 200",
                "bid 12 501 130",
                "name 501 Ida",
                "undo 12",
                "extend 12 10m",
                "remove-bids 501"
            })
    void shouldReadAClerksLine(String line) {
        assertReadAlike(line, typed -> ClerkInput.read(typed, SALE));
    }

    @Test
    void shouldLeaveTheDigitsOfANameAlone() {
        assertThat(ClerkInput.read("name ٥ Class ٣", SALE).command()).isEqualTo(SaleWord.paddle(5, "Class ٣"));
    }

    @Test
    void shouldReadCodesAndOptions() {
        assertReadAlike("K7PQ-2M90", typed -> ShortCode.parse(typed).orElseThrow());
        assertReadAlike("12345-ABCDE", typed -> JoinCode.accepts("12345ABCDE", typed));
        assertReadAlike("12.5%", new PremiumConverter()::convert);
        assertReadAlike("1..20", new RangeConverter()::convert);
        assertReadAlike("8080", new WebConverter()::convert);
        assertReadAlike("501", typed -> new CommandLine(CommandLine.Model.CommandSpec.create()
                        .addOption(CommandLine.Model.OptionSpec.builder("--paddle")
                                .type(int.class)
                                .build()))
                .parseArgs("--paddle", typed)
                .matchedOptionValue("--paddle", 0));
    }
}
