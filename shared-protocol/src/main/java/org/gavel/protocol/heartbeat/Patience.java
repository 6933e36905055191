package org.gavel.protocol.heartbeat;

import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Lateness;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.link.WaitFactor;

/**
 * The adaptive timeout: how long this node waits for a peer's answer (protocol.md section 5, rule 7).
 *
 * <p>At the default heartbeat, it is {@code 2 × rtt + max(500 + min(16 × own, 225), min(5 × own, 1000), 5 × peer)} ms.
 * Here {@code rtt} is the link's round-trip time, {@code own} is how late this node's timers have recently fired, and
 * {@code peer} is how late the peer's probe replies have recently been. Both count up to 1 s. The value {@code own}
 * halves every 10 s, and {@code peer} every two minutes. Among many witnesses, what {@code own} adds to the 500 ms is
 * multiplied by their {@link WaitFactor}.
 *
 * <p>In a lab, which is any cluster but a hosted event, a follower allows its auctioneer at most five times its own
 * lateness. Punctual followers therefore replace an auctioneer that keeps stalling. There is no such limit for the
 * manager, because the node with the highest ID would get that role back, so only its first long stall can depose it. A
 * leader that answers within the patience is kept, however slow it is. It is sent fewer probes and lookups
 * ({@code ForwardingBudget}, {@code LookupBudget}), so that they do not add to its load.
 */
final class Patience {
    /** The next stall may be this much longer than those that were seen. */
    private static final int FACTOR = 5;

    private static final int BUSY_FACTOR = 16;

    private static final int ROUND_TRIPS = 2;
    private static final int PEERS_MAX = 256;
    private static final long OWN_HALF_LIFE_MS = 10_000;

    /** A peer's delays show only when somebody waits for it, so they are remembered for longer. */
    private static final long PEER_HALF_LIFE_MS = 120_000;

    private final Host host;
    private final Links links;
    private final HeartbeatSettings settings;
    private final DetectorListener listener;
    private final Lateness own = new Lateness(OWN_HALF_LIFE_MS);
    private final Map<PeerId, Lateness> peers = BoundedCollections.map(PEERS_MAX);

    Patience(Host host, Links links, HeartbeatSettings settings, DetectorListener listener) {
        this.host = host;
        this.links = links;
        this.settings = settings;
        this.listener = listener;
    }

    void onTimerLate(long ms) {
        add(own, ms);
    }

    void onReplyLate(PeerId peer, long ms) {
        add(peers.computeIfAbsent(peer, any -> new Lateness(PEER_HALF_LIFE_MS)), ms);
    }

    /** A delay of three heartbeats was a sleep or a freeze, and says nothing about a machine's speed. */
    private void add(Lateness lateness, long ms) {
        if (ms < settings.silenceMs()) {
            lateness.add(Math.min(ms, settings.stallMs()), host.nowMs());
        }
    }

    long graceMs() {
        return 2 * own.at(host.nowMs());
    }

    long withPeerMs(NodeRef peer) {
        return withPeerMs(peer, ofBusyNodeMs(own.at(host.nowMs())));
    }

    /** Returns the patience with a peer that its witnesses probe too. */
    long amongWitnessesMs(NodeRef peer) {
        return withPeerMs(peer, stretched(ofBusyNodeMs(own.at(host.nowMs())), peer));
    }

    private long withPeerMs(NodeRef peer, long shortestMs) {
        long ownMs = own.at(host.nowMs());
        Lateness known = peers.get(peer.peer());
        long peerMs = known == null ? 0 : known.at(host.nowMs());
        // A follower has less work than its leader, so it stalls less on an equally slow machine.
        long creditedMs = listener.couldReplace(peer) ? Math.min(peerMs, FACTOR * ownMs) : peerMs;

        return Math.max(shortestMs, FACTOR * creditedMs) + ROUND_TRIPS * links.roundTripMicros(peer) / 1_000;
    }

    /** The probes of all witnesses add up at the peer, so a busy node sends them more slowly if there are many. */
    private long stretched(long ms, NodeRef peer) {
        long extraMs = ms - settings.patienceMs();
        return extraMs == 0
                ? ms
                : settings.patienceMs()
                        + extraMs * WaitFactor.of(listener.witnesses(peer).size());
    }

    /** Slightly late timers are the only warning of a busy machine's first long stall, so they weigh more. */
    private long ofBusyNodeMs(long ownMs) {
        long baseMs = settings.patienceMs();
        return Math.max(baseMs + Math.min(baseMs * 9 / 20, BUSY_FACTOR * ownMs), Math.min(2 * baseMs, FACTOR * ownMs));
    }
}
