package org.gavel.desktop.screens.ring;

import java.util.Optional;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.faults.DeposedLeader;
import org.gavel.desktop.model.faults.Spares;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.text.Plurals;

/**
 * The words below a node's name.
 *
 * @param state the role or the state, such as "Follower"
 * @param detail what follows where there is room, such as "stores the bids"; may be empty
 */
record NodeNote(String state, String detail, Warning warning) {
    private static final String DEPOSED = "Believes it leads";

    /** What is wrong with a leader. */
    enum Warning {
        NONE,
        NO_QUORUM,
        DEPOSED
    }

    NodeNote(String state, String detail) {
        this(state, detail, Warning.NONE);
    }

    static NodeNote of(DeposedLeader leader) {
        return new NodeNote(DEPOSED, "epoch " + leader.log().epoch(), Warning.DEPOSED);
    }

    boolean isOfDeposedLeader() {
        return warning == Warning.DEPOSED;
    }

    static NodeNote missed(int count) {
        return new NodeNote(Plurals.count(count, "heartbeat") + " missed", "");
    }

    /**
     * Words a node's state.
     *
     * @param auction the title of the node's auction if that is not in focus; otherwise empty
     * @param machine the node's machine if there are several; otherwise empty
     */
    static NodeNote of(NodeView node, Kind kind, ClusterView view, String auction, String machine) {
        String state =
                auction.isEmpty() ? state(node, kind, view) : kind == Kind.AUCTIONEER ? "Runs " + auction : auction;
        if (lacksQuorum(node, kind)) {
            return new NodeNote(state, "no quorum", Warning.NO_QUORUM);
        }
        String told = auction.isEmpty() ? view.elections().scene().note(node.uid()) : "";
        // A replayed crash has no episode, because the node has restarted. Injected faults explain neither such
        // a crash nor a shutdown.
        boolean isUnrelatedToFaults =
                kind == Kind.CRASHED && (!node.episode().isDown() || node.cause() == DownCause.SHUT_DOWN);
        String fault = told.isEmpty()
                        && !isUnrelatedToFaults
                        && !node.status().faultsAfter(0).isEmpty()
                ? InjectedFaults.of(view).note(node.uid())
                : told;
        if (!fault.isEmpty()) {
            return new NodeNote(state, fault);
        }
        return new NodeNote(
                state,
                machine.isEmpty() && auction.isEmpty()
                        ? detail(node, kind, view)
                        : (machine.startsWith(".") ? "machine " : "") + machine);
    }

    /** Returns whether the node still leads, but reports that it reaches too few acceptors to commit anything. */
    static boolean lacksQuorum(NodeView node, Kind kind) {
        Optional<GroupReport> report =
                switch (kind) {
                    case MANAGER -> StatusReports.ofRing(node.status());
                    case AUCTIONEER -> StatusReports.ofAuction(node.statusIn(node.auctionId()));
                    default -> Optional.empty();
                };
        return report.filter(GroupReport::isPaused).isPresent();
    }

    private static String state(NodeView node, Kind kind, ClusterView view) {
        if (kind == Kind.UNKNOWN && node.isOutOfReach() && !view.isStale()) {
            return "Out of reach";
        }
        if (kind == Kind.SUSPECTED && node.health() == NodeHealth.LATE) {
            return "Not responding";
        }
        if (kind == Kind.CRASHED && node.seenMsAgo() < node.downMs()) {
            // The app has heard from it since the others gave it up, so it is cut off from them.
            return "Declared dead";
        }
        if (kind == Kind.CRASHED && node.episode().isDown()) {
            return switch (node.cause()) {
                case SILENT -> view.isCutOff() ? "Out of reach" : "Declared dead";
                case CRASHED -> kind.word();
                case POWER_OFF -> "Power off";
                case SHUT_DOWN -> "Shut down";
            };
        }
        if (kind == Kind.OFF && view.power().of(node.uid()) == NodePower.OFF) {
            return "Power off";
        }
        if (kind == Kind.FOLLOWER && Spares.includes(node, view)) {
            return "Spare follower";
        }
        return kind == Kind.AUCTIONEER && node.role() == Role.FORMER ? DEPOSED : kind.word();
    }

    private static String detail(NodeView node, Kind kind, ClusterView view) {
        boolean electing = view.elections().scene().isShown();
        if (!electing && kind == Kind.of(node.role()) && node.otherRole().isPresent()) {
            return "also " + node.otherRole().get().word();
        }
        return switch (kind) {
            case CRASHED ->
                electing && node.role().leads()
                        ? "was the " + node.role().word()
                        : "down for " + NodeWords.roughTime(node.downMs());
            case SUSPECTED, UNKNOWN ->
                electing || node.health() == NodeHealth.SUSPECTED
                        ? node.role().word()
                        : "last seen " + NodeWords.roughTime(node.seenMsAgo()) + " ago";
            case STARTING -> node.health().isLiving() ? phase(node) : "";
            case MANAGER -> electing ? "" : "assigns idle nodes";
            case AUCTIONEER -> node.role() == Role.FORMER ? "" : "takes the bids";
            case FOLLOWER -> follower(node, view);
            case IDLE -> node.readOnly() ? "answers read-only" : "";
            case CANDIDATE, OFF -> "";
        };
    }

    private static String follower(NodeView node, ClusterView view) {
        // The logs are those of the present, which is later than the election's step on show.
        if (!view.elections().scene().isShown() && isBehind(node)) {
            return "is behind";
        }

        return Spares.includes(node, view) ? "does not vote" : "stores the bids";
    }

    private static String phase(NodeView node) {
        return switch (node.status().phase()) {
            case SEARCHING -> "looking for a ring";
            case FOUNDING -> "forming a ring";
            case JOINING -> "joining the ring";
            case BOUND -> "waiting for its ring";
            case MEMBER, UNKNOWN -> "";
        };
    }

    private static boolean isBehind(NodeView node) {
        return node.cells().stream().anyMatch(cell -> cell.state() == LogCell.State.MISSING);
    }

    /** Returns the note with this text between its two parts. */
    String joined(String separator) {
        return detail.isEmpty() ? state : state + separator + detail;
    }

    /** Returns the part that matters most. */
    String brief() {
        return warning == Warning.NO_QUORUM ? "No quorum" : state;
    }
}
