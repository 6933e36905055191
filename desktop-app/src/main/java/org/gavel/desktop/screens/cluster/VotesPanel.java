package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Draws a {@link VotesModel} beside the ring. When it is folded, only the button that opens it remains. */
final class VotesPanel extends HBox {
    /** The width of the open panel in font sizes of a button. */
    static final double WIDTH_EM = 21.6;

    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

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
    private VBox count;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private HBox indexes;

    @FXML
    private VBox rows;

    @FXML
    private Label others;

    @FXML
    private Label reason;

    VotesPanel() {
        Fxml.loadInto(this, "votes.fxml");
        fold.setOnAction(event -> choose(false));
        unfold.setOnAction(event -> choose(true));
        arrange();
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
        indexes.getChildren()
                .setAll(model.indexes().stream()
                        .map(index -> column(Labels.of(index.toString(), "entry-index")))
                        .toList());
        List<Node> lines = rows.getChildren();
        lines.subList(Math.min(lines.size(), model.rows().size()), lines.size()).clear();
        for (int i = 0; i < model.rows().size(); i++) {
            if (i == lines.size()) {
                lines.add(new ReplicaRow());
            }
            ((ReplicaRow) lines.get(i)).show(model.rows().get(i));
        }
        others.setText(model.others());
        Visibility.show(!model.others().isEmpty(), others);
        reason.setText(model.reason());
        shown = model;
    }

    /** Gives the label an equal share of its row, so that the entries of all replicas line up. */
    private static Label column(Label label) {
        label.setMinWidth(0);
        label.setPrefWidth(0);
        label.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(label, Priority.ALWAYS);
        return label;
    }

    private static Label cell(EntryCell cell) {
        Label label = Labels.of(cell.text(), "diagram-cell");
        switch (cell.look()) {
            case COMMITTED -> label.getStyleClass().add("tone-done");
            case STORED -> label.getStyleClass().add("tone-stored");
            case LOST -> label.getStyleClass().add("tone-missing");
            case REJECTED -> {
                label.getStyleClass().add("tone-rejected");
                label.setGraphic(new FontIcon(Feather.X));
            }
            case ABSENT -> label.setVisible(false);
        }
        label.pseudoClassStateChanged(STALE, cell.isStale());
        label.setAccessibleText(cell.tooltip());
        // A tooltip is a window, so it is created only for a cell that the pointer visits.
        label.setOnMouseEntered(event -> label.setTooltip(new Tooltip(cell.tooltip())));
        return column(label);
    }

    /** One replica. Its cells are replaced only when they change, so that a tooltip stays open. */
    private static final class ReplicaRow extends VBox {
        private final RoleMark mark = new RoleMark(RoleMark.Kind.UNKNOWN);
        private final Label name = Labels.shortenable("", "strong");
        private final Label standing = Labels.untruncated("");
        private final HBox cells = new HBox();
        private VotesModel.Row shown;

        ReplicaRow() {
            HBox head = new HBox(mark, name, standing);
            name.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(name, Priority.ALWAYS);
            head.getStyleClass().add("replica-head");
            cells.getStyleClass().add("entry-cells");
            getStyleClass().add("replica-row");
            getChildren().addAll(head, cells);
        }

        void show(VotesModel.Row row) {
            mark.setKind(row.kind());
            name.setText(row.name());
            standing.setText(row.standing());
            standing.getStyleClass().setAll("label", "replica-standing", row.tone());
            if (shown == null
                    || !row.cells().equals(shown.cells())
                    || !row.note().equals(shown.note())) {
                cells.getChildren()
                        .setAll(
                                row.cells().isEmpty()
                                        ? List.of(Labels.of(row.note(), "caption", "diagram-empty"))
                                        : row.cells().stream()
                                                .map(VotesPanel::cell)
                                                .toList());
            }
            shown = row;
        }
    }
}
