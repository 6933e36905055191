package org.gavel.desktop.screens.election;

/**
 * What the user of this app is doing, which decides whether an election may take over the ring.
 *
 * @param bids how many bids the user has sent
 * @param faults how many faults the user has asked for or ended
 * @param isBidding whether the user has a bid at stake in a running auction
 */
public record UserActivity(long bids, long faults, boolean isBidding) {
    static final UserActivity NONE = new UserActivity(0, 0, false);
}
