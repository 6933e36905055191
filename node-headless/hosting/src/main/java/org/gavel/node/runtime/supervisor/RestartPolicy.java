package org.gavel.node.runtime.supervisor;

/**
 * Says which nodes a {@link NodeSupervisor} restarts, and when.
 *
 * @param always whether a node is also restarted if it has never been ready, or if it exited on purpose
 */
public record RestartPolicy(long delayMs, boolean always) {
    /** Is long enough to watch the failover, and keeps a node that crashes at once from using up a core. */
    public static final long DELAY_MS = 5_000;

    /** For a terminal, where the user reads why a node gave up. */
    public static final RestartPolicy AFTER_CRASH = new RestartPolicy(DELAY_MS, false);
    /** For nodes that nobody watches, which must resume by themselves, as when a full disk has room again. */
    public static final RestartPolicy ALWAYS = new RestartPolicy(DELAY_MS, true);
}
