package org.gavel.desktop.screens.checkout;

import javafx.fxml.FXML;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.ledger.PlainTables;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.SearchPrompt;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.WebDirectory;

/** Lists an event's guests, and changes them with the checkout's model and dialogs. */
public final class GuestsScreen implements Screen {
    @FXML
    private TextField search;

    @FXML
    private Label count;

    @FXML
    private Button importList;

    @FXML
    private Button cards;

    @FXML
    private Button add;

    @FXML
    private TableView<GuestListing> table;

    @FXML
    private Label placeholder;

    @FXML
    private Label outcome;

    @FXML
    private Button rename;

    @FXML
    private Button phone;

    @FXML
    private Button block;

    @FXML
    private Button contact;

    @FXML
    private Button checkIn;

    private Desk desk;
    private GuestContactsModel contacts;
    private LedgerModel source;
    private CheckoutModel model;
    private WebDirectory directory = WebDirectory.EMPTY;
    private boolean inFront;
    private boolean paused;

    @Override
    public ScreenId id() {
        return ScreenId.GUESTS;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        source = new LedgerModel(desk::house, desk.ui(), this::refresh);
        model = new CheckoutModel(
                source,
                desk::readOnly,
                DoubtDialog.on(desk),
                then -> desk.feeds().withClerkName(then),
                this::showActions);
        contacts = new GuestContactsModel(desk::house, desk.ui(), this::refresh);
        CheckoutDialogs dialogs = new CheckoutDialogs(desk, source, model);
        Parent root = Fxml.load(this, "guests.fxml");
        SearchPrompt.set(search, "Search by paddle or name");
        PlainTables.column(table, "Paddle", 70, row -> row.guest().paddle());
        PlainTables.column(table, "Name", 280, row -> row.guest().name());
        PlainTables.column(table, "Contact", 320, GuestListing::contact);
        PlainTables.column(table, "Bidding", 160, GuestListing::phone);
        PlainTables.numberColumn(table, "Due", 130, row -> row.guest().due());
        table.getSelectionModel().selectedItemProperty().addListener((property, before, row) -> {
            if (row == null) {
                model.type("");
            } else {
                model.choose(row.guest());
            }
        });
        search.textProperty().addListener((property, before, typed) -> refresh());
        search.setOnAction(pressed -> {
            table.getSelectionModel().selectFirst();
            table.requestFocus();
        });
        add.setOnAction(pressed -> dialogs.addGuest());
        rename.setOnAction(pressed -> dialogs.name());
        phone.setOnAction(pressed -> new GuestPhone(desk, source, model.guest()).show());
        block.setOnAction(pressed -> new GuestPhone(desk, source, model.guest()).showBlocking());
        contact.setOnAction(pressed -> GuestContactDialog.show(desk, model.guest(), contacts::reload));
        checkIn.setOnAction(pressed -> setCheckInClosed(!directory.event().isCheckInClosed()));
        importList.setOnAction(pressed -> new GuestImport(desk, source, model).choose());
        cards.setOnAction(pressed -> new LedgerFiles(desk).paddleCards(source.ledger()));
        root.addEventFilter(KeyEvent.KEY_PRESSED, this::onCommandKey);
        refresh();
        return root;
    }

    private void onCommandKey(KeyEvent pressed) {
        if (CheckoutKey.NAME.matches(pressed) || CheckoutKey.PHONE.matches(pressed)) {
            pressed.consume();
            (CheckoutKey.NAME.matches(pressed) ? rename : phone).fire();
        }
    }

    private void setCheckInClosed(boolean closed) {
        Notice done = closed
                ? Notice.of(
                        "Check-in is closed",
                        "Guests who have a paddle can still sign in, and you can add guests here.")
                : Notice.of("Check-in is open", "Guests who scan the QR code get a paddle.");
        desk.feeds()
                .withClerkName(() -> desk.notifyFailure(
                        desk.house().setCheckInClosed(closed).thenRunAsync(() -> desk.notify(done), desk.ui()),
                        "Check-in may not have been " + (closed ? "closed" : "opened")));
    }

    private void refresh() {
        boolean closed = directory.event().isCheckInClosed();
        checkIn.setText(closed ? "Open check-in" : "Close check-in");
        int guests = source.ledger().guests().size();
        String counted = Plurals.count(guests, "guest") + (closed ? "; check-in is closed" : "");
        count.setText(source.isLoaded() ? counted : "Loading…");
        placeholder.setText(
                !source.isLoaded() || guests == 0 && source.ledger().isIncomplete()
                        ? "Waiting for the guest list…"
                        : guests > 0
                                ? "No guest matches."
                                : "No guests yet. Import a list, add them one by one, or let them scan the QR code.");
        PlainTables.fill(
                table,
                GuestListing.of(source.ledger(), directory, contacts.contacts(), search.getText()),
                row -> row.guest().key());
        showActions();
    }

    private void showActions() {
        boolean writable = model.canWrite() && !paused;
        add.setDisable(!writable);
        checkIn.setDisable(!writable);
        contact.setDisable(!writable || !model.allows(CheckoutKey.PHONE));
        importList.setDisable(!writable);
        cards.setDisable(source.ledger().guests().isEmpty());
        rename.setDisable(!writable || !model.allows(CheckoutKey.NAME));
        phone.setDisable(!writable || !model.allows(CheckoutKey.PHONE));
        block.setDisable(phone.isDisable());
        block.setText(
                model.guest() != null
                                && GuestPhone.isBlocked(source, model.guest().paddle())
                        ? "Unblock…"
                        : "Block…");
        StyledText last = source.trouble().isEmpty() ? model.outcome() : StyledText.warning(source.trouble(desk));
        outcome.setText(ReadingOrder.leftToRight(desk.explain(model.cause(), last.text())));
        outcome.getStyleClass().setAll("label", "small", last.style() + "-text");
    }

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            source.reset();
            model.reset();
            contacts.reset();
        }
        if (inFront) {
            source.poll(tick.view().nowMs());
            contacts.poll(desk.phones().get().directory(), tick.view().nowMs());
            if (directory != desk.phones().get().directory() || paused != CheckoutScreen.isPaused(desk)) {
                directory = desk.phones().get().directory();
                paused = CheckoutScreen.isPaused(desk);
                refresh();
            }
        }
    }

    @Override
    public void shown() {
        inFront = true;
        source.reload();
        contacts.reload();
        table.requestFocus();
    }

    @Override
    public void hidden() {
        inFront = false;
    }

    @Override
    public boolean onKey(KeyEvent pressed) {
        if (pressed.getCode() == KeyCode.N) {
            desk.ui().execute(add::fire); // The letter must not be typed into the dialog.
        }
        return pressed.getCode() == KeyCode.N;
    }

    @Override
    public void focusFilter() {
        search.requestFocus();
    }
}
