package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.wire.InjectedFault;

/**
 * One node, ready to be drawn.
 *
 * @param uid        identity
 * @param name       for people
 * @param role       its last known duty
 * @param auctionId  the auction it serves, or empty
 * @param health     how sure the window is that it lives
 * @param electing   it takes part in a running election; in a presented view, it is a candidate in the step on show
 * @param beat       what is left of the present heartbeat period: 1 just heard, 0 due
 * @param seenMsAgo  age of its last word, in ms
 * @param downMs     for how long it is known dead, in ms; 0 while it lives
 * @param episode    what is known against it, or {@link NodeEpisode#NONE}
 * @param isOutOfReach it may be silent only because the app itself is cut off
 * @param cells      the last 8 entries of the log it serves, oldest first; empty while it serves none
 * @param readOnly   it leads its side without a majority
 * @param status     everything that it said last of itself
 */
public record NodeView(Uid uid, String name, Role role, String auctionId, NodeHealth health, boolean electing, double beat, long seenMsAgo,
                       long downMs, NodeEpisode episode, boolean isOutOfReach, List<LogCell> cells, boolean readOnly, NodeStatus status) {
    public NodeView {
        cells = List.copyOf(cells);
    }

    /** Returns this node with another part in an election. */
    public NodeView with(Role newRole, String newAuctionId, NodeHealth newHealth, boolean isElecting) {
        return new NodeView(uid, name, newRole, newAuctionId, newHealth, isElecting, beat, seenMsAgo, downMs, episode, isOutOfReach,
            newAuctionId.isEmpty() ? List.of() : cells, readOnly && newRole.leads(), status);
    }

    /** Returns this node as one that went down in this way, whatever has become of it since. */
    public NodeView downBy(DownCause cause) {
        NodeEpisode ended = cause() == cause ? episode : NodeEpisode.NONE.with(cause, true);
        return new NodeView(uid, name, role, auctionId, health, electing, beat, seenMsAgo, downMs, ended, false, cells, readOnly, status);
    }

    /** Returns how it went down. It is SILENT unless more than silence is known. */
    public DownCause cause() {
        return episode.cause();
    }

    /** Returns why it counts as down, or an empty string if it does not. */
    public String why() {
        return isOutOfReach ? "this computer does not hear it, and may be cut off itself" : episode.isDown() ? episode.reason() : "";
    }

    /** Returns whether it leads its auction. A node that is also the manager has that role, and only its log shows the other. */
    public boolean leadsAuction() {
        return role == Role.ACTIVE || role == Role.INM && StatusReports.ofAuction(status).filter(GroupReport::leads).isPresent();
    }

    /** Returns this node with the role that it has in this auction, if it serves that beside another duty. */
    public NodeView in(String auction) {
        boolean hasOtherDuty = role == Role.INM || !auctionId.isEmpty() && !auctionId.equals(auction);
        return hasOtherDuty && !auction.isEmpty() && statusIn(auction).auctionId().equals(auction) ? with(roleIn(auction), auction, health, electing) : this;
    }

    private Role roleIn(String auction) {
        return StatusReports.ofAuction(statusIn(auction)).filter(GroupReport::leads).isPresent() ? Role.ACTIVE : Role.FOLLOWER;
    }

    /** Returns the role that a manager has in its auction, or that it is the manager if it is shown in that role. */
    public Optional<Role> otherRole() {
        if (role == Role.INM) {
            return auctionId.isEmpty() ? Optional.empty() : Optional.of(roleIn(auctionId));
        }
        return status.role() == Duty.INM && !auctionId.isEmpty() ? Optional.of(Role.INM) : Optional.empty();
    }

    /** Returns its status as if it served only this auction, or its usual status if it does not serve it. */
    public NodeStatus statusIn(String auction) {
        return status.perAuction().stream().filter(part -> part.auctionId().equals(auction)).findFirst().orElse(status);
    }

    /** Returns the nodes with one entry for each auction that they serve, since those of an event serve several. */
    public static List<NodeView> perAuction(List<NodeView> nodes) {
        if (nodes.stream().allMatch(node -> node.status.details() == null || node.status.details().otherAuctions() == null)) {
            return nodes;
        }
        return nodes.stream().flatMap(node -> node.status.perAuction().stream().map(node::about)).toList();
    }

    private NodeView about(NodeStatus part) {
        return part == status ? this : new NodeView(uid, name, Role.of(part.role()), part.auctionId(), health, electing, beat, seenMsAgo, downMs, episode, isOutOfReach, List.of(), readOnly, part);
    }

    /** Returns whether its reports arrive. A node that the others have declared dead still counts if it has reported since. */
    public boolean isHeard() {
        return !ClusterModel.isLate(status, seenMsAgo) && (health.isLiving() || seenMsAgo < downMs);
    }

    /** Returns whether its last report has an injected fault of this kind that has not expired. */
    public boolean has(InjectedFault.Kind kind) {
        return status.faultsAfter(seenMsAgo).stream().anyMatch(fault -> fault.kind() == kind);
    }

    /** Returns its presence towards the app, which is never CUT_OFF. */
    public NodePresence presence(PowerView power) {
        boolean isMissed = health() == NodeHealth.LATE
                || health() == NodeHealth.SUSPECTED && ClusterModel.isOverdue(status(), seenMsAgo());
        boolean heard = isHeard() && !isMissed;
        NodePower switched = power.of(uid());
        if (!heard && switched == NodePower.STARTING) {
            return power.slow().contains(uid()) ? NodePresence.SILENT : NodePresence.STARTING;
        }
        if (switched == NodePower.OFF
                || has(InjectedFault.Kind.KEEP_DOWN)
                || !heard && cause() != DownCause.SILENT) {
            return NodePresence.DOWN;
        }
        if (has(InjectedFault.Kind.ISOLATE)) {
            return NodePresence.ISOLATED;
        }
        return has(InjectedFault.Kind.PAUSE) ? NodePresence.FROZEN : heard ? NodePresence.RESPONDING : NodePresence.SILENT;
    }

    /** Returns the nodes against which it enforces an injected partition, in one direction or in both. */
    Set<Uid> blocked() {
        return !isHeard() && !has(InjectedFault.Kind.PAUSE) ? Set.of() : status.faultsAfter(seenMsAgo).stream().filter(fault -> fault.kind().separates())
                .flatMap(fault -> fault.peers().stream()).collect(Collectors.toSet());
    }

    /** Returns whether it has heard a later heartbeat of that node than the app has, and still hears it. */
    public boolean vouchesFor(NodeView other) {
        return status.lastHeardMs() != null && status.lastHeardMs().stream().anyMatch(heard -> heard.uid().equals(other.status.uid()) && heard.ageMs() >= 0
            && !ClusterModel.isOverdue(other.status, heard.ageMs()) && heard.ageMs() + seenMsAgo < other.seenMsAgo - ClusterModel.heartbeatMs(other.status) / 2);
    }

    public String shortUid() {
        return uid.shortForm();
    }

    /** Returns its roles, such as "manager" or "manager and auctioneer". */
    public String roles() {
        return role.word() + otherRole().map(other -> " and " + other.word()).orElse("");
    }

    /** Returns its roles with their auction, such as "idle" or "manager and follower of lamp-3". */
    public String duty() {
        if (auctionId.isEmpty()) {
            return role.word();
        }
        return role == Role.INM ? roles() + " of " + auctionId : role.word() + " of " + auctionId + (otherRole().isPresent() ? " and manager" : "");
    }
}
