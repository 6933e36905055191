package org.gavel.desktop.screens.cluster;

import java.util.Objects;
import java.util.function.LongFunction;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;

/** Shows a {@link WholeLog} as a table with a column for each replica. */
final class WholeLogDialog {
    private static final double WIDTH_EM = 82;
    private static final double NUMBER_EM = 5;
    private static final double MEANING_EM = 26;
    private static final double REPLICA_EM = 9.5;
    private static final double GAP_PX = 10;

    private final Desk desk;
    private final WholeLog log;
    private final TableView<Long> table = new TableView<>();

    WholeLogDialog(Desk desk, WholeLog log) {
        this.desk = desk;
        this.log = log;
        table.setId(ClusterIds.LOG_TABLE);
        table.setAccessibleText(log.title());
        table.getStylesheets()
                .add(WholeLogDialog.class.getResource("cluster.css").toExternalForm());
        table.setPlaceholder(new Label("No replica has reported an entry."));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        addColumn("Entry", NUMBER_EM, index -> new Label(Long.toString(index)));
        addColumn("Epoch", NUMBER_EM, index -> new Label(log.epoch(index)));
        addColumn("Content", MEANING_EM, index -> Labels.shortenable(log.meaning(index)));
        log.copies()
                .forEach(copy -> addColumn(copy.name(), REPLICA_EM, index -> EntryLabels.of(log.cell(copy, index))));
        table.getItems().setAll(log.indexes());
    }

    /** Opens the dialog at this entry, or at the newest if there is no such entry. */
    void open(long index) {
        Label note = Labels.wrapping(
                "The newest entry is at the top. A filled entry is committed, and a dashed one is only stored."
                        + " Open the log again to see later entries.",
                "caption");
        Overlay overlay = new Overlay("whole-log-dialog", log.title(), new VBox(GAP_PX, note, table), WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
        int row = table.getItems().indexOf(index);
        if (row >= 0) {
            table.getSelectionModel().select(row);
            table.scrollTo(row);
        }
    }

    private void addColumn(String title, double widthEm, LongFunction<Label> content) {
        TableColumn<Long, Long> column = new TableColumn<>(title);
        column.setSortable(false);
        column.setReorderable(false);
        column.setPrefWidth(widthEm * desk.letters().get());
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        column.setCellFactory(any -> new TableCell<>() {
            @Override
            protected void updateItem(Long index, boolean empty) {
                super.updateItem(index, empty);
                if (empty || index == null) {
                    setGraphic(null);
                    return;
                }
                log.read(index, desk.feed(), desk.ui(), table::refresh);
                Label label = content.apply(index);
                setGraphic(label);
                setAccessibleText(Objects.requireNonNullElse(label.getAccessibleText(), label.getText()));
            }
        });
        table.getColumns().add(column);
    }
}
