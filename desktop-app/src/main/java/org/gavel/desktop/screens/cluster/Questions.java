package org.gavel.desktop.screens.cluster;

import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import javafx.scene.control.CheckBox;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NumberField;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.node.runtime.supervisor.RestartPolicy;
import org.gavel.node.text.Durations;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.PlainText;

/** Asks before something is done that cannot be taken back. The default answer is no. */
final class Questions {
    private static final int SECONDS = 8;
    private static final long DOWN_MS = 600_000;

    private final Desk desk;
    /** The last choice is offered again. */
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

    /** Asks before a kill. {@code yes} receives how long the node is to be kept down, or 0. */
    void confirmKill(NodeView node, LongConsumer yes) {
        NodeStatus.Details details = node.status().details();
        if (details == null || details.supervised() == null) {
            confirm(NodeAction.KILL, node, () -> yes.accept(0));
            return;
        }
        CheckBox keep = new CheckBox("Keep it down until Restart, for " + Durations.brief(DOWN_MS) + " at most");
        keep.setId(ClusterIds.KEEP_DOWN);
        keep.setSelected(keepsDown);
        Dialogs.confirm(desk, question(NodeAction.KILL, node, "\n\nUnless you keep it down, its machine restarts it after " + Durations.brief(RestartPolicy.DELAY_MS) + "."), keep, () -> {
            keepsDown = keep.isSelected();
            yes.accept(keepsDown ? DOWN_MS : 0);
        });
    }
}
