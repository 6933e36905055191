package org.gavel.desktop.feed;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.gavel.node.client.AuctionHouse;

/**
 * The client of a bidder who may change their name. Watched auctions stay watched, and requests in flight still get
 * their answers.
 *
 * <p>A client keeps one name for life, so this class holds up to four: the first one for queries, the current bidder's
 * first one for following auctions, the newest one for commands, and the previous one for answers that are still due. A
 * client shows the maxima of its own bidder, so no bidder follows an auction through another's client.
 */
final class RenamableClient {
    /** These calls do not depend on the bidder. */
    private static final Set<String> QUERIES =
            Set.of("list", "status", "webDirectory", "currentWebDirectory", "checkIn", "announceWebAddress");
    /** These calls follow an auction. All remaining calls are commands. */
    private static final Set<String> WATCHES = Set.of("watch", "quote", "sale", "histories");

    private final AuctionHouse house = (AuctionHouse) Proxy.newProxyInstance(
            AuctionHouse.class.getClassLoader(), new Class<?>[] {AuctionHouse.class}, this::forward);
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

    /** Returns the client that passes each call to the one that is in charge of it at that time. */
    AuctionHouse house() {
        return house;
    }

    synchronized void close() {
        clients().forEach(AuctionHouse::close);
    }

    private Object forward(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("close")) {
            close();
            return null;
        }
        if (method.getDeclaringClass() == Object.class) {
            return name.equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
        }
        AuctionHouse client =
                QUERIES.contains(name) ? queryClient : WATCHES.contains(name) ? watchClient : commandClient;
        try {
            return method.invoke(client, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
