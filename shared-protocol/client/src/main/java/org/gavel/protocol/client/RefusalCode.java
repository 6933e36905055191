package org.gavel.protocol.client;

import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.Worded;

/** Tells programs why a request was refused, where they may want to react in their own way. */
public enum RefusalCode implements Worded {
    /** Too few nodes are idle to run another auction. */
    NO_IDLE_NODES,
    /** Only the message gives the reason. */
    OTHER,
    /** The cluster knows no auction with this ID. */
    NO_SUCH_AUCTION,
    /** The catalogue has no item with this ID. */
    NO_SUCH_ITEM,
    /** The cluster holds as many results as it can. Further auctions need a new cluster. */
    LIMIT_REACHED,
    /** An amount names another currency than the one in which it would count. */
    WRONG_CURRENCY;

    /** Returns the code of the reply that carries this refusal. */
    public ReplyCode replyCode() {
        return Worded.findOr(ReplyCode.class, word(), ReplyCode.REFUSED);
    }
}
