package org.gavel.node.server.manager;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Placement;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * Finds nodes for a running auction that has lost some, on the manager (protocol.md section 9). It reserves an idle node in the ring's log, invites it,
 * and tells the auctioneer its log ID. If the node refuses, the next one is invited.
 */
final class ReplacementDesk {
    /** An auctioneer's request that has not been handled yet. */
    private record Waiting(NodeRef active, AuctionMessage.NeedMember need) { }

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final IdleNodes idle;
    private final Placement placement;
    private final Function<String, AuctionMessage.ActiveReport> reports;
    /** The latest request of each auction whose members are being changed in the ring's log. */
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    /** @param reports returns the latest report of an auction's auctioneer, or null */
    ReplacementDesk(NodeContext context, RingGroup<RingState> ring, IdleNodes idle, Function<String, AuctionMessage.ActiveReport> reports) {
        this.context = context;
        this.ring = ring;
        this.idle = idle;
        this.reports = reports;
        placement = new Placement(context::machineOf);
    }

    /**
     * Handles an auctioneer's request for nodes. It waits while a change of that auction's members is uncommitted, because a second change would undo the
     * first.
     */
    void onNeedMember(NodeRef active, DirectoryEntry auction, AuctionMessage.NeedMember need) {
        if (idle.isUnderWay(auction.auctionId())) {
            waiting.put(auction.auctionId(), new Waiting(active, need));
            return;
        }
        if (ring.state().duties().mayJoin(active, auction) && !auction.stage().isOver()) {
            nameActiveAgain(auction, active); // The auctioneer gets its place back first.
            return;
        }
        List<NodeRef> kept = new ArrayList<>();
        List<NodeRef> coming = new ArrayList<>();
        for (NodeRef member : auction.group().members()) {
            if (need.members().contains(member.uid())) {
                kept.add(member);
            } else if (isThere(member) && !need.lost().contains(member.uid())) {
                coming.add(member);
            }
        }
        coming.forEach(m -> invite(auction, m));
        List<NodeRef> present = new ArrayList<>(kept);
        present.addAll(coming);
        if (present.size() < AuctionGroup.MEMBERS) {
            fill(active, auction, present, need, coming.isEmpty());
        } else if (coming.isEmpty()) {
            // All four are assigned, so the auctioneer must have missed a log ID.
            kept.stream().filter(m -> !m.sameStart(active)).forEach(m -> invite(auction, m));
        }
    }

    /** Invites those of the nodes that respond, and that the auctioneer does not count yet. */
    void inviteMissing(DirectoryEntry auction, List<NodeRef> nodes, AuctionMessage.NeedMember need) {
        nodes.stream().filter(n -> isThere(n) && !need.members().contains(n.uid())).forEach(n -> invite(auction, n));
    }

    private void fill(NodeRef active, DirectoryEntry auction, List<NodeRef> present, AuctionMessage.NeedMember need, boolean nobodyComes) {
        // A node that the auctioneer has just lost comes last, because it may still be unreachable.
        Map<Boolean, List<NodeRef>> byLost = idle.candidatesFor(auction).stream().collect(Collectors.partitioningBy(n -> need.lost().contains(n.uid())));
        List<NodeRef> members = new ArrayList<>(present);
        members.addAll(placement.replacements(members, active, byLost.get(false)));
        members.addAll(placement.replacements(members, active, byLost.get(true)));
        if (members.size() > present.size()) {
            propose(auction, present, members.subList(present.size(), members.size()));
        } else if (nobodyComes) {
            sayNoneIsIdle(active, auction, need);
        }
    }

    private void sayNoneIsIdle(NodeRef active, DirectoryEntry auction, AuctionMessage.NeedMember need) {
        context.links().send(active, auction.assignment().group(), new AuctionMessage.Replacement(auction.auctionId(), null, 0));
        // A member that the auctioneer has lost, but that responds here, may have been reset and can join again.
        auction.group().members().stream().filter(m -> need.lost().contains(m.uid()) && !need.members().contains(m.uid()) && isThere(m)).findFirst()
            .ifPresent(m -> invite(auction, m));
    }

    /**
     * Assigns a node again that the ring has taken out of the auction, but that the auctioneer still uses, because it was wrongly presumed dead. That needs
     * a free place, or one whose node is gone. Otherwise the auctioneer releases the node.
     */
    void nameAgain(DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        List<NodeRef> members = new ArrayList<>(auction.group().members());
        List<NodeRef> again = ring.view().nodes().stream()
            .filter(n -> report.members().contains(n.uid()) && ring.state().duties().mayJoin(n, auction) && !ring.isDead(n.uid())).toList();
        if (auction.stage().isOver() || again.isEmpty() || idle.isUnderWay(auction.auctionId())) {
            return;
        }
        if (members.size() + again.size() <= AuctionGroup.MEMBERS) {
            propose(auction, members, again);
        } else if (again.stream().anyMatch(report.active()::sameStart)) {
            nameActiveAgain(auction, report.active());
        } else if (members.removeIf(m -> !isThere(m) && !report.members().contains(m.uid()))) {
            propose(auction, members, again.stream().limit(AuctionGroup.MEMBERS - members.size()).toList());
        }
    }

    /** Assigns an auctioneer again whose place the ring has given away. A node that has only been reserved makes room for it. */
    private void nameActiveAgain(DirectoryEntry auction, NodeRef active) {
        propose(auction, auction.group().members().stream().sorted(Comparator.comparing(m -> auction.group().reserved().contains(m.uid())))
            .limit(AuctionGroup.MEMBERS - 1L).toList(), List.of(active));
    }

    private void propose(DirectoryEntry auction, List<NodeRef> kept, List<NodeRef> newcomers) {
        List<NodeRef> members = new ArrayList<>(kept);
        members.addAll(newcomers);
        idle.propose(auction.auctionId(), newcomers, new DirectoryCommand.Members(auction.auctionId(), members));
    }

    private boolean isThere(NodeRef node) {
        return ring.view().contains(node.peer()) && !ring.isDead(node.uid());
    }

    private void invite(DirectoryEntry auction, NodeRef node) {
        context.links().send(node, auction.assignment().group(), auction.toAssign(ring.view().id(), ring.group().epoch(), auction.group().members(), List.of()));
    }

    /** Handles an invited node's answer. If it accepts, the auctioneer receives its log ID. */
    void onAssignReply(NodeRef from, DirectoryEntry auction, AuctionMessage.AssignReply reply, RingStaffing staffing) {
        AuctionMessage.ActiveReport report = reports.apply(auction.auctionId());
        if (report == null) {
            return; // This manager is new, and the auctioneer will ask again.
        }
        if (reply.accepted()) {
            context.links().send(report.active(), auction.assignment().group(), new AuctionMessage.Replacement(auction.auctionId(), from, reply.logId()));
            return;
        }
        idle.refused(from);
        context.trace(TraceProtocol.RING, TraceKind.REFUSED, auction.assignment().group(), from.uid(), from + " refused to join " + auction.auctionId() + ": " + reply.reason());
        staffing.onRefusal(from, auction, report);
    }

    /** Gives the place of a node that has refused it to an idle one. */
    void replace(NodeRef from, DirectoryEntry auction, AuctionMessage.ActiveReport report) {
        List<NodeRef> kept = auction.group().members().stream().filter(m -> !m.sameStart(from)).toList();
        boolean inTheMaking = auction.group().contains(from.uid()) && !report.members().contains(from.uid());
        if (inTheMaking && !idle.isUnderWay(auction.auctionId())) {
            propose(auction, kept, placement.replacements(kept, report.active(), idle.candidatesFor(auction)).stream().limit(1).toList());
        }
    }

    /** Frees the nodes that are reserved for an auction whose auctioneer no longer reports. A successor asks for nodes again. */
    void releaseReserved(DirectoryEntry auction) {
        List<NodeRef> kept = auction.group().members().stream().filter(m -> !auction.group().reserved().contains(m.uid())).toList();
        if (kept.size() < auction.group().members().size() && !idle.isUnderWay(auction.auctionId())) {
            propose(auction, kept, List.of());
        }
    }

    /** Invites the new members once the ring's log has recorded them. */
    void onMembers(DirectoryEntry auction) {
        idle.applied(auction.auctionId());
        AuctionMessage.ActiveReport report = reports.apply(auction.auctionId());
        if (report != null) {
            auction.group().members().stream().filter(m -> !report.members().contains(m.uid())).forEach(m -> invite(auction, m));
        }
        Waiting next = waiting.remove(auction.auctionId());
        if (next != null && !auction.stage().isOver()) {
            onNeedMember(next.active(), auction, next.need());
        }
    }

    void stop() {
        waiting.clear();
    }
}
