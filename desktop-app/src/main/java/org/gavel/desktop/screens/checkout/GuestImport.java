package org.gavel.desktop.screens.checkout;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.lists.EncodingChoice;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.node.client.prompts.GuestListImport;
import org.gavel.node.client.prompts.ListText;
import org.gavel.node.lists.Advice;
import org.gavel.node.lists.GuestList;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.Reading;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.GuestContacts;

/** Imports a guest list, after showing how it was read and letting the user choose its sheet, encoding and columns. */
final class GuestImport {
    static final String ID = "checkout-import";
    private static final String REASON = "guest list";
    private static final String NO_PADDLES =
            "This list has no paddles. Let Gavel number the guests, or choose the column of paddles below.";
    private static final double WIDTH_EM = 44;
    private static final double GAP_PX = 10;
    private static final int GUESTS_SHOWN = 5;

    /**
     * How a file was read. Without entries or contacts, the text says why there is nothing to import.
     *
     * @param numbered the preview after numbering the guests who have no paddle, or null if there are none
     */
    record Preview(
            Reading reading, GuestListImport entry, List<GuestList.Guest> withContacts, String text, Preview numbered) {
        static Preview empty(Reading reading, String text) {
            return new Preview(
                    reading,
                    new GuestListImport(new ListText(Optional.empty()), Ledger.EMPTY, List.of(), List.of()),
                    List.of(),
                    text,
                    null);
        }

        List<Change> entries() {
            return entry.namings();
        }

        boolean isEmpty() {
            return entries().isEmpty() && withContacts.isEmpty();
        }
    }

    private final Desk desk;
    private final LedgerModel source;
    private final CheckoutModel model;

    GuestImport(Desk desk, LedgerModel source, CheckoutModel model) {
        this.desk = desk;
        this.source = source;
        this.model = model;
    }

    void choose() {
        desk.withFile(
                FileChoice.toOpen(
                        "Choose the guest list, with a column of names",
                        new FileChooser.ExtensionFilter("Guest lists", "*.xlsx", "*.ods", "*.csv", "*.tsv", "*.txt"),
                        FileChoice.ALL_FILES),
                file -> open(file, LotsFile.Hints.NONE));
    }

    /** Reads the file off the FX thread and shows the preview. */
    void open(Path file, LotsFile.Hints hints) {
        Ledger ledger = source.ledger();
        desk.notifyFailure(
                desk.house()
                        .visibleContacts()
                        .thenApplyAsync(known -> read(file, hints, ledger, known))
                        .thenAcceptAsync(preview -> show(file, hints.encoding(), preview), desk.ui()),
                "The import cannot be prepared");
    }

    static Preview read(Path file, LotsFile.Hints hints, Ledger ledger, GuestContacts known) {
        try {
            return preview(LotsFile.readGuests(file, hints.with(Advice.MENUS)), ledger, known);
        } catch (LotsFileException e) {
            return Preview.empty(e.reading(), e.isQuestion() ? e.question() + ". Choose below." : e.getMessage());
        }
    }

    private static Preview preview(GuestList list, Ledger ledger, GuestContacts known) {
        try {
            List<Change> entries = list.namings(ledger);
            list.requireRoomForContacts(known);
            List<GuestList.Guest> contacts = list.withContacts();
            Preview numbered = list.unnumbered().isEmpty() ? null : numbered(list, ledger, known);
            String text = entries.isEmpty() && contacts.isEmpty() && numbered == null
                    ? "All these guests are known already."
                    : summary(list, list.renames(ledger, known));
            return new Preview(
                    list.reading(),
                    new GuestListImport(
                            list.reading().decoding().entry(), ledger, entries, list.inheritedContacts(ledger, known)),
                    contacts,
                    list.guests().isEmpty() ? NO_PADDLES : text,
                    numbered);
        } catch (LedgerException | RefusedException e) {
            return Preview.empty(list.reading(), LedgerModel.sentence(e.getMessage()));
        }
    }

    private static Preview numbered(GuestList list, Ledger ledger, GuestContacts known) {
        try {
            return preview(list.numbered(ledger, known), ledger, known);
        } catch (IllegalArgumentException e) {
            return Preview.empty(list.reading(), LedgerModel.sentence(e));
        }
    }

    private static String summary(GuestList list, List<String> renames) {
        int count = list.guests().size();
        String first = list.guests().stream()
                .limit(GUESTS_SHOWN)
                .map(guest -> guest.name() + " (" + guest.paddle() + ")")
                .collect(Collectors.joining(", "));
        List<String> notes = new ArrayList<>(list.notes());
        list.unnumberedNote().ifPresent(notes::add);
        renames.stream().limit(GUESTS_SHOWN).forEach(notes::add);
        if (renames.size() > GUESTS_SHOWN) {
            notes.add("in all, " + renames.size() + " paddles change their names");
        }
        return (Plurals.count(count, "guest: ", "guests: ") + first + (count > GUESTS_SHOWN ? ", …" : "") + "\n"
                        + String.join("\n", notes))
                .strip();
    }

    /** @param chosen the encoding that the user has chosen, or null */
    private void show(Path file, Charset chosen, Preview preview) {
        Reading reading = preview.reading();
        Label result = Labels.wrapping(preview.text(), "callout", preview.isEmpty() ? "warning" : "good");
        result.setMaxWidth(Double.MAX_VALUE);
        GridPane grid = new GridPane(GAP_PX, GAP_PX);
        Overlay overlay = new Overlay(ID, "Import " + file.getFileName(), new VBox(GAP_PX, result, grid), WIDTH_EM);
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(ID));
        ChoiceBox<String> sheet = choice("Sheet", reading.sheets(), reading.sheet());
        if (reading.sheets().size() > 1) {
            grid.addRow(0, Labels.untruncated("Sheet", "strong"), sheet);
        }
        EncodingChoice encoding = new EncodingChoice();
        if (chosen != null || reading.decoding().note().isPresent()) {
            encoding.select(chosen != null ? chosen : reading.decoding().encoding());
            grid.addRow(0, Labels.untruncated("Encoding", "strong"), encoding);
        }
        Charset shown = encoding.getValue();
        Map<String, Meaning> columns = new HashMap<>();
        Button again = overlay.addButton("Read it this way", () -> {
            boolean sameSheet = sheet.getValue() == null || sheet.getValue().equals(reading.sheet());
            boolean sameTable = sameSheet && Objects.equals(encoding.getValue(), shown);
            open(
                    file,
                    LotsFile.Hints.of(
                            sheet.getValue(),
                            sameTable ? chosen : encoding.getValue(),
                            (char) 0,
                            sameTable ? columns : Map.of()));
        });
        again.setDisable(reading.columns().isEmpty() && reading.sheets().size() < 2 && shown == null);
        List<Button> asShown = new ArrayList<>();
        if (preview.numbered() != null) {
            Button number = overlay.addButton("Number the guests", () -> show(file, chosen, preview.numbered()));
            number.setId(ID + "-number");
            asShown.add(number);
        }
        Button accept =
                overlay.addButton("Import", () -> DoubtDialog.confirm(desk, preview.entry(), () -> record(preview)));
        accept.setId(Ids.yes(ID));
        accept.setDisable(preview.isEmpty());
        asShown.add(accept);
        // What is imported must be what the preview shows, so a changed choice has to be read first.
        sheet.setOnAction(changed -> asShown.forEach(button -> button.setDisable(true)));
        encoding.setOnAction(sheet.getOnAction());
        List<String> meanings = Meaning.OF_GUESTS.stream().map(Meaning::words).toList();
        for (Reading.Column column : reading.columns()) {
            ChoiceBox<String> meaning =
                    choice(column.label(), meanings, column.meaning().words());
            columns.put(column.key(), column.meaning());
            meaning.setOnAction(changed -> {
                columns.put(column.key(), Meaning.OF_GUESTS.get(meanings.indexOf(meaning.getValue())));
                asShown.forEach(button -> button.setDisable(true));
            });
            grid.addRow(grid.getRowCount(), Labels.of(column.label(), "strong"), meaning);
        }
        overlay.setDefault(accept);
        desk.overlays().show(overlay);
    }

    /** Contact details have to wait for the names, because a paddle above the room's has no holder until then. */
    private void record(Preview preview) {
        if (preview.withContacts().isEmpty()) {
            model.recordConfirmed(preview.entries(), REASON);
            return;
        }
        Notice done = Notice.of("Imported", "The guests and their contact details are on the list.");
        desk.feeds()
                .withClerkName(() -> desk.notifyFailure(
                        desk.house()
                                .contacts() // This is refused before anybody is named if the user may not store any.
                                .thenCompose(allowed -> desk.house().recordAll(preview.entries(), REASON))
                                .thenCompose(named -> desk.house().contacts())
                                .thenCompose(known -> desk.house()
                                        .setContacts(GuestList.contactChanges(preview.withContacts(), known)))
                                .thenRunAsync(() -> desk.notify(done), desk.ui()),
                        "The import may be incomplete, so import the list again"));
    }

    private static ChoiceBox<String> choice(String name, List<String> options, String value) {
        ChoiceBox<String> box = new ChoiceBox<>();
        box.getItems().setAll(options);
        box.setValue(value);
        box.setAccessibleText(name);
        box.setMinWidth(ChoiceBox.USE_PREF_SIZE);
        return box;
    }
}
