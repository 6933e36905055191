package org.gavel.desktop.shell.snapshot;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.shell.snapshot.Handout.Row;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/** Lays a handout out as a column of parts. A page may end after any of them. */
final class HandoutParts {
    static final String STYLE_SHEET =
            HandoutParts.class.getResource("handout.css").toExternalForm();

    private static final double GAP = 12;
    private static final double ROW_HEIGHT = 25;
    private static final int ROWS_BESIDE_MIN = 10;
    private static final int ROWS_CONTINUED_MIN = 4;
    private static final double NUMBER_WIDTH = 26;
    /** The shares of a table's width that its three columns of text get. */
    private static final double[] SHARES = {0.33, 0.25, 0.42};

    private final Handout handout;
    private final double width;
    private final List<Node> parts = new ArrayList<>();

    private HandoutParts(Handout handout, double width) {
        this.handout = handout;
        this.width = width;
    }

    static List<Node> of(Handout handout, double width) {
        HandoutParts page = new HandoutParts(handout, width);
        page.parts.add(text(handout.headline(), "handout-headline"));
        page.parts.add(text(handout.summary(), "handout-text"));
        page.addRingAndTable();
        page.addDiagram();
        page.parts.add(section(handout.closingTitle(), text(handout.closing(), "handout-text")));
        return page.parts;
    }

    private static Label text(String text, String... styles) {
        return Labels.wrapping(ReadingOrder.leftToRight(text), styles);
    }

    private static VBox section(String title, Node... content) {
        VBox section = HandoutShapes.styled(new VBox(text(title, "handout-heading")), "handout-section");
        section.getChildren().addAll(content);
        return section;
    }

    /** The table begins beside the ring, and continues below it across the whole page. */
    private void addRingAndTable() {
        if (handout.seats().isEmpty() && handout.rows().isEmpty()) {
            return;
        }
        HandoutRing ring = new HandoutRing(handout.seats());
        List<Row> rows = handout.rows();
        double narrow = width - HandoutRing.WIDTH - GAP;
        int fitting = Math.max(ROWS_BESIDE_MIN, (int) (ring.getMinHeight() / ROW_HEIGHT) - 2);
        int beside = rows.size() <= fitting + ROWS_CONTINUED_MIN ? rows.size() : fitting;
        VBox table = section("The messages of LCR", header(narrow));
        rows.subList(0, beside).forEach(row -> table.getChildren().add(row(row, narrow)));
        parts.add(new HBox(GAP, section("The ring at the election", ring), table));
        for (Row row : rows.subList(beside, rows.size())) {
            parts.add(
                    row.number() == beside + 1
                            ? section("The messages of LCR, continued", header(width), row(row, width))
                            : row(row, width));
        }
        parts.add(text(
                "IDs are hexadecimal. A node that receives a higher ID before it has started sends no token of its own. A filled number carries the winner's ID. A hop counts once, however often its datagram was sent."
                        + (rows.stream()
                                        .anyMatch(row -> !row.message().isMissing()
                                                && row.message().carries().isNobody())
                                ? " An empty token comes from a node that is no candidate, and calls the next candidate to send its ID."
                                : ""),
                "handout-caption"));
    }

    private static HBox header(double tableWidth) {
        return HandoutShapes.styled(
                cells(new Region(), tableWidth, "From, to", "Message", "At the receiver"), "table-header");
    }

    private static Node row(Row row, double tableWidth) {
        HBox cells = HandoutShapes.styled(
                cells(HandoutShapes.number(row), tableWidth, row.route(), row.content(), row.fate()), "table-row");
        return row.heading().isEmpty() ? cells : new VBox(text(row.heading(), "attempt"), cells);
    }

    private static HBox cells(Region number, double tableWidth, String... texts) {
        HBox first = new HBox(number);
        first.setMinWidth(NUMBER_WIDTH);
        first.setAlignment(Pos.CENTER_LEFT);
        HBox cells = new HBox(first);
        cells.setAlignment(Pos.CENTER_LEFT);
        for (int column = 0; column < texts.length; column++) {
            Label cell = text(texts[column], "cell-text");
            cell.setMinWidth(Math.floor(SHARES[column] * (tableWidth - NUMBER_WIDTH)));
            cell.setPrefWidth(cell.getMinWidth());
            cells.getChildren().add(cell);
        }
        return cells;
    }

    private void addDiagram() {
        List<HandoutDiagram> bands = HandoutDiagram.of(handout, width);
        boolean hasLanes = bands.get(0).hasLanes();
        parts.add(section(hasLanes ? "In order of cause and effect" : "The phases", bands.get(0)));
        bands.stream().skip(1).forEach(band -> parts.add(HandoutShapes.styled(new VBox(band), "handout-section")));
        int missing = handout.account().lcr().missingCount();
        String caption = !hasLanes
                ? "The phases are not to scale. There is no diagram, because "
                        + (missing == handout.account().messages()
                                ? "no message is known."
                                : "it would be too large to read.")
                : "Each line is a node, and each numbered arrow is a message of LCR. The columns are steps, and are not to scale. A question mark is a suspicion, a barred circle a discarded message, a cross one without a receipt, and a diamond a nomination."
                        + " Heartbeats, probes, pre-votes, acknowledgements, the no-op, and requests and promises beyond the quorum are left out"
                        + (missing > 0 ? ", and so are the messages whose events are missing." : ".");
        parts.add(text(
                (caption
                                + " The times are the winner's, whose election begins with the first token that it sends or receives. "
                                + handout.account()
                                        .time()
                                        .lastHeard(
                                                handout.name(handout.account().former())))
                        .strip(),
                "handout-caption"));
    }
}
