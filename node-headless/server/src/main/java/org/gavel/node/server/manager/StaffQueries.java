package org.gavel.node.server.manager;

import java.util.HashMap;
import java.util.Map;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.event.GuestSecrets;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;

/**
 * Answers the queries that only those who may be clerk can ask. They need no quorum, so that one computer can show who
 * still owes what. A refusal is an {@link IllegalArgumentException}.
 */
public final class StaffQueries {
    private final RingGroup<RingState> ring;
    private final ClerkAccess access;

    public StaffQueries(NodeContext context, RingGroup<RingState> ring) {
        this.ring = ring;
        access = new ClerkAccess(context, ring);
    }

    /** Returns the contact details of all paddles. */
    public String contacts(NodeRef client, AuctionMessage.Request request) {
        GuestSecrets secrets = admitted(client, request, "see contact details");
        return Json.object("contacts", secrets.contacts().toJson()).toString();
    }

    /** Returns the short codes of those of the requested paddles that have one. */
    public String shortCodes(NodeRef client, AuctionMessage.Request request) {
        GuestSecrets secrets = admitted(client, request, "see short codes");
        Map<Integer, ShortCode> codes = new HashMap<>();
        WebService.read(request, in -> in.list("paddles", SaleWord.PADDLE_MAX, WebGuest::paddleIn))
                .forEach(paddle -> secrets.code(paddle).ifPresent(code -> codes.put(paddle, code)));
        return Json.object("shortCodes", ShortCode.toJson(codes)).toString();
    }

    private GuestSecrets admitted(NodeRef client, AuctionMessage.Request request, String work) {
        requireClerk(client, request, work);
        return ring.state().event().web().secrets();
    }

    /** Refuses a client that may not be a clerk. */
    public void requireClerk(NodeRef client, AuctionMessage.Request request, String work) {
        access.refusal(client, request.client(), work).ifPresent(refusal -> {
            throw new IllegalArgumentException(refusal);
        });
    }
}
