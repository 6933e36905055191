package org.gavel.desktop.screens.learn;

import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.protocol.identity.Uid;

/** Shows the ring of a lesson's cluster, and one line about the selected node. */
final class RingCard extends VBox {
    private final RingPane ring = new RingPane(this::select);
    private final Label chosen = Labels.of("", "subtle");
    private Uid selected = Uid.NOBODY;
    private ClusterView view = ClusterView.EMPTY;

    RingCard() {
        getStyleClass().addAll("card", "ring-card");
        setMinSize(0, 0);
        chosen.setWrapText(true);
        VBox.setVgrow(ring, Priority.ALWAYS);
        getChildren().addAll(ring, chosen);
    }

    void applyPreferences(Preferences preferences) {
        ring.dress(preferences.fontPx(), preferences.reducedMotion());
    }

    void show(ClusterView now) {
        view = now;
        ring.setVisible(!now.nodes().isEmpty());
        ring.show(
                now,
                "",
                now.groups().stream()
                        .filter(group -> group.priceCents() >= 0)
                        .map(RingCard::line)
                        .toList());
        chosen.setVisible(ring.isVisible());
        chosen.setText(now.node(selected)
                .map(RingCard::sentence)
                .orElse("Each arrow points to a node's successor. Select a node to see its role."));
    }

    private static BoardLine line(GroupView group) {
        return BoardLine.of(group.auctionId(), group.auctionId(), group.priceCents(), group.bids(), MoneyFormat.PLAIN);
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
