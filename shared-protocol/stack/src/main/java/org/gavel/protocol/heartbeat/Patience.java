package org.gavel.protocol.heartbeat;

import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Lateness;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;

/**
 * Measures how late this node and its peers are, from which {@link Waits} derives the patience (protocol.md section 5,
 * rule 7).
 *
 * <p>In a lab, which is any cluster but a hosted event, a follower in another group than the ring allows its leader at
 * most five times its own lateness. Punctual followers therefore replace a leader that keeps stalling. There is no such
 * limit for the manager, because the node with the highest ID would get that role back, so only its first long stall
 * can depose it. A leader that answers within the patience is kept, however slow it is. It is sent fewer probes and
 * lookups ({@code ForwardingBudget}, {@code LookupBudget}), so that they do not add to its load.
 */
final class Patience {
    private static final int PEERS_MAX = 256;
    private static final long OWN_HALF_LIFE_MS = 10_000;

    /** A peer's delays show only when somebody waits for it, so they are remembered for longer. */
    private static final long PEER_HALF_LIFE_MS = 120_000;

    /** The round trip is taken to be that of a poor Wi-Fi until probes have shown another. */
    private static final long FIRST_ROUND_TRIP_MS = 50;

    private static final long ROUND_TRIP_MS_MAX = 200;

    /** Two delays this close together show a busy machine, and not a garbage collection. */
    private static final long BUSY_WINDOW_MS = 2_500;

    /** A process is taken to be starting for this long, unless it reports an earlier end. */
    private static final long START_UP_MS = 60_000;
    /** After a suspicion that has outlasted the patience and was false, no link counts as calm for this long. */
    private static final long WARY_MS = 300_000;

    private final Host host;
    private final Links links;
    private final Waits base;
    private final DetectorListener listener;
    private Lateness own = new Lateness(OWN_HALF_LIFE_MS);
    private Lateness busy = new Lateness(OWN_HALF_LIFE_MS);
    private final Map<PeerId, Lateness> peers = BoundedCollections.map(PEERS_MAX);

    /** How late each peer's replies are at present, which is the length of its queue. */
    private final Map<PeerId, Lateness> queues = BoundedCollections.map(PEERS_MAX);

    private long roundTripMs = FIRST_ROUND_TRIP_MS;
    private long startUpEndsMs;
    private long waryUntilMs = Peer.NEVER;
    private long lastDelayMs;
    private long lastDelayEndedMs = Peer.NEVER;

    Patience(Host host, Links links, Waits base, DetectorListener listener) {
        this.host = host;
        this.links = links;
        this.base = base;
        this.listener = listener;
        startUpEndsMs = host.nowMs() + START_UP_MS;
    }

    /** Records a timer's lateness, and the part of it that the system's clock does not explain. */
    void onTimerLate(long ms, long busyMs) {
        add(own, ms);
        long nowMs = host.nowMs();
        // A timer that was due before the last delay ended has waited in that same delay.
        if (busyMs > 0 && nowMs - ms >= lastDelayEndedMs) {
            busy.add(nowMs - ms - lastDelayEndedMs > BUSY_WINDOW_MS ? 0 : Math.min(busyMs, lastDelayMs), nowMs);
            lastDelayMs = Math.min(busyMs, base.stallMs());
            lastDelayEndedMs = nowMs;
        }
    }

    /** Work that took no time shows that the earlier delays were pauses, and not a lack of processor time. */
    void onWorkDone(long ms) {
        if (ms == 0) {
            lastDelayMs = 0;
            busy.halve();
        }
    }

    void onReplyLate(PeerId peer, long ms) {
        add(peers.computeIfAbsent(peer, any -> new Lateness(PEER_HALF_LIFE_MS)), ms);
        add(queues.computeIfAbsent(peer, any -> new Lateness(OWN_HALF_LIFE_MS)), ms);
        roundTripMs += (Math.min(ms, ROUND_TRIP_MS_MAX) - roundTripMs) / 4;
    }

    /** Records that a peer has answered after the patience had run out, and after this time in all. */
    void onFalseSuspicion(long lastedMs) {
        if (lastedMs < base.silenceMs()) {
            waryUntilMs = host.nowMs() + WARY_MS;
        }
    }

    /** Forgets the delays so far. Loading and compiling code has caused them, and will not do so again. */
    void onStartUpEnded() {
        if (host.nowMs() < startUpEndsMs) {
            startUpEndsMs = host.nowMs();
            own = new Lateness(OWN_HALF_LIFE_MS);
            busy = new Lateness(OWN_HALF_LIFE_MS);
            lastDelayMs = 0;
            peers.clear();
            queues.clear();
        }
    }

    /** A delay of three heartbeats was a sleep or a freeze, and says nothing about a machine's speed. */
    private void add(Lateness lateness, long ms) {
        if (ms < base.silenceMs()) {
            lateness.add(Math.min(ms, base.stallMs()), host.nowMs());
        }
    }

    Waits waits(int members) {
        return new Waits(base.settings(), members, roundTripMs, own.at(host.nowMs()), busy.at(host.nowMs()));
    }

    long repeatPauseMs(PeerId peer) {
        int senders = listener.senders(peer);
        return senders == 0 ? 0 : waits(senders).repeatMs(latenessOf(queues, peer));
    }

    long withPeerMs(NodeRef peer) {
        Waits waits = waits(listener.senders(peer.peer()));
        boolean isReplaceable = listener.couldReplace(peer);
        long usualMs =
                waits.patienceMs(latenessOf(peers, peer.peer()), isReplaceable, links.roundTripMicros(peer) / 1_000);
        boolean isCalm = links.isWired(peer) && host.nowMs() >= Math.max(startUpEndsMs, waryUntilMs);
        return isReplaceable && isCalm
                ? Math.min(usualMs, waits.calmPatienceMs(latenessOf(queues, peer.peer())))
                : usualMs;
    }

    private long latenessOf(Map<PeerId, Lateness> records, PeerId peer) {
        Lateness known = records.get(peer);
        return known == null ? 0 : known.at(host.nowMs());
    }
}
