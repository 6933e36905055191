package org.gavel.desktop.screens.checkout;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.screens.checkout.CheckoutModel.GuestRow;
import org.gavel.desktop.screens.ledger.BillPrinter;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.EventSettingsDialog;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.ledger.PlainTables;
import org.gavel.desktop.screens.ledger.TotalsDialog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Plurals;

/** Shows one guest's bill beside the list of unpaid guests, and takes the cashier's keys. */
public final class CheckoutScreen implements Screen {
    /** Below this width, in font sizes, a bill and its buttons take turns with the list of unpaid guests. */
    private static final double BOTH_FROM_EM = 60;

    private static final int NAMESAKES_MAX = 3;
    private static final StyledText PAUSED = StyledText.warning(
            "You can read and print bills, but they may be out of date. To record payments, resume the event on its other computers.");
    private static final StyledText NOTHING_RECORDED = new StyledText("Each payment is confirmed here.", "subtle");

    @FXML
    private Label title;

    @FXML
    private Button warnings;

    @FXML
    private Button totals;

    @FXML
    private Button history;

    @FXML
    private MenuButton print;

    @FXML
    private MenuButton event;

    @FXML
    private Label trouble;

    @FXML
    private Node empty;

    @FXML
    private Label emptyHeading;

    @FXML
    private Label emptyText;

    @FXML
    private Node emptyActions;

    @FXML
    private Button toAuctions;

    @FXML
    private Button importGuests;

    @FXML
    private Region work;

    @FXML
    private TextField search;

    @FXML
    private Node hint;

    @FXML
    private Label hintHeading;

    @FXML
    private Label hintText;

    @FXML
    private Node choice;

    @FXML
    private Label choiceHeading;

    @FXML
    private TableView<GuestRow> matches;

    @FXML
    private Node bill;

    @FXML
    private Label guest;

    @FXML
    private Label contact;

    @FXML
    private Label namesake;

    @FXML
    private Label openLots;

    @FXML
    private Label blocked;

    @FXML
    private Label collected;

    @FXML
    private TableView<BillView.Line> lines;

    @FXML
    private Pane balances;

    @FXML
    private Pane mainKeys;

    @FXML
    private Pane otherKeys;

    @FXML
    private Label outcome;

    @FXML
    private Label unpaidHeading;

    @FXML
    private Label unpaidTotals;

    @FXML
    private TableView<GuestRow> unpaid;

    @FXML
    private VBox unpaidCard;

    private final Label noneUnpaid = Labels.of("", "subtle");
    private final Map<CheckoutKey, Button> buttons = new EnumMap<>(CheckoutKey.class);
    private Desk desk;
    private LedgerModel source;
    private GuestContactsModel contacts;
    private CheckoutModel model;
    private CheckoutDialogs dialogs;
    private PaymentDialogs payments;
    private LedgerFiles files;
    private BillPrinter printer;
    private MenuItem admit;
    private boolean inFront;
    private boolean paused;
    /** The command whose key is still down, or null. Its repeats would undo one entry after another. */
    private CheckoutKey held;

    @Override
    public ScreenId id() {
        return ScreenId.CHECKOUT;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        source = new LedgerModel(desk::house, desk.ui(), this::refresh);
        contacts = new GuestContactsModel(desk::house, desk.ui(), this::refresh);
        model = new CheckoutModel(
                source,
                () -> desk.readOnly() || paused,
                DoubtDialog.on(desk),
                then -> desk.feeds().withClerkName(then),
                this::refresh);
        dialogs = new CheckoutDialogs(desk, source, model);
        payments = new PaymentDialogs(desk, source, model);
        files = new LedgerFiles(desk);
        printer = new BillPrinter(desk);
        Parent root = Fxml.load(this, "checkout.fxml");
        buildHead();
        buildTables();
        for (CheckoutKey key : CheckoutKey.values()) {
            (key.isMain() ? mainKeys : otherKeys).getChildren().add(button(key));
        }
        Labels.allowShortening(title, guest);
        work.widthProperty().addListener(change -> makeRoom());
        desk.letters().addListener(change -> makeRoom());
        // A listener would miss a 4 typed over a 4, which must ask again which of two guests is meant.
        search.setTextFormatter(new TextFormatter<>(change -> {
            if (change.isContentChange()) {
                model.type(change.getControlNewText());
            }
            return change;
        }));
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::onSearchKey);
        root.addEventFilter(KeyEvent.KEY_PRESSED, this::onCommandKey);
        root.addEventFilter(KeyEvent.KEY_RELEASED, released -> held = null);
        // A dialog, such as the question for the cashier's name, receives the release of the key that opened it.
        search.focusedProperty().addListener((property, before, focused) -> held = focused ? held : null);
        root.focusedProperty().addListener((property, before, focused) -> {
            if (focused && work.isVisible()) {
                readyForNextGuest();
            }
        });
        refresh();
        return root;
    }

    private void buildHead() {
        GuestImport guests = new GuestImport(desk, source, model);
        warnings.setOnAction(pressed -> dialogs.warnings());
        totals.setOnAction(pressed -> TotalsDialog.show(desk, source.ledger()));
        history.setOnAction(pressed -> dialogs.history());
        toAuctions.setOnAction(pressed -> desk.open(ScreenId.AUCTIONS));
        importGuests.setOnAction(pressed -> guests.choose());
        addItem(
                print,
                "All bills",
                () -> printer.print(source.ledger(), source.ledger().bills()));
        addItem(
                print,
                "Unpaid bills",
                () -> printer.print(source.ledger(), source.ledger().unpaid()));
        addItem(print, "All bills as a file…", () -> files.allBills(source.ledger()));
        addItem(print, "Paddle cards…", () -> files.paddleCards(source.ledger()));
        addItem(print, "Lot cards…", () -> files.lotCards(source.ledger()));
        addItem(print, "Poster for phones…", files::poster);
        addItem(print, "Results as a spreadsheet…", files::results);
        addItem(event, "Settings…", () -> EventSettingsDialog.show(desk, EventSettingsDialog.Focus.TITLE));
        addItem(event, "Import a guest list…", guests::choose);
        addItem(event, "Leave out a rehearsal…", dialogs::sales);
        admit = addItem(event, "Admit a desk…", dialogs::admit);
    }

    private MenuItem addItem(MenuButton menu, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setOnAction(chosen -> {
            readyForNextGuest();
            action.run();
        });
        menu.getItems().add(item);
        return item;
    }

    private void buildTables() {
        guestColumns(matches);
        guestColumns(unpaid);
        unpaid.setPlaceholder(noneUnpaid);
        unpaid.setOnKeyPressed(pressed -> {
            if (pressed.getCode() == KeyCode.ENTER) {
                open(unpaid.getSelectionModel().getSelectedItem());
            }
        });
        PlainTables.column(lines, "Lot", 55, BillView.Line::lot);
        PlainTables.column(lines, "Item", 260, BillView.Line::item);
        PlainTables.column(lines, "Sale", 130, BillView.Line::sale);
        PlainTables.numberColumn(lines, "Amount", 110, BillView.Line::amount);
        lines.setPlaceholder(Labels.of("This guest has bought nothing.", "subtle"));
    }

    private void guestColumns(TableView<GuestRow> table) {
        PlainTables.column(table, "Paddle", 62, GuestRow::paddle);
        PlainTables.column(table, "Name", 160, GuestRow::name);
        PlainTables.numberColumn(table, "Due", 100, GuestRow::due);
        table.setRowFactory(any -> {
            TableRow<GuestRow> row = new TableRow<>();
            row.setOnMouseClicked(clicked -> open(row.getItem()));
            return row;
        });
    }

    private Button button(CheckoutKey key) {
        Button button = new Button(key.title(), Labels.of(key.keyName(), "key-cap"));
        button.setId(key.id());
        button.setFocusTraversable(false);
        if (!key.isMain()) {
            button.getStyleClass().add("flat");
        }
        button.setOnAction(pressed -> run(key));
        buttons.put(key, button);
        return button;
    }

    private void onCommandKey(KeyEvent pressed) {
        CheckoutKey before = held;
        held = null;
        for (CheckoutKey key : CheckoutKey.values()) {
            if (key.matches(pressed)) {
                pressed.consume();
                held = key.isMain() || key == CheckoutKey.UNDO ? key : null;
                if (key != before && model.allows(key)) {
                    run(key);
                }
            }
        }
    }

    private void onSearchKey(KeyEvent pressed) {
        switch (pressed.getCode()) {
            case UP, KP_UP -> model.move(-1);
            case DOWN, KP_DOWN -> model.move(1);
            case ENTER -> {
                model.chooseHighlighted();
                readyForNextGuest();
            }
            case ESCAPE -> search.clear();
            default -> {
                return;
            }
        }
        pressed.consume();
    }

    private void run(CheckoutKey key) {
        readyForNextGuest();
        switch (key) {
            case CASH -> model.pay(PaymentMethod.CASH);
            case CARD -> model.pay(PaymentMethod.CARD);
            case OTHER -> model.pay(PaymentMethod.OTHER);
            case COLLECTED -> model.collect();
            case PART -> payments.part();
            case MERGE -> payments.merge();
            case NAME -> dialogs.name();
            case EXTRA -> dialogs.extra();
            case PHONE -> new GuestPhone(desk, source, model.guest()).show();
            case PRINT -> printer.print(source.ledger(), model.bills());
            default -> model.undo();
        }
    }

    private void open(GuestRow row) {
        if (row != null) {
            search.setText(row.paddle().isEmpty() ? row.name() : row.paddle());
            model.choose(row);
            readyForNextGuest();
        }
    }

    /** Selects the field's text, so that the next paddle replaces it while the bill stays on show until then. */
    private void readyForNextGuest() {
        search.requestFocus();
        search.selectAll();
    }

    private void refresh() {
        title.setText(ReadingOrder.leftToRight(model.title()));
        trouble.setText(source.trouble(desk));
        admit.setVisible(desk.event().isEmpty());
        toAuctions.setText(desk.event().isPresent() ? "Go to Sales" : "Go to the auctions");
        Visibility.show(!source.trouble().isEmpty(), trouble);
        int warningCount = model.warnings().size();
        warnings.setText(Plurals.count(warningCount, "warning"));
        Visibility.show(warningCount > 0, warnings);
        totals.setDisable(!source.isLoaded());
        history.setDisable(!source.isLoaded());
        print.setDisable(!source.isLoaded());
        event.setDisable(!model.canWrite());
        importGuests.setDisable(!model.canWrite());
        showEmptyState();
        showCounter();
        unpaidHeading.setText(model.unpaidHeading());
        noneUnpaid.setText(source.ledger().isIncomplete() ? "No unpaid bill is known." : "Nobody owes anything.");
        unpaidTotals.setText(model.unpaidTotals());
        PlainTables.fill(unpaid, model.unpaid(), GuestRow::key);
    }

    private void showEmptyState() {
        boolean appears = !model.isEmpty() && !work.isVisible();
        Visibility.show(model.isEmpty(), empty);
        Visibility.show(!model.isEmpty(), work);
        Visibility.show(source.isLoaded(), emptyActions);
        String none = source.ledger().isIncomplete() ? "The bills may be incomplete" : "There are no bills yet";
        emptyHeading.setText(source.isLoaded() ? none : "Waiting for the bills");
        emptyText.setText(
                source.isLoaded()
                        ? "A guest's bill appears here as soon as a lot is sold. Before the sale, you can import a"
                                + " guest list and print paddle cards."
                        : "One running computer that stores them is enough to show them.");
        if (appears && inFront) {
            readyForNextGuest();
        }
    }

    private void makeRoom() {
        boolean wide = work.getWidth() >= BOTH_FROM_EM * desk.letters().get();
        Visibility.show(wide || !bill.isVisible(), unpaidCard);
        Visibility.show(wide || bill.isVisible(), mainKeys);
    }

    private void showCounter() {
        BillView shown = model.bill();
        boolean choosing = shown == null && !model.matches().isEmpty();
        Visibility.show(shown != null, bill);
        makeRoom();
        Visibility.show(choosing, choice);
        Visibility.show(shown == null && !choosing, hint);
        hintHeading.setText(model.prompt());
        hintText.setText(model.advice());
        choiceHeading.setText(model.prompt());
        PlainTables.fill(matches, model.matches(), GuestRow::key);
        if (choosing && matches.getSelectionModel().getSelectedIndex() != model.highlighted()) {
            matches.getSelectionModel().clearAndSelect(model.highlighted());
            matches.scrollTo(Math.max(0, model.highlighted() - 2));
        }
        if (shown != null) {
            showBill(shown);
        }
        buttons.forEach((key, button) -> button.setDisable(!model.allows(key)));
        buttons.forEach((key, button) -> button.setText(model.title(key)));
        StyledText last =
                paused ? PAUSED : model.outcome().equals(StyledText.NONE) ? NOTHING_RECORDED : model.outcome();
        outcome.setText(ReadingOrder.leftToRight(last.text()));
        outcome.getStyleClass().setAll("label", "callout", last.style());
    }

    private void showBill(BillView shown) {
        guest.setText(ReadingOrder.leftToRight(shown.guest()));
        Visibility.show(model.isBlocked(), blocked);
        blocked.setText("Phone " + source.ledger().blockedText(model.guest()));
        String reachedAt = contacts.contacts().text(model.guest());
        contact.setText(ReadingOrder.leftToRight(reachedAt));
        Visibility.show(!reachedAt.isEmpty(), contact);
        List<Guest> namesakes = model.namesakes();
        Visibility.show(!namesakes.isEmpty(), namesake);
        namesake.setText(ReadingOrder.leftToRight("Same name: "
                + namesakes.stream().limit(NAMESAKES_MAX).map(Guest::label).collect(Collectors.joining(", "))
                + ". If this is one person, press " + CheckoutKey.MERGE.keyName() + " to merge the bills."));
        openLots.setText(ReadingOrder.leftToRight(shown.leads()));
        Visibility.show(!shown.leads().isEmpty(), openLots);
        collected.setText(shown.collection().text());
        collected.getStyleClass().setAll("label", "chip", shown.collection().style());
        Visibility.show(!shown.collection().text().isEmpty(), collected);
        PlainTables.fill(lines, shown.lines(), line -> line);
        balances.getChildren()
                .setAll(shown.balances().stream().map(CheckoutScreen::balance).toList());
    }

    private static Node balance(BillView.Balance balance) {
        VBox words = new VBox(Labels.of(balance.heading(), "title"));
        if (!balance.detail().isEmpty()) {
            words.getChildren().add(Labels.wrapping(balance.detail(), "small"));
        }
        HBox.setHgrow(words, Priority.ALWAYS);
        HBox row = new HBox(words, Labels.untruncated(balance.amount(), "figure"));
        row.getStyleClass().addAll("callout", balance.style());
        return row;
    }

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            source.reset();
            contacts.reset();
            model.reset();
            search.clear();
        }
        if (paused != isPaused(desk)) {
            paused = !paused;
            refresh();
        }
        if (inFront) {
            source.poll(tick.view().nowMs());
            contacts.poll(desk.phones().get().directory(), tick.view().nowMs());
        }
    }

    /** Returns true while too few of an event's computers are on to record anything. */
    static boolean isPaused(Desk desk) {
        return desk.event().isPresent()
                && desk.view().get().banners().stream().anyMatch(banner -> banner.kind() == Banner.Kind.NO_QUORUM);
    }

    @Override
    public void shown() {
        inFront = true;
        refresh();
        source.reload();
        contacts.reload();
        readyForNextGuest();
    }

    @Override
    public void hidden() {
        inFront = false;
    }

    /** Starts the next search with a digit that is typed while the focus is elsewhere. */
    @Override
    public boolean onKey(KeyEvent pressed) {
        if (!work.isVisible() || Digits.number(pressed.getText()).isEmpty()) {
            return false;
        }
        search.requestFocus();
        search.setText(pressed.getText());
        search.end();
        return true;
    }

    @Override
    public void focusFilter() {
        readyForNextGuest();
    }
}
