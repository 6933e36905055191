package org.gavel.node.server.auction;

import org.gavel.protocol.host.Host;

/**
 * Auction time: ms since the auction's open, advanced by the active's monotonic clock (protocol.md section 9). A follower follows what it
 * hears; a successor goes on from there. It stands still while no active can commit, and never falls behind what was heard.
 */
public final class AuctionClock {
    private final Host host;
    private long valueMs;
    private long sinceMs;
    private long heardMs;
    /** Of the leader that said so. */
    private long heardEpoch;
    private long lastBeatMs = -1;
    private boolean running;
    /** Host time by which a leading node will have told its time again. If it has not, its process stood still, and took no bids. */
    private long runsUntilMs = Long.MAX_VALUE;

    AuctionClock(Host host) {
        this.host = host;
    }

    public long nowMs() {
        return running ? valueMs + Math.max(0, Math.min(host.nowMs(), runsUntilMs) - sinceMs) : valueMs;
    }

    /** As late as it certainly is: the active has said so while it could commit. */
    long heardMs() {
        return heardMs;
    }

    /**
     * A heartbeat of the active. If it shows the same time as the one before, the active's clock stands, as while it is paused; ours, which ran on meanwhile, goes
     * back to what was heard, or a successor would end the auction for time in which nobody could bid.
     */
    void heardBeat(long epoch, long timeMs) {
        if (epoch < heardEpoch) {
            return;
        }
        if (epoch > heardEpoch || timeMs > lastBeatMs) {
            heard(epoch, timeMs);
            lastBeatMs = timeMs;
            start();
        } else if (timeMs == lastBeatMs && running) {
            running = false;
            valueMs = heardMs;
        }
    }

    /** In which epoch {@link #heardMs} was said. */
    long heardEpoch() {
        return heardEpoch;
    }

    /** A value of the active of that epoch, in an entry or a heartbeat. What one before it said counts no more: it may have been deposed long ago. */
    void heard(long epoch, long timeMs) {
        if (epoch > heardEpoch) {
            heardEpoch = epoch;
            heardMs = timeMs;
            lastBeatMs = -1;
            valueMs = timeMs;
            sinceMs = host.nowMs();
            return;
        }
        if (epoch < heardEpoch) {
            return;
        }
        heardMs = Math.max(heardMs, timeMs);
        if (timeMs > nowMs()) {
            valueMs = timeMs;
            sinceMs = host.nowMs();
        }
    }

    /**
     * This node leads, and tells the others its time. It has heard it, too, as far as it could commit: there it goes on after a pause, and when it leads again after
     * it has followed another one that said nothing.
     *
     * @param silentMs for so long no majority was heard
     * @param againMs  it tells it again within that time, or stands still
     */
    void tell(long silentMs, long againMs) {
        valueMs = nowMs();
        sinceMs = host.nowMs();
        runsUntilMs = sinceMs + againMs;
        heard(heardEpoch, valueMs - silentMs);
    }

    /** This node leads and commits. */
    void start() {
        if (!running) {
            running = true;
            sinceMs = host.nowMs();
        }
    }

    /** An active is heard: its clock runs, so ours runs with it. */
    void follow() {
        runsUntilMs = Long.MAX_VALUE;
        start();
    }

    /**
     * The active is lost, or this node leads and has lost its majority. Since they were last heard nobody could bid, however long it took to find that out: it goes on
     * from there.
     */
    void lose() {
        valueMs = heardMs;
        running = false;
    }

    /** This node is about to lead: what it heard itself may come from a leader that was deposed long ago. */
    void goOnFrom(long epoch, long timeMs) {
        heardEpoch = epoch;
        heardMs = timeMs;
        valueMs = timeMs;
        running = false;
    }

    /** This node leads no more. */
    void stop() {
        valueMs = nowMs();
        running = false;
    }
}
