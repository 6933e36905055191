package org.gavel.desktop.screens.cluster;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Draws a {@link DeliveriesModel}, and offers to send two equal bids at once. */
final class DeliveriesPanel extends VBox {
    private final Desk desk;
    private final NodeActions actions;
    private DeliveriesModel shown;
    private String auctionId = "";
    private MoneyFormat money = MoneyFormat.PLAIN;

    @FXML
    private HBox indexes;

    @FXML
    private VBox rows;

    @FXML
    private Label note;

    @FXML
    private Label outcome;

    @FXML
    private Button twoBids;

    DeliveriesPanel(Desk desk, NodeActions actions) {
        this.desk = desk;
        this.actions = actions;
        Fxml.loadInto(this, "deliveries.fxml");
        twoBids.setOnAction(event -> sendTwoBids());
        Visibility.show(false, outcome, twoBids);
    }

    void show(ClusterView view, String inFocus, MoneyFormat format) {
        if (!inFocus.equals(auctionId)) {
            Visibility.show(false, outcome);
        }
        auctionId = inFocus;
        money = format;
        Visibility.show(allowsTwoBids(view), twoBids);

        DeliveriesModel model = DeliveriesModel.of(view, auctionId, money);
        if (!model.equals(shown)) {
            shown = model;
            indexes.getChildren()
                    .setAll(model.indexes().stream()
                            .map(index -> Labels.of(index.toString(), "entry-index"))
                            .toList());
            rows.getChildren()
                    .setAll(model.rows().stream().map(DeliveriesPanel::row).toList());
            note.setText(model.note());
        }
    }

    /** These bids are real, so they are offered only where the auctioneer could be killed too. */
    private boolean allowsTwoBids(ClusterView view) {
        boolean isSingleAuction = view.market().list() != null
                && view.market().list().auctions().stream()
                        .anyMatch(info -> info.auctionId().equals(auctionId)
                                && !info.isSale()
                                && !info.status().isOver());
        return isSingleAuction
                && view.group(auctionId)
                        .flatMap(group -> view.node(group.active()))
                        .filter(this::takesFaults)
                        .isPresent();
    }

    private boolean takesFaults(NodeView node) {
        return actions.whyNot(NodeAction.KILL, node).isEmpty();
    }

    private void sendTwoBids() {
        String target = auctionId;
        twoBids.setDisable(true);
        desk.notifyFailure(
                desk.feed()
                        .bidEqually(target)
                        .whenCompleteAsync(
                                (bids, failure) -> {
                                    twoBids.setDisable(false);
                                    if (failure == null && target.equals(auctionId)) {
                                        outcome.setText(DeliveriesModel.sentence(bids, money));
                                        Visibility.show(true, outcome);
                                    }
                                },
                                desk.ui()),
                "The two bids were not answered");
    }

    private static Node row(DeliveriesModel.Row row) {
        Label name = Labels.shortenable(row.name(), "strong");
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        Label standing = Labels.untruncated(row.standing());
        VoteCount.Tone tone = row.isBehind() ? VoteCount.Tone.AT_RISK : VoteCount.Tone.UNKNOWN;
        standing.getStyleClass().addAll("replica-standing", tone.styleClass());
        HBox head = new HBox(name, standing);
        head.getStyleClass().add("replica-head");

        HBox cells = new HBox();
        cells.getStyleClass().add("entry-cells");
        row.cells().forEach(cell -> cells.getChildren().add(cell(cell)));
        VBox box = new VBox(head, cells);
        box.getStyleClass().add("replica-row");
        return box;
    }

    private static Label cell(DeliveriesModel.Cell cell) {
        Label label = Labels.shortenable(cell.text(), "diagram-cell");
        label.getStyleClass()
                .add(
                        switch (cell.state()) {
                            case DELIVERED -> cell.isRejected() ? "tone-rejected" : "tone-done";
                            case HELD_BACK -> "tone-stored";
                            case MISSING -> "unacknowledged";
                        });
        if (cell.wasHeldBack()) {
            label.getStyleClass().add("was-held-back");
        }
        label.setGraphic(cell.isResent() ? new FontIcon(Feather.REPEAT) : null);
        label.setAccessibleText(cell.tooltip());
        // A tooltip is a window, so it is created only for a cell that the pointer visits.
        label.tooltipProperty().unbind();
        label.setOnMouseEntered(event -> label.setTooltip(new Tooltip(cell.tooltip())));
        return label;
    }
}
