package org.gavel.node.server;

import java.util.List;
import java.util.Optional;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkCounters;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.VerdictWatcher;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.RingView;

/**
 * The inside of a {@link ServerNode} for whoever simulates it, checks its invariants or measures it: looks, changes nothing, sends nothing. Valid for as long as the
 * node, also after its host has ended (then it shows what the process knew when it died).
 */
public final class NodeInspection {
    private final ServerNode node;

    public NodeInspection(ServerNode node) {
        this.node = node;
    }

    /** Returns the node's warning about its {@code --catalogue}, or an empty string. */
    public String catalogueMismatch() {
        return node.catalogueMismatch().orElse("");
    }

    /** What the node would tell a watcher now. */
    public NodeStatus status() {
        return node.api().status().inspect();
    }

    /** Returns the page of a log that the node would send to a watcher now. */
    public LogPage logPage(LogPage.Query query) {
        return node.api().status().page(query);
    }

    // ---------------------------------------------------------------- the ring

    /** Part of an installed view, as far as this node knows. */
    public boolean isMember() {
        return node.membership().phase() == Membership.Phase.MEMBER;
    }

    /** A later start was in its place when it asked: it stays for the copy that it keeps, until its auction needs that no more. */
    public boolean isReplaced() {
        return node.membership().isReplaced();
    }

    /** Random number of its ring's foundation; 0 while it is in none. */
    public long foundation() {
        return node.ring() == null ? 0 : node.ring().foundation();
    }

    /** Of the ring that its auction belongs to, though the ring may have put this node out; 0 if it serves none. */
    public long auctionFoundation() {
        return node.auctions().boundTo();
    }

    /** Sees the multicast of verdicts of every ring that this node enters from now on. */
    public void watchVerdicts(VerdictWatcher watcher) {
        node.participant().watchVerdicts(watcher);
    }

    /** Null while this node is in no ring, nor on its way into one. */
    public ReplicatedGroup ringGroup() {
        return node.ring() == null ? null : node.ring().group();
    }

    /** Null like {@link #ringGroup}. */
    public RingState ringState() {
        return node.ring() == null ? null : node.ring().state();
    }

    /** The installed view; null before the first. */
    public RingView view() {
        return node.participant().view();
    }

    /** The INM that this node believes in, or null. */
    public NodeRef inm() {
        return node.participant().leader();
    }

    /** Serves as INM. */
    public boolean isManager() {
        return node.isManager();
    }

    /** Leads its ring, or tries to, and reaches no majority. */
    public boolean isRingPaused() {
        return node.ring() != null && node.ring().isPaused();
    }

    /** Returns true if this node counts that member of its view as dead. */
    public boolean presumesDead(Uid member) {
        return view() != null && node.ring().isDead(member);
    }

    /** Members of the view that are not here. */
    public int missingMembers() {
        return view() == null ? 0 : node.api().health().missing(view()).size();
    }

    /** What keeps this node's ring from taking bids and starts, in a sentence; empty if nothing does. */
    public String hindrance() {
        if (!isMember()) {
            return "this node is searching for its ring";
        }
        return inm() != null && !isRingPaused() && (isManager() || !node.api().health().account().lacksQuorum()) ? "" : node.api().health().notice();
    }

    // ---------------------------------------------------------------- its auctions

    /** Returns all auctions that this node serves. */
    public List<AuctionGroup> auctions() {
        return node.auctions().all();
    }

    /** Returns this node's part in an auction, if it serves that one. */
    public Optional<AuctionGroup> auction(String auctionId) {
        return Optional.ofNullable(node.auctions().byAuctionId(auctionId));
    }

    /** Returns true if this node is a member of a ring and may be given one more auction. */
    public boolean hasRoom() {
        return node.auctions().current() == null || isMember() && ringState().duties().sharesNodes();
    }

    // ---------------------------------------------------------------- the auction that gives it its role

    /** Id of the auction that this node serves, or null. */
    public String auctionId() {
        AuctionGroup auction = node.auctions().current();
        return auction == null ? null : auction.auctionId();
    }

    /** The group's number on the wire; 0 without an auction. */
    public long auctionNumber() {
        AuctionGroup auction = node.auctions().current();
        return auction == null ? 0 : auction.number();
    }

    /** Null unless it serves an auction. */
    public ReplicatedGroup auctionGroup() {
        AuctionGroup auction = node.auctions().current();
        return auction == null ? null : auction.group();
    }

    public AuctionState auctionState() {
        AuctionGroup auction = node.auctions().current();
        return auction == null ? null : auction.machine().state();
    }

    /** Serves as the auction's active. */
    public boolean isActive() {
        AuctionGroup auction = node.auctions().current();
        return auction != null && auction.isAuctioneer();
    }

    /** Its auction stands still: it has no active that reaches enough copies. */
    public boolean isAuctionPaused() {
        AuctionGroup auction = node.auctions().current();
        return auction != null && auction.isPaused();
    }

    // ---------------------------------------------------------------- below

    /** What its link layer has counted. */
    public LinkCounters linkCounters() {
        return node.linkLayer().counters();
    }

    /** Returns the catalogue that this member uses while it is the manager. */
    public Catalogue catalogue() {
        return node.auctionManager().catalogue();
    }

    /** Returns what this node would say of its copy in a census. */
    public CopyStatus.State copyState() {
        return node.ownCopy().state();
    }

    /** Returns true if this node has stopped voting, so that its event can be continued. */
    public boolean isSuspended() {
        return !node.context().restarts().isRunning();
    }
}
