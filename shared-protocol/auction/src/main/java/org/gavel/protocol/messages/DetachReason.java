package org.gavel.protocol.messages;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.WordedWithFallback;

/** Why a node stops serving a client, or will not start to. */
@JsonAdapter(FallbackJson.class)
public enum DetachReason implements WordedWithFallback {
    /** This node is not the auctioneer. The client looks the auction up again. */
    NOT_AUCTIONEER("not-active"),
    /** The request is not allowed or exceeds a limit. */
    REFUSED("refused"),
    /** The client was too slow or silent. It attaches again and continues at its last index. */
    DROPPED("cut"),
    /** The auction has ended. The message's text is the result. */
    FINISHED("finished");

    private final String word;

    DetachReason(String word) {
        this.word = word;
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public DetachReason fallback() {
        return NOT_AUCTIONEER;
    }

    /** Builds the message that gives a client this reason. */
    public AuctionMessage.Detached message(String auctionId, String text) {
        return new AuctionMessage.Detached(auctionId, this, text);
    }
}
