package org.gavel.node.server.membership;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;

/**
 * Lets members take turns at a job that each of them could do, and that only one needs to (protocol.md section 5). Each
 * turn doubles the number of members that have had theirs, so the last member waits only a few turns.
 */
final class Turns {
    private Turns() {}

    /**
     * Returns how many turns come before this node's.
     *
     * @param members the members in the order of their turns; a node that is not among them comes last
     * @param inFirstTurn how many members act at once
     */
    static int before(NodeRef self, List<NodeRef> members, int inFirstTurn) {
        long rank =
                members.stream().takeWhile(member -> !member.sameStart(self)).count();
        // The number of binary digits is 0 for 0, 1 for 1, 2 for 2 and 3, and so on.
        return Long.SIZE - Long.numberOfLeadingZeros(rank / inFirstTurn);
    }
}
