package org.gavel.desktop.screens.ledger;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextField;
import org.gavel.desktop.ui.Desk;
import org.gavel.node.results.WifiCode;

/** Asks whether the poster gets a second code, which joins the Wi-Fi. */
final class WifiCodeDialog {
    static final String ID = "wifi-code";

    private enum Choice {
        NONE("No"),
        PASSWORD("Yes, with the password below"),
        OPEN("Yes, the Wi-Fi has no password");

        private final String words;

        Choice(String words) {
            this.words = words;
        }
    }

    private WifiCodeDialog() {}

    /** Asks nothing if the network has no name. */
    static void ask(Desk desk, String network, Consumer<Optional<WifiCode>> then) {
        if (network.isEmpty()) {
            then.accept(Optional.empty());
            return;
        }
        FormDialog form =
                new FormDialog(ID, "Poster", "A password is printed on the poster, but not stored in the event.");
        ChoiceBox<Choice> choice = form.choice(
                "choice", "Add a code that joins the Wi-Fi", List.of(Choice.values()), Choice.NONE, one -> one.words);
        TextField password = form.field("password", "Password of the Wi-Fi", "");
        password.textProperty()
                .addListener(
                        (property, earlier, typed) -> choice.setValue(typed.isEmpty() ? Choice.NONE : Choice.PASSWORD));
        form.show(desk, "Save the poster…", () -> {
            Optional<WifiCode> code =
                    switch (choice.getValue()) {
                        case NONE -> Optional.empty();
                        case OPEN -> Optional.of(new WifiCode(network, ""));
                        case PASSWORD -> {
                            FormDialog.require(password);
                            yield Optional.of(new WifiCode(network, password.getText()));
                        }
                    };
            return () -> then.accept(code);
        });
    }
}
