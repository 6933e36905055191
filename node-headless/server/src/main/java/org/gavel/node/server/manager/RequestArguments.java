package org.gavel.node.server.manager;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import org.gavel.protocol.client.requests.LedgerPage;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;

/** Reads a request's JSON argument. A bad argument causes an {@link IllegalArgumentException} for the client to see. */
public final class RequestArguments {
    private RequestArguments() {}

    /** Returns the incarnation that a {@code forget} or {@code recover} request names. */
    public static PeerId node(AuctionMessage.Request request) {
        return new PeerId(Uid.parseHex(field(request, "node")), Long.parseLong(field(request, "incarnation")));
    }

    public static LedgerPage.Position ledgerPosition(AuctionMessage.Request request) {
        return new LedgerPage.Position(
                Long.parseLong(field(request, "foundation")),
                Long.parseLong(field(request, "epoch")),
                Integer.parseInt(field(request, "entries")),
                field(request, "lastRequestId"),
                field(request, "erasure"));
    }

    public static String field(AuctionMessage.Request request, String name) {
        try {
            JsonObject object = JsonParser.parseString(request.argument()).getAsJsonObject();
            return object.get(name).getAsString();
        } catch (JsonParseException | IllegalStateException | NullPointerException | UnsupportedOperationException e) {
            throw new IllegalArgumentException("the request needs a field '" + name + "'", e);
        }
    }
}
