package org.gavel.node.server.auction;

import java.util.Optional;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Checks commands in a secured cluster. Each client must use its own ID and name, and only operators and the clerks
 * whom they admitted may send a clerk's commands. Any other command is refused and never enters the log. In any
 * cluster, it also keeps the bids of blocked guests out.
 */
final class AccessControl {
    private final NodeContext context;
    private final AuctionMachine machine;
    private final Auctions.Listener node;

    AccessControl(NodeContext context, AuctionMachine machine, Auctions.Listener node) {
        this.context = context;
        this.machine = machine;
        this.node = node;
    }

    /** Returns the reason for refusing the command, or nothing if it is allowed. */
    Optional<String> check(NodeRef client, Message.Submit submit) {
        if (!context.host().isSealed()) {
            return Optional.empty();
        }
        RingState ring = node.lastKnownRingState();
        String key = context.links().keyOf(client.peer());
        if (ring != null && ring.access().people().isOwnedByOther(submit.client(), key)) {
            return Optional.of("this bidder ID belongs to someone on another machine");
        }
        if (RelayedBid.isRelayed(submit.bytes(), 0)) {
            return Optional.empty();
        }
        boolean joins = machine.state().participant(submit.client()).isEmpty();
        boolean mayOperate =
                context.host().operators().mayOperate(key) || machine.state().isClerk(submit.client());
        // The seller of one item needs no operator to end it. Where the house sells, an operator acts for it.
        AuctionTerms terms = machine.state().terms();
        boolean needsOperator = !mayOperate
                && (machine.state().isSale() || terms == null || terms.seller().isNobody());
        if (!joins && !needsOperator) {
            return Optional.empty();
        }
        try {
            AuctionCommand command = AuctionCommand.parse(submit.bytes());
            if (needsOperator && command.word() != null && command.word().isClerks()) {
                return Optional.of(context.host().operators().refusal());
            }
            boolean isSignature = machine.state().isSale()
                    && command.word() != null
                    && command.word().isClerks();
            if (ring != null && !isSignature && ring.access().people().isOwnedByOther(command.name(), key)) {
                return Optional.of("the name '" + command.name() + "' belongs to someone on another machine");
            }
            return Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty(); // The state machine rejects the command and explains what is wrong with it.
        }
    }

    /**
     * Returns true if a command must wait until this node is back in the ring. Somebody who is not an operator is a
     * clerk only by a bidder ID, and only the ring knows whose that is. Bidders and guests never wait, because the
     * lots' time runs on.
     */
    boolean mustWait(NodeRef client, Message.Submit submit) {
        return context.host().isSealed()
                && node.ringState() == null
                && machine.state().isClerk(submit.client())
                && !context.host().operators().mayOperate(context.links().keyOf(client.peer()));
    }

    /** Returns the command to append, which depends on what the ring knows about the guest whom it concerns. */
    Message.Submit screened(Message.Submit submit) {
        boolean isRelayed = RelayedBid.isRelayed(submit.bytes(), 0);
        RingState ring = isRelayed || machine.state().isClerk(submit.client()) ? node.lastKnownRingState() : null;
        if (ring == null) {
            return submit;
        }
        try {
            return isRelayed ? unlessRefused(submit, ring) : withHolder(submit, ring);
        } catch (MalformedException e) {
            return submit; // The state machine rejects it.
        }
    }

    /**
     * Replaces a relayed bid by its refusal if the guest is blocked or, in a secured cluster, is not in this node's
     * copy of the ring's state. The web node submits the latter again, because the copy may lag behind a check-in.
     * Outside the ring the copy cannot catch up, so only the block applies there.
     */
    private Message.Submit unlessRefused(Message.Submit submit, RingState ring) throws MalformedException {
        RelayedBid bid = RelayedBid.parse(submit.bytes());
        Optional<WebGuest> guest = ring.event().web().guest(bid.guest());
        if (guest.filter(WebGuest::blocked).isPresent()) {
            return submit.withBytes(bid.refusal(ReasonCode.GUEST_BLOCKED));
        }
        boolean known = guest.filter(one -> one.paddle() == bid.paddle()).isPresent();
        boolean mustBeKnown = context.host().isSealed() && node.ringState() != null;
        return known || !mustBeKnown ? submit : submit.withBytes(bid.refusal(ReasonCode.UNKNOWN_GUEST));
    }

    /**
     * Names the guest in a clerk's command for a paddle from check-in that the sale does not know yet. The sale would
     * otherwise take the paddle and the phone for two bidders, who could outbid each other.
     */
    private Message.Submit withHolder(Message.Submit submit, RingState ring) throws MalformedException {
        if (!ring.event().web().hasGuests()) {
            return submit;
        }
        AuctionCommand command = AuctionCommand.parse(submit.bytes());
        WebGuest guest = command.isForPaddle() && command.word().paddle() >= SaleWord.FIRST_OWN_PADDLE
                ? ring.event().webGuest(command.word().paddle()).orElse(null)
                : null;
        return guest == null || machine.state().participant(guest.uid()).isPresent()
                ? submit
                : submit.withBytes(AuctionCommand.withHolder(submit.bytes(), guest.uid(), guest.name()));
    }
}
