package org.gavel.node.server;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/** To whom a member of the ring shows that it lives, and whose life it watches itself (protocol.md section 5). */
final class RingWatch {
    /** In a large ring, a sample of the members stands for all. */
    private static final int WITNESSES_MAX = 8;

    private final NodeContext context;
    private final RingParticipant seat;
    private final Auctions auctions;
    private final FailureDetector detector;

    RingWatch(NodeContext context, RingParticipant seat, Auctions auctions, FailureDetector detector) {
        this.context = context;
        this.seat = seat;
        this.auctions = auctions;
        this.detector = detector;
    }

    void beat() {
        if (!context.hasFixedVoters() && seat.leader() != null && !seat.isManager() && (!auctions.follows() || isSilent(seat.leader()))) {
            beatTo(seat.leader());
        } else if (isLeaderless() || context.hasFixedVoters() && seat.view() != null && seat.ring().hasThisNode() && !seat.isManager()) {
            seat.view().nodes().stream().filter(n -> !context.isSelf(n) && !seat.ring().isDead(n.uid())).forEach(this::beatTo);
        }
        askTheDead();
        monitorPeers();
    }

    /** A manager that answers probes but announces nothing may have been deposed, and then names its successor. */
    private boolean isSilent(NodeRef manager) {
        return context.watchlist().lastHeardAgoMs(manager.uid()) > 2 * context.settings().heartbeatMs();
    }

    /**
     * A verdict may be wrong, and the one that was given up need not have anything to say to this very node: as long as the view counts it, it is asked. Else this
     * node would pass it over in every election.
     */
    private void askTheDead() {
        if (seat.view() != null) {
            seat.view().nodes().stream().filter(n -> seat.ring().isDead(n.uid()))
                .forEach(n -> context.links().sendUnreliable(context.links().current(n).address(), PeerId.UNKNOWN, Links.NODE_GROUP, new Message.Probe(context.host().random(), n.peer())));
        }
    }

    /** Without an INM, whom all would watch, each member watches all: else nobody knew how many are here, nor who answers for them. */
    private boolean isLeaderless() {
        RingGroup ring = seat.ring();
        return ring != null && ring.view() != null && ring.hasThisNode() && ring.leader() == null;
    }

    private void beatTo(NodeRef node) {
        RingGroup ring = seat.ring();
        RingView view = ring.view();
        ring.links().sendUnreliable(node, Links.RING_GROUP, new Message.Heartbeat(view == null ? ViewId.NONE : view.id(), ring.group().epoch(),
            ring.group().lastIndex(), ring.group().committedIndex(), 0, List.of()));
    }

    /** Returns who has a say on an overdue peer: the members of the auctions that it shares with this node, or else of the ring. */
    List<NodeRef> witnesses(NodeRef suspect) {
        Stream<NodeRef> group;
        // A manager's verdict evicts a member, so half of an auction, which may be one faulty machine, is not enough for it.
        boolean evicts = seat.isManager() && seat.ring().isMember(suspect.peer());
        if (context.hasFixedVoters() && seat.view() != null) {
            group = seat.view().nodes().stream(); // Silent voters count too, because a quick verdict is of no use without a majority.
        } else if (!evicts && auctions.isMember(suspect.peer())) {
            group = livingMembers(sharedWith(suspect).sorted(Comparator.comparing(auction -> !auction.isLedBy(suspect))));
        } else {
            group = seat.view() == null ? Stream.empty() : seat.view().nodes().stream().filter(n -> !seat.ring().isDead(n.uid()));
        }
        return group.filter(n -> !context.isSelf(n) && !n.sameStart(suspect)).limit(WITNESSES_MAX).toList();
    }

    private Stream<AuctionGroup> sharedWith(NodeRef node) {
        return auctions.all().stream().filter(auction -> auction.isMember(node.peer()));
    }

    private static Stream<NodeRef> livingMembers(Stream<AuctionGroup> groups) {
        return groups.flatMap(auction -> auction.livingMembers().stream()).distinct();
    }

    /** Acts as a witness: probes the suspect, and tells the asker once this node cannot reach it either. */
    void onOverdue(NodeRef asker, Message.Overdue question) {
        NodeRef suspect = question.suspect();
        if (hasDeclaredDead(suspect) || detector.isUnreachable(suspect.peer())) {
            context.links().sendUnreliable(asker, Links.NODE_GROUP, new Message.Unreachable(question.nonce()));
        } else if (seat.isKnownServer(suspect.peer())) {
            detector.verifySilence(suspect, question.reason());
        }
    }

    /** The groups remember a verdict after the detector has stopped watching the node. */
    private boolean hasDeclaredDead(NodeRef node) {
        if (auctions.isMember(node.peer())) {
            return sharedWith(node).noneMatch(auction -> auction.roster().isLiving(node.peer()));
        }
        RingGroup ring = seat.ring();
        return ring != null && (ring.isMember(node.peer()) ? ring.isDead(node.uid()) : ring.deadOutside(node.peer()).isPresent());
    }

    /** INM and idle nodes each other, actives and their followers, actives and the INM; without an INM all. */
    void monitorPeers() {
        Map<NodeRef, String> wanted = new LinkedHashMap<>();
        RingGroup ring = seat.ring();
        RingView view = seat.view();
        if (view != null && ring.hasThisNode()) {
            if (context.hasFixedVoters()) {
                view.nodes().forEach(n -> wanted.put(n, "voter of the event"));
            } else if (seat.isManager()) {
                view.nodes().stream().filter(n -> !seat.desk().isAnsweredFor(n)).forEach(n -> wanted.put(n, "member of the ring"));
            } else if (ring.leader() != null) {
                wanted.put(ring.leader(), "INM");
            } else {
                view.nodes().forEach(n -> wanted.put(n, "member of a ring without an INM"));
            }
        }
        if (view != null && ring.hasThisNode()) {
            ring.awaitedJoiners().forEach(n -> wanted.putIfAbsent(n, "member of an uncommitted view"));
        }
        auctions.monitored().forEach(n -> wanted.putIfAbsent(n, "member of the auction"));
        wanted.keySet().removeIf(context::isSelf);
        context.watchlist().set(wanted.keySet());
        if (view != null) {
            // An auction may run on nodes that a ring without a quorum cannot admit again.
            Stream<NodeRef> ofAuction = livingMembers(auctions.all().stream());
            context.links().relays(Stream.concat(view.nodes().stream(), ofAuction.filter(n -> !view.contains(n.peer()))).toList());
        }
    }
}
