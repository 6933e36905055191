package org.gavel.desktop.screens.hosting;

import static org.gavel.desktop.screens.hosting.HostingDialogs.GAP_PX;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.TaskDialog;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.SavedBackup;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.PlainText;

/** Saves an event as a backup, and continues one from a backup. The file's name can be chosen or typed. */
public final class BackupDialogs {
    public static final String SAVE = "save-backup";
    public static final String OPEN = "open-backup";
    public static final String DOUBT = "backup-doubt";
    public static final String REPORT = "backup-report";

    private static final double REPORT_WIDTH_EM = 35;
    private static final String EXTENSION = ".gavel";
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("-uuuu-MM-dd-HHmm", Locale.ROOT);

    private final Desk desk;
    private final EventAccess access;

    public BackupDialogs(Desk desk, EventAccess access) {
        this.desk = desk;
        this.access = access;
    }

    public void save(KnownEvent event) {
        save(event, false);
    }

    /** Saves what this computer had when it was removed from the event. */
    void saveOldCopy(KnownEvent event) {
        save(event, true);
    }

    private void save(KnownEvent event, boolean oldCopy) {
        String name = RestoredName.original(event.name())
                + (oldCopy ? "-old-copy" : "")
                + STAMP.format(desk.clock().now())
                + EXTENSION;
        VBox form = new VBox(
                GAP_PX,
                Labels.wrapping("A backup has the sales, bids, guests, bills and photos. Bidding continues while it"
                        + " is saved. Keep it away from this computer, for example on a memory stick."));
        TextField file = fileField(form, SAVE, FileChoice.toSave("Save a backup", name, filter()));
        file.setText(SystemText.name(SystemText.path(SystemText.home()).resolve(name)));
        form.getChildren().add(reminder(event.passphrase()));
        new TaskDialog<>(
                desk,
                SAVE,
                "Save a backup",
                form,
                new TaskDialog.Task<SavedBackup>(
                        "Save",
                        "Saving the backup…",
                        () -> {
                            Path chosen = path(file);
                            return () -> oldCopy
                                    ? access.saveOldCopy(event.name(), chosen)
                                    : access.saveBackup(event.name(), chosen);
                        },
                        this::showSaved,
                        BackupDialogs::notice));
    }

    /** The words stay hidden at first, because guests may be able to see the screen. */
    private static VBox reminder(Phrase passphrase) {
        Label words = Labels.wrapping(passphrase.toString(), "strong");
        words.setId(SAVE + "-words");
        Visibility.show(false, words);
        Button reveal = new Button("Show the five words");
        reveal.setId(SAVE + "-reveal");
        reveal.setOnAction(event -> Visibility.show(!words.isVisible(), words));
        return new VBox(
                GAP_PX / 2,
                Labels.wrapping("Only the event's five words open the backup. Write them down.", "strong"),
                reveal,
                words);
    }

    private void showSaved(SavedBackup backup) {
        if (backup.warnings().isEmpty()) {
            desk.notify(notice(backup));
        } else {
            report("Backup saved", backup.sentence(), backup.warnings().stream());
        }
    }

    private void showRestored(EventAccess.Restored restored) {
        desk.openEvent(restored.event());
        report(
                "The backup is open",
                restored.backup().sentence(),
                restored.backup()
                        .saleSentences(
                                sale -> "click Resume on the sale's Clerk tab.",
                                item -> "select it on Sales and click Resume."));
    }

    /** Unlike a notice, this stays until it has been read. */
    private void report(String heading, String summary, Stream<String> important) {
        VBox text = new VBox(GAP_PX, Labels.wrapping(summary));
        important.forEach(sentence -> text.getChildren().add(Labels.wrapping(PlainText.line(sentence), "strong")));
        Overlay overlay = new Overlay(REPORT, heading, text, REPORT_WIDTH_EM);
        overlay.addButton("Close", () -> {}).setId(Ids.no(REPORT));
        desk.overlays().show(overlay);
    }

    private static Notice notice(SavedBackup backup) {
        if (!backup.warnings().isEmpty()) {
            return Notice.warning("Backup saved", backup.sentence() + " " + String.join(" ", backup.warnings()));
        }
        return backup.missingPictures() == 0
                ? Notice.of("Backup saved", backup.sentence())
                : Notice.warning("Backup saved without some photos", backup.sentence());
    }

    public void open(EventNetwork network) {
        VBox form = new VBox(
                GAP_PX,
                Labels.wrapping(
                        "The event continues on this computer as it was when the backup was saved, with its"
                                + " open sales in a break. Its other computers must join it again. The original stays as it is."));
        TextField file = fileField(form, OPEN, FileChoice.toOpen("Open a backup", filter(), FileChoice.ALL_FILES));
        TextField words = HostingDialogs.field(form, OPEN + "-words", "The event's five words", "");
        TextField name = HostingDialogs.field(
                form, OPEN + "-name", "Your name", desk.settings().name());
        HostingDialogs hosting = new HostingDialogs(desk, access);
        Supplier<Callable<Opening>> read = () -> {
            Path chosen = path(file);
            Phrase passphrase = HostingInput.words(words.getText());
            hosting.useName(name.getText());
            Callable<EventAccess.Restored> restore = () -> access.restore(chosen, passphrase, network);
            return () -> {
                Assessment assessment = access.backupEntry(chosen, passphrase).assess(MoneyFormat.notation());
                return assessment.isDoubtful() ? asking(assessment, restore) : opened(restore.call());
            };
        };
        showOpening(form, read);
    }

    /**
     * What follows an attempt to open a backup.
     *
     * @param notice offers the next step if the user has closed the dialog
     */
    private record Opening(Runnable next, Notice notice) {}

    private TaskDialog<Opening> showOpening(VBox form, Supplier<Callable<Opening>> read) {
        return new TaskDialog<>(
                desk,
                OPEN,
                "Open a backup",
                form,
                new TaskDialog.Task<>(
                        "Open",
                        HostingDialogs.STARTING,
                        read,
                        opening -> opening.next().run(),
                        opening -> opening.notice().withAction("Open", opening.next())));
    }

    private Opening opened(EventAccess.Restored restored) {
        return new Opening(
                () -> showRestored(restored), Notice.of(restored.event().saved().title(), "The event is ready."));
    }

    private Opening asking(Assessment assessment, Callable<EventAccess.Restored> restore) {
        Dialogs.Question question = new Dialogs.Question(
                DOUBT, assessment.question(), PlainText.line(assessment.reasons()), assessment.action(), "Cancel");
        Runnable confirmed = () ->
                showOpening(new VBox(), () -> () -> opened(restore.call())).start();
        return new Opening(
                () -> Dialogs.confirm(desk, question, confirmed),
                Notice.warning("The backup is not open yet", "It was saved as incomplete."));
    }

    private static FileChooser.ExtensionFilter filter() {
        return new FileChooser.ExtensionFilter("Gavel backups", "*" + EXTENSION);
    }

    private TextField fileField(VBox form, String dialog, FileChoice choice) {
        TextField field = new TextField();
        field.setId(dialog + "-file");
        HBox.setHgrow(field, Priority.ALWAYS);
        Button choose = new Button("Choose…");
        choose.setId(dialog + "-choose");
        choose.setMinWidth(Region.USE_PREF_SIZE);
        choose.setOnAction(event -> desk.withFile(choice, file -> field.setText(SystemText.name(file))));
        Label caption = Labels.of("File", "caption");
        caption.setLabelFor(field);
        form.getChildren().add(new VBox(GAP_PX / 3, caption, new HBox(GAP_PX / 2, field, choose)));
        return field;
    }

    /** Windows puts quotes around a copied path. A name without a folder would end up wherever Gavel was started. */
    private static Path path(TextField field) {
        String advice = "Click Choose… and select the file.";
        try {
            Path path = SystemText.path(field.getText().strip().replaceAll("^\"|\"$", ""));
            if (!path.isAbsolute()) {
                throw new IllegalArgumentException(advice);
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(advice, e);
        }
    }
}
