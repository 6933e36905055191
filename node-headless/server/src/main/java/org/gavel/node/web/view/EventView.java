package org.gavel.node.web.view;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.gavel.protocol.web.ContactRequest;

/**
 * The cluster as a whole, as a web node sees it.
 *
 * @param instance a text that changes when the cluster is bootstrapped again; empty until this node has loaded the
 *     sales
 * @param connected whether this node hears the cluster
 * @param servers the addresses of the web nodes, such as {@code http://192.168.1.7:8080}, lowest address first
 * @param earlierServers the last few addresses that have stopped serving, latest first
 * @param pictures the IDs of all pictures that the cluster names
 * @param welcome what an arriving guest sees and has to give
 */
public record EventView(
        String instance,
        boolean connected,
        List<String> servers,
        List<String> earlierServers,
        Set<String> pictures,
        Welcome welcome) {
    /** The view of a node that has not reached its cluster yet. */
    public static final EventView UNKNOWN = new EventView("", false, List.of(), List.of(), Set.of(), Welcome.PLAIN);

    /**
     * What an arriving guest sees and has to give.
     *
     * @param title the event's title, or an empty string
     * @param locale the event's language and region
     * @param erasure the ID of the latest erasure of names, which has signed all phones out, or an empty string
     */
    public record Welcome(String title, ContactRequest contact, boolean checkInClosed, Locale locale, String erasure) {
        public static final Welcome PLAIN = new Welcome("", ContactRequest.NONE, false, Locale.ENGLISH, "");
    }
}
