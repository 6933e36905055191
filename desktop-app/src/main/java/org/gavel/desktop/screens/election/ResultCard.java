package org.gavel.desktop.screens.election;

import java.util.List;
import java.util.stream.IntStream;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card that sums up an election after its last step. */
final class ResultCard {
    private final VBox root;
    private final PhaseBar phases = new PhaseBar();
    private final Label lastHeard = Labels.shortenable("", "small", "subtle");
    private ResultModel shown;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private Label time;

    @FXML
    private HBox bar;

    @FXML
    private HBox figures;

    @FXML
    private Button replay;

    @FXML
    private Button close;

    ResultCard(Runnable onReplay, Runnable onClose) {
        root = Fxml.load(this, "result-card.fxml");

        Labels.allowShortening(headline);
        bar.getChildren().add(0, phases);
        HBox.setHgrow(phases, Priority.ALWAYS);
        detail.setTooltip(new Tooltip());
        replay.setGraphic(new FontIcon(Feather.ROTATE_CCW));
        replay.setOnAction(event -> onReplay.run());
        close.setGraphic(new FontIcon(Feather.X));
        close.setOnAction(event -> onClose.run());
        Tooltip.install(
                figures,
                new Tooltip("The time runs from the first suspicion or notice until the new leader served.\n"
                        + "The messages are tokens and announcements, one for each hop.\n"
                        + "\"At least\" means that there may have been more."));
    }

    Region root() {
        return root;
    }

    void show(ResultModel result) {
        if (!result.equals(shown)) {
            shown = result;
            headline.setText(ReadingOrder.leftToRight(result.headline()));
            lastHeard.setText(ReadingOrder.leftToRight(result.lastHeard()));
            List<ResultModel.Figure> all = result.figures();
            figures.getChildren()
                    .setAll(IntStream.range(0, all.size())
                            .mapToObj(i -> figure(all.get(i), i < all.size() - 1 ? "," : ""))
                            .toList());
            time.setText(TimeOfDay.toTheSecond(result.atMs()));
            phases.show(result.phases());
            Visibility.show(!result.phases().isEmpty(), phases);
            root.applyCss();
        }
        placeFigures();
    }

    /** The figures get a line of their own if they would leave too little room for the names of the phases. */
    private void placeFigures() {
        double room =
                root.getWidth() - root.getInsets().getLeft() - root.getInsets().getRight();
        double figuresWidth = figures.getChildren().stream()
                .filter(figure -> figure != lastHeard)
                .mapToDouble(figure -> bar.getSpacing() + figure.prefWidth(-1))
                .sum();
        boolean fit = phases.prefWidth(-1) + figuresWidth <= room;
        Pane line = fit || !phases.isVisible() || room <= 0 ? bar : root;
        if (figures.getParent() != line) {
            line.getChildren().add(figures);
        }
        // That line has room for the silence, and the detail has then lost its second one.
        boolean isWithFigures = line == root && !shown.lastHeard().isEmpty();
        if (!isWithFigures) {
            figures.getChildren().remove(lastHeard);
        } else if (lastHeard.getParent() == null) {
            figures.getChildren().add(lastHeard);
        }
        detail.setText(ReadingOrder.leftToRight(
                (shown.detail().replace('\n', ' ') + (isWithFigures ? "" : " " + shown.lastHeardSentence())).strip()));
        detail.getTooltip().setText(detail.getText());
    }

    private static HBox figure(ResultModel.Figure figure, String separator) {
        Label value = Labels.untruncated(figure.value(), "small", "strong");
        if (!figure.tone().isEmpty()) {
            value.getStyleClass().add(figure.tone());
        }
        HBox box = new HBox(value, Labels.untruncated(figure.label() + separator, "small"));
        box.getStyleClass().add("result-figure");
        return box;
    }
}
