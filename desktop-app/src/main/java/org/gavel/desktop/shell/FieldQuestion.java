package org.gavel.desktop.shell;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import org.gavel.desktop.model.preferences.PreferencesModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.credentials.Passphrases;
import org.gavel.protocol.seal.Phrase;

/** Dialogs that ask for one line of text and accept only valid input. The callback does not run if the user cancels. */
final class FieldQuestion {
    private FieldQuestion() {}

    /** Asks for the bidder's name before the first bid, and offers one so that nothing has to be typed. */
    static void name(Desk desk, Consumer<String> chosen) {
        name(
                desk,
                "What is your name?",
                "Other bidders see this name beside your bids. You can change it later in Preferences without losing"
                        + " your bids or the items that you have won.",
                "Bidder " + ThreadLocalRandom.current().nextInt(1_000, 10_000),
                chosen);
    }

    /** Asks for the clerk's name before the first change to a sale, a bill or a guest. */
    static void clerkName(Desk desk, Consumer<String> chosen) {
        name(
                desk,
                "Who is the clerk at this computer?",
                "Enter your own name, not a guest's. Gavel asks once, and records it with your corrections and"
                        + " payments. You can change it in Preferences.",
                "",
                chosen);
    }

    private static void name(Desk desk, String title, String explanation, String offered, Consumer<String> chosen) {
        TextField name = new TextField(offered);
        name.selectAll();
        name.setId(Ids.NAME_FIELD);
        name.setPromptText("Your name");
        name.setAccessibleText("Your name, as others see it");
        Dialogs.askForText(
                desk,
                new Dialogs.Question(Ids.NAME_QUESTION, title, explanation, "Use this name", "Cancel"),
                name,
                PreferencesModel::nameComplaint,
                typed -> !typed.isEmpty(),
                chosen);
    }

    /**
     * Asks for the passphrase of a secured cluster.
     *
     * @param retry whether a wrong passphrase has already been tried
     */
    static void passphrase(Desk desk, String cluster, boolean retry, Consumer<Phrase> chosen) {
        TextField passphrase = new PasswordField();
        passphrase.setId(Ids.WORDS_FIELD);
        passphrase.setPromptText("Passphrase");
        passphrase.setAccessibleText("The passphrase of the cluster");
        Dialogs.askForText(
                desk,
                new Dialogs.Question(
                        Ids.WORDS_QUESTION,
                        retry
                                ? "Wrong passphrase for cluster '" + cluster + "'"
                                : "Cluster '" + cluster + "' is secured",
                        "Enter its five-word passphrase to watch and bid. You can get it from the cluster's operator.",
                        "Connect",
                        "Cancel"),
                passphrase,
                FieldQuestion::passphraseError,
                typed -> Phrase.wordsOf(typed).size() >= Phrase.WORDS,
                typed -> chosen.accept(Passphrases.parse(typed)));
    }

    private static String passphraseError(String typed) {
        try {
            Passphrases.parse(typed);
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }
}
