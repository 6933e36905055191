package org.gavel.protocol.monitor;

/**
 * Says how often nodes and watchers talk, given how many watchers a node has. A few watchers get everything at once. In
 * a crowd the intervals grow with its size, so that watchers wait before bidders do.
 */
public record WatchPace(int watchers) {
    /** Up to this many watchers cost too little to be slowed down. */
    static final int FEW = 4;

    static final WatchPace PROMPT = new WatchPace(1);

    /** Limits the number, which may come from the network. */
    public WatchPace {
        watchers = Math.max(0, Math.min(watchers, Watchers.WATCHERS_MAX));
    }

    public boolean isCrowd() {
        return watchers > FEW;
    }

    /** Returns for how long a node gathers events, and in a crowd also the changes of its status. */
    long gatherMs() {
        return isCrowd() ? Math.min(1_000, 15L * watchers) : 50;
    }

    long leaseMs() {
        return isCrowd() ? Watchers.LEASE_MS_MAX : ClusterWatcher.LEASE_MS;
    }

    long renewMs() {
        return leaseMs() - (ClusterWatcher.LEASE_MS - ClusterWatcher.RENEW_MS);
    }

    /** Returns the interval of a watcher's routine broadcasts. All watchers hear them, so their sum stays constant. */
    long broadcastMs() {
        return isCrowd() ? 500L * watchers : 0;
    }

    /** Returns the interval at which an app asks the manager for the auctions and the ring. */
    public long pollMs() {
        return Math.max(1_000, 30L * watchers);
    }
}
