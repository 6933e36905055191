package org.gavel.desktop.screens.checkout;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.scene.control.TextField;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;

/** The dialog in which a clerk changes the phone number and the e-mail address of each of a guest's paddles. */
final class GuestContactDialog {
    static final String ID = "guest-contact";

    private GuestContactDialog() {}

    /** Reads the present details first, so that saving cannot remove some that the screen did not have yet. */
    static void show(Desk desk, Guest guest, Runnable onSaved) {
        desk.feeds()
                .withClerkName(() -> desk.notifyFailure(
                        desk.house().contacts().thenAcceptAsync(known -> show(desk, guest, known, onSaved), desk.ui()),
                        "The contact details cannot be shown"));
    }

    private static void show(Desk desk, Guest guest, GuestContacts known, Runnable onSaved) {
        FormDialog form = new FormDialog(
                ID, ReadingOrder.leftToRight("Contact details of " + guest.label()), "Only the staff see them.");
        Map<Integer, Supplier<GuestContact>> typed = new LinkedHashMap<>();
        for (int paddle : guest.paddles()) {
            String suffix = guest.paddles().size() > 1 ? " (paddle " + paddle + ")" : "";
            TextField phone = form.field(
                    "phone-" + paddle, "Phone number" + suffix, known.of(paddle).phone());
            TextField email = form.field(
                    "email-" + paddle, "E-mail" + suffix, known.of(paddle).email());
            typed.put(paddle, () -> GuestContact.parse(phone.getText(), email.getText()));
        }
        form.show(desk, "Save", () -> {
            Map<Integer, GuestContact> changes = new TreeMap<>();
            typed.forEach((paddle, contact) -> changes.put(paddle, contact.get()));
            changes.entrySet().removeIf(change -> change.getValue().equals(known.of(change.getKey())));
            return () -> desk.notifyFailure(
                    desk.house().setContacts(changes).thenRunAsync(onSaved, desk.ui()),
                    "The contact details of " + guest.label() + " may not have been saved");
        });
    }
}
