package org.gavel.node.server.manager;

import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.messages.AuctionMessage;

/** The outcome of a client's request, as a {@link AuctionMessage.Reply} carries it. */
public enum ReplyCode {
    /** The request succeeded. The body is JSON; with every other code it is a sentence. */
    OK("ok"),
    /** The request was rejected permanently. */
    REFUSED("refused"),
    /** The same, because too few nodes are idle. */
    NO_IDLE_NODES(RefusalCode.NO_IDLE_NODES.word()),
    /** The same, because the auction is unknown. */
    NO_SUCH_AUCTION(RefusalCode.NO_SUCH_AUCTION.word()),
    /** The same, because the item is unknown. */
    NO_SUCH_ITEM(RefusalCode.NO_SUCH_ITEM.word()),
    /** The same, because the ring can keep no more results. */
    LIMIT_REACHED(RefusalCode.LIMIT_REACHED.word()),
    /** The same, because an amount is in another currency. */
    WRONG_CURRENCY(RefusalCode.WRONG_CURRENCY.word()),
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

    private final String wireName;

    ReplyCode(String wireName) {
        this.wireName = wireName;
    }

    /** Returns the code of the reply that carries this refusal. */
    public static ReplyCode of(RefusalCode refusal) {
        return switch (refusal) {
            case NO_IDLE_NODES -> NO_IDLE_NODES;
            case NO_SUCH_AUCTION -> NO_SUCH_AUCTION;
            case NO_SUCH_ITEM -> NO_SUCH_ITEM;
            case LIMIT_REACHED -> LIMIT_REACHED;
            case WRONG_CURRENCY -> WRONG_CURRENCY;
            case OTHER -> REFUSED;
        };
    }

    /** Builds a reply with this code. */
    public AuctionMessage.Reply reply(long requestId, String body) {
        return new AuctionMessage.Reply(requestId, wireName, body);
    }
}
