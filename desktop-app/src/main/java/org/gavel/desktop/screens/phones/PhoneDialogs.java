package org.gavel.desktop.screens.phones;

import java.util.function.Consumer;
import javafx.beans.value.ChangeListener;
import javafx.scene.control.Button;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.SignIn;

/** The dialogs that show a QR code. A code that is on show changes when its node fails. */
public final class PhoneDialogs {
    public static final String INVITATION = "phones";
    public static final String SIGN_IN = "sign-in";
    private static final double WIDTH_EM = 48;

    private PhoneDialogs() {}

    /** Shows how to bid from a phone. */
    public static void invite(Desk desk) {
        CodeCard card = new CodeCard();
        Overlay overlay = new Overlay(INVITATION, "Bid from a phone", card, WIDTH_EM);
        Button poster = overlay.addButton("Save a poster…", () -> new LedgerFiles(desk).poster());
        poster.setId(Ids.yes(INVITATION));
        show(desk, overlay, status -> {
            card.show(status, status.links().map(WebLinks::event).orElse(""), advice(desk, status));
            Visibility.show(status.forPhones().isPresent(), poster);
        });
    }

    /** Shows the code that signs one guest in. */
    public static void signIn(Desk desk, SignIn signIn, String guest) {
        CodeCard card = new CodeCard();
        Overlay overlay = new Overlay(SIGN_IN, ReadingOrder.leftToRight("Sign-in code for " + guest), card, WIDTH_EM);
        PhoneAdvice privacy = new PhoneAdvice(
                "Show this code only to this guest",
                "Anyone who scans it can bid as paddle " + signIn.paddle()
                        + " and see the bill. The short code to type instead is " + signIn.shortCode() + ".",
                "");
        show(desk, overlay, status -> {
            card.show(
                    status,
                    status.links().map(links -> links.signIn(signIn.token())).orElse(""),
                    status.forPhones().isPresent() ? privacy : advice(desk, status));
        });
    }

    private static PhoneAdvice advice(Desk desk, PhoneStatus status) {
        return desk.event().isPresent() ? PhoneAdvice.inEvent(status) : PhoneAdvice.of(status);
    }

    private static void show(Desk desk, Overlay overlay, Consumer<PhoneStatus> refresh) {
        Button close = overlay.addButton("Close", () -> {});
        close.setId(Ids.no(overlay.getId()));
        overlay.setDefault(close);
        overlay.setInitialFocus(close);
        ChangeListener<PhoneStatus> listener = (property, before, status) -> refresh.accept(status);
        desk.phones().addListener(listener);
        overlay.setOnClosed(() -> desk.phones().removeListener(listener));
        refresh.accept(desk.phones().get());
        desk.overlays().show(overlay);
    }
}
