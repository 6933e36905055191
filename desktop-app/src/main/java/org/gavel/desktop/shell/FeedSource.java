package org.gavel.desktop.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.RivalBidder;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebDirectory;

/** How feeds are opened; tests put theirs here. Called on a thread that may wait. */
public interface FeedSource {
    /** A live one. Never fails: what cannot be opened is a feed that says why. */
    ClusterFeed live(FeedSettings settings);

    /** A live one on a cluster of its own on this machine. */
    ClusterFeed demo(FeedSettings settings);

    /** Searches one network for clusters of any name. */
    default List<FoundCluster> search(String bind, FeedSettings settings) {
        return List.of();
    }

    /** Returns this computer's events, or nothing if the window must leave them alone. */
    default Optional<EventAccess> events() {
        return Optional.empty();
    }

    /** Finds the first web address that answers. It neither blocks nor fails. */
    default CompletableFuture<Optional<WebLinks>> probe(WebDirectory directory) {
        return WebAddresses.links(directory);
    }

    /** The lasting identity of a bidder of this name on this machine. */
    Uid uidOf(String name);

    /** The identity of somebody who goes on under another name: the same, unless that name is another bidder's of this machine. @param before empty for a first name */
    default Uid renamed(String before, String name) {
        return uidOf(name);
    }

    /** A whole cluster inside this window. */
    default ClusterFeed simulation(AppClock clock, FeedSettings settings, SimulationSize size) {
        SimulatedFeed feed = SimulatedFeed.open(clock, ThreadLocalRandom.current().nextLong(SEEDS), 0, settings.bidder(), settings.name());
        feed.script(size::startIn);
        feed.script(RivalBidder::join);
        return feed;
    }

    /** Seeds that can be said aloud. */
    long SEEDS = 10_000;
}
