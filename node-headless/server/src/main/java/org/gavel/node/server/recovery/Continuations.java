package org.gavel.node.server.recovery;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.api.CurrentRing;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.MalformedException;

/**
 * Continues an event without a majority (protocol.md section 8). The node that a client asks gathers the others' copies
 * and writes the new state, and the others start over when they hear of it.
 */
public final class Continuations {
    /** The ring's log may lag behind a sale's, but catches up within this many heartbeats. */
    private static final int FOREIGN_BEATS_MAX = 4;

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final OwnCopy own;
    private final Handover handover;
    private int foreignBeats;

    public Continuations(NodeContext context, CurrentRing current, Auctions auctions, OwnCopy own) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.own = own;
        handover = new Handover(context, own);
    }

    /** Handles a request that needs no ring, and returns false for any other. */
    public boolean onRequest(NodeRef client, AuctionMessage.Request request) {
        if (!context.policy().recoversByItself()) {
            return false;
        }
        try {
            switch (RequestKind.of(request)) {
                case CENSUS -> own.onCensus(client, request);
                case HANDOVER -> reply(client, request, ReplyCode.OK, handover.answer(request));
                case CONTINUE -> begin(client, request);
                default -> {
                    return false;
                }
            }
        } catch (IllegalArgumentException | ClientException | UncheckedIOException e) {
            reply(client, request, ReplyCode.REFUSED, e.getMessage());
        }
        return true;
    }

    public void onReply(AuctionMessage.Reply reply) {
        handover.onReply(reply);
    }

    private void begin(NodeRef client, AuctionMessage.Request message) {
        Continuation.Request request = ReplyJson.read(message.argument(), Continuation.Request.class);
        if (request.copies() == null
                || request.copies().isEmpty()
                || !context.isSelf(request.copies().get(0).node().ref())) {
            throw new IllegalArgumentException("the request does not name this node as the writer");
        }
        handover.gather(request.copies(), request.confirmed())
                // A future would swallow an unexpected exception, which must end the node.
                .whenComplete((copy, failure) -> context.host().atEndOfPass(() -> {
                    if (failure != null) {
                        reply(
                                client,
                                message,
                                ReplyCode.REFUSED,
                                failure.getCause().getMessage());
                    } else {
                        finish(client, message, request, copy);
                    }
                }));
    }

    private void finish(NodeRef client, AuctionMessage.Request message, Continuation.Request request, EventCopy copy) {
        RestorableEvent event;
        RemainingComputers computers;
        Continuation outcome;
        try {
            event = copy.reconcile();
            computers = new RemainingComputers(event.ring().event().profile(), request);
            outcome = describe(
                    copy.ring(), event, computers, request.copies().get(0).node());
        } catch (MalformedException | IllegalArgumentException e) {
            reply(client, message, ReplyCode.REFUSED, e.getMessage());
            return;
        }
        reply(client, message, ReplyCode.OK, outcome.toJson().toString());
        if (request.confirmed()) {
            write(event, computers.profile(), request.copies());
        }
    }

    /**
     * This node keeps its incarnation. A new one would prove the old one dead, and the other of two computers would
     * then be a quorum by itself, although it was given up (decision 0001). The incarnation must therefore remember its
     * former replicas, which the computers that were given up still count on.
     */
    private void write(RestorableEvent event, EventProfile profile, List<CopyStatus> copies) {
        NodeRef self = context.links().current(context.self());
        long highestEpoch = copies.stream().mapToLong(CopyStatus::epoch).max().orElseThrow();

        List<Long> usedLogIds =
                new ArrayList<>(new PersistentState(context.host().store()).left());
        auctions.all().forEach(sale -> usedLogIds.add(sale.logId()));
        context.restarts().startOver("this node continues the event in a new generation", store -> {
            PersistentState.incarnation(store, self.incarnation());
            usedLogIds.forEach(new PersistentState(store)::storeLeft);
            event.writeGeneration(store, self, profile, highestEpoch, context::randomId);
        });
    }

    private static Continuation describe(
            RingState before, RestorableEvent event, RemainingComputers computers, NodeInfo writer)
            throws MalformedException {
        List<SurvivingReplica> sales = new ArrayList<>();
        for (DirectoryEntry sale : event.ring().directory().auctionsRunning()) {
            AuctionSnapshot state = event.stateOf(sale.auctionId()).orElseThrow();
            Item item = state.terms().item();
            sales.add(new SurvivingReplica(
                    sale.auctionId(),
                    item.title(),
                    writer,
                    sale.group().epoch(),
                    state.standing().bids(),
                    event.lastBid(sale),
                    item.sale() == null ? "" : item.sale().currency()));
        }
        List<Continuation.LostSale> lost = before.directory().auctionsRunning().stream()
                .filter(sale ->
                        sales.stream().noneMatch(kept -> kept.auctionId().equals(sale.auctionId())))
                .map(sale -> new Continuation.LostSale(
                        sale.auctionId(), sale.assignment().item().title()))
                .toList();
        return new Continuation(
                computers.givenUp(), sales, lost, event.ring().event().ledger().size());
    }

    /** Starts over if the event has continued in a generation that this node's logs do not belong to. */
    public void onViewHeard(ViewId view) {
        if (!context.policy().recoversByItself()
                || view.isNone()
                || !EpochGeneration.isHigher(view.epoch(), highestEpoch())
                || handover.replaces(view.epoch())) {

            return;
        }
        if (current.ring() != null
                && current.ring().leader() != null
                && !context.isSelf(current.ring().leader())) {
            // That manager may not hear the other generation, and would then take this node in again.
            context.links()
                    .sendUnreliable(
                            current.ring().leader(),
                            Links.NODE_GROUP,
                            current.membership().discovery().hello(view));
        }
        long boundTo = new PersistentState(context.host().store()).boundTo();
        if (current.view() != null || auctions.current() != null || boundTo != 0 && boundTo != view.foundation()) {
            context.restarts().startOver("the event has continued without this node's copy");
        } else if (!context.restarts().isRunning()) {
            context.restarts().restart("the event has continued");
        }
    }

    public void beat() {
        announcePausedGeneration();
        startOverIfForeign();
    }

    /**
     * Tells the computers that were given up about this generation while no manager announces it. If this node missed
     * their {@code Hello} when they returned, they would otherwise keep selling in the generation that it supersedes.
     */
    private void announcePausedGeneration() {
        if (context.policy().recoversByItself()
                && current.membership().phase() == Membership.Phase.MEMBER
                && !current.ring().isLed()
                && EpochGeneration.of(current.view().id().epoch()) > 0) {
            context.links()
                    .broadcast(
                            Links.NODE_GROUP,
                            current.membership()
                                    .discovery()
                                    .hello(current.view().id()));
        }
    }

    /**
     * Starts over if this node keeps a sale's log from another history than the ring's, which no leader would replace.
     */
    private void startOverIfForeign() {
        boolean isForeign = context.policy().recoversByItself()
                && current.membership().phase() == Membership.Phase.MEMBER
                && current.ring().isLed()
                && own.hasCaughtUp(current.ring().group())
                && auctions.all().stream().anyMatch(this::isUnknownToRing);
        foreignBeats = isForeign ? foreignBeats + 1 : 0;
        if (foreignBeats >= FOREIGN_BEATS_MAX) {
            context.restarts().startOver("this node has a sale's log that the event does not know");
        }
    }

    private boolean isUnknownToRing(AuctionGroup sale) {
        return current.ring()
                .state()
                .directory()
                .auctionOfGroup(sale.number())
                .filter(entry -> !EpochGeneration.isHigher(
                        sale.group().lastEpoch(), entry.group().epoch()))
                .isEmpty();
    }

    /** Without a log of the ring, this is the epoch of the last view that the node was a member of, or 0. */
    private long highestEpoch() {
        return Math.max(
                current.membership().discovery().lastView().epoch(),
                current.ring() == null ? 0 : current.ring().group().highestEpoch());
    }

    private void reply(NodeRef client, AuctionMessage.Request request, ReplyCode code, String body) {
        context.links().send(client, Links.NODE_GROUP, code.reply(request.requestId(), body));
    }
}
