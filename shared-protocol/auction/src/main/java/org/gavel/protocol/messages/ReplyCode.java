package org.gavel.protocol.messages;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.WordedWithFallback;

/** The outcome of a client's request, as a {@link AuctionMessage.Reply} carries it. */
@JsonAdapter(FallbackJson.class)
public enum ReplyCode implements WordedWithFallback {
    /** The request succeeded. The body is JSON; with every other code it is a sentence. */
    OK("ok"),
    /** The request was rejected permanently. */
    REFUSED("refused"),
    /** The same, because too few nodes are idle. */
    NO_IDLE_NODES("no_idle_nodes"),
    /** The same, because the auction is unknown. */
    NO_SUCH_AUCTION("no_such_auction"),
    /** The same, because the item is unknown. */
    NO_SUCH_ITEM("no_such_item"),
    /** The same, because the ring can keep no more results. */
    LIMIT_REACHED("limit_reached"),
    /** The same, because an amount is in another currency. */
    WRONG_CURRENCY("wrong_currency"),
    /** This node cannot answer as the manager at the moment, so the client should ask again. */
    NOT_MANAGER("not-inm"),
    /** A member tells a searching client that it knows no manager, so that the client waits for the election. */
    NO_MANAGER("no-manager"),
    /** The ring has no quorum and answers only queries. */
    READ_ONLY("read-only"),
    /** The ring is still waiting for its founding members. */
    FORMING("forming"),
    /** A ring without its founding members rejected the request. Another ring may accept it. */
    UNFOUNDED("unfounded"),
    /** The request may still take effect. */
    UNDECIDED("undecided");

    private final String word;

    ReplyCode(String word) {
        this.word = word;
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public ReplyCode fallback() {
        return REFUSED;
    }

    /** Builds a reply with this code. */
    public AuctionMessage.Reply reply(long requestId, String body) {
        return new AuctionMessage.Reply(requestId, this, body);
    }
}
