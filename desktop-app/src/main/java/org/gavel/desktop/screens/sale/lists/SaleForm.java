package org.gavel.desktop.screens.sale.lists;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.items.SampleItems;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.SegmentedRow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Reading;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.ItemInfo;

/** The form for a new sale: the preview of the organiser's lot list, and the terms of the sale. */
public final class SaleForm extends VBox {
    private final Desk desk;
    private final SaleDraft draft;
    private final ImportModel model;
    private final LotListTable lots = new LotListTable();
    private final ImportPreview preview;

    @FXML
    private Label heading;

    @FXML
    private Button example;

    @FXML
    private Button choose;

    @FXML
    private SegmentedRow ways;

    @FXML
    private Label wayHelp;

    @FXML
    private TextField title;

    @FXML
    private TextField currency;

    @FXML
    private TextField premium;

    @FXML
    private Label eachLabel;

    @FXML
    private TextField each;

    @FXML
    private TextField closes;

    @FXML
    private TextField stagger;

    @FXML
    private TextField softClose;

    @FXML
    private Label message;

    @FXML
    private Button cancel;

    @FXML
    private Button open;

    /** The progress message while a request is in flight; empty while the user can edit the form. */
    private String progress = "";
    /** The currency that the form has suggested. */
    private String usualCurrency = "";

    /**
     * @param onOpen called when the user submits the form
     * @param onCancel called when the user cancels
     */
    public SaleForm(Desk desk, Consumer<SaleForm> onOpen, Runnable onCancel) {
        this.desk = desk;
        draft = new SaleDraft(desk.clock());
        Fxml.loadInto(this, "sale-form.fxml");
        model = new ImportModel(desk.background(), desk.ui(), this::refresh);
        preview = new ImportPreview(model, desk.letters().get(), "Lots", lots);
        getChildren().add(1, preview);
        VBox.setVgrow(preview, Priority.ALWAYS);
        VBox.setVgrow(this, Priority.ALWAYS);
        choose.setOnAction(event -> ListReader.choose(desk, this::read));
        example.setOnAction(event -> example());
        cancel.setOnAction(event -> onCancel.run());
        open.setOnAction(event -> onOpen.accept(this));
        bind(title, draft::title);
        bind(currency, draft::currency);
        bind(premium, draft::premium);
        bind(each, draft::each);
        bind(closes, draft::closes);
        bind(stagger, draft::stagger);
        bind(softClose, draft::softClose);
        addWays();
        ListReader.accept(this, this::read);
        addKey(open, new KeyCodeCombination(KeyCode.ENTER, KeyCombination.SHORTCUT_DOWN));
    }

    private void addKey(ButtonBase button, KeyCombination key) {
        button.setTooltip(new Tooltip(key.getDisplayText()));
        addEventFilter(KeyEvent.KEY_PRESSED, pressed -> {
            if (key.match(pressed)) {
                pressed.consume();
                button.fire();
            }
        });
    }

    private void bind(TextField field, Consumer<String> term) {
        field.textProperty().addListener((property, was, now) -> {
            term.accept(now);
            refresh();
        });
    }

    private void addWays() {
        addWay(SaleWay.LIVE, "Live", "An auctioneer calls one lot after another.")
                .fire();
        addWay(SaleWay.TIMED, "Timed", "Lots open one at a time, on a timer. It runs once you start bidding.");
        addWay(SaleWay.SILENT, "Silent", "All lots are open at once, from the start of the bidding to its close.");
    }

    private ToggleButton addWay(SaleWay way, String name, String help) {
        ToggleButton button = new ToggleButton(name);
        button.setId(Ids.Sale.way(way.word()));
        button.selectedProperty().addListener((property, was, selected) -> {
            if (selected) {
                wayHelp.setText(help);
                choose(way);
            }
        });
        addKey(button, new KeyCodeCombination(KeyCode.getKeyCode(name.substring(0, 1)), KeyCombination.ALT_DOWN));
        ways.getButtons().add(button);
        return button;
    }

    private void choose(SaleWay way) {
        if (way != draft.way()) {
            draft.way(way);
            each.setText(SaleDraft.usualTime(way).orElse(""));
        }
        eachLabel.setText(way == SaleWay.SILENT ? "Or bidding lasts" : "Time per lot");
        Visibility.show(way != SaleWay.LIVE, each.getParent(), softClose.getParent());
        Visibility.show(way == SaleWay.SILENT, closes.getParent(), stagger.getParent());
        refresh();
    }

    /** Reads a lot list that was dropped or chosen. */
    public void read(Path file) {
        preview.preferResult(false);
        model.open(file);
        if (title.getText().isBlank()) {
            title.requestFocus();
        }
    }

    /** Uses the cluster's catalogue as the lot list, so that a sale can be tried without a file. */
    private void example() {
        List<Lot> items = new ArrayList<>();
        if (desk.view().get().market().list() != null) {
            for (ItemInfo item : desk.view().get().market().list().items()) {
                // Without its reserve, a lot could sell for too little. Those of the samples are no secret.
                Long reserveCents = item.isReserveHidden()
                        ? SampleItems.find(item.id(), item.title())
                                .map(Item::reserveCents)
                                .orElse(null)
                        : item.reserveCents();
                if (item.hasReserve() && reserveCents == null) {
                    continue;
                }
                items.add(new Lot(
                        Integer.toString(items.size() + 1),
                        LotTexts.of(item.title(), item.description()),
                        item.startPriceCents(),
                        null,
                        reserveCents,
                        0,
                        item.buyNowCents(),
                        null,
                        null,
                        null));
            }
        }
        if (items.isEmpty()) {
            showMessage("The cluster's catalogue has no items available. Choose your own lot list.", true);
        } else {
            model.use(new LotList(items, List.of(), Reading.NONE, "", Map.of(), Optional.empty()));
            if (title.getText().isBlank()) {
                title.setText("Evening sale");
            }
        }
    }

    private void refresh() {
        LotList list = model.list().orElse(null);
        draft.setList(model.file(), list);
        each.setDisable(draft.hasClosingTime());
        lots.show(
                list == null ? List.of() : list.lots(),
                draft.money()::format,
                desk.letters().get());
        List<String> notes = new ArrayList<>(model.notes());
        if (list != null) {
            list.noteFor(draft.way()).ifPresent(note -> notes.add(LedgerModel.sentence(note)));
        }
        preview.show(list == null ? "" : draft.summary(), notes);
        choose.getStyleClass().remove("accent");
        if (model.file() == null && list == null && !draft.firstError().isEmpty()) {
            choose.getStyleClass().add("accent");
        }
        String complaint = draft.firstError();
        boolean inFlight = !progress.isEmpty();
        showMessage(
                inFlight ? progress : complaint,
                !inFlight
                        && (list != null
                                || model.file() == null && !title.getText().isBlank()));
        open.setDisable(inFlight || !complaint.isEmpty());
    }

    private void showMessage(String sentence, boolean isError) {
        message.setText(sentence);
        message.getStyleClass().setAll("label", isError ? "bad-text" : "subtle");
    }

    /**
     * Disables submission until the answer arrives.
     *
     * @param text the progress message
     */
    void showProgress(String text) {
        progress = text;
        refresh();
    }

    void failed(String sentence) {
        progress = "";
        refresh();
        showMessage(sentence, true);
    }

    /** Returns false if the lots are to be added one by one. */
    public boolean hasList() {
        return model.list().isPresent();
    }

    SaleDraft draft() {
        return draft;
    }

    /** Words the form for an event or a plain cluster, and requests the keyboard focus. */
    public void begin() {
        boolean inEvent = desk.event().isPresent();
        heading.setText(inEvent ? "Add a sale" : "Sell many lots");
        open.setText(inEvent ? "Add the sale" : "Open the sale");
        Visibility.show(!inEvent, example);
        if (currency.getText().equals(usualCurrency)) {
            usualCurrency = desk.event().map(EventStatus::currency).orElse("");
            draft.usualCurrency(usualCurrency);
            currency.setText(usualCurrency);
        }
        choose.requestFocus();
    }
}
