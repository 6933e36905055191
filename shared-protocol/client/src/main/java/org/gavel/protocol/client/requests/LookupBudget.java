package org.gavel.protocol.client.requests;

import java.util.ArrayDeque;
import java.util.Queue;
import org.gavel.protocol.host.Host;

/**
 * Limits how often one client repeats its lookups. It may lose the auctioneers of many sales at once, and the answers
 * to all those searches would keep slow nodes from electing new ones. Beyond the limit, the searches take turns.
 */
public final class LookupBudget {
    /** However many searches there are, each gets its turn within about this time. */
    public static final long ROUND_MS = 4_000;

    private static final long INTERVAL_MS = 250;
    /** The unused turns of this long are saved up, which lets two searches begin at their full pace. */
    private static final long SAVED_MS = 24 * INTERVAL_MS;

    private final Host host;
    private final Queue<Runnable> due = new ArrayDeque<>();
    private long nextTurnMs = Long.MIN_VALUE;
    private Host.Cancellable timer;

    public LookupBudget(Host host) {
        this.host = host;
    }

    /** Repeats a lookup after this pause, or later if the budget is spent. */
    Host.Cancellable schedule(long pauseMs, Runnable lookup) {
        Host.Cancellable pause = host.schedule(pauseMs, () -> {
            due.add(lookup);
            takeTurns();
        });
        return () -> {
            pause.cancel();
            due.remove(lookup);
        };
    }

    private void takeTurns() {
        long nowMs = host.nowMs();
        while (!due.isEmpty() && nextTurnMs <= nowMs) {
            nextTurnMs = Math.max(nextTurnMs, nowMs - SAVED_MS) + Math.min(INTERVAL_MS, ROUND_MS / due.size());
            due.remove().run();
        }
        if (timer != null) {
            timer.cancel();
        }
        timer = due.isEmpty() ? null : host.schedule(nextTurnMs - nowMs, this::takeTurns);
    }
}
