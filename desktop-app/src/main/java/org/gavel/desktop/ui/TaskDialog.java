package org.gavel.desktop.ui;

import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;

/**
 * A dialog whose button starts work that takes a while. It shows the progress, and stays open with its input if the
 * work fails. If the user closes it early, the work continues and a notice reports the result.
 *
 * @param <T> the result of the work
 */
public final class TaskDialog<T> {
    private static final double WIDTH_EM = 35;
    private static final double GAP_PX = 12;

    private final Desk desk;
    private final String heading;
    private final Node form;
    private final Task<T> task;
    private final Label message = Labels.wrapping("");
    private final ProgressBar bar = new ProgressBar(0);
    private final Overlay overlay;
    private final Button cancel;
    private final Button submit;
    private Node focusBefore;
    private boolean working;
    private boolean open = true;

    /**
     * What the dialog does.
     *
     * @param verb the text of the button
     * @param progress what the dialog says during the work
     * @param read reads the form and returns the work, which runs on a thread of its own; the message of a
     *     {@link RuntimeException} from either is shown
     * @param onDone receives the result if the dialog is still open
     * @param whenHidden makes the notice of the result if it is not
     */
    public record Task<T>(
            String verb,
            String progress,
            Supplier<Callable<T>> read,
            Consumer<T> onDone,
            Function<T, Notice> whenHidden) {}

    /** Shows the dialog. */
    public TaskDialog(Desk desk, String id, String heading, Node form, Task<T> task) {
        this.desk = desk;
        this.heading = heading;
        this.form = form;
        this.task = task;
        message.setId(id + "-message");
        message.setMaxWidth(Double.MAX_VALUE);
        bar.setMaxWidth(Double.MAX_VALUE);
        Visibility.show(false, message, bar);
        overlay = new Overlay(id, ReadingOrder.leftToRight(heading), new VBox(GAP_PX, form, message, bar), WIDTH_EM);
        cancel = overlay.addButton("Cancel", () -> {});
        cancel.setId(Ids.no(id));
        submit = overlay.addSubmitButton(task.verb(), this::start);
        submit.setId(Ids.yes(id));
        overlay.setOnClosed(() -> {
            open = false;
            bar.setProgress(0);
        });
        desk.overlays().show(overlay);
    }

    /** Starts the work, as the dialog's button does. */
    public void start() {
        if (working) {
            return;
        }
        focusBefore = overlay.getScene().getFocusOwner();
        Callable<T> work;
        try {
            work = task.read().get();
        } catch (RuntimeException e) {
            show(false, Failures.message(e));
            return;
        }
        // The button stays enabled and keeps the focus, so that a second Enter does not close the dialog.
        submit.requestFocus();
        show(true, task.progress());
        desk.background().call(work).whenCompleteAsync(this::finish, desk.ui());
    }

    private void finish(T result, Throwable failure) {
        if (!open) {
            desk.notify(failure == null ? task.whenHidden().apply(result) : Notice.failure(heading, failure));
        } else if (failure == null) {
            overlay.close();
            task.onDone().accept(result);
        } else {
            show(false, Failures.message(failure));
            focusBefore.requestFocus();
        }
    }

    private void show(boolean nowWorking, String text) {
        working = nowWorking;
        form.setDisable(working);
        submit.setText(working ? "Please wait…" : task.verb());
        cancel.setText(working ? "Continue in the background" : "Cancel");
        message.setText(ReadingOrder.leftToRight(text));
        message.getStyleClass().setAll("label", "callout", working ? "plain" : "bad");
        bar.setProgress(working ? ProgressBar.INDETERMINATE_PROGRESS : 0);
        Visibility.show(true, message);
        Visibility.show(working && !desk.preferences().get().reducedMotion(), bar);
    }
}
