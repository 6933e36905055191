package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.trace.TraceEvent;

/** The space-time diagram of one election, for printing. One that is too wide for the page continues in more rows. */
public final class PrintedDiagram {
    /** If there are more events than these rows hold, the last ones are drawn. */
    private static final int ROWS_MAX = 8;

    /** Below this zoom the labels of the phases do not fit. */
    private static final double ZOOM_MIN = 0.78;
    /** Printed text may be smaller than text on a screen. */
    private static final double UNIT = 0.75;

    private static final double LANE_HEIGHT = 46;
    private static final int FEW_LANES = 12;
    private static final double DENSE_LANE_HEIGHT = 24;
    /** The recording adds the messages from this long before the election until this long after it. */
    private static final long AROUND_MS = 3_000;

    private final SpaceTimeDiagram diagram;
    private final ClusterView view;
    private final List<SpaceTimePane> panes = new ArrayList<>();
    private long leftOut;

    /**
     * Lays out the diagram. It may be called on any thread.
     *
     * @param recorded the events that the app has recorded, which need not reach back to the election
     * @param view supplies the names and roles of the nodes
     */
    public PrintedDiagram(Election election, List<TraceEvent> recorded, ClusterView view) {
        List<TraceEvent> events = Stream.concat(
                        election.events().stream(),
                        recorded.stream()
                                .filter(event -> event.atMs() >= election.fromMs() - AROUND_MS
                                        && event.atMs() <= election.atMs() + AROUND_MS))
                .distinct()
                .toList();
        TimelineModel model = new TimelineModel();
        election.names().forEach(model.wording()::name);
        model.absorb(new Tick(view, events, List.of(), false));
        model.update();
        diagram = model.diagramOf(election);
        this.view = view;
    }

    /** Returns whether the app has none of the election's messages. */
    public boolean isEmpty() {
        return diagram.arrows().isEmpty();
    }

    /**
     * Creates the rows, followed by the legend. Call it once.
     *
     * @param width the width on the page, in pixels
     * @param heightMax the height that no row exceeds
     * @param scale the number of pixels drawn per pixel of the page
     */
    public List<Region> rows(double width, double heightMax, double scale) {
        int lanes = diagram.lanes().size();
        double fullHeight = CanvasScale.LANES_TOP
                + CanvasScale.BOTTOM
                + lanes * (lanes <= FEW_LANES ? LANE_HEIGHT : DENSE_LANE_HEIGHT);
        double unit = Math.min(UNIT, (heightMax - 4) / fullHeight);
        double plotWidth = (width - 2) / unit - SpaceTimePane.HEADERS_WIDTH;
        int count = (int) Math.max(1, Math.min(ROWS_MAX, Math.ceil(diagram.width() * ZOOM_MIN / plotWidth)));
        double zoom = Math.max(ZOOM_MIN, Math.min(1.5, count * plotWidth / Math.max(1, diagram.width())));
        double firstX = Math.max(0, diagram.width() - count * plotWidth / zoom);
        leftOut = diagram.marks().stream().filter(mark -> mark.x() < firstX).count();
        for (int row = 0; row < count; row++) {
            SpaceTimePane pane = new SpaceTimePane(scale, null);
            pane.setMinHeight(Math.ceil(unit * fullHeight));
            pane.setPrefSize(0, pane.getMinHeight());
            pane.paintOnly(0, 0);
            pane.show(diagram, view, "");
            pane.viewport().resize(plotWidth);
            pane.viewport().zoom(zoom / pane.viewport().zoom(), 0);
            pane.viewport().moveTo(firstX + row * plotWidth / zoom);
            panes.add(pane);
        }
        return Stream.concat(
                        panes.stream().map(pane -> framed(pane, unit)),
                        Stream.of(framed(new DiagramLegend(scale), UNIT)))
                .toList();
    }

    private static Region framed(Node content, double unit) {
        VBox frame = new VBox(content);
        frame.getStyleClass().add("printed-diagram");
        frame.setStyle("-fx-font-size: " + unit + "em;");
        frame.getStylesheets()
                .add(PrintedDiagram.class.getResource("timeline.css").toExternalForm());
        return frame;
    }

    /** Returns the number of early events that did not fit into the rows. */
    public long leftOut() {
        return leftOut;
    }

    /** Lets the next layout paint the rows only within this band of the page. */
    public void paintOnly(double top, double height) {
        panes.forEach(pane -> pane.paintOnly(top, height));
    }
}
