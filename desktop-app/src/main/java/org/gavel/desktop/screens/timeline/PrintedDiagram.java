package org.gavel.desktop.screens.timeline;

import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.model.Tick;
import org.gavel.protocol.monitor.TraceEvent;

/**
 * A space-time diagram for printing. One that is too wide for the page continues in further rows.
 *
 * @param leftOut the number of early events that did not fit
 */
public record PrintedDiagram(Region picture, int leftOut) {
    /** Further rows would fill more than two pages. If there are more events, the last ones are drawn. */
    private static final int ROWS_MAX = 4;

    private static final double HEIGHT_MAX = 2_200;
    /** Below this zoom the labels of the phases do not fit. */
    private static final double ZOOM_MIN = 0.78;
    /** Printed text may be smaller than text on a screen. */
    private static final double UNIT = 0.75;

    private static final double LANE_HEIGHT = 46;
    private static final int FEW_LANES = 12;
    private static final double DENSE_LANE_HEIGHT = 24;

    /**
     * Lays out a diagram.
     *
     * @param election the election to draw, or null for all events
     * @param view supplies the names and roles of the nodes
     * @param width the width on the page, in pixels
     * @param scale the number of pixels drawn per pixel of the page
     */
    public static PrintedDiagram of(
            List<TraceEvent> events, Election election, ClusterView view, double width, double scale) {
        TimelineModel model = new TimelineModel();
        model.absorb(new Tick(view, events, List.of(), false));
        model.update();
        SpaceTimeDiagram diagram = election == null ? model.diagram() : model.diagramOf(election);
        int lanes = diagram.lanes().size();
        double height = UNIT
                * (CanvasScale.LANES_TOP
                        + CanvasScale.BOTTOM
                        + lanes * (lanes <= FEW_LANES ? LANE_HEIGHT : DENSE_LANE_HEIGHT));
        double plotWidth = (width - 2) / UNIT - SpaceTimePane.HEADERS_WIDTH;
        int rowsMax = (int) Math.max(1, Math.min(ROWS_MAX, HEIGHT_MAX / height));
        int rows = (int) Math.max(1, Math.min(rowsMax, Math.ceil(diagram.width() * ZOOM_MIN / plotWidth)));
        double zoom = Math.max(ZOOM_MIN, Math.min(1.5, rows * plotWidth / Math.max(1, diagram.width())));
        double firstX = Math.max(0, diagram.width() - rows * plotWidth / zoom);
        VBox picture = new VBox();
        for (int row = 0; row < rows; row++) {
            SpaceTimePane pane = new SpaceTimePane(scale, null);
            pane.setMinHeight(height);
            pane.setPrefSize(0, height);
            pane.show(diagram, view, "");
            pane.viewport().resize(plotWidth);
            pane.viewport().zoom(zoom / pane.viewport().zoom(), 0);
            pane.viewport().moveTo(firstX + row * plotWidth / zoom);
            picture.getChildren().add(pane);
        }
        picture.getChildren().add(new DiagramLegend(scale));
        picture.getStyleClass().add("printed-diagram");
        picture.setStyle("-fx-font-size: " + UNIT + "em;");
        picture.getStylesheets()
                .add(PrintedDiagram.class.getResource("timeline.css").toExternalForm());
        return new PrintedDiagram(picture, (int)
                diagram.marks().stream().filter(mark -> mark.x() < firstX).count());
    }
}
