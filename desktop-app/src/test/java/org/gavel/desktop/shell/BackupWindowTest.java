package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import org.gavel.desktop.screens.hosting.BackupDialogs;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.event.EventException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens and saves backups, and resumes a copied folder, in a window whose events are faked. */
@Tag("release")
class BackupWindowTest {
    private final FakeEvent event = new FakeEvent();
    private final TestWindow window =
            TestWindow.open(FakeFeed.ringOf(0), FakeEvent.SETTINGS, event, TestWindow.preferences(), false, 1_366, 768);

    @AfterEach
    void close() {
        window.close();
    }

    /** Waits until a visible control that matches has a text that contains this one, and returns the control. */
    private Labeled await(String selector, String text) {
        Labeled[] found = new Labeled[1];
        TestWindow.await(selector + " shows " + text, () -> {
            event.pass();
            window.window().scene().getRoot().applyCss();
            found[0] = window.window().scene().getRoot().lookupAll(selector).stream()
                    .filter(node -> node instanceof Labeled && Visibility.isVisible(node))
                    .map(Labeled.class::cast)
                    .filter(node -> String.valueOf(node.getText()).contains(text))
                    .findFirst()
                    .orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    private void press(String id) {
        TestWindow.run(((ButtonBase) await("#" + id, ""))::fire);
    }

    private void type(String id, String text) {
        TestWindow.run(() -> window.find(id, TextField.class).setText(text));
    }

    @Test
    void shouldOpenABackupAndSaveAnother(@TempDir Path stick) {
        TestWindow.run(window.window()::startWithChoice);
        press("start-backup");
        press(Ids.yes(BackupDialogs.OPEN));
        await("#open-backup-message", "Click Choose…");
        type("open-backup-file", "\"" + stick.resolve("fair.gavel") + "\"");
        type("open-backup-words", FakeEvent.WORDS);
        press(Ids.yes(BackupDialogs.OPEN));
        await("#event-title", FakeEvent.TITLE);
        await("#backup-report .label", "March 2026 at");
        await("#backup-report .label", "'Silent auction' is in a break.");
        press(Ids.no(BackupDialogs.REPORT));

        TestWindow.run(() -> window.find("event-menu", MenuButton.class).getItems().stream()
                .filter(item -> "event-backup-item".equals(item.getId()))
                .forEach(MenuItem::fire));
        press("save-backup-reveal");
        await("#save-backup-words", FakeEvent.WORDS);
        type("save-backup-file", stick.resolve("later.gavel").toString());
        press(Ids.yes(BackupDialogs.SAVE));
        await(".label", "The event and 2 photos are saved in");

        assertThat(event.calls)
                .containsExactly(
                        "restore fair.gavel with " + FakeEvent.WORDS + " on lan",
                        "back up " + FakeEvent.NAME + " in later.gavel");
    }

    @Test
    void shouldAskBeforeItOpensAnIncompleteBackup(@TempDir Path stick) {
        TestWindow.run(window.window()::startWithChoice);
        press("start-backup");
        type("open-backup-file", stick.resolve("incomplete.gavel").toString());
        type("open-backup-words", FakeEvent.WORDS);
        press(Ids.yes(BackupDialogs.OPEN));

        await("#" + BackupDialogs.DOUBT + " .label", "charges and payments may be missing");
        assertThat(event.calls).isEmpty();

        press(Ids.yes(BackupDialogs.DOUBT));
        await("#event-title", FakeEvent.TITLE);
        assertThat(event.calls).containsExactly("restore incomplete.gavel with " + FakeEvent.WORDS + " on lan");
    }

    @Test
    void shouldOfferABackupOrWhatCanBeReadOfADamagedEvent() {
        event.remember(false, "lan");
        event.startWith(
                CompletableFuture.failedFuture(new EventException(EventException.Kind.DAMAGED, "Bids may be lost.")));
        TestWindow.run(window.window()::startWithChoice);
        TestWindow.run(((ButtonBase) await(".start-choice", "Resume"))::fire);
        press("damaged-event-backup");
        press(Ids.no(BackupDialogs.OPEN));
        TestWindow.run(((ButtonBase) await(".start-choice", "Resume"))::fire);
        await(".label", "Bids may be lost.");
        await(".label", "the event keeps its name");

        event.startWith(CompletableFuture.completedFuture(null));
        press(Ids.yes(HostingDialogs.DAMAGED));
        await("#event-title", FakeEvent.TITLE);

        assertThat(event.calls)
                .containsExactly("resume " + FakeEvent.NAME, "resume " + FakeEvent.NAME, "salvage " + FakeEvent.NAME);
    }

    @ParameterizedTest(name = "running: {0}")
    @ValueSource(booleans = {true, false})
    void shouldLetTheOrganiserDeclareACopyThatWasNotDetected(boolean running) {
        event.remember(running, "lan");
        TestWindow.run(window.window()::startWithChoice);
        press("start-restored-" + FakeEvent.NAME);
        await(".label", "no other computer uses the original");
        assertThat(event.calls).isEmpty();

        press(Ids.yes(HostingDialogs.RESTORED));
        await("#event-title", FakeEvent.TITLE);

        assertThat(event.calls).containsExactly("resume the copy of " + FakeEvent.NAME);
    }

    @Test
    void shouldTellARestoredEventApartAndResumeACopiedFolderOnceThatIsConfirmed() {
        event.remembered.add(FakeEvent.known(FakeEvent.NAME + ".restored-x7k9", FakeEvent.TITLE, true, "lan"));
        event.remember(false, "lan");
        event.startWith(CompletableFuture.failedFuture(new EventException(EventException.Kind.COPIED, "A copy.")));
        TestWindow.run(window.window()::startWithChoice);
        await("#start-computer .label", "Restored event x7k9 · Running");
        TestWindow.run(((ButtonBase) await(".start-choice", "Resume"))::fire);
        await("#resume-event-message", "A copy.");

        event.startWith(CompletableFuture.completedFuture(null));
        press("resume-event-copy");
        press(Ids.yes(HostingDialogs.RESUME));
        await("#event-title", FakeEvent.TITLE);

        assertThat(event.calls).containsExactly("resume " + FakeEvent.NAME, "resume the copy of " + FakeEvent.NAME);
    }
}
