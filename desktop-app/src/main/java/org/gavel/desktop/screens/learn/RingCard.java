package org.gavel.desktop.screens.learn;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.ring.RingLegend;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** Shows the ring of a simulated cluster, its legend, and one line about the selected node. */
final class RingCard extends VBox {
    private final RingPane ring = new RingPane(this::select);
    private final RingLegend legend = new RingLegend(ring);
    private final Label chosen = Labels.wrapping("", "caption", "card-footer");
    private Uid selected = Uid.NOBODY;
    private ClusterView view = ClusterView.EMPTY;

    RingCard() {
        getStyleClass().addAll("card", "flush", "lesson-ring");
        setMinSize(0, 0);
        Label simulated = Labels.untruncated("Simulated", "chip");
        StackPane picture = new StackPane(ring, simulated);
        picture.getStyleClass().add("lesson-picture");
        picture.setMinSize(0, 0);
        picture.setPrefSize(0, 0);
        StackPane.setAlignment(simulated, Pos.TOP_LEFT);
        ring.keepClear(simulated);
        VBox.setVgrow(picture, Priority.ALWAYS);
        getChildren().addAll(picture, chosen, legend);
    }

    void applyPreferences(Preferences preferences) {
        ring.dress(preferences.fontPx(), preferences.reducedMotion());
    }

    /** Shows the presented view, and lets the tick's bids travel. */
    void show(Tick tick, ClusterView presented) {
        ring.absorb(tick);
        show(presented);
    }

    void show(ClusterView now) {
        view = now;
        ring.setVisible(!now.nodes().isEmpty());
        ring.show(
                now,
                "",
                now.groups().stream()
                        .filter(group -> group.priceCents() >= 0)
                        .map(this::line)
                        .toList());
        chosen.setText(now.node(selected).map(RingCard::sentence).orElse(""));
        Visibility.show(!chosen.getText().isEmpty(), chosen);
    }

    /** Hides the legend to leave more room for the ring. */
    void setCompact(boolean compact) {
        Visibility.show(!compact, legend);
    }

    /** Returns the format of the amounts in the cluster's auction. */
    MoneyFormat money() {
        return view.groups().stream()
                .filter(group -> group.priceCents() >= 0)
                .findFirst()
                .map(group -> MoneyFormat.of(view, group.auctionId()))
                .orElse(MoneyFormat.PLAIN);
    }

    private BoardLine line(GroupView group) {
        return BoardLine.of(group.auctionId(), group.auctionId(), group.priceCents(), group.bids(), money());
    }

    private static String sentence(NodeView node) {
        String role = node.health().isLiving() ? node.duty() : "was " + node.duty();
        return node.name() + " (" + node.shortUid() + "): " + role + (node.why().isEmpty() ? "" : "; " + node.why());
    }

    private void select(Uid uid) {
        selected = uid;
        ring.select(uid);
        show(view);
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
