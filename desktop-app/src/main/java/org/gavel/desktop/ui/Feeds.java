package org.gavel.desktop.ui;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.SimulationSize;

/**
 * Changes the cluster that the app shows and the bidder that it acts as. Leaving a cluster ends any replay, and asks
 * for confirmation if something would be lost.
 */
public interface Feeds {
    /** Returns the settings for finding a live cluster. */
    FeedSettings settings();

    /**
     * Runs {@code then} once the user has a name, asking for one if necessary. It does not run if the user cancels.
     * Choosing a first name changes the bidder's identity, so call {@link Desk#house} and {@link #settings} inside
     * {@code then}.
     */
    void withName(Runnable then);

    /** Is {@link #withName} for a clerk's work, where a plain question would seem to ask for a guest's name. */
    void withClerkName(Runnable then);

    /** Renames the current bidder, who keeps their auctions, bids and won items. */
    void rename(String name);

    /**
     * Continues as the bidder of this name, who is created if the name is new. Past bids stay with the former bidder.
     */
    void switchBidder(String name);

    /** Connects to a live cluster with another port, name or network interface. */
    default void connect(FeedSettings settings) {
        connect(settings, () -> {});
    }

    /**
     * Connects to another live cluster.
     *
     * @param onConnected runs once the app uses these settings, even if it already did; it does not run if the user
     *     cancels
     */
    void connect(FeedSettings settings, Runnable onConnected);

    /** Searches one network for clusters of any name. The result arrives on the JavaFX thread, after about a second. */
    CompletableFuture<List<FoundCluster>> search(String bind, FeedSettings settings);

    /** Starts a demo cluster on this machine and connects to it. */
    void startDemo();

    /** Starts a simulated cluster inside the app. */
    void startSimulation(SimulationSize size);

    /**
     * Replaces the current feed and closes it.
     *
     * @param opening opens the new feed, off the JavaFX thread; a failure is shown as a notice and changes nothing
     */
    void show(Supplier<ClusterFeed> opening);
}
