package org.gavel.desktop.screens.phones;

import javafx.scene.AccessibleRole;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.SVGPath;
import javafx.scene.transform.Scale;
import javafx.stage.Window;
import org.gavel.node.results.QrCode;

/** Draws a QR code black on white in every theme, with a whole number of pixels to a module so that it stays sharp. */
public final class QrView extends Region {
    private static final double CORNER_MODULES = 3;

    private final Rectangle paper = new Rectangle();
    private final SVGPath ink = new SVGPath();
    private final Scale scale = new Scale();
    private String text = "";
    private int modules = 1;

    public QrView() {
        getStyleClass().add("qr-code");
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setAccessibleText("QR code");
        setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        paper.setFill(Color.WHITE);
        ink.setFill(Color.BLACK);
        ink.getTransforms().add(scale);
        getChildren().addAll(paper, ink);
        getChildren().forEach(part -> part.setManaged(false));
    }

    /** Shows the code of this text. */
    public void show(String link) {
        if (link.equals(text)) {
            return;
        }
        text = link;
        QrCode code = QrCode.of(link);
        modules = code.size();
        StringBuilder squares = new StringBuilder();
        for (int y = 0; y < modules; y++) {
            for (int x = 0; x < modules; x++) {
                if (code.isDark(x, y)) {
                    squares.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
                }
            }
        }
        ink.setContent(squares.toString());
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        double side = Math.min(getWidth(), getHeight());
        Window window = getScene() == null ? null : getScene().getWindow();
        double pixel = window == null ? 1 : 1 / window.getRenderScaleX();
        double module = Math.max(1, Math.floor(side / modules / pixel)) * pixel;
        paper.setWidth(side);
        paper.setHeight(side);
        paper.setArcWidth(CORNER_MODULES * module);
        paper.setArcHeight(CORNER_MODULES * module);
        scale.setX(module);
        scale.setY(module);
        double margin = snapPositionX((side - module * modules) / 2);
        ink.setLayoutX(margin);
        ink.setLayoutY(margin);
    }
}
