package org.gavel.desktop.screens.ledger;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.EventSettings;
import org.gavel.node.text.language.EventLocales;
import org.gavel.node.text.language.Languages;
import org.gavel.protocol.money.AmountFormat;
import org.gavel.protocol.web.ContactRequest;

/** Changes what applies to the whole event. A refusal leaves the dialog's entries for another try. */
public final class EventSettingsDialog {
    public static final String ID = "event-settings";

    private static final double WIDTH_EM = 42;
    private static final int NOTE_ROWS = 3;
    private static final long EXAMPLE_CENTS = 1_250_50;

    /** The field that has the focus when the dialog opens. */
    public enum Focus {
        TITLE,
        GOAL,
        WIFI
    }

    private EventSettingsDialog() {}

    public static void show(Desk desk, Focus start) {
        desk.notifyFailure(
                EventSettings.read(desk.house()).thenAcceptAsync(now -> show(desk, now, now, start, ""), desk.ui()),
                "The settings cannot be read");
    }

    private static void show(Desk desk, EventSettings before, EventSettings shown, Focus start, String refusal) {
        FormDialog form = new FormDialog(ID, "Event settings", "They apply to every computer and phone.", WIDTH_EM);
        if (!refusal.isEmpty()) {
            Label note = form.note("refusal");
            note.setText(ReadingOrder.leftToRight("Not all settings were saved. " + refusal));
            note.getStyleClass().addAll("callout", "bad");
        }
        String shownGoal = shown.goalCents() == 0
                ? ""
                : new AmountFormat(shown.locale()).number(shown.goalCents(), shown.currency());
        TextField title = form.field("title", "Title", shown.title());
        TextField organisation = form.field("organisation", "Club or school, for the bills", shown.organisation());
        form.pairLastTwo();
        TextField currency = form.field("currency", "Currency, until the first bid", shown.currency());
        TextField goal = form.field("goal", "Goal, for the projector (optional)", shownGoal);
        form.pairLastTwo();
        TextField wifi = form.field("wifi", "Name of the guests' Wi-Fi", shown.wifi());
        ChoiceBox<ContactRequest> contact = form.choice(
                "contact",
                "Check-in asks for",
                List.of(ContactRequest.values()),
                shown.contact(),
                EventSettingsDialog::words);
        form.pairLastTwo();
        ComboBox<Locale> locale = languageAndRegion(form, shown);
        ChoiceBox<Boolean> paddlesOnly = form.choice(
                "winners",
                "Winners on the projector",
                List.of(false, true),
                shown.paddlesOnly(),
                only -> only ? "Paddles only" : "Names, paddles and prices");
        TextArea note = form.area(
                "payment-note",
                "How to pay, for bills and phones: bank details or an https link",
                shown.paymentNote(),
                NOTE_ROWS);
        form.note("reference").setText("Gavel adds the guest's paddle as the reference.");
        form.focus(
                switch (start) {
                    case TITLE -> title;
                    case GOAL -> goal;
                    case WIFI -> wifi;
                });
        form.show(desk, "Save", () -> {
            // The list has no value while it is refilled for another language.
            Locale chosen = Objects.requireNonNullElse(locale.getValue(), shown.locale());
            EventSettings wanted = new EventSettings(
                    title.getText(),
                    currency.getText(),
                    organisation.getText(),
                    goal.getText().isBlank()
                            ? 0
                            : goal.getText().equals(shownGoal)
                                    ? shown.goalCents()
                                    : new AmountFormat(chosen).parse(goal.getText(), currency.getText()),
                    note.getText(),
                    wifi.getText(),
                    contact.getValue(),
                    chosen,
                    paddlesOnly.getValue());
            wanted.check(before);
            return () -> desk.feeds().withClerkName(() -> save(desk, before, wanted));
        });
    }

    /** Adds both choices, and returns that of the region, whose value includes the language. */
    private static ComboBox<Locale> languageAndRegion(FormDialog form, EventSettings shown) {
        String current = shown.locale().getLanguage();
        ChoiceBox<String> language = form.choice(
                "language",
                "Language of print and the projector",
                Stream.concat(Languages.codes().stream(), Stream.of(current))
                        .distinct()
                        .sorted(Comparator.comparing(code -> EventLocales.name(Locale.forLanguageTag(code))))
                        .toList(),
                current,
                code -> EventLocales.name(Locale.forLanguageTag(code)));
        ComboBox<Locale> region = form.longChoice(
                "region",
                "Its region, for amounts and dates",
                EventLocales.ofLanguage(current),
                shown.locale(),
                locale -> (locale.getCountry().isEmpty() ? "None" : locale.getDisplayCountry(Locale.ENGLISH)) + ": "
                        + new AmountFormat(locale).display(EXAMPLE_CENTS, shown.currency()));
        form.pairLastTwo();
        language.valueProperty().addListener((property, earlier, code) -> {
            Locale next = EventLocales.closestTo(
                    Locale.forLanguageTag(code + "-" + region.getValue().getCountry()));
            region.getItems().setAll(EventLocales.ofLanguage(code));
            region.setValue(next);
        });
        return region;
    }

    private static void save(Desk desk, EventSettings before, EventSettings wanted) {
        wanted.save(desk.house(), before)
                .whenCompleteAsync(
                        (saved, failure) -> {
                            if (failure != null) {
                                show(
                                        desk,
                                        before,
                                        wanted,
                                        Focus.TITLE,
                                        desk.explain(failure, LedgerModel.sentence(failure)));
                            }
                        },
                        desk.ui());
    }

    private static String words(ContactRequest request) {
        return switch (request) {
            case NONE -> "Only a name";
            case PHONE -> "Name and phone number";
            case EMAIL -> "Name and e-mail address";
            case EITHER -> "Name, and phone number or e-mail";
        };
    }
}
