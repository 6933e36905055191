package org.gavel.protocol.discovery;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Message;

/**
 * What a node does with the {@code Hello} that a searching node has broadcast (protocol.md section 4). A node is
 * <em>bound</em> to a ring if its disk has users' data of that ring, and it will then enter no other.
 */
enum HelloRule {
    /** This node is in a ring, and answers with the ring's manager, whom the sender then asks for admission. */
    NAME_MANAGER,
    /**
     * Neither node has a ring. This one remembers the sender, so that they bootstrap one together if no ring answers.
     */
    REMEMBER,
    /** The sender is bound to a ring, so this node waits for that ring instead of bootstrapping another. */
    AWAIT_ITS_RING,
    /** This node is bound to a ring, and says so, so that the sender waits for it. */
    OFFER_OWN_RING,
    /** The sender has this node's ID, and has started later. Of two such processes, the older one stays. */
    REFUSE,
    IGNORE;

    static HelloRule apply(Message.Hello hello, NodeRef self, boolean isMember, boolean isBound) {
        if (hello.node().uid().equals(self.uid())) {
            return hello.node().incarnation() > self.incarnation() ? REFUSE : IGNORE;
        }
        if (isMember) {
            return NAME_MANAGER;
        }
        if (hello.boundTo() != 0) {
            return isBound ? IGNORE : AWAIT_ITS_RING;
        }
        return isBound ? OFFER_OWN_RING : REMEMBER;
    }
}
