package org.gavel.node.verification.lab;

import java.io.IOException;

/**
 * A kind of fault.
 *
 * @param auctionMs how long the auction lasts, in auction time: it should still run when all is whole again
 * @param nodes     of which kind its cluster is made
 */
record Scenario(String name, String description, long auctionMs, Nodes nodes, Fault fault) {
    /** What the nodes of a cluster are like. */
    enum Nodes {
        /** What they know ends with their process. */
        IN_MEMORY,
        /** The same, and they find each other by {@code --peer} alone: broadcasts are blocked. */
        BY_SEEDS,
        /** They keep what they know on a disk. */
        WITH_DISKS,
        /** The same, on disks that can be filled. */
        WITH_SMALL_DISKS,
        /** Three hosts run two nodes each, with disks. */
        ON_THREE_MACHINES
    }

    /** What is done while both clients bid. */
    interface Fault {
        void befall(Round round) throws IOException, InterruptedException;
    }
}
