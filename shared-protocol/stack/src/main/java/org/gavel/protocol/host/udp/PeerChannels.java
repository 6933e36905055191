package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.protocol.identity.Address;

/**
 * Manages channels on the host's port that are each connected to one peer. The kernel delivers that peer's datagrams to
 * its channel, and reports there when the peer's port is unreachable. Watched peers get a channel, and so do active
 * peers during a flood. If the host's port cannot be shared, the channels carry only {@link CrashProbe}s.
 */
final class PeerChannels {
    /** Each channel uses a file descriptor. A manager with 100 nodes needs 100 of them. */
    static final int WATCHED_MAX = 512;
    /** Each channel lengthens the kernel's socket lookup for every datagram. */
    static final int ACTIVE_MAX = 128;
    /** A peer that is silent for this long loses the channel that it got during a flood. */
    static final long SILENT_NS = 10_000_000_000L;

    /** A peer and its connected channel. */
    static final class Peer {
        private final Address address;
        private final DatagramChannel channel;
        private boolean watched;
        private boolean active;
        private boolean received = true;
        private boolean hinted;
        private long nextProbeNs = System.nanoTime();

        private Peer(Address address, DatagramChannel channel) {
            this.address = address;
            this.channel = channel;
        }

        Address address() {
            return address;
        }

        DatagramChannel channel() {
            return channel;
        }

        /**
         * Records a received datagram.
         *
         * @param accepted false if the filter rejected it. The address may then belong to somebody else, and it returns
         *     to the public channel unless an accepted datagram follows.
         */
        void received(boolean accepted) {
            received |= accepted;
        }

        /** Returns true at most once in {@link CrashProbe#INTERVAL_NS}. */
        boolean takeProbeTurn(long nowNs) {
            boolean due = nowNs - nextProbeNs >= 0;
            if (due) {
                nextProbeNs = nowNs + CrashProbe.INTERVAL_NS;
            }
            return due;
        }

        private boolean isWanted() {
            return watched || active;
        }
    }

    private final Selector selector;
    private final Map<Address, Peer> peers = new HashMap<>();
    private final List<Peer> hinted = new ArrayList<>();
    private final List<Peer> unwanted = new ArrayList<>();
    private int active;
    private boolean full;
    private long nextSweepNs;

    PeerChannels(Selector selector) {
        this.selector = selector;
    }

    /** Returns the channel on which to send to this address, or null if there is none. */
    Peer to(Address address) {
        Peer peer = peers.get(address);
        return peer != null && peer.isWanted() ? peer : null;
    }

    /**
     * Starts watching a peer's port.
     *
     * @return false if too many peers are watched or the system has no route to this one
     */
    boolean watch(Address address, InetSocketAddress socket, Ports ports) {
        Peer peer = peers.get(address);
        if (peer == null && peers.size() - active < WATCHED_MAX) {
            peer = open(address, socket, ports);
        }
        if (peer != null) {
            peer.watched = true;
        }
        return peer != null;
    }

    /** Stops watching a peer. Its channel is drained and closed after this iteration. */
    void unwatch(Address address) {
        Peer peer = peers.get(address);
        if (peer != null && peer.watched) {
            peer.watched = false;
            drop(peer);
        }
    }

    /** Gives an active peer its own channel during a flood. */
    void addActive(Address address, InetSocketAddress socket, Ports ports) {
        if (full || peers.containsKey(address)) {
            return;
        }
        Peer peer = active < ACTIVE_MAX ? open(address, socket, ports) : null;
        if (peer == null) {
            full = true; // This lasts until the next sweep for silent peers.
        } else {
            peer.active = true;
            active++;
        }
    }

    private Peer open(Address address, InetSocketAddress socket, Ports ports) {
        DatagramChannel channel = null;
        try {
            channel = ports.openTowards(socket);
            Peer added = new Peer(address, channel);
            channel.register(selector, SelectionKey.OP_READ, added);
            peers.put(address, added);
            return added;
        } catch (IOException e) {
            Ports.closeQuietly(channel);
            return null;
        }
    }

    private void drop(Peer peer) {
        if (!peer.isWanted()) {
            unwanted.add(peer);
        }
    }

    boolean hasWork() {
        return !hinted.isEmpty() || !unwanted.isEmpty();
    }

    void hint(Peer peer) {
        if (!peer.hinted && peer.watched) {
            peer.hinted = true;
            hinted.add(peer);
        }
    }

    /** Returns the next watched peer with a pending crash hint, or null. */
    Address nextHint() {
        while (!hinted.isEmpty()) {
            Peer peer = hinted.remove(hinted.size() - 1);
            peer.hinted = false;
            if (peer.watched) {
                return peer.address;
            }
        }
        return null;
    }

    /**
     * Drains and closes the channels that are no longer needed.
     *
     * @param reader reads one datagram, and returns false if the channel was empty
     */
    void closeUnwanted(Predicate<Peer> reader) {
        for (int i = 0; i < unwanted.size(); i++) {
            Peer peer = unwanted.get(i);
            for (int n = 0; n < Sockets.DATAGRAMS_PER_CHANNEL_MAX && !peer.isWanted() && reader.test(peer); n++) {
                continue; // A datagram delivered here may cause the peer to be watched again.
            }
            if (!peer.isWanted()) {
                peers.remove(peer.address, peer);
                Ports.closeQuietly(peer.channel);
            }
        }
        unwanted.clear();
    }

    /** Releases the channels that were opened during a flood for peers that have since been silent. */
    void evictSilent(long nowNs) {
        if (nowNs < nextSweepNs) {
            return;
        }
        nextSweepNs = nowNs + SILENT_NS;
        full = false;
        for (Peer peer : peers.values()) {
            if (peer.active && !peer.received) {
                peer.active = false;
                active--;
                drop(peer);
            }
            peer.received = false;
        }
    }

    List<Address> watched() {
        return peers.values().stream()
                .filter(peer -> peer.watched)
                .map(peer -> peer.address)
                .toList();
    }

    void close() {
        peers.values().forEach(peer -> Ports.closeQuietly(peer.channel));
        peers.clear();
        hinted.clear();
        unwanted.clear();
        active = 0;
    }
}
