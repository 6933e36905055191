package org.gavel.protocol.heartbeat;

/**
 * What an operator can set about failure detection. {@link Waits} derives the timeouts from it.
 *
 * @param crashHints whether a closed port raises a suspicion
 */
public record HeartbeatSettings(long periodMs, boolean crashHints) {
    public static final HeartbeatSettings DEFAULT = new HeartbeatSettings(2_000, true);
    public static final int MISSED_MAX = 3;
}
