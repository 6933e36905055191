package org.gavel.protocol.seal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Holds a host's peer sessions, both verified and unverified. Both tables are bounded, and an evicted peer simply
 * repeats the handshake.
 */
final class KnownPeers {
    static final int KNOWN_MAX = 4_096;
    /** Replayed datagrams of old sessions also create unverified entries. */
    static final int STRANGERS_MAX = 256;

    private final Map<PeerSession.Mark, PeerSession> verified = new HashMap<>();
    private final Map<PeerSession.Mark, PeerSession> unverified = new LinkedHashMap<>();
    private PeerSession latest;

    /** Returns the session with this ID, or null if it is unknown. */
    PeerSession find(long high, long low) {
        if (latest != null && latest.mark.high() == high && latest.mark.low() == low) {
            return latest;
        }
        PeerSession.Mark mark = new PeerSession.Mark(high, low);
        PeerSession found = verified.get(mark);
        if (found == null) {
            return unverified.get(mark);
        }
        latest = found;
        return found;
    }

    void add(PeerSession session) {
        if (unverified.size() >= STRANGERS_MAX) {
            unverified.remove(unverified.keySet().iterator().next());
        }
        unverified.put(session.mark, session);
    }

    /** Moves a session that has completed the handshake to the verified table. */
    void promote(PeerSession session) {
        unverified.remove(session.mark);
        if (verified.size() >= KNOWN_MAX) {
            PeerSession silent = verified.values().stream()
                    .min(Comparator.comparingLong(one -> one.lastReceivedMs))
                    .orElseThrow();
            verified.remove(silent.mark);
            latest = null;
        }
        verified.put(session.mark, session);
    }
}
