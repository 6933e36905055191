package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.wire.InjectedFault;

/** What may be done to a node, and, if it may not, why. Knows no control. */
enum NodeAction {
    KILL("Kill", "K"), SHUT_DOWN("Shut down", ""), RESTART("Restart", "R"), PAUSE("Pause", "Space"), ISOLATE("Isolate", ""), FORGET("Forget", ""), DISMISS("Remove from view", "");

    private final String word;
    private final String key;

    NodeAction(String word, String key) {
        this.word = word;
        this.key = key;
    }

    String word() {
        return word;
    }

    /** The key that does it, or empty. */
    String key() {
        return key;
    }

    /** Asks before it acts. */
    boolean asks() {
        return this == KILL || this == SHUT_DOWN || this == PAUSE || this == ISOLATE || this == FORGET;
    }

    /** Why it cannot be done now, as a sentence; empty if it can. */
    Optional<String> whyNot(NodeView node, NodeCommands commands, FeedMode mode, boolean readOnly) {
        if (mode == FeedMode.REPLAY) {
            return Optional.of("A recording can't be changed");
        }
        if (readOnly && this != DISMISS) {
            return Optional.of("The app was started with --read-only");
        }
        boolean dead = node.health() == NodeHealth.DEAD;
        return switch (this) {
            case KILL, SHUT_DOWN, PAUSE, ISOLATE -> dead ? Optional.of(node.name() + " is already dead") : whyNoFault(node);
            case RESTART -> mode == FeedMode.SIMULATION && !dead ? Optional.of(node.name() + " is running. Only a stopped node can be restarted.")
                : commands.whyNoRestart(node.uid());
            case FORGET -> dead ? Optional.empty() : Optional.of(node.name() + " is still responding. Only a permanently dead node can be forgotten.");
            case DISMISS -> dead ? Optional.empty() : Optional.of(node.name() + " is still responding");
        };
    }

    /** Says why the node's power state rules this out; empty if it does not. */
    Optional<String> whyNot(NodeView node, NodePower power) {
        if (power == NodePower.STARTING && (this == RESTART || this == FORGET)) {
            return Optional.of(node.name() + " is starting");
        }
        if (power == NodePower.ABSENT && node.has(InjectedFault.Kind.KEEP_DOWN)) {
            return this == DISMISS ? Optional.of(node.name() + " is kept down. Restart it.") : Optional.empty();
        }
        if (power == NodePower.ABSENT && (this == RESTART || this == DISMISS)) {
            return Optional.of(node.name() + " was off before this app opened. Switch its machine on, or forget it.");
        }
        return Optional.empty();
    }

    private static Optional<String> whyNoFault(NodeView node) {
        if (node.status().details() != null && !node.status().details().allowFaults()) {
            return Optional.of(node.name() + " was started without --allow-faults. To kill, pause or isolate it from here, restart it with that option.");
        }
        return Optional.empty();
    }

    /** Returns a question such as "Kill amber (auctioneer of Banker's lamp)?". */
    String question(NodeView node, List<BoardLine> board) {
        // Forgetting concerns a machine's data, and the role of a machine that was never heard is not known.
        return word + " " + node.name() + (this == FORGET ? "" : " (" + ClusterPhrases.duty(node, board) + ")") + "?";
    }

    /** What happens then. */
    String consequence(NodeView node, ClusterView view) {
        return switch (this) {
            case KILL -> KillForecast.of(node, view);
            case SHUT_DOWN -> "The node tells the others that it is leaving, and then exits. They need not wait for a timeout.";
            case PAUSE -> "The process is frozen for this time. The other nodes will suspect it and may evict it until it responds again.";
            case ISOLATE -> "All packets to and from the node are dropped for this time.";
            case FORGET -> "This permanently removes " + node.name() + ", so that it no longer counts towards the quorum. Do this only if it will never return with its data. Entries that only this node stored are lost.";
            case RESTART, DISMISS -> "";
        };
    }
}
