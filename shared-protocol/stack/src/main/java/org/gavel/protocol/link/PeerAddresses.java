package org.gavel.protocol.link;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/**
 * Tracks the current addresses of peers. A peer keeps its identity when its machine gets a new address, while views,
 * logs and messages still contain the original one. When a datagram arrives from an unexpected address, that address is
 * probed, and it is used only after the peer has answered. A datagram alone proves nothing, because a copy may come
 * from anywhere (compare QUIC path validation, RFC 9000 section 8.2).
 */
final class PeerAddresses {
    /**
     * This exceeds a ring, its clients and their restarts. Beyond it, the oldest peer falls back to its original
     * address.
     */
    static final int PEERS_MAX = 4_096;

    private static final long PROBE_INTERVAL_MS = 100;

    /** Sends a probe. */
    interface Prober {
        void ask(Address at, PeerId peer, Message.Probe probe);
    }

    private record PendingProbe(long nonce, Address at, long sentMs) {}

    private final Host host;
    private final Prober prober;
    private final Map<PeerId, Address> moved = new LinkedHashMap<>();
    private final Map<PeerId, PendingProbe> pendingProbes = new LinkedHashMap<>();
    /** Holds the source address of the last datagram from each peer that has no link. */
    private final Map<PeerId, Address> unlinked = new LinkedHashMap<>();

    PeerAddresses(Host host, Prober prober) {
        this.host = host;
        this.prober = prober;
    }

    /**
     * Returns a peer's current address.
     *
     * @param named the address that the peer originally advertised
     */
    Address of(PeerId peer, Address named) {
        return moved.isEmpty() ? named : moved.getOrDefault(peer, named);
    }

    /**
     * Returns the current address of a peer that has no link, and probes the address from which it last sent if that
     * differs.
     */
    Address ofUnlinked(PeerId peer, Address named) {
        Address at = of(peer, named);
        Address heard = unlinked.isEmpty() ? null : unlinked.get(peer);
        if (heard != null) {
            onDatagram(peer, heard, at);
        }
        return at;
    }

    void onUnlinkedDatagram(PeerId peer, Address from) {
        if (!from.equals(unlinked.get(peer))) {
            put(unlinked, peer, from);
        }
    }

    /**
     * Probes the source address of a datagram if it is unexpected.
     *
     * @param expected the address to which datagrams for this peer are sent
     */
    void onDatagram(PeerId peer, Address from, Address expected) {
        if (from.equals(expected) || expected.equals(Address.NONE)) {
            return;
        }
        PendingProbe last = pendingProbes.get(peer);
        if (last == null || host.nowMs() - last.sentMs >= PROBE_INTERVAL_MS) {
            // A repetition keeps the nonce, or every reply would be outdated on a path that is slower than the
            // interval.
            long nonce = last != null && last.at.equals(from) ? last.nonce : host.random();
            PendingProbe probe = new PendingProbe(nonce, from, host.nowMs());
            put(pendingProbes, peer, probe);
            prober.ask(from, peer, new Message.Probe(probe.nonce, peer));
        }
    }

    /** Returns true if this reply confirms that the peer has moved to a new address. */
    boolean onReply(PeerId peer, Address from, Message.ProbeReply reply) {
        PendingProbe probe = pendingProbes.get(peer);
        if (probe == null || probe.nonce != reply.nonce() || !probe.at.equals(from)) {
            return false;
        }
        onVerified(peer, from);
        return true;
    }

    /** Records that the peer has answered a challenge at this address. */
    void onVerified(PeerId peer, Address at) {
        pendingProbes.remove(peer);
        put(moved, peer, at);
    }

    private static <V> void put(Map<PeerId, V> map, PeerId peer, V value) {
        map.remove(peer);
        if (map.size() >= PEERS_MAX) {
            Iterator<PeerId> oldest = map.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        map.put(peer, value);
    }
}
