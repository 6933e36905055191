package org.gavel.protocol.client.session;

import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;

/**
 * Decides whether a client trusts a crash hint, which is the network's report that a port is unreachable. Hints are
 * ignored for a while if they repeatedly name a node that still answers, as happens behind a firewall that rejects only
 * some datagrams. Otherwise a long list of lots would never arrive, because it takes hundreds of datagrams and restarts
 * with every reconnection.
 */
final class CrashHints {
    private static final int FALSE_HINTS_MAX = 5;
    private static final long WINDOW_MS = 1_000;

    private final Host host;
    private PeerId hinted = PeerId.UNKNOWN;
    private long windowStartMs;
    private int falseHints;

    CrashHints(Host host) {
        this.host = host;
    }

    boolean isBelieved(PeerId peer) {
        if (falseHints >= FALSE_HINTS_MAX && host.nowMs() - windowStartMs < WINDOW_MS) {
            return false;
        }
        hinted = peer;
        return true;
    }

    void onAnswer(PeerId peer) {
        if (!peer.equals(hinted)) {
            return;
        }
        hinted = PeerId.UNKNOWN;
        if (host.nowMs() - windowStartMs >= WINDOW_MS) {
            windowStartMs = host.nowMs();
            falseHints = 0;
        }
        falseHints++;
    }
}
