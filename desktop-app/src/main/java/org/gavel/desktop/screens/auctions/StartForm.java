package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.text.PlainText;

/** The controls of start-form.fxml. Each field says what is wrong with it. */
public final class StartForm {
    private final StartModel model;
    private final ItemSearchModel items;
    private final ItemPicker picker;
    @FXML
    private VBox root;
    @FXML
    private GridPane columns;
    @FXML
    private Label itemTitle;
    @FXML
    private TextField duration;
    @FXML
    private TextField startPrice;
    @FXML
    private TextField reserve;
    @FXML
    private CheckBox mine;
    @FXML
    private Label itemMessage;
    @FXML
    private Label durationMessage;
    @FXML
    private Label startPriceMessage;
    @FXML
    private Label reserveMessage;
    @FXML
    private Label message;
    @FXML
    private Label room;
    @FXML
    private Button many;
    @FXML
    private Button start;
    @FXML
    private Button cancel;
    private boolean underWay;

    StartForm(AppClock clock, ItemSearchModel items, ItemPicker.Actions actions, Consumer<StartRequest> onStart, Runnable onCancel) {
        this.items = items;
        model = new StartModel(clock);
        picker = new ItemPicker(items, actions);
        Fxml.load(this, "start-form.fxml");
        columns.getChildren().add(0, picker);
        wire(onStart, onCancel);
    }

    private void wire(Consumer<StartRequest> onStart, Runnable onCancel) {
        root.setId(Ids.Auctions.START_FORM);
        duration.setId(Ids.Auctions.START_DURATION);
        startPrice.setId(Ids.Auctions.START_PRICE);
        reserve.setId(Ids.Auctions.START_RESERVE);
        many.setId(Ids.Sale.NEW);
        start.setId(Ids.Auctions.START_BUTTON);
        cancel.setId(Ids.Auctions.START_CANCEL);
        room.setId(Ids.Auctions.START_ROOM);
        message.setId(Ids.Auctions.START_MESSAGE);
        picker.setOnChosen(this::focusTerms);
        items.setOnChange(this::refresh);
        duration.textProperty().addListener((property, was, now) -> changed(() -> model.duration(now)));
        startPrice.textProperty().addListener((property, was, now) -> changed(() -> model.startPrice(now)));
        reserve.textProperty().addListener((property, was, now) -> changed(() -> model.reserve(now)));
        mine.setId(Ids.Auctions.START_MINE);
        mine.selectedProperty().addListener((property, was, now) -> changed(() -> model.mine(now)));
        cancel.setOnAction(event -> onCancel.run());
        start.setOnAction(event -> {
            if (model.isComplete() && !underWay) {
                onStart.accept(model.request());
            }
        });
        List.of(duration, startPrice, reserve).forEach(field -> field.setOnAction(event -> start.fire()));
        mine.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                event.consume();
                start.fire();
            }
        });
        clear();
    }

    private void changed(Runnable change) {
        change.run();
        if (!underWay) {
            say("", "subtle");
        }
        refresh();
    }

    VBox root() {
        return root;
    }

    /** Leads to a sale of a whole list instead. */
    Button many() {
        return many;
    }

    /** A fresh form. */
    void clear() {
        underWay = false;
        items.clear();
        duration.setText(StartModel.DURATION);
        model.duration(StartModel.DURATION);
        startPrice.clear();
        reserve.clear();
        mine.setSelected(false);
        say("", "subtle");
        refresh();
    }

    void focus() {
        picker.focus();
    }

    /** Moves the focus past the choice of an item. */
    void focusTerms() {
        duration.requestFocus();
    }

    /** Keeps the items, the warning of too few nodes, and the end time, which moves with the clock, up to date. */
    void tick(Market market, boolean inEvent) {
        items.tick(market.list());
        String founding = market.founding(0);
        room.setText(founding.isEmpty() ? StartModel.lackOfNodes(market.status(), inEvent) : founding);
        Visibility.show(!room.getText().isEmpty() && !message.isManaged(), room);
        if (!durationMessage.getText().equals(durationText())) {
            refresh();
        }
    }

    /** It was asked for; nothing changes until the answer. */
    void underWay() {
        underWay = true;
        say("Reserving the item and assigning computers…", "subtle");
        refresh();
    }

    void failed(String sentence) {
        underWay = false;
        say(sentence, "trouble");
        refresh();
        start.requestFocus();
    }

    private void say(String sentence, String kind) {
        message.setText(sentence);
        message.getStyleClass().setAll("label", "start-message", kind);
        message.setManaged(!sentence.isEmpty());
    }

    private String durationText() {
        String complaint = model.durationComplaint();
        return complaint.isEmpty() ? model.durationUnderstood() : complaint;
    }

    private void refresh() {
        // An item leaves the list as soon as its start has claimed it, which is before the answer.
        if (!underWay) {
            model.item(items.selected().orElse(null));
        }
        picker.refresh();
        itemTitle.setText(model.item() == null ? model.itemComplaint() : PlainText.line(model.item().title()));
        itemMessage.setText(model.itemUnderstood());
        show(durationMessage, model.durationComplaint(), model::durationUnderstood);
        show(startPriceMessage, model.startPriceComplaint(), model::startPriceUnderstood);
        show(reserveMessage, model.reserveComplaint(), model::reserveUnderstood);
        picker.setDisable(underWay);
        duration.setDisable(underWay);
        startPrice.setDisable(underWay);
        reserve.setDisable(underWay);
        mine.setDisable(underWay);
        // While it is under way the button keeps the keyboard, which would go on to whatever comes next in the window.
        start.setDisable(!underWay && !model.isComplete());
        start.setText(underWay ? "Starting…" : "Start auction");
    }

    /** Below a field stands what is wrong with it, or else what was understood. */
    private static void show(Label label, String complaint, Supplier<String> understood) {
        boolean wrong = !complaint.isEmpty();
        label.setText(wrong ? complaint : understood.get());
        label.getStyleClass().setAll("label", wrong ? "field-message" : "understood");
    }
}
