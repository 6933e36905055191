package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.screens.ledger.EventSettingsDialog;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.client.EventSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxRobot;

/** Chooses an event's region with the keyboard. */
@Tag("release")
class RegionChoiceTest {
    private static final String REGION = EventSettingsDialog.ID + "-region";

    private final FxRobot robot = new FxRobot();
    private final Studio studio = new Studio(1_000, 700);

    @BeforeEach
    void focusTheRegion() {
        TestWindow.run(() -> EventSettingsDialog.show(studio.app(), EventSettingsDialog.Focus.TITLE));
        studio.type(EventSettingsDialog.ID + "-title", "Fair");
        TestWindow.run(() -> region().requestFocus());
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private ComboBox<?> region() {
        return (ComboBox<?>) studio.app().scene().lookup("#" + REGION);
    }

    private String country() {
        return TestWindow.call(() -> ((Locale) region().getValue()).getCountry());
    }

    private String focus() {
        return TestWindow.call(() -> studio.app().scene().getFocusOwner().getId());
    }

    private void search(String text) {
        robot.push(KeyCode.SPACE);
        TestWindow.await("the list", () -> region().isShowing());
        robot.write(text, 0);
    }

    @Test
    void shouldChooseTheFirstMatchWithEnterAndSaveItWithTheNext() {
        search("irel");
        robot.push(KeyCode.ENTER);

        assertThat(focus()).isEqualTo(REGION);
        assertThat(country()).isEqualTo("IE");

        robot.push(KeyCode.ENTER);
        studio.pass(3_000);
        assertThat(studio.answer(EventSettings.read(studio.app().house())).locale())
                .isEqualTo(Locale.forLanguageTag("en-IE"));
    }

    @Test
    void shouldMoveOnToTheNextFieldWithTab() {
        search("irel");
        robot.push(KeyCode.TAB);

        assertThat(country()).isEqualTo("IE");
        assertThat(focus()).isEqualTo(EventSettingsDialog.ID + "-winners");
    }

    @Test
    void shouldOfferTheRegionsOfAnotherLanguage() {
        search("austri");
        robot.push(KeyCode.DOWN).push(KeyCode.ENTER);
        TestWindow.run(() -> {
            ChoiceBox<?> language =
                    (ChoiceBox<?>) studio.app().scene().lookup("#" + EventSettingsDialog.ID + "-language");
            language.getSelectionModel().select(language.getItems().indexOf("de"));
        });

        assertThat(TestWindow.call(() -> studio.texts("#" + REGION))).anyMatch(text -> text.startsWith("Austria"));

        search("switz");
        robot.push(KeyCode.ENTER);
        assertThat(TestWindow.call(() -> region().getValue().toString())).isEqualTo("de_CH");
    }

    @ParameterizedTest
    @CsvSource({"irel, ESCAPE", "nowhere, ENTER", "nowhere, TAB"})
    void shouldKeepTheRegionAndTheDialogIfNothingIsChosen(String text, KeyCode key) {
        search("canad");
        robot.push(KeyCode.ENTER);

        search(text);
        robot.push(key);

        assertThat(country()).isEqualTo("CA");
    }
}
