package org.gavel.desktop.screens.auctions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.fxml.FXML;
import javafx.fxml.FXMLLoader;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.controlsfx.control.SearchableComboBox;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.text.PlainText;

/** The controls of start-form.fxml. Each field says what is wrong with it. */
public final class StartForm {
    private final StartModel model;
    @FXML
    private VBox root;
    @FXML
    private SearchableComboBox<ItemInfo> item;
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
    private Button many;
    @FXML
    private Button start;
    @FXML
    private Button cancel;
    private List<ItemInfo> items = List.of();
    private final Set<String> repeated = new HashSet<>();
    private boolean underWay;
    private boolean known;
    /** Id of the item that was chosen and is not for sale now, as during a start; else empty. */
    private String missed = "";

    private StartForm(Clock clock) {
        model = new StartModel(clock);
    }

    static StartForm load(Consumer<StartRequest> onStart, Runnable onCancel) {
        return load(Clock.systemDefaultZone(), onStart, onCancel);
    }

    static StartForm load(Clock clock, Consumer<StartRequest> onStart, Runnable onCancel) {
        StartForm form = new StartForm(clock);
        FXMLLoader loader = new FXMLLoader(StartForm.class.getResource("start-form.fxml"));
        loader.setControllerFactory(type -> form);
        loader.setController(form);
        try {
            loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource start-form.fxml", e);
        }
        form.wire(onStart, onCancel);
        return form;
    }

    private void wire(Consumer<StartRequest> onStart, Runnable onCancel) {
        root.setId(Ids.Auctions.START_FORM);
        item.setId(Ids.Auctions.START_ITEM);
        duration.setId(Ids.Auctions.START_DURATION);
        startPrice.setId(Ids.Auctions.START_PRICE);
        reserve.setId(Ids.Auctions.START_RESERVE);
        many.setId(Ids.Sale.NEW);
        start.setId(Ids.Auctions.START_BUTTON);
        cancel.setId(Ids.Auctions.START_CANCEL);
        message.setId(Ids.Auctions.START_MESSAGE);
        item.setConverter(new ItemText());
        item.setButtonCell(new ChosenItem());
        item.addEventFilter(KeyEvent.KEY_PRESSED, this::leaveTheList);
        item.valueProperty().addListener((property, was, now) -> changed(() -> model.item(now)));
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
        clear();
    }

    /** The list of items would keep Tab, and all that is typed behind it, for its search. */
    private void leaveTheList(KeyEvent event) {
        if (event.getCode() == KeyCode.TAB && item.isShowing()) {
            if (item.getValue() == null && event.getTarget() instanceof TextInputControl search) {
                String words = search.getText().toLowerCase(Locale.ROOT);
                items.stream().filter(one -> titleOf(one).toLowerCase(Locale.ROOT).contains(words)).findFirst().ifPresent(item::setValue);
            }
            event.consume();
            // Before its place is hidden, and again, as a list that closes calls the keyboard back.
            duration.requestFocus();
            item.hide();
            duration.requestFocus();
        }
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
        missed = "";
        item.setValue(null);
        duration.setText(StartModel.DURATION);
        model.duration(StartModel.DURATION);
        startPrice.clear();
        reserve.clear();
        mine.setSelected(false);
        say("", "subtle");
        refresh();
    }

    void focus() {
        item.requestFocus();
    }

    /**
     * What can be sold now; a chosen item stays chosen while it is there, and is chosen again when it comes back.
     *
     * @param isKnown false before the INM has said it
     */
    void items(List<ItemInfo> newItems, boolean isKnown) {
        // This is called on every tick, and the end time moves with the clock.
        if (known != isKnown || !durationMessage.getText().equals(durationText())) {
            known = isKnown;
            refresh();
        }
        if (!newItems.equals(items) && !item.isShowing()) {
            String wanted = item.getValue() == null ? missed : item.getValue().id();
            items = newItems;
            repeated.clear();
            Set<String> titles = new HashSet<>();
            items.stream().map(ItemInfo::title).filter(title -> !titles.add(title)).forEach(repeated::add);
            item.getItems().setAll(newItems);
            item.setValue(newItems.stream().filter(one -> one.id().equals(wanted)).findFirst().orElse(null));
            missed = item.getValue() == null ? wanted : "";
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
        show(itemMessage, known && model.item() == null && items.isEmpty() ? "No items are available" : "", model::itemUnderstood);
        show(durationMessage, model.durationComplaint(), model::durationUnderstood);
        show(startPriceMessage, model.startPriceComplaint(), model::startPriceUnderstood);
        show(reserveMessage, model.reserveComplaint(), model::reserveUnderstood);
        item.setDisable(underWay);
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

    /** Things of the same title are told apart by their ids. */
    private String titleOf(ItemInfo info) {
        return PlainText.line(info.title()) + (repeated.contains(info.title()) ? " · " + info.id() : "");
    }

    /** Says what is to be done also when a choice was taken back. */
    private final class ChosenItem extends ListCell<ItemInfo> {
        @Override
        protected void updateItem(ItemInfo info, boolean empty) {
            super.updateItem(info, empty);
            setText(empty || info == null ? item.getPromptText() : titleOf(info));
        }
    }

    private final class ItemText extends StringConverter<ItemInfo> {
        @Override
        public String toString(ItemInfo info) {
            return info == null ? "" : titleOf(info);
        }

        @Override
        public ItemInfo fromString(String text) {
            return items.stream().filter(info -> toString(info).equals(text)).findFirst().orElse(null);
        }
    }
}
