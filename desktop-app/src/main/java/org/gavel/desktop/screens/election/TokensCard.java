package org.gavel.desktop.screens.election;

import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card that lists each candidate's token, above the rule by which tokens are compared. */
final class TokensCard {
    private static final PseudoClass DISCARDED = PseudoClass.getPseudoClass("discarded");

    private final Region root = Fxml.load(this, "tokens-card.fxml");
    private TokensModel shown;

    @FXML
    private VBox rows;

    @FXML
    private Label note;

    @FXML
    private Label rule;

    @FXML
    private HBox footer;

    @FXML
    private Button lessons;

    TokensCard() {
        Visibility.show(false, footer);
    }

    /** Adds a link to the lessons. */
    void offerLessons(Runnable open) {
        lessons.setGraphic(new FontIcon(Feather.BOOK_OPEN));
        lessons.setOnAction(event -> open.run());
        Visibility.show(true, footer);
    }

    Region root() {
        return root;
    }

    void show(TokensModel tokens) {
        if (!tokens.equals(shown)) {
            shown = tokens;
            rows.getChildren()
                    .setAll(tokens.rows().stream().map(TokensCard::row).toList());
            note.setText(tokens.note());
            Visibility.show(!tokens.note().isEmpty(), note);
            rule.setText(tokens.rule());
        }
    }

    private static HBox row(TokensModel.Row token) {
        Label place = Labels.of(token.place(), "caption");
        place.setWrapText(true);
        place.setMinHeight(Region.USE_PREF_SIZE);
        VBox words = new VBox(Labels.of(token.from(), "small"), place);
        HBox.setHgrow(words, Priority.ALWAYS);
        Label id = Labels.of(token.id(), "token-pill", "strong", "small");
        id.setMinWidth(Region.USE_PREF_SIZE);
        HBox row = new HBox(id, words);
        if (token.fate() != Flight.Fate.PASSED) {
            row.getChildren().add(new FontIcon(token.fate() == Flight.Fate.DISCARDED ? Feather.SLASH : Feather.CHECK));
        }
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add("token-row");
        row.pseudoClassStateChanged(DISCARDED, token.fate() == Flight.Fate.DISCARDED);
        return row;
    }
}
