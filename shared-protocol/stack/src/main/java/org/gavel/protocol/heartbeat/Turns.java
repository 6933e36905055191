package org.gavel.protocol.heartbeat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.gavel.protocol.identity.NodeRef;

/**
 * Lets members take turns at a job that each of them could do, and that only one needs to (protocol.md section 5). Each
 * turn doubles the number of members that have had theirs, so the last member waits only a few turns.
 */
public final class Turns {
    private Turns() {}

    /**
     * Returns how many turns come before this node's.
     *
     * @param members the members in the order of their turns; a node that is not among them comes last
     * @param inFirstTurn how many members act at once
     */
    public static int before(NodeRef self, List<NodeRef> members, int inFirstTurn) {
        long rank = rankOf(self, members);
        // The number of binary digits is 0 for 0, 1 for 1, 2 for 2 and 3, and so on.
        return Long.SIZE - Long.numberOfLeadingZeros(rank / inFirstTurn);
    }

    /** Returns the members in ring order, beginning with this one. */
    public static List<NodeRef> from(NodeRef first, List<NodeRef> members) {
        List<NodeRef> order = new ArrayList<>(members);
        Collections.rotate(order, -rankOf(first, members));
        return order;
    }

    private static int rankOf(NodeRef node, List<NodeRef> members) {
        return (int)
                members.stream().takeWhile(member -> !member.sameStart(node)).count();
    }
}
