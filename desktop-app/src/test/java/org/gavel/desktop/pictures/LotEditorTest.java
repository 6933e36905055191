package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.Map;
import javafx.scene.control.TextInputControl;
import org.gavel.desktop.testing.CssWarnings;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.lists.merge.LotEdit;
import org.gavel.node.lists.merge.LotPart;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prepares a sale without a list, in the window and on a simulated cluster. */
@Tag("release")
class LotEditorTest {
    private static final String SALE = "fair-1";
    private static final String EDITOR = Ids.Sale.LOT_EDITOR;

    private Studio studio;

    @Test
    void shouldAddChangeAndRemoveLots() {
        try (CssWarnings warnings = new CssWarnings();
                Studio opened = new Studio(1_366, 768)) {
            studio = opened;
            studio.dismissBidders();
            startWithoutAList();
            addTwoLotsAfterAMistake();
            changeALotThatSomebodyElseHasChanged();
            giveTheLotACategory();
            removeTheSelectedLot();
            renameALotThatHasABid();
            makeTheHighBidderTheSeller();
            addALotUnderAnotherSpelling();
            assertThat(warnings.all()).isEmpty();
        }
    }

    private void startWithoutAList() {
        studio.open(ScreenId.AUCTIONS);
        TestWindow.run(() -> studio.app().newAuction());
        studio.press(Ids.Sale.NEW);
        studio.type(Ids.Sale.FORM_TITLE, "Fair");
        studio.press(Ids.Sale.FORM_OPEN);
        studio.awaitText("#" + Ids.Sale.PAGE, "No lots yet");
    }

    private void addTwoLotsAfterAMistake() {
        studio.press(Ids.Sale.LOT_ADD);
        type("title", "Quilt");
        type("start-price", "12,50");
        type("reserve", "1.250");
        studio.press(EDITOR + "-another");
        awaitMessage("Reserve: ");
        assertThat(typed("title")).isEqualTo("Quilt");

        type("reserve", "1 250");
        studio.press(EDITOR + "-another");
        studio.passUntil(
                "the next lot",
                () -> studio.shows(EDITOR) && field("number").getText().equals("2"));
        type("title", "Vase");
        type("reserve", "30");
        studio.press(Ids.yes(EDITOR));
        awaitClosed();

        assertThat(sale().secrets().listed())
                .containsExactly(lot("1", "Quilt", 12_50, 1_250_00), lot("2", "Vase", 0, 30_00));
    }

    private void changeALotThatSomebodyElseHasChanged() {
        studio.press(Ids.Sale.LOT_EDIT);
        type("title", "Tall vase");
        assertThat(typed("reserve")).isEqualTo("30.00");
        SaleInfo before = sale();
        Map<LotPart, String> other = Map.of(LotPart.TITLE, "Blue vase", LotPart.RESERVE, "40");
        studio.answer(new LotEdit("2", before.listed("2"), other, "", AmountNotation.TERMINAL)
                .send(studio.app().house(), before));

        studio.press(Ids.yes(EDITOR));
        awaitMessage("Somebody else has changed the title to 'Blue vase'");
        studio.press(Ids.yes(EDITOR));
        awaitClosed();

        assertThat(sale().listed("2")).isEqualTo(lot("2", "Tall vase", 0, 40_00));
    }

    private void giveTheLotACategory() {
        studio.press(Ids.Sale.LOT_EDIT);
        type("category", "Home");
        studio.press(Ids.yes(EDITOR));
        awaitClosed();

        studio.awaitText("#" + Ids.Sale.PAGE, "Category: Home");
    }

    private void removeTheSelectedLot() {
        studio.press(Ids.Sale.LOT_EDIT);
        studio.press(EDITOR + "-remove");
        studio.press(Ids.yes(EDITOR + "-removal"));
        awaitClosed();
        studio.awaitText("#" + Ids.Sale.LOT_TITLE, "Quilt");

        assertThat(sale().lots()).hasSize(1);
    }

    private void renameALotThatHasABid() {
        studio.press(Ids.Sale.LOT_EDIT);
        type("title", "Blanket");
        type("reserve", "");
        studio.answer(studio.app().house().say(SALE, SaleWord.begin()));
        studio.answer(studio.app().house().say(SALE, SaleWord.bid("1", 20_00, 17)));

        studio.press(Ids.yes(EDITOR));
        studio.press(Ids.yes(EDITOR + "-risk"));
        awaitMessage("Lot 1 has a bid, so its prices cannot change");
        type("reserve", "1250");
        studio.press(Ids.yes(EDITOR));
        studio.press(Ids.yes(EDITOR + "-risk"));
        awaitClosed();

        assertThat(sale().listed("1")).isEqualTo(lot("1", "Blanket", 12_50, 1_250_00));
    }

    private void makeTheHighBidderTheSeller() {
        studio.answer(studio.app().house().say(SALE, SaleWord.bid("1", 9_000_00, 17)));
        studio.press(Ids.Sale.LOT_EDIT);
        type("seller", "17");
        studio.press(Ids.yes(EDITOR));
        studio.awaitText("#" + EDITOR + "-risk", "is its high bidder");
        studio.press(Ids.yes(EDITOR + "-risk"));
        awaitClosed();
    }

    private void addALotUnderAnotherSpelling() {
        studio.press(Ids.Sale.LOT_ADD);
        type("number", "001");
        type("title", "Rug");
        studio.press(Ids.yes(EDITOR));
        awaitMessage("Lot 1 is already 'Blanket'");
    }

    private static SaleLot lot(String number, String title, long startCents, long reserveCents) {
        return aLot(number, title).start(startCents).reserve(reserveCents).build();
    }

    private SaleInfo sale() {
        return studio.answer(studio.app().house().sale(SALE));
    }

    private void type(String name, String text) {
        studio.type(EDITOR + "-" + name, text);
    }

    private TextInputControl field(String name) {
        return (TextInputControl) studio.app().scene().lookup("#" + EDITOR + "-" + name);
    }

    private String typed(String name) {
        return TestWindow.call(() -> field(name).getText());
    }

    private void awaitMessage(String part) {
        studio.awaitText("#" + EDITOR + "-message", part);
    }

    private void awaitClosed() {
        studio.passUntil("the dialog closes", () -> !studio.shows(EDITOR));
    }
}
