package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.protocol.identity.Uid;

/**
 * The client of a bidder who may change their name. Watched auctions stay watched, and requests in flight still get
 * their answers.
 *
 * <p>A client keeps one name for life, so this class holds up to four: the first one for queries, the current bidder's
 * first one for following auctions, the newest one for commands, and the previous one for answers that are still due. A
 * client shows the maxima of its own bidder, so no bidder follows an auction through another's client.
 */
final class RenamableClient implements AuctionHouse {
    /** These calls do not depend on the bidder. */
    private static final Set<Class<?>> QUERIES = Set.of(
            HouseCall.ListItems.class,
            HouseCall.ReadStatus.class,
            HouseCall.ReadDirectory.class,
            HouseCall.ReadCurrentDirectory.class,
            HouseCall.CheckIn.class,
            HouseCall.AnnounceWebAddress.class);
    /** These calls follow an auction. All remaining calls are commands. */
    private static final Set<Class<?>> WATCHES = Set.of(
            HouseCall.Watch.class,
            HouseCall.ReadQuote.class,
            HouseCall.ReadSale.class,
            HouseCall.ReadHistory.class,
            HouseCall.PreviewRemoval.class,
            HouseCall.PreviewUndo.class,
            HouseCall.ReportLate.class);

    private final AuctionHouse queryClient;
    private volatile AuctionHouse commandClient;
    private AuctionHouse previousClient;
    private volatile AuctionHouse watchClient;

    RenamableClient(AuctionHouse first) {
        queryClient = first;
        commandClient = first;
        previousClient = first;
        watchClient = first;
    }

    /**
     * Sends all further commands through this client.
     *
     * @param otherBidder true if the client has another bidder ID, and false if only the name has changed
     */
    synchronized void switchTo(AuctionHouse next, boolean otherBidder) {
        List<AuctionHouse> unused = clients();
        previousClient = commandClient;
        commandClient = next;
        watchClient = otherBidder ? next : watchClient;
        clients().forEach(used -> unused.removeIf(client -> client == used));
        unused.forEach(AuctionHouse::close);
    }

    /** Returns each client once, in a fixed order, which a simulation needs to repeat itself. */
    private List<AuctionHouse> clients() {
        Set<AuctionHouse> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<AuctionHouse> all = new ArrayList<>(List.of(queryClient, watchClient, previousClient, commandClient));
        all.removeIf(client -> !seen.add(client));
        return all;
    }

    @Override
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        if (QUERIES.contains(call.getClass())) {
            return queryClient.call(call);
        }
        return (WATCHES.contains(call.getClass()) ? watchClient : commandClient).call(call);
    }

    @Override
    public Uid bidderId() {
        return commandClient.bidderId();
    }

    @Override
    public synchronized void close() {
        clients().forEach(AuctionHouse::close);
    }
}
