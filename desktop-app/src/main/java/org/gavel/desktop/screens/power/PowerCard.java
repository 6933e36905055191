package org.gavel.desktop.screens.power;

import java.util.List;
import java.util.Locale;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows a {@link PowerReport}. The layout is loaded when the first report arrives, to keep the app's start short. */
final class PowerCard extends StackPane {
    /** The width that the text needs, in multiples of the font size. */
    private static final double TEXT_EM = 28;
    /** The width that each figure needs, in multiples of the font size. */
    private static final double FIGURE_EM = 10;

    private final Runnable onClose;
    private Region root;
    private PowerReport shown;

    @FXML
    private FontIcon icon;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private HBox figures;

    @FXML
    private Button close;

    private double fontPx;

    PowerCard(Runnable onClose) {
        this.onClose = onClose;
        setMinWidth(0);
        widthProperty().addListener(changed -> fitFigures());
    }

    void show(PowerReport report, double newFontPx) {
        if (report.equals(shown) && newFontPx == fontPx) {
            return;
        }
        if (root == null) {
            load();
        }
        shown = report;
        fontPx = newFontPx;
        String stage = report.stage().name().toLowerCase(Locale.ROOT).replace('_', '-');
        root.getStyleClass().setAll("card", "power-card", stage);
        icon.setIconCode(
                switch (report.stage()) {
                    case OFF -> Feather.ZAP_OFF;
                    case STARTING -> Feather.ZAP;
                    case ALL_KEPT -> Feather.CHECK_CIRCLE;
                    case SOME_LOST -> Feather.ALERT_TRIANGLE;
                });
        headline.setText(report.headline());
        detail.setText(report.detail());
        figures.getChildren()
                .setAll(report.figures().stream().map(PowerCard::figure).toList());
        figures.getChildren().get(report.figures().size() - 1).getStyleClass().add("verdict");
        fitFigures();
    }

    private static Node figure(PowerReport.Figure figure) {
        VBox box = new VBox(
                Labels.untruncated(figure.value(), "figure"), Labels.untruncated(figure.caption(), "subtle", "small"));
        box.getStyleClass().add("power-figure");
        return box;
    }

    private void fitFigures() {
        if (shown == null) {
            return;
        }
        int fitting = Math.max(1, (int) ((getWidth() / fontPx - TEXT_EM) / FIGURE_EM));
        List<Node> all = figures.getChildren();
        for (int i = 0; i < all.size(); i++) {
            Visibility.show(i >= all.size() - fitting, all.get(i));
        }
    }

    private void load() {
        root = Fxml.load(this, "power-card.fxml");
        close.setOnAction(event -> onClose.run());
        getChildren().add(root);
    }
}
