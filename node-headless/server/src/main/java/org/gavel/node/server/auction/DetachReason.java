package org.gavel.node.server.auction;

import org.gavel.protocol.messages.AuctionMessage;

/** Why a node stops serving a client, or will not start to. */
enum DetachReason {
    /** This node is not the auctioneer. The client looks the auction up again. */
    NOT_AUCTIONEER("not-active"),
    /** The request is not allowed or exceeds a limit. */
    REFUSED("refused"),
    /** The client was too slow or silent. It attaches again and continues at its last index. */
    DROPPED("cut"),
    /** The auction has ended. The message's text is the result. */
    FINISHED("finished");

    private final String wireCode;

    DetachReason(String wireCode) {
        this.wireCode = wireCode;
    }

    AuctionMessage.Detached message(String auctionId, String text) {
        return new AuctionMessage.Detached(auctionId, wireCode, text);
    }
}
