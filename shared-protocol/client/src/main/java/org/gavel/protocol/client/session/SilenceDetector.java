package org.gavel.protocol.client.session;

import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.host.Host;

/**
 * Detects that no node has responded for longer than an auction could last. The session continues, because the result
 * may arrive when the network returns. The notice lets a script that only waits for the end stop waiting.
 */
final class SilenceDetector {
    /**
     * This time is added to the auction's remaining time, to allow for a soft close, a pause or a restart of the
     * network.
     */
    static final long GRACE_MS = 30_000;

    private static final long TICK_MS = 1_000;

    private final Host host;
    private final ServerCalls calls;
    private final Audience audience;
    private Host.Cancellable tick;
    private long lastReceivedMs;
    /** The silence is counted in ticks rather than by the clock, because a suspended laptop was not listening. */
    private long silentMs;

    SilenceDetector(Host host, ServerCalls calls, Audience audience) {
        this.host = host;
        this.calls = calls;
        this.audience = audience;
    }

    /** Starts counting when the client begins to look for the auctioneer. */
    void begin() {
        end();
        silentMs = 0;
        tick = host.schedule(TICK_MS, this::onTick);
    }

    void end() {
        if (tick != null) {
            tick.cancel();
            tick = null;
        }
    }

    private void onTick() {
        silentMs = calls.heardAtMs() == lastReceivedMs ? silentMs + TICK_MS : 0;
        lastReceivedMs = calls.heardAtMs();
        if (silentMs - GRACE_MS >= audience.leftMs()) {
            tick = null;
            audience.onSilence(silentMs / TICK_MS);
        } else {
            tick = host.schedule(TICK_MS, this::onTick);
        }
    }
}
