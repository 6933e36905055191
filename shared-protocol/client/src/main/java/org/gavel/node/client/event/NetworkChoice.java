package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/** Chooses the network of this computer's nodes while the event's service runs. */
public final class NetworkChoice {
    /** The nodes wait out a shorter loss of the network, because restarting them takes longer. */
    private static final long NETWORK_LOSS_MS = 20_000;

    /** A network that has just appeared must last this long before the nodes move to it. */
    private static final long NEW_NETWORK_MS = 2_000;

    /** The pauses between searches vary up to twice this, so that two computers do not swap their networks. */
    private static final long SEARCH_PAUSE_MS_MIN = 5_000;

    private final Networks networks;
    private final LongUnaryOperator randomBelow;
    /** A network that the user has named is never left for the sake of other computers. */
    private final boolean searches;

    private final PeerFinder peers = new PeerFinder();
    private String preferred;
    private long outdatedMs;
    private long untilSearchMs = SEARCH_PAUSE_MS_MIN;

    /**
     * Starts with the network that was saved with the event.
     *
     * @param randomBelow draws a number that is at least 0 and less than its argument
     */
    public NetworkChoice(String saved, Networks networks, LongUnaryOperator randomBelow) {
        this.networks = networks;
        this.randomBelow = randomBelow;
        searches = saved.equals(Networks.LAN);
        preferred = saved;
    }

    /** Returns the network on which nodes should start now, in the form of {@code --bind}. */
    public String bind() {
        outdatedMs = 0;
        return networks.available(preferred);
    }

    /**
     * Returns whether the nodes must restart on another network. Its owner awaits the result before any other call.
     *
     * @param elapsedMs the time since the previous call
     */
    public CompletableFuture<Boolean> mustLeave(String used, long elapsedMs) {
        untilSearchMs -= elapsedMs;
        if (untilSearchMs > 0 || !searches) {
            return completedFuture(isOutdated(used, elapsedMs));
        }
        untilSearchMs = SEARCH_PAUSE_MS_MIN + randomBelow.applyAsLong(SEARCH_PAUSE_MS_MIN);
        return networks.survey().thenApply(peers::move).thenApply(move -> {
            preferred = move.orElse(preferred);
            return move.isPresent() || isOutdated(used, elapsedMs);
        });
    }

    private boolean isOutdated(String used, long elapsedMs) {
        String available = networks.available(preferred);
        outdatedMs = available.equals(used) ? 0 : outdatedMs + elapsedMs;
        boolean isBetter = used.equals(Networks.LOOPBACK) || available.equals(preferred);
        return outdatedMs > (isBetter ? NEW_NETWORK_MS : NETWORK_LOSS_MS);
    }
}
