package org.gavel.desktop.screens.auctions;

import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.ItemInfo;

/** Shows an {@link ItemSearchModel}: the search field, one page of items, and the buttons that change the catalogue. */
final class ItemPicker extends VBox {
    private final ItemSearchModel model;
    private Runnable onChosen = () -> {};
    /** Is true while the controls are being set from the model, so that their listeners do not write back. */
    private boolean updating;

    @FXML
    private TextField search;

    @FXML
    private Button add;

    @FXML
    private ListView<ItemSearchModel.Row> list;

    @FXML
    private VBox empty;

    @FXML
    private Label emptyMessage;

    @FXML
    private Button addFirst;

    @FXML
    private Button previous;

    @FXML
    private Button next;

    @FXML
    private Label range;

    @FXML
    private Button edit;

    @FXML
    private Button remove;

    @FXML
    private Label trouble;

    @FXML
    private Label skipped;

    /** The changes to the catalogue that the user can ask for. */
    record Actions(Runnable add, Consumer<ItemInfo> edit, Consumer<ItemInfo> remove) {}

    ItemPicker(ItemSearchModel model, Actions actions) {
        this.model = model;
        Fxml.loadInto(this, "item-picker.fxml");
        search.setId(Ids.Auctions.START_ITEM);
        search.textProperty().addListener((property, before, text) -> model.search(text));
        list.setCellFactory(view -> new ItemCell());
        list.getSelectionModel().selectedItemProperty().addListener((property, before, row) -> {
            if (!updating && row != null) {
                model.select(row.item().id());
            }
        });
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        list.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        previous.setOnAction(event -> model.previousPage());
        next.setOnAction(event -> model.nextPage());
        add.setOnAction(event -> actions.add().run());
        addFirst.setOnAction(event -> actions.add().run());
        edit.setOnAction(event -> model.selected().ifPresent(actions.edit()));
        remove.setOnAction(event -> model.selected().ifPresent(actions.remove()));
    }

    /** Sets what Enter does in the search field and in the list. */
    void setOnChosen(Runnable action) {
        onChosen = action;
    }

    void focus() {
        search.requestFocus();
    }

    private void onKey(KeyEvent event) {
        switch (event.getCode()) {
            case UP, KP_UP -> model.moveSelection(-1);
            case DOWN, KP_DOWN -> model.moveSelection(1);
            case PAGE_UP -> model.previousPage();
            case PAGE_DOWN -> model.nextPage();
            case ENTER -> onChosen.run();
            default -> {
                return;
            }
        }
        event.consume();
    }

    void refresh() {
        if (!search.getText().equals(model.text())) {
            search.setText(model.text());
        }
        refreshList();
        emptyMessage.setText(model.emptyMessage());
        Visibility.show(model.rows().isEmpty(), empty);
        Visibility.show(model.isSoldOut(), addFirst);
        Visibility.show(model.hasPrevious() || model.hasNext(), previous, next);
        enable(previous, model.hasPrevious());
        enable(next, model.hasNext());
        enable(edit, model.selected().isPresent());
        enable(remove, model.selected().isPresent());
        range.setText(model.range());
        say(trouble, model.trouble());
        say(skipped, model.skipped());
    }

    private void refreshList() {
        updating = true;
        int index = model.selectedIndex();
        boolean moved = index != list.getSelectionModel().getSelectedIndex();
        if (!list.getItems().equals(model.rows())) {
            moved |= list.getItems().stream().noneMatch(model.rows()::contains);
            list.getItems().setAll(model.rows());
        }
        if (index < 0) {
            list.getSelectionModel().clearSelection();
        } else {
            list.getSelectionModel().select(index);
        }
        if (moved) {
            list.scrollTo(Math.max(0, index - 2));
        }
        list.setFocusTraversable(!model.rows().isEmpty());
        updating = false;
    }

    /** A button that is disabled while it has the focus would pass it on to any control of the window. */
    private void enable(Button button, boolean enabled) {
        if (!enabled && getScene() != null && getScene().getFocusOwner() == button) {
            focus();
        }
        button.setDisable(!enabled);
    }

    private static void say(Label label, String sentence) {
        label.setText(sentence);
        Visibility.show(!sentence.isEmpty(), label);
    }

    /** Shows an item's title and its start price. */
    private static final class ItemCell extends ListCell<ItemSearchModel.Row> {
        private final Label title = new Label();
        private final Label price = Labels.untruncated("", "subtle");
        private final HBox line = new HBox(12, title, price);

        ItemCell() {
            // A long title is cut short instead of making the list scroll sideways.
            setPrefWidth(0);
            title.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(title, Priority.ALWAYS);
            line.setAlignment(Pos.CENTER_LEFT);
        }

        @Override
        protected void updateItem(ItemSearchModel.Row row, boolean empty) {
            super.updateItem(row, empty);
            setGraphic(empty ? null : line);
            setAccessibleText(empty ? null : row.title() + ", " + row.price());
            if (!empty) {
                title.setText(row.title());
                price.setText(row.price());
            }
        }
    }
}
