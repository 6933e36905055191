package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.beans.value.ChangeListener;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;

/** Does to nodes what the person asks for, after asking back where that is due. */
final class NodeActions {
    private final Desk desk;
    private final Questions questions;
    private final Consumer<Uid> onKilled;
    private final KilledLeaders killedLeaders;

    /** @param onKilled receives each node that this app has killed */
    NodeActions(Desk desk, Consumer<Uid> onKilled) {
        this.onKilled = onKilled;
        this.desk = desk;
        this.questions = new Questions(desk);
        killedLeaders = new KilledLeaders(this::restartIfPossible);
    }

    private boolean restartIfPossible(NodeView node) {
        if (whyNot(NodeAction.RESTART, node).isPresent()) {
            return false;
        }
        report(NodeAction.RESTART, node, desk.feed().nodes().restart(node.uid()));
        return true;
    }

    KilledLeaders killedLeaders() {
        return killedLeaders;
    }

    Optional<String> whyNot(NodeAction action, NodeView node) {
        return action.whyNot(node, desk.feed().nodes(), desk.feed().mode(), desk.readOnly())
            .or(() -> action.whyNot(node, desk.view().get().power().of(node.uid())))
            .or(() -> action == NodeAction.RESTART && InjectedFaults.isOnlySilenced(node, desk.view().get().power())
                ? Optional.of(node.name() + " is still running. It responds again when its fault ends.") : Optional.empty());
    }

    /** Whether anything can be done to nodes from here at all. */
    boolean anything() {
        return !desk.readOnly() && desk.feed().mode() != FeedMode.REPLAY;
    }

    /** Asks if it must, then acts; tells why not if it cannot. */
    void perform(NodeAction action, Uid uid) {
        NodeView node = desk.view().get().node(uid).orElse(null);
        if (node == null) {
            return;
        }
        Optional<String> why = whyNot(action, node);
        if (why.isPresent()) {
            desk.notify(Notice.of(action.word() + " " + node.name() + ": not possible", why.get()));
            return;
        }
        NodeCommands commands = desk.feed().nodes();
        switch (action) {
            case KILL -> questions.confirmStop(action, node, comeback -> kill(node, comeback, commands));
            case SHUT_DOWN -> questions.confirmStop(action, node, comeback -> shutDown(node, comeback));
            case FORGET -> questions.confirm(action, node, () -> forget(node, commands));
            case PAUSE -> questions.seconds(action, node, s -> report(action, node, desk.noteFault("You paused " + node.name(), node.uid(), inject(uid, Kind.PAUSE, s * 1_000L))));
            case ISOLATE -> questions.seconds(action, node, s -> report(action, node, desk.noteFault("You isolated " + node.name(), node.uid(), inject(uid, Kind.ISOLATE, s * 1_000L))));
            case RESTART -> report(action, node, desk.noteFault("You restarted " + node.name(), commands.restart(uid)));
            case DISMISS -> desk.feed().dismiss(uid.toString());
        }
    }

    void performOnSelected(NodeAction action) {
        if (!desk.selectedNode().get().isNobody()) {
            perform(action, desk.selectedNode().get());
        } else if (anything()) {
            desk.notify(Notice.of("No node is selected", "Click a node, or choose one with the arrow keys."));
        }
    }

    void healAll() {
        desk.notifyFailure(desk.noteFault("You healed all faults", desk.feed().nodes().healAll()), "Not every fault has ended");
    }

    private CompletableFuture<Void> inject(Uid node, Kind kind, long forMs) {
        return desk.feed().nodes().inject(Map.of(node, InjectedFault.of(kind, forMs)));
    }

    /** Starts one more node, and reports the result. With {@link Uid#NOBODY}, it may have any ID. */
    void addNode(Uid wanted) {
        desk.past().expect(StoryKind.NODE_JOINS);
        desk.noteFault("You added " + (wanted.isNobody() ? "a node" : "the node " + wanted.shortForm()), desk.feed().nodes().startNode(wanted))
            .whenCompleteAsync((uid, failure) -> desk.notify(failure == null
            ? Notice.of("Node started", uid.shortForm() + " is joining the ring")
            : Notice.warning("No node was started", Failures.message(failure))), desk.ui());
    }

    /** The machine stays in the picture until the ring has a quorum without it, so a notice confirms the request. */
    private void forget(NodeView node, NodeCommands commands) {
        CompletableFuture<Void> done = commands.forget(node.uid());
        done.thenRunAsync(() -> desk.notify(Notice.of(node.name() + " was forgotten", "It no longer counts towards the quorum.")), desk.ui());
        report(NodeAction.FORGET, node, done);
    }

    private void report(NodeAction action, NodeView node, CompletableFuture<Void> done) {
        desk.notifyFailure(done, action.word() + " " + node.name() + " failed");
    }

    private void shutDown(NodeView node, Comeback comeback) {
        planReturn(node, comeback);
        long downMs = comeback == Comeback.AT_ONCE ? 0 : Comeback.DOWN_MS_MAX;
        report(NodeAction.SHUT_DOWN, node, desk.noteFault("You shut down " + node.name(), node.uid(), inject(node.uid(), Kind.SHUTDOWN, downMs)));
    }

    private void planReturn(NodeView node, Comeback comeback) {
        if (comeback == Comeback.AFTER_ELECTION) {
            killedLeaders.add(node.uid(), desk.view().get());
        } else {
            killedLeaders.remove(node.uid());
        }
    }

    /** Who was killed cannot answer any more, and may be back before its answer is given up: that it was seen to go, however shortly, decides. */
    private void kill(NodeView node, Comeback comeback, NodeCommands commands) {
        planReturn(node, comeback);
        CompletableFuture<Void> killed = new CompletableFuture<>();
        ChangeListener<ClusterView> watch = (property, before, now) -> {
            if (now.node(node.uid()).filter(seen -> seen.health() == NodeHealth.ALIVE && seen.status().incarnation() == node.status().incarnation()).isEmpty()) {
                killed.complete(null);
            }
        };
        desk.view().addListener(watch);
        (comeback == Comeback.AT_ONCE ? commands.kill(node.uid()) : inject(node.uid(), Kind.KEEP_DOWN, Comeback.DOWN_MS_MAX)).whenCompleteAsync((nothing, failure) -> {
            desk.view().removeListener(watch);
            if (failure == null) {
                killed.complete(null);
            } else {
                killed.completeExceptionally(failure);
            }
        }, desk.ui());
        killed.thenRun(() -> onKilled.accept(node.uid()));
        report(NodeAction.KILL, node, desk.noteFault("You killed " + node.name(), node.uid(), killed));
    }

    /** The same as keys and buttons; what is not possible is grey and says why. */
    ContextMenu menu(NodeView node) {
        List<MenuItem> items = new ArrayList<>();
        for (NodeAction action : NodeAction.values()) {
            Optional<String> why = whyNot(action, node);
            if (action == NodeAction.DISMISS && why.isPresent()) {
                continue;
            }
            Label label = new Label(action.word() + (action.asks() ? "…" : "") + (action.key().isEmpty() ? "" : "   " + action.key()));
            CustomMenuItem item = new CustomMenuItem(label, why.isEmpty());
            item.setId("menu-" + action.name().toLowerCase(java.util.Locale.ROOT));
            why.ifPresentOrElse(sentence -> {
                label.getStyleClass().add("impossible");
                Tooltip.install(label, new Tooltip(sentence));
            }, () -> item.setOnAction(event -> perform(action, node.uid())));
            items.add(item);
        }
        return new ContextMenu(items.toArray(MenuItem[]::new));
    }
}
