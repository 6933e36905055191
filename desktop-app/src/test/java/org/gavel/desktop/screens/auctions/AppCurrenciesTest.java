package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.auctions.ItemEditorModel.Field;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.BidStanding.Options;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.protocol.client.ItemInfo;
import org.junit.jupiter.api.Test;

/**
 * Types amounts in random currencies into the app's models. A model must take an amount if and only if it is in the
 * right currency. {@code RandomCurrenciesTest} does the same for the commands, the shell and the web API.
 */
class AppCurrenciesTest {
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", 500);

    /** Each list spells one currency. Its first two entries can name an auction's currency. */
    private static final List<List<String>> CURRENCIES = List.of(
            List.of("EUR", "€", "euros"),
            List.of("USD", "$", "US$", "dollars"),
            List.of("GBP", "£", "pounds"),
            List.of("TRY", "₺", "TL", "lira"),
            List.of("PLN", "zł"),
            List.of("VND", "₫"));

    @Test
    void shouldTakeAnAmountOnlyInTheRightCurrency() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Random random = new Random(seed * 1_000_003);
            List<String> own = anyOf(CURRENCIES, random);
            List<String> typed = random.nextBoolean() ? own : anyOf(CURRENCIES, random);
            String currency = own.get(random.nextInt(2));
            String spelling = anyOf(typed, random);
            String amount = random.nextBoolean() ? "30 " + spelling : spelling + "30";

            assertThat(Map.of(
                            "start", startTakes(currency, amount),
                            "item", itemEditorTakes(currency, amount),
                            "bid", bidFormTakes(currency, amount),
                            "desk", deskTakes(currency, amount)))
                    .as("seed %d: %s where prices are in %s", seed, amount, currency)
                    .doesNotContainValue(!typed.equals(own));
        }
    }

    @Test
    void shouldShowASampleItemWithoutACurrencyInALab() {
        StartModel form = new StartModel(new ManualClock());

        form.item(new ItemInfo("lamp", "Banker's lamp", null, 40_00, 5_00, null, null, null, false));

        assertThat(form.startPriceUnderstood()).isEqualTo("40.00 (from the catalogue)");
    }

    private static ItemInfo mug(String currency) {
        return new ItemInfo("mug", "Mug", null, 5_00, 1_00, null, null, currency, false);
    }

    private static boolean startTakes(String currency, String amount) {
        StartModel form = new StartModel(new ManualClock());
        form.item(mug(currency));
        form.startPrice(amount);
        return form.isComplete() && form.request().startPriceCents() == 30_00;
    }

    private static boolean itemEditorTakes(String currency, String amount) {
        ItemEditorModel editor = ItemEditorModel.of(mug(currency));
        editor.type(Field.RESERVE, amount);
        return editor.validate().isEmpty();
    }

    private static boolean bidFormTakes(String currency, String amount) {
        BidFormModel form = new BidFormModel();
        Options options = new Options(true, null, null, false, 0, 0);
        form.market(
                new BidStanding(
                        20_00,
                        21_00,
                        1_00,
                        false,
                        false,
                        "",
                        BidStanding.Delay.NONE,
                        new MoneyFormat(currency),
                        options,
                        0),
                0);
        form.type(amount);
        return form.submit().isPresent();
    }

    /** The dialogs for charges, payments and corrections read their amounts this way. */
    private static boolean deskTakes(String currency, String amount) {
        try {
            return new MoneyFormat(currency).parse(amount) == 30_00;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    private static <T> T anyOf(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
