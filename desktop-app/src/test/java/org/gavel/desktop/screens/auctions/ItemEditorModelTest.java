package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.screens.auctions.ItemEditorModel.Field;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NewItem;
import org.junit.jupiter.api.Test;

class ItemEditorModelTest {
    private final FakeHouse house = new FakeHouse();
    private final ItemEditorModel model = ItemEditorModel.ofNewItem();

    @Test
    void shouldKeepTheCurrencyOfTheStartPrice() {
        model.type(Field.TITLE, "Mug");
        model.type(Field.START_PRICE, "€5");

        model.save(house);

        assertThat(model.hint(Field.START_PRICE)).isEqualTo("Bids start at €5");
        assertThat(house.additions.get(0).item().currency()).isEqualTo("€");
    }

    @Test
    void shouldRefuseAPriceInAnotherCurrencyThanTheStartPrice() {
        model.type(Field.TITLE, "Mug");
        model.type(Field.START_PRICE, "€5");
        model.type(Field.RESERVE, "$8");

        assertThat(model.validate()).contains(Field.RESERVE);
        assertThat(model.error(Field.RESERVE)).contains("is not in €");
    }

    @Test
    void shouldLetAnEditChangeTheCurrency() {
        ItemEditorModel edited = ItemEditorModel.of(new ItemInfo("mug", "Mug", null, 500, 100, null, null, "€", false));
        edited.type(Field.START_PRICE, "$5");
        edited.type(Field.INCREMENT, "$1");

        assertThat(edited.validate()).isEmpty();
        assertThat(edited.hint(Field.START_PRICE)).isEqualTo("Bids start at $5");
    }

    @Test
    void shouldReadAmountsAsPeopleTypeThem() {
        model.type(Field.TITLE, " Oak table ");
        model.type(Field.START_PRICE, "12,50");
        model.type(Field.RESERVE, "1,250");

        assertThat(model.validate()).isEmpty();
        model.save(house);

        assertThat(house.additions.get(0).item())
                .isEqualTo(new NewItem(null, "Oak table", null, 1_250, 100, 125_000L, null, null));
    }

    @Test
    void shouldAskForMissingFieldsOnlyAfterAnAttemptToSave() {
        assertThat(model.error(Field.TITLE)).isEmpty();

        assertThat(model.validate()).contains(Field.TITLE);

        assertThat(model.error(Field.TITLE)).isEqualTo("Enter a title.");
        assertThat(model.error(Field.START_PRICE)).isEqualTo("Enter a start price.");
    }

    @Test
    void shouldNameTheMistakeInEachField() {
        model.type(Field.TITLE, "x".repeat(121));
        model.type(Field.START_PRICE, "20");
        model.type(Field.INCREMENT, "0");
        model.type(Field.RESERVE, "19");

        assertThat(model.error(Field.TITLE)).contains("at most 120");
        assertThat(model.error(Field.INCREMENT)).contains("at least 0.01");
        assertThat(model.error(Field.RESERVE)).contains("at least the start price");
    }

    @Test
    void shouldCheckSetAndRemoveABuyNowPrice() {
        ItemEditorModel editor =
                ItemEditorModel.of(new ItemInfo("vase", "Vase", null, 1_000, 100, 5_000L, 9_000L, null, true));
        editor.type(Field.BUY_NOW, "49");
        assertThat(editor.error(Field.BUY_NOW)).contains("at least the reserve");

        editor.type(Field.BUY_NOW, "50");
        editor.save(house);
        assertThat(house.edits.get("vase").buyNowCents()).isEqualTo(5_000);

        editor.type(Field.BUY_NOW, "");
        editor.save(house);
        assertThat(house.edits.get("vase").removeBuyNow()).isTrue();
    }

    @Test
    void shouldSendOnlyTheFieldsThatWereChanged() {
        ItemEditorModel editor =
                ItemEditorModel.of(new ItemInfo("vase", "Vase", "blue", 125_000, 1_000, 200_000L, null, null, true));
        editor.type(Field.DESCRIPTION, "");
        editor.type(Field.INCREMENT, "5");
        editor.type(Field.RESERVE, "");

        assertThat(editor.save(house))
                .isCompletedWithValue(new ItemInfo("vase", "Vase", null, 125_000, 500, null, null, null, false));
        assertThat(house.edits)
                .containsEntry("vase", new ItemEdit(null, "", null, 500L, null, true, null, false, null));
    }
}
