package org.gavel.protocol.client.requests;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.protocol.client.AuctionInfo;

/**
 * The answer to a {@code ledger} request: consecutive entries of the ledger, and the auctions that they concern.
 *
 * @param after the number of entries that precede this page; 0 if the client's copy does not match the ring's
 * @param next the position to ask from next time
 * @param more whether further entries follow
 * @param auctions all auctions and sales that the ring remembers; empty on every page but the last
 * @param withoutLots the IDs of the sales that are over and whose lots the ring does not have
 * @param forgotten the number of auctions that a version before 0.8 has dropped, whatever they had sold
 * @param hasWebGuests whether the web directory has guests, whom the ledger lists too
 * @param doubt a sentence on why the answering node may lack entries or sales, or null
 * @param electing whether a majority is reachable, so that a manager is likely to remove the doubt soon
 * @param currency the event's currency, or null if it has none or the node is older than version 0.7
 */
public record LedgerPage(
        int after,
        List<JsonObject> entries,
        Position next,
        boolean more,
        List<AuctionInfo> auctions,
        List<String> withoutLots,
        long forgotten,
        boolean hasWebGuests,
        String doubt,
        boolean electing,
        String currency) {
    /**
     * The argument of a {@code ledger} request, which describes the entries that the client already has.
     *
     * @param foundation identifies the ring that they came from
     * @param epoch the epoch of that ring's view when they were read
     * @param lastRequestId the request that added the last of them, or an empty string
     * @param erasure the ID of the latest erasure of names that they reflect, or an empty string
     */
    public record Position(long foundation, long epoch, int entries, String lastRequestId, String erasure) {
        static final Position START = new Position(0, 0, 0, "", "");
    }
}
