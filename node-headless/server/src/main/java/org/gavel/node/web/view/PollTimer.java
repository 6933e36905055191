package org.gavel.node.web.view;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gavel.protocol.host.Host;

/**
 * Times a web node's polls. They rest while nothing changes, provided that the node beside it reports the changes of
 * the ring. It runs on the client's thread.
 */
final class PollTimer {
    /** Polls keep their usual pace for this long after a change, because the node that answers may lag behind. */
    static final long ALERT_MS = 5_000;

    private final Host host;
    private final Map<Runnable, Host.Cancellable> resting = new LinkedHashMap<>();
    private boolean isToldOfChanges;
    private long changedMs;

    PollTimer(Host host) {
        this.host = host;
    }

    /** Runs a poll after its usual pause. While all is calm, it waits for a change instead, but at most restMs. */
    void schedule(long pauseMs, long restMs, Runnable poll) {
        if (!isCalm()) {
            host.schedule(pauseMs, poll);
            return;
        }
        resting.put(poll, host.schedule(Math.max(pauseMs, restMs), () -> {
            resting.remove(poll);
            poll.run();
        }));
    }

    boolean isCalm() {
        return isToldOfChanges && host.nowMs() - changedMs >= ALERT_MS;
    }

    void onRingChanged() {
        isToldOfChanges = true;
        onChange();
    }

    /** Ends the rest, because something has changed or a poll has failed. */
    void onChange() {
        changedMs = host.nowMs();
        resting.forEach((poll, timer) -> {
            timer.cancel();
            host.schedule(0, poll);
        });
        resting.clear();
    }
}
