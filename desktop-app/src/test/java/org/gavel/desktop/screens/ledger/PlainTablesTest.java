package org.gavel.desktop.screens.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Parent;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Overlay;
import org.junit.jupiter.api.Test;

class PlainTablesTest {
    private static final String SENTENCE =
            "corrected lot 4 “Weekend cottage” (hammer price 180.00 EUR): sold to Anna Berger (4) for 190.00 EUR";

    @Test
    void shouldShowAllOfALongTextInAWrappingColumn() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> {
                TableView<String> table = new TableView<>();
                PlainTables.column(table, "No.", 300, text -> "1");
                PlainTables.column(table, "What", 300, text -> text);
                table.getItems().add(SENTENCE);
                window.window().overlays().show(new Overlay("table", "History", table, 40));
                Parent root = window.window().scene().getRoot();
                root.applyCss();
                root.layout();
                root.layout();

                assertThat(table.lookupAll(".table-cell .text"))
                        .extracting(text -> ((Text) text).getText())
                        .contains(SENTENCE);
            });
        }
    }
}
