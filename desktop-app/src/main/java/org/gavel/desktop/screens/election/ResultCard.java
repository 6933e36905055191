package org.gavel.desktop.screens.election;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card that sums up an election after its last step. */
final class ResultCard {
    private final Region root;
    private ResultModel shown;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private HBox figures;

    @FXML
    private Button replay;

    @FXML
    private Button close;

    ResultCard(Runnable onReplay, Runnable onClose) {
        root = Fxml.load(this, "result-card.fxml");

        detail.setTooltip(new Tooltip());
        replay.setGraphic(new FontIcon(Feather.ROTATE_CCW));
        replay.setOnAction(event -> onReplay.run());
        close.setGraphic(new FontIcon(Feather.X));
        close.setOnAction(event -> onClose.run());
        Tooltip.install(
                figures,
                new Tooltip("The time runs from the first suspicion until the new leader serves.\n"
                        + "The messages are tokens and announcements, one for each hop.\n"
                        + "\"At least\" means that some nodes did not report theirs."));
    }

    Region root() {
        return root;
    }

    void show(ResultModel result) {
        if (!result.equals(shown)) {
            shown = result;
            headline.setText(ReadingOrder.leftToRight(result.headline()));
            detail.setText(ReadingOrder.leftToRight(result.detail().replace('\n', ' ')));
            detail.getTooltip().setText(detail.getText());
            figures.getChildren()
                    .setAll(result.figures().stream().map(ResultCard::figure).toList());
        }
    }

    private static HBox figure(ResultModel.Figure figure) {
        Label value = Labels.untruncated(figure.value(), "small", "strong");
        if (!figure.tone().isEmpty()) {
            value.getStyleClass().add(figure.tone());
        }
        HBox box = new HBox(value, Labels.untruncated(figure.label(), "small"));
        box.getStyleClass().add("result-figure");
        return box;
    }
}
