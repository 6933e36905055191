package org.gavel.desktop.shell.snapshot;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.Image;
import javafx.scene.layout.VBox;
import javafx.scene.transform.Transform;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.text.PlainText;

/**
 * A picture for a student's notes, as wide as an A4 sheet: the Timeline's diagram of the last election, or the ring.
 */
public final class NotesPage extends VBox {
    /** The width of an A4 sheet at 96 dots per inch. */
    public static final int WIDTH = 794;
    /** The number of rendered pixels per layout pixel. */
    public static final int SCALE = 3;

    /** The padding that the style sheet gives the page. */
    private static final int MARGIN = 42;

    private static final int HEIGHT_ON_SHEET = 1_123 - 2 * MARGIN;
    private static final double RING_HEIGHT = 380;
    private static final double LARGE_RING_HEIGHT = 570;
    private static final int FEW_NODES = 12;
    private static final double FONT_PX = 14;
    private static final DateTimeFormatter WHEN =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    /**
     * What the app knew when the export began.
     *
     * @param board the auctions as the app lists them
     * @param chosen the auction that the user looks at, or an empty string
     */
    public record Content(NotesPart part, String cluster, ClusterView view, List<BoardLine> board, String chosen) {
        /** Returns the election that the handout is about. */
        public Optional<Election> election() {
            return view.elections().latest().filter(any -> part != NotesPart.RING);
        }

        /** Returns the line that says where and when this happened. */
        public String about() {
            String election = election()
                    .map(one -> group(one) + " · epoch " + one.account().epoch() + " · ")
                    .orElse("");
            return "Cluster " + cluster + " · " + election
                    + WHEN.format(
                            Instant.ofEpochMilli(election().map(Election::atMs).orElse(view.nowMs())));
        }

        private String group(Election election) {
            return election.account().isOfRing()
                    ? "the manager"
                    : Stream.ofNullable(view.market().status())
                            .flatMap(status -> status.auctions().stream())
                            .filter(auction ->
                                    auction.group() == election.account().group())
                            .map(auction -> PlainText.line(auction.title()))
                            .findFirst()
                            .orElse("an auction");
        }
    }

    private final RingPane ring;
    private final Content content;
    private final Optional<PrintedDiagram> diagram;

    /** Builds the page. Only that of the ring needs no election, and only that of the diagram needs the diagram. */
    public NotesPage(Content content, Optional<PrintedDiagram> diagram, AppClock clock) {
        ring = new RingPane(uid -> {}, clock);
        this.content = content;
        this.diagram = diagram;
        getStyleClass().addAll("gavel", "notes-page");
        setPrefWidth(WIDTH);
        add(content.about(), "subtle");
        if (content.part() == NotesPart.RING) {
            addRing();
        } else {
            add(content.election().orElseThrow().sentence(), "title");
            addDiagram(diagram.orElseThrow());
        }
    }

    private void add(String text, String style) {
        getChildren().add(Labels.wrapping(ReadingOrder.leftToRight(text), style));
    }

    private void addRing() {
        ClusterView view = content.view();
        ring.dress(FONT_PX, true);
        ring.setMinHeight(view.nodes().size() <= FEW_NODES ? RING_HEIGHT : LARGE_RING_HEIGHT);
        ring.show(view, content.chosen(), content.board());
        getChildren().add(ring);
        add(
                "The ring at " + WHEN.format(Instant.ofEpochMilli(view.nowMs()))
                        + ". Each arrow points to a node's successor. The hexagon is the Idle Node Manager (INM), and a"
                        + " square is an auctioneer.",
                "subtle");
    }

    private void addDiagram(PrintedDiagram printed) {
        getChildren().addAll(printed.rows(WIDTH - 2 * MARGIN, HEIGHT_ON_SHEET, SCALE));
        add(
                "Time runs from left to right. Each line is a node, and each arrow is a message."
                        + (printed.leftOut() == 0 ? "" : " The first " + printed.leftOut() + " events did not fit."),
                "subtle");
    }

    /** Lays out the page, whose style sheets must already be applied, and returns its height. */
    public int layOut() {
        resize(WIDTH, prefHeight(WIDTH));
        layout();
        // After the first layout the figures know their sizes, so the ring is placed again.
        ring.show(content.view(), content.chosen(), content.board());
        applyCss();
        layout();
        ring.requestLayout();
        layout();
        // A large ring caches its bitmap for the animation, which at print resolution would fill the heap.
        ring.getChildrenUnmodifiable().forEach(layer -> layer.setCache(false));
        return (int) getHeight();
    }

    /** Renders a band of the page. A low one takes little time and memory. */
    public Image draw(int top, int height) {
        diagram.ifPresent(printed -> printed.paintOnly(top, height));
        layout();
        SnapshotParameters strip = new SnapshotParameters();
        strip.setTransform(Transform.scale(SCALE, SCALE));
        strip.setViewport(new Rectangle2D(0, top * SCALE, WIDTH * SCALE, height * SCALE));
        return snapshot(strip, null);
    }
}
