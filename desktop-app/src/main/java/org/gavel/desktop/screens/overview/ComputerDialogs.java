package org.gavel.desktop.screens.overview;

import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Removals;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;

/** The dialogs that rename one of the event's computers, or remove it permanently. */
final class ComputerDialogs {
    private static final double GAP_PX = 4;

    private final Desk desk;
    private final Computer computer;

    ComputerDialogs(Desk desk, Computer computer) {
        this.desk = desk;
        this.computer = computer;
    }

    private EventProfile profile() {
        return desk.event().orElseThrow().profile();
    }

    void rename() {
        FormDialog form = new FormDialog(
                "computer-rename",
                "Rename " + computer.name(),
                "Choose a name that tells your helpers where it stands, such as Stage.");
        TextField name = form.field("name", "Name", computer.name());
        form.show(desk, "Save the name", () -> {
            FormDialog.require(name);
            EventChange change = new EventChange.RenameComputer(computer.id(), name.getText());
            profile().with(change); // This throws if the name is not allowed.
            return () -> desk.notifyFailure(desk.house().changeEvent(change), "The computer was not renamed");
        });
    }

    void remove() {
        desk.notifyFailure(
                Removals.plan(
                                desk.house(),
                                computer,
                                desk.event().orElseThrow().local().saved().computer())
                        .thenAcceptAsync(this::confirm, desk.ui()),
                computer.name() + " cannot be removed now");
    }

    private void confirm(ComputerRemoval removal) {
        if (removal.kind() == ComputerRemoval.Kind.GIVE_UP) {
            new ContinuationDialogs(desk).confirm(removal);
            return;
        }
        Dialogs.Question question = new Dialogs.Question(
                "computer-remove",
                Removals.question(removal),
                Removals.consequences(removal)
                        + EventSentences.original(
                                        desk.event().orElseThrow().local().name())
                                .map("\n\n"::concat)
                                .orElse(""),
                "Remove it",
                "Keep it");
        CheckBox forget = new CheckBox("Make it forget the event");
        forget.setId("computer-remove-forget");
        forget.setSelected(true);
        Node choice = new VBox(
                GAP_PX,
                forget,
                Labels.wrapping(
                        "Otherwise it keeps the five words, and can still see and change everything.", "caption"));
        Visibility.show(removal.kind() == ComputerRemoval.Kind.HAND_OVER, choice);
        Dialogs.confirm(desk, question, choice, () -> run(removal.forgetting(forget.isSelected())));
    }

    private void run(ComputerRemoval removal) {
        Removals.run(desk.house(), removal)
                .whenCompleteAsync(
                        (nothing, failure) -> {
                            if (failure != null) {
                                desk.notify(Notice.warning("The removal is not complete", Failures.message(failure)));
                            } else if (removal.kind() != ComputerRemoval.Kind.HAND_OVER) {
                                desk.notify(Notice.of("The removal is complete", Removals.outcome(removal)));
                            }
                        },
                        desk.ui());
    }
}
