package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import javafx.scene.text.Text;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.sale.lists.EncodingChoice;
import org.gavel.desktop.screens.sale.lists.SaleForm;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.SaleInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prepares a sale from a list, in the window and on a simulated cluster. */
@Tag("ci")
class SaleFormTest {
    @Tag("release")
    @Test
    void shouldShowEveryAmountOfThePreviewWhole(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(folder.resolve("fair.csv"), "Item,Start,Value\nQuilt,1250.50 CHF,12500 CHF\n");
        try (Studio studio = new Studio(1_200, 780)) {
            fillIn(studio, list);
            studio.type("sale-form-currency", "CHF");
            studio.press("import-show-result");
            TestWindow.await("the preview", () -> drawnInPreview(studio).contains("Quilt"));

            assertThat(TestWindow.call(() -> drawnInPreview(studio)))
                    .anyMatch(text -> text.contains("250.50") && text.contains("CHF"))
                    .anyMatch(text -> text.contains("12,500.00") && text.contains("CHF"));
        }
    }

    @Tag("release")
    @Test
    void shouldLetTheUserChooseTheEncodingOfAList(@TempDir Path folder) throws IOException {
        Charset turkish = Charset.forName("windows-1254");
        Path list =
                Files.writeString(folder.resolve("fair.csv"), "Item;Start\nBakır tepsi;40\nGümüş kolye;90\n", turkish);
        try (Studio studio = new Studio(1_200, 780)) {
            fillIn(studio, list);
            assertThat(studio.text("import-details")).contains("Bakýr");
            TestWindow.run(() -> ((EncodingChoice) studio.app().scene().lookup("#import-encoding")).select(turkish));

            studio.awaitText("#import-details", "Bakır");
        }
    }

    @Test
    void shouldAskBeforeItUsesADoubtfulList(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(
                folder.resolve("fair.csv"), "Lot,Title,Value\n1,Ayşe's rug,500\n", Charset.forName("windows-1254"));
        try (Studio studio = new Studio(1_200, 780)) {
            fillIn(studio, list);

            studio.press(Ids.Sale.FORM_OPEN);

            studio.awaitText("#" + DoubtDialog.ID + " .label", "Lot 1 has no start price");
            studio.awaitText("#" + DoubtDialog.ID + " .label", "Ayþe");
            assertThat(studio.answer(studio.app().house().list()).auctions()).isEmpty();

            studio.press(Ids.yes(DoubtDialog.ID));
            studio.passUntil("the clerk's screen", () -> studio.shows(Ids.Sale.CLERK_LINE));
        }
    }

    private static void fillIn(Studio studio, Path list) {
        studio.open(ScreenId.AUCTIONS);
        TestWindow.run(() -> studio.app().newAuction());
        studio.press(Ids.Sale.NEW);
        TestWindow.run(() -> ((SaleForm) studio.app().scene().lookup("#" + Ids.Sale.FORM)).read(list));
        studio.type(Ids.Sale.FORM_TITLE, "Fair");
        TestWindow.await(
                "the list is read",
                () -> !studio.app().scene().lookup("#" + Ids.Sale.FORM_OPEN).isDisabled());
    }

    private static List<String> drawnInPreview(Studio studio) {
        studio.app().scene().getRoot().layout();
        return studio.app().scene().getRoot().lookupAll("#" + Ids.Sale.FORM_LOTS + " .text").stream()
                .map(text -> ((Text) text).getText())
                .toList();
    }

    @Test
    void shouldPrepareASilentSaleWithTicketsAndAClosingTime(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(
                folder.resolve("fair.csv"),
                "Lot,Item,Start,Fixed price,Qty,Value\n1,Quilt,40,,,90\n2,Dinner ticket,,10,4,\n3,Appeal,,50,,\n");
        LocalDate day = VirtualTime.clock().today().plusDays(2);
        try (Studio studio = new Studio(1_200, 780)) {
            fillIn(studio, list);
            studio.press(Ids.Sale.way("silent"));
            studio.type("sale-form-closes", day + " 21:30");
            studio.press(Ids.Sale.FORM_OPEN);
            studio.passUntil("the clerk's screen", () -> studio.shows(Ids.Sale.CLERK_LINE));

            SaleInfo sale = studio.answer(studio.app().house().sale("fair-1"));
            assertThat(sale.plannedCloseMs())
                    .isEqualTo(day.atTime(21, 30)
                            .atZone(ZoneId.systemDefault())
                            .toInstant()
                            .toEpochMilli());
            assertThat(sale.lot("2").fixedPrice().left()).isEqualTo(4);
        }
    }
}
