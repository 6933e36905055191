package org.gavel.desktop.screens.bidform;

import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.preferences.PreferencesModel;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;

/** Lets the seller of an item continue as another bidder. It takes the place of the amount in the bid form. */
final class OtherBidderForm extends VBox {
    private static final String HINT = "Another name is a separate bidder. You can switch back in Preferences.";

    private final TextField name = new TextField();

    OtherBidderForm(Consumer<String> onName) {
        super(8);
        name.setId(Ids.Auctions.OTHER_NAME);
        name.setPromptText("Another name");
        name.setAccessibleText("Another name to bid under");
        name.setPrefColumnCount(7);
        HBox.setHgrow(name, Priority.ALWAYS);
        Button use = new Button("Bid under this name");
        use.setId(Ids.Auctions.USE_OTHER_NAME);
        use.getStyleClass().add("accent");
        use.setMinWidth(USE_PREF_SIZE);
        use.setDisable(true);
        use.setOnAction(event -> onName.accept(name.getText()));
        name.setOnAction(event -> use.fire());
        Label hint = Labels.wrapping(HINT, "subtle");
        name.textProperty().addListener((property, before, typed) -> {
            String complaint = PreferencesModel.nameComplaint(typed);
            use.setDisable(!complaint.isEmpty());
            hint.setText(typed.isBlank() || complaint.isEmpty() ? HINT : complaint);
        });
        HBox row = new HBox(name, use);
        row.getStyleClass().add("line");
        row.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(row, hint);
    }

    void focus() {
        name.requestFocus();
    }
}
