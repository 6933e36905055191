package org.gavel.desktop.screens.learn;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.ring.RingLegend;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** Shows the ring of a simulated cluster, its legend, and one line about the selected node. */
final class LessonRing extends VBox {
    private final RingPane ring;
    private final RingLegend legend;
    private final Label chosen = Labels.wrapping("", "caption", "card-footer");

    private final Button replay = new Button("Replay the join");
    private int fontPx = Preferences.FONT_PX;
    private Uid selected = Uid.NOBODY;
    private ClusterView view = ClusterView.EMPTY;
    private List<BoardLine> board = List.of();

    LessonRing(AppClock clock) {
        ring = new RingPane(this::select, clock);
        legend = new RingLegend(ring);
        getStyleClass().addAll("card", "flush", "lesson-ring");
        setMinSize(0, 0);
        Label simulated = Labels.untruncated("Simulated", "chip");
        StackPane picture = new StackPane(ring, simulated, replay);
        picture.getStyleClass().add("lesson-picture");
        picture.setMinSize(0, 0);
        picture.setPrefSize(0, 0);
        StackPane.setAlignment(simulated, Pos.BOTTOM_LEFT);

        StackPane.setAlignment(replay, Pos.BOTTOM_RIGHT);
        replay.setId("lesson-replay");
        replay.setVisible(false);
        VBox.setVgrow(picture, Priority.ALWAYS);
        getChildren().addAll(picture, chosen, legend);
    }

    void applyPreferences(Preferences preferences, int ringFontPx) {
        fontPx = preferences.fontPx();
        ring.dress(ringFontPx, preferences.reducedMotion());
    }

    /** Shows the presented view, and lets the tick's bids travel. */
    void show(Tick tick, ClusterView presented, List<BoardLine> auctions) {
        ring.absorb(tick);
        show(presented, auctions);
    }

    private void show(ClusterView now, List<BoardLine> auctions) {
        view = now;
        board = auctions;
        ring.setVisible(!now.nodes().isEmpty());
        ring.show(now, now.groups().isEmpty() ? "" : now.groups().get(0).auctionId(), board);
        chosen.setText(now.node(selected).map(LessonRing::sentence).orElse(""));
        Visibility.show(!chosen.getText().isEmpty(), chosen);
    }

    /** Shows a button that plays the join again, or hides it. */
    void offerReplay(Optional<Runnable> action) {
        replay.setVisible(action.isPresent());
        action.ifPresent(play -> replay.setOnAction(event -> play.run()));
    }

    /** Draws a partition with the next view. */
    void showPartition(Partition partition) {
        ring.showPartition(partition);
    }

    /** Hides the legend to leave more room for the ring. */
    void setCompact(boolean compact) {
        Visibility.show(!compact && RingLegend.fits(getHeight(), fontPx), legend);
    }

    private static String sentence(NodeView node) {
        String role = node.health().isLiving() ? node.duty() : "was " + node.duty();
        return node.name() + " (" + node.shortUid() + "): " + role + (node.why().isEmpty() ? "" : "; " + node.why());
    }

    private void select(Uid uid) {
        selected = uid;
        ring.select(uid);
        show(view, board);
    }

    /** Moves the selection by this many nodes around the ring. */
    void moveSelection(int by) {
        ring.walk(by);
    }

    /** Stops the ring's animations. */
    void stopAnimations() {
        ring.rest();
    }

    void clear() {
        stopAnimations();
        select(Uid.NOBODY);
    }
}
