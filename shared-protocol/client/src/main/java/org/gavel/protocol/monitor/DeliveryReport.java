package org.gavel.protocol.monitor;

import java.util.List;
import org.gavel.protocol.identity.Uid;

/**
 * How far an auctioneer's multicast has reached its clients.
 *
 * @param clients at most {@link #CLIENTS_MAX} of them, in the order in which they attached
 * @param crowd the number of further clients
 */
public record DeliveryReport(List<Client> clients, int crowd) {
    /** A panel has room for this many, and every status repeats them for every watcher. */
    public static final int CLIENTS_MAX = 8;

    /** A status describes the last eight entries of a log, so older resends could not be shown. */
    public static final int RESENT_MAX = 8;

    /** A client's part in the auction, in the order in which clients get the few rows. */
    public enum Part {
        /** It bids for phones. */
        WEB_NODE,
        /** It has joined the auction. */
        BIDDER,
        WATCHER
    }

    /**
     * One attached client.
     *
     * @param uid the ID of its process, which is the peer in trace events
     * @param bidder the lasting ID of its user, which several processes may share
     * @param phones the number of guests who have bid through it since it attached
     * @param acknowledged the index up to which it has acknowledged the log, or 0 while that is unknown
     * @param resends how often entries were sent to it again
     * @param resent the last of those entries, oldest first
     */
    public record Client(
            Uid uid,
            Uid bidder,
            String name,
            Part part,
            int phones,
            long acknowledged,
            long resends,
            List<Long> resent) {}
}
