package org.gavel.desktop.shell.snapshot;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.layout.VBox;
import javafx.scene.transform.Transform;
import org.gavel.desktop.export.PackedPicture;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.NotesPart;

/**
 * A printable page with the last election's summary, the current ring and the election's messages. It is as wide as an
 * A4 sheet and as long as it needs to be.
 */
public final class NotesPage extends VBox {
    /** The size of an A4 sheet at 96 dots per inch. */
    private static final double WIDTH = 794;

    private static final double HEIGHT = 1_123;
    /** The padding that the style sheet gives the page. */
    private static final double MARGIN = 42;

    private static final double RING_HEIGHT = 380;
    private static final double FONT_PX = 14;
    /** The number of pixel rows that are rendered at a time. */
    private static final int STRIP = 256;

    private static final DateTimeFormatter WHEN = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final RingPane ring = new RingPane(uid -> {});
    private final ClusterView view;
    private final List<BoardLine> board;

    /**
     * Builds the page.
     *
     * @param board the auctions as the app lists them
     * @param recorder the events that the app has recorded
     * @param scale the number of rendered pixels per layout pixel
     */
    public NotesPage(
            NotesPart part, String cluster, ClusterView view, List<BoardLine> board, Recorder recorder, double scale) {
        this.view = view;
        this.board = board;
        getStyleClass().addAll("gavel", "notes-page");
        setPrefWidth(WIDTH);
        Election election = view.elections().latest().orElse(null);
        getChildren()
                .add(Labels.wrapping(
                        "Cluster " + cluster + " · "
                                + WHEN.format(Instant.ofEpochMilli(view.nowMs()).atZone(ZoneId.systemDefault())),
                        "subtle"));
        if (part != NotesPart.RING) {
            getChildren()
                    .add(Labels.wrapping(
                            election == null ? "No election was recorded." : election.sentence(), "title"));
        }
        if (part != NotesPart.DIAGRAM) {
            ring.dress(FONT_PX, true);
            ring.setMinHeight(RING_HEIGHT);
            ring.setPrefHeight(RING_HEIGHT);
            ring.show(view, "", board);
            getChildren().add(ring);
            getChildren()
                    .add(Labels.wrapping(
                            "Each arrow points to a node's successor. The hexagon is the Idle Node Manager"
                                    + " (INM), and a square is an auctioneer.",
                            "subtle"));
        }
        if (part != NotesPart.RING) {
            PrintedDiagram diagram = PrintedDiagram.of(recorder.events(), election, view, WIDTH - 2 * MARGIN, scale);
            getChildren().add(diagram.picture());
            getChildren()
                    .add(Labels.wrapping(
                            "Time runs from left to right. Each line is a node, and each arrow is a message."
                                    + (diagram.leftOut() == 0
                                            ? ""
                                            : " The first " + diagram.leftOut() + " events did not fit."),
                            "subtle"));
        }
        if (part == NotesPart.PAGE) {
            setMinHeight(HEIGHT);
        }
    }

    /** Renders the page. Its style sheets must already be applied. */
    public PackedPicture draw(double scale) {
        resize(WIDTH, prefHeight(WIDTH));
        layout();
        // After the first layout the figures know their sizes, so the ring is placed again.
        ring.show(view, "", board);
        applyCss();
        layout();
        ring.requestLayout();
        layout();
        int width = (int) (WIDTH * scale);
        int height = (int) (getHeight() * scale);
        PackedPicture.Packer packer = new PackedPicture.Packer(width);
        SnapshotParameters strip = new SnapshotParameters();
        strip.setTransform(Transform.scale(scale, scale));
        for (int top = 0; top < height; top += STRIP) {
            strip.setViewport(new Rectangle2D(0, top, width, Math.min(STRIP, height - top)));
            packer.add(snapshot(strip, null));
        }
        return packer.done();
    }
}
