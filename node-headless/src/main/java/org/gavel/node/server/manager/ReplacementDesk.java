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
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.RingCommand;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * How the INM finds nodes for a running auction that lost some (protocol.md section 9, replacement): reserves an idle one in the ring's log, asks it to join as a
 * newcomer, and names it with its fresh log to the active. Who refuses is left out again, and another one is asked.
 */
final class ReplacementDesk {
    /** The newest word of an active that was not looked at yet. */
    private record Waiting(NodeRef active, Message.NeedMember need) { }

    private final NodeContext context;
    private final RingGroup ring;
    private final IdleNodes idle;
    private final Placement placement;
    private final Function<String, Message.ActiveReport> reports;
    /** By auction, while a change of its nodes is under way; so no more than those. */
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    /** @param reports newest report of an auction's active, or null */
    ReplacementDesk(NodeContext context, RingGroup ring, IdleNodes idle, Function<String, Message.ActiveReport> reports) {
        this.context = context;
        this.ring = ring;
        this.idle = idle;
        this.reports = reports;
        placement = new Placement(context::machineOf);
    }

    /**
     * The active counts these members and lost those. While a change of that auction's nodes is on its way through the ring's log its newest word waits: judged by the
     * directory of before, the second change would undo the first.
     */
    void onNeedMember(NodeRef active, DirectoryEntry auction, Message.NeedMember need) {
        if (idle.isUnderWay(auction.auctionId())) {
            waiting.put(auction.auctionId(), new Waiting(active, need));
            return;
        }
        if (ring.state().mayJoin(active, auction) && !auction.stage().isOver()) {
            nameActiveAgain(auction, active); // before anybody else gets a place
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
            // All four are there; one of them has not got its log id across yet: remind it.
            kept.stream().filter(m -> !m.sameStart(active)).forEach(m -> invite(auction, m));
        }
    }

    /** Invites those of the nodes that respond, and that the auctioneer does not count yet. */
    void inviteMissing(DirectoryEntry auction, List<NodeRef> nodes, Message.NeedMember need) {
        nodes.stream().filter(n -> isThere(n) && !need.members().contains(n.uid())).forEach(n -> invite(auction, n));
    }

    private void fill(NodeRef active, DirectoryEntry auction, List<NodeRef> present, Message.NeedMember need, boolean nobodyComes) {
        // One that the active has just lost comes last: it may be as lost as before.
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

    private void sayNoneIsIdle(NodeRef active, DirectoryEntry auction, Message.NeedMember need) {
        context.links().send(active, auction.assignment().group(), new Message.Replacement(auction.auctionId(), null, 0));
        // A member that its active lost, does not count again, and that is there for the ring: perhaps reset, and free to join its group anew.
        auction.group().members().stream().filter(m -> need.lost().contains(m.uid()) && !need.members().contains(m.uid()) && isThere(m)).findFirst()
            .ifPresent(m -> invite(auction, m));
    }

    /**
     * Its active counts a node that the ring was asked to do without: a verdict was taken back when its place was already free for others. Where there is room, or
     * one that is gone has its place, the ring names it again, as a node's own word on its duty wins; where another has come the active sets it free. It may be this INM,
     * elected as it was idle for the ring: once it is named it yields to one that is.
     */
    void nameAgain(DirectoryEntry auction, Message.ActiveReport report) {
        List<NodeRef> members = new ArrayList<>(auction.group().members());
        List<NodeRef> again = ring.view().nodes().stream()
            .filter(n -> report.members().contains(n.uid()) && ring.state().mayJoin(n, auction) && !ring.isDead(n.uid())).toList();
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

    /** Whose place was given away leads the group still: it comes before those who were only to come. */
    private void nameActiveAgain(DirectoryEntry auction, NodeRef active) {
        propose(auction, auction.group().members().stream().sorted(Comparator.comparing(m -> auction.group().reserved().contains(m.uid())))
            .limit(AuctionGroup.MEMBERS - 1L).toList(), List.of(active));
    }

    private void propose(DirectoryEntry auction, List<NodeRef> kept, List<NodeRef> newcomers) {
        List<NodeRef> members = new ArrayList<>(kept);
        members.addAll(newcomers);
        idle.propose(auction.auctionId(), newcomers, new RingCommand.Members(auction.auctionId(), members));
    }

    private boolean isThere(NodeRef node) {
        return ring.view().contains(node.peer()) && !ring.isDead(node.uid());
    }

    private void invite(DirectoryEntry auction, NodeRef node) {
        context.links().send(node, auction.assignment().group(), auction.toAssign(ring.view().id(), ring.group().epoch(), auction.group().members(), List.of()));
    }

    /** A newcomer's word. The active hears of its log; one that refuses is left out again, and the next one is asked in its place. */
    void onAssignReply(NodeRef from, DirectoryEntry auction, Message.AssignReply reply, RingStaffing staffing) {
        Message.ActiveReport report = reports.apply(auction.auctionId());
        if (report == null) {
            return; // an INM that has just begun: the active will ask again
        }
        if (reply.accepted()) {
            context.links().send(report.active(), auction.assignment().group(), new Message.Replacement(auction.auctionId(), from, reply.logId()));
            return;
        }
        idle.refused(from);
        context.trace("ring", TraceKind.REFUSED, auction.assignment().group(), from.uid(), from + " refused to join " + auction.auctionId() + ": " + reply.reason());
        staffing.onRefusal(from, auction, report);
    }

    /** Gives the place of a node that has refused it to an idle one. */
    void replace(NodeRef from, DirectoryEntry auction, Message.ActiveReport report) {
        List<NodeRef> kept = auction.group().members().stream().filter(m -> !m.sameStart(from)).toList();
        boolean inTheMaking = auction.group().contains(from.uid()) && !report.members().contains(from.uid());
        if (inTheMaking && !idle.isUnderWay(auction.auctionId())) {
            propose(auction, kept, placement.replacements(kept, report.active(), idle.candidatesFor(auction)).stream().limit(1).toList());
        }
    }

    /** An entry with this auction's members was applied: whoever is new among them is asked to come. */
    void onMembers(DirectoryEntry auction) {
        idle.applied(auction.auctionId());
        Message.ActiveReport report = reports.apply(auction.auctionId());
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
