package org.gavel.desktop.shell;

import java.util.concurrent.Executor;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.web.Computer;

/** Asks for confirmation before the user leaves a cluster or closes the app, if something would be lost. */
final class LeaveConfirmation {
    private final Desk desk;
    private final Executor later;
    private boolean asking;

    /** @param later runs a task on the FX thread after the current event */
    LeaveConfirmation(Desk desk, Executor later) {
        this.desk = desk;
        this.later = later;
    }

    /** Intercepts requests to close the window, whether from its button, a shortcut or the operating system's menu. */
    void guard(Stage stage) {
        stage.addEventHandler(WindowEvent.WINDOW_CLOSE_REQUEST, request -> {
            request.consume();
            close(stage);
        });
    }

    /** Closes the window after the current event, because closing it during a key event can crash the JVM on GTK. */
    void close(Stage stage) {
        ask(true, () -> later.execute(stage::hide));
    }

    /**
     * Runs the action at once if nothing would be lost, and otherwise after the user confirms.
     *
     * @param closing whether the whole app is closing
     */
    void ask(boolean closing, Runnable action) {
        if (asking) {
            return;
        }
        LeaveConsequences consequences = desk.event()
                .filter(event -> closing && event.local().running())
                .flatMap(event -> LeaveConsequences.ofHosting(Computer.Platform.current()))
                .or(() -> LeaveConsequences.of(
                        desk.feed(), desk.view().get(), desk.board().get()))
                .orElse(null);
        if (consequences == null) {
            action.run();
            return;
        }
        asking = true;
        String yes = (consequences.ends() ? "End " : "Leave ")
                + (closing ? "and close" : consequences.ends() ? "and leave" : "it");
        Dialogs.confirm(
                        desk,
                        new Dialogs.Question(
                                Ids.LEAVING,
                                LeaveConsequences.question(desk.feed(), closing),
                                consequences.loss(),
                                yes,
                                "Stay"),
                        action)
                .setOnClosed(() -> asking = false);
    }
}
