package org.gavel.desktop.screens.auctions;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.geometry.VPos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.GridPane;
import org.gavel.desktop.screens.auctions.ItemEditorModel.Field;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.ItemInfo;

/** The dialog that adds or edits an item. It stays open until the manager has accepted the item. */
final class ItemEditor {
    static final String ID = "item-editor";
    private static final double WIDTH_EM = 48;

    private final Desk desk;
    private final ItemEditorModel model;
    private final Consumer<ItemInfo> onSaved;
    private final Map<Field, Input> inputs = new EnumMap<>(Field.class);
    private final Overlay overlay;
    private final Button save;
    private boolean open = true;

    @FXML
    private TextField title;

    @FXML
    private TextArea description;

    @FXML
    private GridPane prices;

    @FXML
    private Label titleMessage;

    @FXML
    private Label descriptionMessage;

    @FXML
    private Label refusal;

    private record Input(TextInputControl control, Label message) {}

    /** @param onSaved receives the item as the catalogue has stored it, unless the user has closed the dialog */
    ItemEditor(Desk desk, ItemEditorModel model, Consumer<ItemInfo> onSaved) {
        this.desk = desk;
        this.model = model;
        this.onSaved = onSaved;
        overlay = new Overlay(ID, model.heading(), Fxml.load(this, "item-editor.fxml"), WIDTH_EM);
        overlay.setOnClosed(() -> open = false);
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(ID));
        save = overlay.addSubmitButton(model.saveLabel(), this::submit);
        save.setId(Ids.yes(ID));
        bind(Field.TITLE, title, titleMessage);
        bind(Field.DESCRIPTION, description, descriptionMessage);
        addPrice(Field.START_PRICE, "Start price", "Start price");
        addPrice(Field.INCREMENT, "Increment", "Increment, the least step between two bids");
        addPrice(Field.RESERVE, "Reserve (optional)", "Reserve, the lowest price at which the item is sold");
        addPrice(Field.BUY_NOW, "Buy now (optional)", "Buy-now price, at which a bidder can end the auction at once");
        refresh();
    }

    void show() {
        desk.overlays().show(overlay);
    }

    private void addPrice(Field field, String name, String spoken) {
        TextField amount = new TextField();
        amount.setId("item-" + field.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        amount.getStyleClass().add("mono");
        amount.setAccessibleText(spoken);
        Label label = new Label(name);
        label.setLabelFor(amount);
        Label message = Labels.wrapping("");
        GridPane.setValignment(message, VPos.TOP);
        prices.addColumn(field.ordinal() - Field.START_PRICE.ordinal(), label, amount, message);
        bind(field, amount, message);
    }

    private void bind(Field field, TextInputControl control, Label message) {
        inputs.put(field, new Input(control, message));
        control.setText(model.text(field));
        control.textProperty().addListener((property, before, text) -> {
            model.type(field, text);
            refresh();
        });
    }

    private void submit() {
        model.validate().ifPresentOrElse(field -> inputs.get(field).control().requestFocus(), () -> desk.feeds()
                .withName(this::send));
        refresh();
    }

    private void send() {
        if (open && !model.isSaving()) {
            CompletableFuture<ItemInfo> answer = model.save(desk.house());
            answer.whenCompleteAsync(this::onAnswer, desk.ui());
            refresh();
        }
    }

    private void onAnswer(ItemInfo saved, Throwable failure) {
        if (failure != null && open) {
            model.failed(failure);
            refresh();
        } else if (failure != null) {
            desk.notify(Notice.failure("Could not save the item", failure));
        } else if (open) {
            overlay.close();
            onSaved.accept(saved);
        } else {
            desk.notify(Notice.of("Item saved", saved.title() + " is in the catalogue."));
        }
    }

    private void refresh() {
        inputs.forEach((field, input) -> {
            String error = model.error(field);
            input.message().setText(error.isEmpty() ? model.hint(field) : error);
            input.message().getStyleClass().setAll("label", error.isEmpty() ? "subtle" : "field-message");
            input.control().setEditable(!model.isSaving());
        });
        refusal.setText(model.refusal());
        Visibility.show(!model.refusal().isEmpty(), refusal);
        save.setText(model.saveLabel());
    }
}
