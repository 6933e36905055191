package org.gavel.node.server.context;

import java.util.List;
import org.gavel.protocol.client.status.Duty;

/**
 * A summary of a node's state, for the terminal in which it runs.
 *
 * @param members the names of the ring's members in ring order; empty while the node has no ring
 * @param missing the members that the node is waiting for because the ring has no quorum
 * @param foundersMissing how many more members must join to form a new cluster, which sells nothing until then
 * @param manager the manager's name, or empty if there is none
 * @param duty this node's role
 * @param auctionId the auction that this node serves, or empty
 * @param notice why the node stays out of every ring, or which other ring uses this cluster's name; or empty
 */
public record NodeSummary(
        List<String> members,
        List<String> missing,
        int foundersMissing,
        String manager,
        Duty duty,
        String auctionId,
        String notice) {
    private static final int MAX_NAMES = 5;

    public NodeSummary {
        members = List.copyOf(members);
        missing = List.copyOf(missing);
    }

    /** Joins the first few names for a message and counts the rest. */
    public static String joinNames(List<String> names) {
        int others = names.size() - MAX_NAMES;
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)))
                + (others > 0 ? " and " + others + " more" : "");
    }
}
