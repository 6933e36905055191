package org.gavel.desktop.screens.hosting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.event.ComparisonState;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.LocalChecks;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/** Asks before the guests' names are erased or an event is deleted, and offers to save the results first. */
public final class EndingDialogs {
    public static final String ERASE = "erase-names";
    public static final String DELETE = "delete-event";

    private static final String NOT_ERASED = "The names were not erased";
    private static final String RETURN_ADVICE = " To give only this computer back, remove it on the Overview instead.";
    private static final double GAP_PX = 12;

    private final Desk desk;
    /** Is true while the results are being saved, so that nothing is destroyed before they are. */
    private final BooleanProperty saving = new SimpleBooleanProperty();

    public EndingDialogs(Desk desk) {
        this.desk = desk;
    }

    /** Erases the names in the open event. */
    public void eraseNames() {
        desk.house().ledger().whenCompleteAsync(this::askToErase, desk.ui());
    }

    private void askToErase(Ledger ledger, Throwable failure) {
        if (failure != null) {
            desk.notify(Notice.warning(NOT_ERASED, desk.explain(failure, LedgerModel.sentence(failure))));
            return;
        }
        List<String> unfinished = ledger.sales().stream()
                .filter(sale -> !sale.finished())
                .map(sale -> "“" + PlainText.line(sale.title()) + "”")
                .toList();
        if (!unfinished.isEmpty()) {
            desk.notify(Notice.warning(NOT_ERASED, "End or cancel " + EventSentences.list(unfinished) + " first."));
            return;
        }
        VBox controls = new VBox(GAP_PX, saveButton(ERASE));
        int open = ledger.unpaid().size() + ledger.refundsDue().size();
        if (ledger.isIncomplete()) {
            controls.getChildren().add(0, warning(ledger.gaps().get(0)));
        }
        if (open > 0) {
            controls.getChildren()
                    .add(
                            0,
                            warning(Plurals.count(open, "bill is", "bills are")
                                    + " not settled. Afterwards, only the paddle tells you whose."));
        }
        confirm(
                new Dialogs.Question(
                        ERASE,
                        "Erase the guests' names?",
                        "On all computers of the event, the guests become Guest A, Guest B and so on, and their phone numbers"
                                + " and e-mail addresses are removed. All phones are signed out. This cannot be undone. Paddles, amounts and donors'"
                                + " names stay, and so do backups and the files that you have saved.",
                        "Erase the names",
                        "Keep them"),
                controls,
                this::erase);
    }

    private void erase() {
        EventAccess access = desk.events().orElseThrow();
        String name = desk.event().orElseThrow().local().name();
        desk.unconfirmedErasures().begin(name);
        Notice waiting = Notice.of("Erasing the names", "This takes a few seconds.");
        desk.notify(waiting);
        desk.background()
                .call(() -> access.eraseNames(name))
                .whenCompleteAsync(
                        (missed, failure) -> {
                            if (failure == null) {
                                desk.unconfirmedErasures().finish(name, missed.unreached());
                            }
                            desk.withdraw(waiting);
                            desk.notify(outcome(name, missed, failure));
                        },
                        desk.ui());
    }

    private Notice outcome(String eventName, StrayCopies missed, Throwable failure) {
        if (failure != null) {
            return Notice.warning(NOT_ERASED, desk.explain(failure, LedgerModel.sentence(failure)));
        }
        List<String> elsewhere = new ArrayList<>(EventSentences.of(missed));
        EventSentences.original(eventName).ifPresent(elsewhere::add);
        desk.event().flatMap(event -> otherVersion(event.local())).ifPresent(elsewhere::add);
        return elsewhere.isEmpty()
                ? Notice.of("The names are erased", "No computer of the event has them any more. " + Erasure.SIGNED_OUT)
                : Notice.warning(
                        "The names are not erased everywhere",
                        String.join("\n\n", elsewhere) + "\n\n" + Erasure.SIGNED_OUT);
    }

    /** Deletes an event from this computer. It need not be open or running. */
    public void delete(KnownEvent event) {
        Optional<EventStatus> open =
                desk.event().filter(status -> status.local().name().equals(event.name()));
        VBox controls = new VBox(GAP_PX);
        if (event.hasOldCopy()) {
            Button keep = new Button("Save the old copy as a backup…");
            keep.setId(DELETE + "-backup");
            keep.setOnAction(click -> new BackupDialogs(desk, desk.events().orElseThrow()).saveOldCopy(event));
            controls.getChildren().addAll(warning(event.unusedLogs().oldCopy().orElseThrow()), keep);
        } else {
            if (event.saved().runsNodes()) {
                controls.getChildren()
                        .add(warning(open.filter(status -> status.profile().isEvent())
                                .map(EndingDialogs::otherCopies)
                                .orElse("If the event is on other computers too, it may pause there."
                                        + RETURN_ADVICE)));
            }
            String hint = "To save the results first, " + (event.isStopped() ? "resume" : "open") + " the event.";
            controls.getChildren()
                    .add(
                            open.isPresent() && !event.isStopped()
                                    ? saveButton(DELETE)
                                    : Labels.wrapping(hint, "small", "subtle"));
        }
        controls.getChildren().add(passphraseReminder(event));
        otherVersion(event).ifPresent(text -> controls.getChildren().add(0, warning(text)));
        missingWarning(event, open.map(EventStatus::comparison).orElse(ComparisonState.UNKNOWN))
                .ifPresent(text -> controls.getChildren().add(0, warning(text)));
        EventAccess access = desk.events().orElseThrow();
        String title = PlainText.line(event.saved().title());
        confirm(
                new Dialogs.Question(
                        DELETE,
                        "Delete “" + title + "” from this computer?",
                        EventSentences.deletion(event.saved()),
                        "Delete the event",
                        "Keep it"),
                controls,
                () -> desk.background()
                        .call(() -> {
                            access.delete(event.name());
                            return event;
                        })
                        .whenCompleteAsync(
                                (deleted, failure) -> {
                                    if (failure != null) {
                                        desk.notify(
                                                Notice.warning("The event was not deleted", Failures.message(failure)));
                                    } else if (open.isEmpty()) {
                                        desk.notify(Notice.of(title, "This computer no longer has the event."));
                                    }
                                },
                                desk.ui()));
    }

    /** Says so if the deletion destroys, or may destroy, bids or payments that no other computer has. */
    private static Optional<String> missingWarning(KnownEvent event, ComparisonState comparison) {
        if (!comparison.missing().isEmpty()) {
            return Optional.of(
                    "Only this computer has some changes, such as bids or payments, which the Overview lists."
                            + " Deleting the event destroys that list, so first enter again what still matters.");
        }
        return event.unusedLogs().needComparison() && comparison.result().isEmpty()
                ? Optional.of("This computer may have changes that the event lacks, such as bids or payments."
                        + " Its Overview lists them while the event is running.")
                : Optional.empty();
    }

    private static VBox passphraseReminder(KnownEvent event) {
        Label words = Labels.wrapping(event.passphrase().toString(), "callout", "title");
        words.setId(DELETE + "-words");
        words.setMaxWidth(Double.MAX_VALUE);
        return new VBox(GAP_PX / 2, Labels.wrapping(EventSentences.keepPassphrase(), "strong"), words);
    }

    private static String otherCopies(EventStatus event) {
        List<Computer> others = event.profile().computers().stream()
                .filter(computer -> !computer.id().equals(event.local().saved().computer()))
                .toList();
        return others.isEmpty()
                ? "No other computer has the event."
                : "The event is also on " + EventSentences.names(others) + ", and may pause there." + RETURN_ADVICE;
    }

    private static Optional<String> otherVersion(KnownEvent event) {
        return event.problems().stream()
                .filter(LocalChecks.OTHER_VERSION::equals)
                .findAny();
    }

    private static Label warning(String text) {
        Label label = Labels.wrapping(text, "callout", "warning", "small");
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    private Button saveButton(String dialog) {
        Button save = new Button("Save the results first…");
        save.setId(dialog + "-save");
        save.setOnAction(pressed -> desk.ui().execute(() -> new LedgerFiles(desk).results(this::awaitSaving)));
        return save;
    }

    private void awaitSaving(CompletableFuture<?> saved) {
        saving.set(true);
        saved.whenCompleteAsync((result, failure) -> saving.set(false), desk.ui());
    }

    private void confirm(Dialogs.Question question, VBox controls, Runnable go) {
        Dialogs.confirm(desk, question, controls, go).disableProperty().bind(saving);
    }
}
