package org.gavel.protocol.auction;

import java.util.Arrays;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The auctioneer's command that removes all maxima of a blocked guest, including those that an undo would bring back.
 * The bids that they have placed stand. Its outcome names neither the guest nor a lot.
 */
public record EndMaximums(Uid bidder) {
    /** The type of the command and of its outcome. */
    public static final String TYPE = "end-maximums";

    /** Returns the command as it stands in the log. */
    public byte[] toBytes() {
        return new FlatJsonWriter().field("type", TYPE).field("bidder", bidder).bytes();
    }

    /** Reads the command that extends from {@code start} to the end of the array. */
    public static EndMaximums parse(byte[] bytes, int start) throws MalformedException {
        return new EndMaximums(JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command")
                .uid("bidder"));
    }
}
