package org.gavel.desktop.screens.cluster;

import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NumberField;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.PlainText;

/** Asks before something is done that cannot be taken back. The default answer is no. */
final class Questions {
    private static final int SECONDS = 8;

    private final Desk desk;
    /** The choice to keep a node down is offered again. */
    private boolean keepsDown;

    Questions(Desk desk) {
        this.desk = desk;
    }

    void confirm(NodeAction action, NodeView node, Runnable yes) {
        Dialogs.confirm(desk, question(action, node, copiesAwaited(action, node)), yes);
    }

    private Dialogs.Question question(NodeAction action, NodeView node, String more) {
        return new Dialogs.Question(Ids.Cluster.QUESTION, action.question(node, desk.board().get()),
            action.consequence(node, desk.view().get()) + more, action.word() + " " + node.name(), "Cancel");
    }

    private String copiesAwaited(NodeAction action, NodeView node) {
        Market market = desk.view().get().market();
        return action != NodeAction.FORGET || market.list() == null ? "" : PlainText.line(DataLossWarning.copiesAwaited(node.name(), market.list().auctions()));
    }

    void seconds(NodeAction action, NodeView node, IntConsumer yes) {
        NumberField seconds = NumberField.seconds(SECONDS);
        Dialogs.ask(desk, question(action, node, ""), seconds, () -> yes.accept(seconds.value()));
    }

    /** Asks before a kill or a shutdown. {@code yes} receives when the node is to return. */
    void confirmStop(NodeAction action, NodeView node, Consumer<Comeback> yes) {
        NodeStatus.Details details = node.status().details();
        if (details == null || details.supervised() == null) {
            confirm(action, node, () -> yes.accept(Comeback.AT_ONCE));
            return;
        }
        ToggleGroup group = new ToggleGroup();
        VBox choices = new VBox(8);
        for (Comeback choice : Comeback.choices(node)) {
            RadioButton button = new RadioButton(choice.sentence());
            button.setId(choice == Comeback.ON_REQUEST ? ClusterIds.KEEP_DOWN : null);
            button.setUserData(choice);
            button.setToggleGroup(group);
            button.setSelected(choices.getChildren().isEmpty() || keepsDown && choice == Comeback.ON_REQUEST);
            choices.getChildren().add(button);
        }
        Dialogs.confirm(desk, question(action, node, ""), choices, () -> {
            Comeback chosen = (Comeback) group.getSelectedToggle().getUserData();
            keepsDown = chosen == Comeback.ON_REQUEST;
            yes.accept(chosen);
        });
    }
}
