package org.gavel.desktop.screens.cluster;

import java.util.function.IntConsumer;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.protocol.text.PlainText;

/** Asks before something is done that cannot be taken back. The default answer is no. */
final class Questions {
    private static final int SECONDS = 8;
    private static final int SECONDS_MAX = 120;

    private final Desk desk;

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
        Spinner<Integer> seconds = new Spinner<>(1, SECONDS_MAX, SECONDS);
        seconds.setId(Ids.Cluster.SECONDS);
        seconds.setEditable(true);
        seconds.setPrefWidth(100);
        seconds.getEditor().setTextFormatter(new TextFormatter<>(change -> change.getControlNewText().matches("[0-9]{0,3}") ? change : null));
        HBox line = new HBox(8, new Label("for"), seconds, new Label("seconds"));
        line.setAlignment(Pos.CENTER_LEFT);
        Dialogs.ask(desk, question(action, node, ""), line, () -> yes.accept(typed(seconds.getEditor().getText())));
    }

    /** What stands in the field counts, whether or not the field has had the time to take it. */
    private static int typed(String digits) {
        return digits.isEmpty() ? SECONDS : Math.max(1, Math.min(SECONDS_MAX, Integer.parseInt(digits)));
    }
}
