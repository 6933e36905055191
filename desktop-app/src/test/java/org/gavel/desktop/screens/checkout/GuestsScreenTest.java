package org.gavel.desktop.screens.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.web.GuestContact;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the Guests screen of a faked event. */
@Tag("ci")
class GuestsScreenTest {
    private final FakeEvent event = new FakeEvent();
    private final TestWindow window =
            TestWindow.open(FakeFeed.ringOf(0), FakeEvent.SETTINGS, event, TestWindow.preferences(), false, 1_366, 768);

    @BeforeEach
    void openTheScreen() {
        event.books.append(event.books.ledger().changes().name(4, "Ada"), "");
        event.contacts.put(4, GuestContact.parse("0171 5550123"));
        TestWindow.run(() -> window.window().openEvent(event.remember(true, "lan")));
        await("the overview", () -> window.find("overview-protection", Node.class) != null);
        TestWindow.run(() -> window.window().open(ScreenId.GUESTS));
    }

    @AfterEach
    void close() {
        window.close();
    }

    private void await(String what, Callable<Boolean> condition) {
        TestWindow.await(what, () -> {
            event.pass();
            return condition.call();
        });
    }

    private void press(String id, String text) {
        await(text, () -> {
            Button button = window.find(id, Button.class);
            return button != null && !button.isDisabled() && button.getText().equals(text);
        });
        TestWindow.run(() -> window.find(id, Button.class).fire());
    }

    private TableView<?> table() {
        return window.find("guests-table", TableView.class);
    }

    private void awaitContact(String text) {
        await(
                text,
                () -> table() != null
                        && table().getItems().stream()
                                .anyMatch(row -> ((GuestListing) row).contact().equals(text)));
    }

    @Test
    void shouldShowAndChangeContactDetails() {
        awaitContact("0171 5550123");
        TestWindow.run(() -> table().getSelectionModel().selectFirst());

        press("guests-contact", "Contact details…");
        await("the dialog", () -> window.find("guest-contact-email-4", TextField.class) != null);
        TestWindow.run(
                () -> window.find("guest-contact-email-4", TextField.class).setText("ada@example.org"));
        press(Ids.yes(GuestContactDialog.ID), "Save");

        awaitContact("0171 5550123, ada@example.org");
        assertThat(event.contacts.get(4)).isEqualTo(new GuestContact("0171 5550123", "ada@example.org"));
    }

    @Test
    void shouldOfferToBlockTheSelectedGuest() {
        awaitContact("0171 5550123");
        TestWindow.run(() -> table().getSelectionModel().selectFirst());

        press("guests-block", "Block…");

        await("the dialog", () -> window.find("guest-phone-block", Button.class) != null);
        assertThat(TestWindow.call(() -> window.stage().getScene().lookup("#guest-phone-sign-out")))
                .isNull();
    }

    @Test
    void shouldCloseAndReopenCheckIn() {
        press("guests-check-in", "Close check-in");
        await("closed", () -> event.house().webDirectory().join().event().isCheckInClosed());

        press("guests-check-in", "Open check-in");
        await("open", () -> !event.house().webDirectory().join().event().isCheckInClosed());
    }
}
