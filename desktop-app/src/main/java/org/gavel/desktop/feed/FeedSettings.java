package org.gavel.desktop.feed;

import java.util.List;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;

/**
 * Which cluster to look at, and who looks.
 *
 * @param cluster its name
 * @param port    UDP port of its discovery
 * @param bind    loopback, lan, a card's name, or an address of this machine
 * @param peers   nodes to ask directly
 * @param bidder  lasting identity of the person at the window
 * @param name    that person's name as others see it; empty until they have told it
 * @param words   of a closed cluster; null: it is open
 */
public record FeedSettings(String cluster, int port, String bind, List<Address> peers, Uid bidder, String name, Phrase words) {
    /** Where no other is given. */
    public static final String CLUSTER = "gavel";

    /** The network that reaches only this computer. */
    public static final String LOOPBACK = "loopback";

    public FeedSettings {
        peers = List.copyOf(peers);
    }

    public FeedSettings withPort(int newPort) {
        return new FeedSettings(cluster, newPort, bind, peers, bidder, name, words);
    }

    /** Another cluster has other words, or none. */
    public FeedSettings withCluster(String newCluster) {
        return new FeedSettings(newCluster, port, bind, peers, bidder, name, newCluster.equals(cluster) ? words : null);
    }

    public FeedSettings withPeers(List<Address> newPeers) {
        return new FeedSettings(cluster, port, bind, newPeers, bidder, name, words);
    }

    public FeedSettings withBind(String newBind) {
        return new FeedSettings(cluster, port, newBind, peers, bidder, name, words);
    }

    public FeedSettings withBidder(Uid newBidder, String newName) {
        return new FeedSettings(cluster, port, bind, peers, newBidder, newName, words);
    }

    public FeedSettings withWords(Phrase newWords) {
        return new FeedSettings(cluster, port, bind, peers, bidder, name, newWords);
    }
}
