package org.gavel.node.client.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** This computer's networks, which are named as for {@code --bind}. */
public interface Networks {
    /** The local network, whichever that is at the time. */
    String LAN = "lan";

    String LOOPBACK = "loopback";

    /**
     * Says on which interfaces the event's nodes have answered, the most likely first.
     *
     * @param own those that this computer's nodes use
     * @param others those with nodes of other computers
     */
    record Survey(List<String> own, List<String> others) {
        public static final Survey NOTHING = new Survey(List.of(), List.of());
    }

    /** Returns the preferred network if it exists, else {@link #LAN} if there is any, else {@link #LOOPBACK}. */
    String available(String preferred);

    /** Looks for the event on all networks. It neither blocks nor fails, and need not look if there is only one. */
    CompletableFuture<Survey> survey();
}
