package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.Visibility;

/**
 * Draws a {@link VotesModel} beside the ring, or an auction's deliveries in its place. When it is folded, only the
 * button that opens it remains.
 */
final class VotesPanel extends HBox {
    /** The width of the open panel in font sizes of a button. */
    static final double WIDTH_EM = 21.6;

    private final LongConsumer openLog;
    private final DeliveriesPanel deliveries;
    private VotesModel shown;
    /** Whether the user has opened or folded the panel. Until then, the room decides. */
    private Optional<Boolean> chosen = Optional.empty();

    private boolean hasRoom = true;

    @FXML
    private VBox content;

    @FXML
    private Button fold;

    @FXML
    private Button unfold;

    @FXML
    private ToggleButton showVotes;

    @FXML
    private ToggleButton showDeliveries;

    @FXML
    private VBox votes;

    @FXML
    private Label folds;

    @FXML
    private VBox count;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private HBox indexes;

    @FXML
    private VBox deposed;

    @FXML
    private Button wholeLog;

    @FXML
    private VBox rows;

    @FXML
    private Label others;

    @FXML
    private Label reason;

    /** @param openLog opens the whole log at an index, or at its end for 0 */
    VotesPanel(LongConsumer openLog, DeliveriesPanel deliveries) {
        this.deliveries = deliveries;
        this.openLog = openLog;
        Fxml.loadInto(this, "votes.fxml");
        wholeLog.setOnAction(event -> openLog.accept(0));
        fold.setOnAction(event -> choose(false));
        unfold.setOnAction(event -> choose(true));
        content.getChildren().add(deliveries);
        showDeliveries.selectedProperty().addListener(change -> showPage());
        showPage();
        arrange();
    }

    private void showPage() {
        Visibility.show(showDeliveries.isSelected(), deliveries);
        Visibility.show(!showDeliveries.isSelected(), votes);
    }

    /** The manager's group has no bidders, and so no deliveries. */
    void offerDeliveries(boolean isAuction) {
        showDeliveries.setDisable(!isAuction);
        if (!isAuction) {
            showVotes.setSelected(true);
        }
    }

    private void choose(boolean open) {
        chosen = open && hasRoom ? Optional.empty() : Optional.of(open);
        arrange();
    }

    void fit(boolean roomy) {
        hasRoom = roomy;
        arrange();
    }

    private void arrange() {
        boolean open = chosen.orElse(hasRoom);
        boolean hadFocus = fold.isFocused() || unfold.isFocused();
        Visibility.show(open, content);
        Visibility.show(!open, unfold);
        if (hadFocus) {
            // The focus would otherwise pass to a node, and select it.
            (open ? fold : unfold).requestFocus();
        }
    }

    void show(VotesModel model) {
        if (model.equals(shown)) {
            return;
        }
        count.getStyleClass().setAll("vote-count", model.count().tone().styleClass());
        Visibility.show(!model.count().brief().isEmpty(), count);
        headline.setText(model.count().headline());
        detail.setText(model.count().detail());
        Visibility.show(!model.rows().isEmpty(), wholeLog);
        indexes.getChildren().setAll(headings(model.columns()));
        folds.setText(model.columns().explainFolds());
        fill(rows, model.rows(), model.columns());
        fill(deposed, model.deposed(), model.columns());
        Visibility.show(!model.deposed().isEmpty(), deposed);
        others.setText(model.others());
        Visibility.show(!model.others().isEmpty(), others);
        reason.setText(model.reason());
        shown = model;
    }

    private void fill(VBox box, List<VotesModel.Row> wanted, LogColumns common) {
        List<Node> lines = box.getChildren();
        lines.subList(Math.min(lines.size(), wanted.size()), lines.size()).clear();
        for (int i = 0; i < wanted.size(); i++) {
            if (i == lines.size()) {
                lines.add(new ReplicaRow(box == deposed));
            }
            ((ReplicaRow) lines.get(i)).show(wanted.get(i), common);
        }
    }

    private static List<Node> headings(LogColumns columns) {
        return inColumns(columns, i -> {
            LogColumns.Column column = columns.columns().get(i);
            return Labels.of(column.isFold() ? "" : Long.toString(column.from()), "entry-index");
        });
    }

    /** Gives each part the width of its column, so that all rows line up. */
    private static List<Node> inColumns(LogColumns columns, IntFunction<Region> parts) {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < columns.columns().size(); i++) {
            LogColumns.Column column = columns.columns().get(i);
            Region part = parts.apply(i);
            part.setMinWidth(0);
            part.setStyle("-fx-pref-width: " + column.widthEm() + "em;");
            nodes.add(part);
        }
        return nodes;
    }

    private Label cell(EntryCell cell) {
        Label label = EntryLabels.of(cell);
        label.setOnMouseClicked(event -> openLog.accept(cell.index()));
        return label;
    }

    /** One replica. Its cells are replaced only when they change, so that a tooltip stays open. */
    private final class ReplicaRow extends VBox {
        private final RoleMark mark = new RoleMark(RoleMark.Kind.UNKNOWN);
        private final Label name = Labels.shortenable("", "strong");
        private final Label standing = Labels.untruncated("");
        /** A row that has given way keeps its former columns, and then needs their indexes. */
        private final HBox ownIndexes = new HBox();

        private final HBox cells = new HBox();
        private VotesModel.Row shown;

        ReplicaRow(boolean isDeposed) {
            if (isDeposed) {
                mark.getStyleClass().add("outlined");
            }
            HBox head = new HBox(mark, name, standing);
            name.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(name, Priority.ALWAYS);
            head.getStyleClass().add("replica-head");
            cells.getStyleClass().add("entry-cells");
            ownIndexes.getStyleClass().add("entry-cells");
            getStyleClass().add("replica-row");
            getChildren().addAll(head, ownIndexes, cells);
        }

        void show(VotesModel.Row row, LogColumns common) {
            boolean isAligned = row.columns().equals(common);
            ownIndexes.getChildren().setAll(isAligned ? List.of() : headings(row.columns()));
            Visibility.show(!isAligned, ownIndexes);
            mark.setKind(row.kind());
            name.setText(row.name());
            standing.setText(row.standing());
            standing.getStyleClass().setAll("label", "replica-standing", row.tone());
            if (shown == null
                    || !row.cells().equals(shown.cells())
                    || !row.columns().equals(shown.columns())
                    || !row.note().equals(shown.note())) {
                cells.getChildren()
                        .setAll(
                                row.cells().isEmpty()
                                        ? List.of(Labels.of(row.note(), "caption", "diagram-empty"))
                                        : inColumns(
                                                row.columns(),
                                                i -> cell(row.cells().get(i))));
            }
            shown = row;
        }
    }
}
