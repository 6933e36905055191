package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.wire.Message;

/**
 * Answers messages for an auction of which this node has no replica, by saying where the auction runs or how it ended.
 */
final class NoReplicaResponder {
    private final NodeContext context;
    private final Auctions.Listener listener;

    NoReplicaResponder(NodeContext context, Auctions.Listener listener) {
        this.context = context;
        this.listener = listener;
    }

    void onMessage(NodeRef sender, long number, Message message) {
        if (message instanceof AuctionMessage.Attach attach) {
            detach(sender, number, attach.auctionId());
        }
        switch (message.type()) {
            case SUBMIT -> detach(sender, number, "");
            case HEARTBEAT -> {
                if (((Message.Heartbeat) message)
                        .view()
                        .isNone()) { // The client was frozen while this node led and then left.
                    detach(sender, number, "");
                } else {
                    sendNoReplica(sender, number);
                }
            }
            case APPEND, SNAPSHOT_PIECE, PREPARE, FETCH, TOKEN, PRE_VOTE -> sendNoReplica(sender, number);
            default -> {} // This is a late reply to a former member.
        }
    }

    /**
     * Tells a member that this node has no replica. The message uses the reliable, ordered link, because the node may
     * be given a replica a moment later, and a delayed or duplicated message would then be believed.
     */
    private void sendNoReplica(NodeRef member, long number) {
        if (context.policy().keepsSilentVoters()
                && listener.ringState() != null
                && listener.ringState().directory().auctionOfGroup(number).isEmpty()) {
            return; // The sale may have begun while this node was off, with a vote for it.
        }
        context.links().send(member, number, new Message.Over(ViewId.NONE, "this node has no replica of that auction"));
        DirectoryEntry auction = listener.ringState() == null
                ? null
                : listener.ringState().directory().auctionOfGroup(number).orElse(null);
        if (auction != null && auction.freed()) {
            context.links().send(member, number, new Message.Over(Retirement.finalView(number), "the auction is over"));
        } else if (auction != null && auction.group().activeNode() != null) {
            context.links()
                    .sendUnreliable(
                            member,
                            Links.NODE_GROUP,
                            new AuctionMessage.LookupReply(
                                    0,
                                    ViewId.NONE,
                                    context.self(),
                                    listener.inm(),
                                    List.of(),
                                    auction.auctionId(),
                                    auction.stage().lookupState(),
                                    number,
                                    auction.group().activeNode(),
                                    null));
        }
    }

    /**
     * Sends the stored result if the auction has ended, and otherwise makes the client look the auction up again.
     *
     * @param name the client's name for the auction, or empty if it gave none; another ring may have used the same name
     */
    private void detach(NodeRef client, long number, String name) {
        RingState state = listener.ringState();
        DirectoryEntry auction =
                state == null ? null : state.directory().auctionOfGroup(number).orElse(null);
        String auctionId = auction == null ? name : auction.auctionId();
        if (auction != null && auction.stage().isOver()) {
            context.links().send(client, number, DetachReason.FINISHED.message(auctionId, auction.fullResult()));
        } else if (!auctionId.isEmpty()) {
            context.links()
                    .send(
                            client,
                            number,
                            DetachReason.NOT_AUCTIONEER.message(auctionId, "this node does not serve " + auctionId));
        }
    }
}
