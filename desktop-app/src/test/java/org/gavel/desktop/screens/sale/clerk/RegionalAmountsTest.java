package org.gavel.desktop.screens.sale.clerk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.lists.TypedCells;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Types amounts into the clerk's line and the lot editor of events in several regions. */
class RegionalAmountsTest {
    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);

    RegionalAmountsTest() {
        sale.update(
                List.of(),
                SampleSale.waiting("timed", 20, SampleSale.ME).open(3).info(),
                0);
    }

    @AfterEach
    void returnToEnglish() {
        MoneyFormat.use(Locale.ENGLISH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de-DE", "de-AT", "de-CH", "fr-CA", "es-MX", "it", "nl", "tr"})
    void shouldReadBackWhatIsShown(String language) {
        MoneyFormat.use(Locale.forLanguageTag(language));
        for (String currency : List.of("", "€", "CHF", "¥")) {
            String shown = new MoneyFormat(currency).format(1_250_00);

            assertThat(ClerkLine.read("17 " + shown, sale, 100).command()).isEqualTo(SaleWord.bid("3", 1_250_00, 17));
            assertThat(ClerkLine.read("17 max " + shown, sale, 100).command())
                    .isEqualTo(SaleWord.maximum("3", 1_250_00, 17));
            assertThat(TypedCells.cents(shown, currency, MoneyFormat.notation()))
                    .isEqualTo(1_250_00);
        }
    }

    @Test
    void shouldRefuseEnglishThousandsAtAGermanEvent() {
        MoneyFormat.use(Locale.GERMANY);

        assertThatThrownBy(() -> ClerkLine.read("17 1,250", sale, 100)).hasMessageContaining("type 1250 or 1,25");
        assertThatThrownBy(() -> TypedCells.cents("1,250", "€", MoneyFormat.notation()))
                .hasMessageContaining("can mean");
    }
}
