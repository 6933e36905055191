package org.gavel.node.server.auction;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.server.context.Strays;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * The auctions that this node serves. It accepts assignments, and leaves a group that no longer needs it. Outside a hosted event, a node serves one auction at a time, and
 * refuses another even if the ring takes it for idle (protocol.md section 8).
 */
public final class Auctions {
    /** After this an assignment that no active has confirmed may be left over. */
    private static final long LEFT_OVER_MS = 10_000;
    private static final String OVERRULED = "was recovered from another replica";

    /** What auctions ask of their node. */
    public interface Listener {
        NodeRef inm();

        /** Null while this node is no member of a ring: what it reads on its way up the log is long past. */
        RingState ringState();

        /** Passes the entries of the ring's log to the store, so that they reach the disk before any later write. */
        void writeRingsLog();

        /** Returns the ring's state as of the last moment at which this node was a member, or null if it never was. */
        RingState lastKnownRingState();

        /** What the ring's log says of the auction as far as known here, or null. */
        default DirectoryEntry entry(String auctionId) {
            return ringState() == null ? null : ringState().directory().auction(auctionId).orElse(null);
        }

        /** Returns true if the ring knows that the incarnation is dead, for example because a later one has joined. */
        boolean isKnownEnded(NodeRef node);

        /** See {@link Membership#isReplaced}. */
        boolean isReplaced();

        void onChanged();

        /** A client has come or gone, or a traced entry is on its way to one. Only watchers care. */
        void onDeliveriesChanged();

        /** This node has a copy of an auction from now on. */
        void onCopy(AuctionGroup auction);

        /** One auction has closed the link to a client, which the others use too. */
        void onClientCut(PeerId client);
    }

    private final NodeContext context;
    private final long extendWindowMs;
    private final Listener listener;
    private final Map<Long, AuctionGroup> groups = new LinkedHashMap<>();
    private final Map<Long, Boolean> confirmed = new LinkedHashMap<>();
    private final StoredAuctions remembered;
    private final Strays strays;
    private final NoReplicaResponder withoutCopy;
    private long foundation;
    private long highestInmEpoch;

    public Auctions(NodeContext context, long extendWindowMs, Listener listener) {
        this.context = context;
        this.extendWindowMs = extendWindowMs;
        this.listener = listener;
        remembered = new StoredAuctions(context.host().store());
        strays = new Strays(context);
        withoutCopy = new NoReplicaResponder(context, listener);
    }

    /** Returns the auctions that this node serves, the oldest first. */
    public List<AuctionGroup> all() {
        return List.copyOf(groups.values());
    }

    /** Returns the auction that gives this node its role: one that it leads, or else its oldest, or null. */
    public AuctionGroup current() {
        AuctionGroup chosen = null;
        for (AuctionGroup group : groups.values()) {
            chosen = chosen == null || group.isAuctioneer() && !chosen.isAuctioneer() ? group : chosen;
        }
        return chosen;
    }

    /** Returns the auction with this group number, or null. */
    public AuctionGroup byNumber(long number) {
        return groups.get(number);
    }

    /** The foundation of the ring whose auctions this node keeps copies of; 0 if it keeps none. */
    public long boundTo() {
        return groups.isEmpty() ? 0 : foundation;
    }

    public AuctionGroup byAuctionId(String auctionId) {
        return groups.values().stream().filter(g -> g.auctionId().equals(auctionId)).findFirst().orElse(null);
    }

    public boolean isMember(PeerId peer) {
        for (AuctionGroup group : groups.values()) {
            if (group.isMember(peer)) {
                return true;
            }
        }
        return false;
    }

    /** Whom this node watches because of its auction. */
    public List<NodeRef> monitored() {
        List<NodeRef> peers = new ArrayList<>();
        for (AuctionGroup group : groups.values()) {
            if (group.isAuctioneer()) {
                peers.addAll(group.livingMembers());
            } else if (group.auctioneer() != null) {
                peers.add(group.auctioneer());
            } else {
                peers.addAll(group.livingMembers());
            }
        }
        return peers;
    }

    // ---------------------------------------------------------------- assignments

    /** Handles an assignment. That of a new auction names the acceptors. One without acceptors invites this node to join a running group as a learner. */
    public void onAssign(NodeRef inm, long number, AuctionMessage.Assign assign) {
        if (isStray(inm, number, assign)) {
            return;
        }
        AuctionGroup present = groups.get(number);
        if (present != null && present.auctionId().equals(assign.auctionId())) {
            acceptOnceStored(inm, present);
            return;
        }
        String refusal = refusal(assign);
        if (refusal != null) {
            reply(inm, number, new AuctionMessage.AssignReply(assign.auctionId(), false, refusal, 0));
            return;
        }
        AuctionGroup group;
        try {
            group = create(number, assign);
        } catch (MalformedException e) {
            reply(inm, number, new AuctionMessage.AssignReply(assign.auctionId(), false, e.getMessage(), 0));
            return;
        }
        highestInmEpoch = assign.inmEpoch();
        context.trace(AuctionTraceSource.AUCTION, TraceKind.ASSIGNED, number, inm.uid(), "is assigned to " + assign.auctionId());
        acceptOnceStored(inm, group);
        listener.onChanged();
    }

    private AuctionGroup create(long number, AuctionMessage.Assign assign) throws MalformedException {
        AuctionTerms terms = terms(assign);
        long logId = assign.acceptors().stream().filter(a -> context.isSelf(a.node())).map(Acceptor::logId).findFirst().orElseGet(context::randomId);
        Configuration base = assign.acceptors().isEmpty() ? null : new Configuration(0, 0, assign.acceptors(), GroupMembers.payload(assign.ring()));
        if (base == null) {
            context.doubt().onRefilled(logId); // A new log ID has promised nothing, so it is never doubtful. One from the assignment may have been used before.
        }
        remembered.enter(foundation, number, logId, assign);
        AuctionGroup group = new AuctionGroup(context, listener, number, terms, assign.ring(), logId, base, assign.acceptors().isEmpty());
        open(group);
        return group;
    }

    /**
     * Creates the empty replicas of the sales that began with a vote for this node while it was off. They count at once, because they have never promised
     * anything: this incarnation records each log that it has lost, and a wiped disk means a new incarnation.
     */
    private void takeUpMissedSales() {
        RingState state = listener.ringState();
        if (state == null || !state.duties().isUnited()) {
            return;
        }
        for (DirectoryEntry sale : state.directory().auctionsRunning()) {
            long number = sale.assignment().group();
            List<Acceptor> first = sale.group().acceptors();
            if (!groups.containsKey(number) && !remembered.isFull() && mayHaveBeenMissed(sale)
                && first.stream().anyMatch(a -> context.isSelf(a.node()) && !remembered.hasLeft(a.logId()))) {
                try {
                    create(number, sale.toAssign(state.view().id(), 0, sale.firstVoters(), first));
                } catch (MalformedException e) {
                    throw new IllegalStateException("the ring has accepted terms of " + sale.auctionId() + " that cannot be read: " + e.getMessage(), e);
                }
                context.trace(AuctionTraceSource.AUCTION, TraceKind.ASSIGNED, number, Uid.NOBODY, "is assigned to " + sale.auctionId());
            }
        }
    }

    /** A sale cannot begin without its only voter, and the log of one that was restored, continued or recovered did not begin empty. */
    private static boolean mayHaveBeenMissed(DirectoryEntry sale) {
        return sale.stage() != AuctionStage.RUNNING || sale.group().acceptors().size() > 1 && EpochGeneration.of(sale.group().epoch()) == 0;
    }

    /** All that makes this copy is stored before this is: an auction may count on it from then on, though all its nodes lose power. */
    private void acceptOnceStored(NodeRef inm, AuctionGroup group) {
        remembered.storeTime(group.number(), group.logId(), group.clock().heardEpoch(), group.clock().heardMs(), () -> {
            if (groups.get(group.number()) == group) {
                reply(inm, group.number(), new AuctionMessage.AssignReply(group.auctionId(), true, "", group.logId()));
            }
        });
    }

    private void open(AuctionGroup group) {
        groups.put(group.number(), group);
        confirmed.put(group.number(), false);
        listener.onCopy(group);
        context.host().schedule(LEFT_OVER_MS, () -> giveUpIfLeftOver(group));
    }

    /** Continues the auctions whose replicas an earlier process has stored. */
    public void resume() {
        remembered.load().forEach(this::resume);
    }

    private void resume(StoredAuctions.Auction kept) {
        try {
            foundation = kept.foundation();
            AuctionGroup group = new AuctionGroup(context, listener, kept.number(), terms(kept.terms()), kept.terms().ring(), kept.logId(), null,
                kept.terms().acceptors().isEmpty());
            if (group.group().configurations().isEmpty()) {
                remembered.discard(kept.logId());
                close(group, "no longer has a log on this node"); // what it had promised is forgotten: whoever counts on this copy has to hear that it is gone
                return;
            }
            open(group);
            group.clock().heard(remembered.timeEpoch(kept, group.group().lastEpoch()), remembered.timeMs(kept));
            group.resume();
        } catch (MalformedException e) {
            throw new IllegalStateException("the terms of " + kept.terms().auctionId() + " were valid when stored but cannot be read: " + e.getMessage(), e);
        }
    }

    /** Only the INM whose epoch this node follows gives duties; what a former one still says, the present one says again if it holds. */
    private boolean isStray(NodeRef sender, long number, Message message) {
        boolean stray = listener.inm() == null || !listener.inm().sameStart(sender);
        if (stray) {
            strays.drop(sender, number, message, "it is not the manager");
        }
        return stray;
    }

    private AuctionTerms terms(AuctionMessage.Assign assign) throws MalformedException {
        Item item = Item.fromJson(JsonFields.parse(assign.item().getBytes(StandardCharsets.UTF_8), "the item of " + assign.auctionId()));
        return new AuctionTerms(assign.auctionId(), item, assign.seller(), assign.sellerName(), assign.durationMs(), extendWindowMs);
    }

    private String refusal(AuctionMessage.Assign assign) {
        RingState ring = listener.lastKnownRingState();
        if (ring != null && ring.duties().sharesNodes() ? remembered.isFull() : !groups.isEmpty()) {
            return "busy with " + current().auctionId();
        }
        if (assign.inmEpoch() < highestInmEpoch) {
            return "the assignment comes from the manager of an older epoch";
        }
        return assign.acceptors().stream().anyMatch(a -> remembered.hasLeft(a.logId()))
            ? "this node left " + assign.auctionId() + " earlier and has discarded its log" : null;
    }

    private void reply(NodeRef to, long number, Message message) {
        context.links().send(to, number, message);
    }

    /**
     * A newcomer that no active wants, or a first member of an auction that does not go on: both can only be left over. While it goes on its group may count a copy whose
     * node it cannot hear, though the ring has given that place away.
     */
    private void giveUpIfLeftOver(AuctionGroup group) {
        if (groups.get(group.number()) != group || group.hasEverElected() || group.auctioneer() != null || group.isAuctioneer()) {
            return;
        }
        if (group.joinedLate() || !group.isStaffed()) {
            close(group, "was not confirmed by an auctioneer in time");
        } else {
            context.host().schedule(LEFT_OVER_MS, () -> giveUpIfLeftOver(group));
        }
    }

    private void close(AuctionGroup group, String why) {
        groups.remove(group.number());
        confirmed.remove(group.number());
        group.close();
        remembered.leave(group.number(), group.logId());
        if (group.group().lastIndex() == 0 || isResultKept(group)) {
            listener.writeRingsLog(); // The result may have arrived in this iteration, with a view that makes this node leave the ring.
            context.host().store().drop(group.number(), () -> { }); // no group has its number again, so nothing else would ever take its place
        } else {
            context.host().store().setAside(group.number(), group.number(), () -> { });
        }
        context.trace(AuctionTraceSource.AUCTION, TraceKind.LEFT, group.number(), context.self().uid(), (groups.isEmpty() ? "is idle again: " : "drops a replica: ") + group.auctionId() + " " + why);
        listener.onChanged();
    }

    /** Returns true if this node's replica of the ring's log has all that remains of the auction. */
    private boolean isResultKept(AuctionGroup group) {
        RingState state = listener.ringState();
        return state != null && state.directory().auctionOfGroup(group.number()).filter(a -> a.stage() == AuctionStage.FINISHED && !a.lacksLots()
            && !group.predates(a.group().epoch())).isPresent();
    }

    /** Handles this node's entry into the ring with that cluster instance ID. It gives up its auctions only if they belong to another ring. */
    public void onFoundation(long newFoundation) {
        if (newFoundation != foundation) {
            closeAll("belongs to a ring that this node has left");
            foundation = newFoundation;
        }
    }

    public void closeAll(String why) {
        List.copyOf(groups.values()).forEach(g -> close(g, why));
        highestInmEpoch = 0;
    }

    // ---------------------------------------------------------------- the ring's word

    /** The directory moved: this node leaves a group that is over, or that goes on without it. */
    public void onRingChanged() {
        RingState state = listener.ringState();
        if (state == null) {
            return;
        }
        for (AuctionGroup group : List.copyOf(groups.values())) {
            DirectoryEntry auction = state.directory().auction(group.auctionId()).orElse(null);
            if (auction != null && !auction.freed() && group.predates(auction.group().epoch())) {
                followRecordedRecovery(group, auction.group());
                continue;
            }
            group.onRingChanged();
            if (group.isAssignedHere()) {
                confirmed.put(group.number(), true);
                if (auction != null && auction.stage() == AuctionStage.ELECTING) {
                    group.electFirst();
                } else if (auction != null && auction.stage() == AuctionStage.RUNNING && state.duties().isUnited() && !group.joinedLate()) {
                    group.electFirst(); // This voter may have missed the start, and the pre-vote protects any auctioneer.
                }
            } else if (confirmed.get(group.number()) && !group.isLeading() && !mayCount(group, auction)) {
                close(group, auction == null || auction.freed() ? "is over" : "continues without this node");
            } else if (auction != null && auction.freed()) {
                close(group, "is over");
            } else if (auction == null && confirmed.get(group.number())) {
                close(group, "ended so long ago that the ring no longer lists it");
            }
        }
    }

    /**
     * Returns true if a configuration may count this replica. A removed acceptor may still be needed, and a learner may have been made an acceptor by an
     * entry that it has not received. While the auction runs, only its auctioneer can release either ({@link Retirement#isReleasedBy}).
     */
    private boolean mayCount(AuctionGroup group, DirectoryEntry auction) {
        boolean goesOn = auction != null && !auction.freed();
        return goesOn && !group.group().configurations().isEmpty()
            || group.group().configurations().stream().anyMatch(c -> c.contains(context.self().uid(), group.logId()));
    }

    /** An operator has chosen one replica to continue from. The others may contradict it, and are set aside. */
    private void followRecordedRecovery(AuctionGroup group, DirectoryEntry.Group recorded) {
        if (recorded.activeNode() == null || !context.isSelf(recorded.activeNode())) {
            close(group, OVERRULED);
        } else {
            group.recoverIfRequested(recorded.epoch());
        }
    }

    /** Handles the manager's request to recover an auction, which may arrive before or after the ring's record of it. */
    public void onRecover(NodeRef manager, long number, AuctionMessage.Recover request) {
        AuctionGroup group = groups.get(number);
        if (group != null && !isStray(manager, number, request)) {
            group.onRecoveryRequested(request.epoch());
            onRingChanged();
        }
    }

    // ---------------------------------------------------------------- passing on

    public void onMessage(PeerId from, NodeRef sender, long number, Message message) {
        if (!groups.containsKey(number)) {
            takeUpMissedSales();
        }
        AuctionGroup group = groups.get(number);
        if (group != null && message instanceof Message.Append append && group.predates(append.epoch()) && listener.ringState() != null
            && listener.ringState().view().contains(from)) {
            close(group, OVERRULED); // The new auctioneer was quicker than the ring's log.
        } else if (group != null) {
            if (!(message instanceof AuctionMessage.Replacement) || !isStray(sender, number, message)) {
                group.onMessage(from, sender, message);
            }
            return;
        }
        withoutCopy.onMessage(sender, number, message);
    }

    /** Whoever leads the auction now knows whether the copy of a node that hears nothing of the ring is needed; it may be none of the members that this one knows. */
    public void onActiveNamed(AuctionMessage.LookupReply reply) {
        AuctionGroup group = groups.get(reply.group());
        if (group != null && reply.active() != null && listener.isReplaced()) {
            group.askWhetherNeeded(reply.active());
        }
    }

    /** This node is replaced ({@link Membership#isReplaced}): it leads no more, and who refused it, or who belonged to the auction, may know that nobody needs its copy. */
    public void askWhoeverMayKnow(NodeRef refuser) {
        groups.values().forEach(g -> g.onReplacedInRing(refuser));
    }

    /**
     * Said by a node about itself: it has no copy of the group. Or by the active to one that the group goes on without; or by any member of the ring, once all of the
     * auction's nodes are free.
     *
     * @param isReplaced see {@link Membership#isReplaced}: such a node hears nothing of the ring
     */
    public void onOver(NodeRef sender, long number, Message.Over over, boolean isReplaced) {
        AuctionGroup group = groups.get(number);
        if (group != null && over.view().isNone()) {
            group.onNoReplica(sender);
        } else if (group != null && group.isReleasedBy(sender, over.view(), isReplaced)) {
            close(group, over.view().equals(Retirement.finalView(number)) ? "is over" : "continues without this node");
        }
    }

    public void onDead(Death death) {
        List.copyOf(groups.values()).forEach(g -> g.onDead(death));
    }

    public void onAlive(NodeRef node) {
        groups.values().forEach(g -> g.onAlive(node));
    }

    public void onRoom(NodeRef peer) {
        groups.values().forEach(g -> g.onRoom(peer));
    }

    /** What was on a link that closed is lost: the group asks again at once, its stall timer is for what nobody noticed. */
    public void onUndelivered(NodeRef peer, long number) {
        AuctionGroup group = groups.get(number);
        if (group != null) {
            group.group().onUndelivered(peer);
        }
    }

    public void onPeerGone(PeerId peer) {
        groups.values().forEach(g -> g.onPeerGone(peer));
    }

    public void beat() {
        takeUpMissedSales();
        onRingChanged();
        all().forEach(this::confirmRestarts);
        List.copyOf(groups.values()).forEach(AuctionGroup::onHeartbeatTick);
        groups.values().stream().filter(g -> g.machine().state().phase() == AuctionPhase.RUNNING).forEach(g -> remembered.storeTime(g.number(), g.logId(), g.clock().heardEpoch(), g.clock().heardMs(), () -> { }));
    }

    /** A member is confirmed dead if its next incarnation has joined the ring. */
    private void confirmRestarts(AuctionGroup group) {
        group.members().stream().filter(m -> listener.isKnownEnded(m) && !context.health().of(m.peer()).isGone())
            .forEach(m -> context.detector().declare(m, Health.CONFIRMED_DEAD, FailureCause.RESTARTED));
    }
}
