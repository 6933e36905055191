package org.gavel.node.verification.modelcheck;

import java.util.List;

/**
 * The configuration changes of an event, whose groups have one acceptor on each computer. Node 0 leads first, and is
 * itself an acceptor. Every leader that still finds the old acceptors may begin the change, at any moment.
 *
 * <p>The system properties {@code worlds.bids} and {@code worlds.failovers} set the numbers of bids and failovers. With
 * {@code worlds.slowStore}, the completion of each disk write is a step of its own.
 */
enum Resize {
    ONE_TO_TWO(List.of(0), List.of(0, 1)),
    ONE_TO_THREE(List.of(0), List.of(0, 1, 2)),
    TWO_TO_THREE(List.of(0, 1), List.of(0, 1, 2)),
    THREE_TO_TWO(List.of(0, 1, 2), List.of(0, 1)),
    THREE_TO_TWO_WITHOUT_LEADER(List.of(0, 1, 2), List.of(1, 2)),
    TWO_TO_ONE(List.of(0, 1), List.of(0)),
    TWO_TO_ONE_WITHOUT_LEADER(List.of(0, 1), List.of(1)),
    /** An older event moves to a node that had no copy. */
    THREE_TO_NEWCOMER(List.of(0, 1, 2), List.of(3)),
    /** An older event's sale moves to its auctioneer, which is the only first leader here that has no vote. */
    THREE_TO_LEADER(List.of(1, 2, 3), List.of(0));

    private final List<Integer> before;
    private final List<Integer> after;

    Resize(List<Integer> before, List<Integer> after) {
        this.before = before;
        this.after = after;
    }

    /** Opens the model with one bid, one failover and a crash of the first leader, or as system properties say. */
    GroupWorld open(boolean reduced) {
        return open(Integer.getInteger("worlds.bids", 1), Integer.getInteger("worlds.failovers", 1), reduced);
    }

    GroupWorld open(int bids, int failovers, boolean reduced) {
        GroupCast cast = GroupCast.resizing(before, after, Boolean.getBoolean("worlds.slowStore"));
        GroupWorld.Bounds bounds = new GroupWorld.Bounds(bids, failovers, failovers + 1, 1, 0, 0);
        return new GroupWorld(bounds, cast, "", reduced, node -> new GroupSubject(cast, node));
    }
}
