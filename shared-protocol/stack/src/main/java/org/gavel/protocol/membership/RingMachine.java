package org.gavel.protocol.membership;

import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.StateMachine;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.LogEntry;

/**
 * The state that a ring replicates. This is all that the ring knows about it.
 *
 * <p>Besides its own commands, the machine is given two kinds of entries. A configuration carries the next view
 * ({@link ViewPayload}). A {@link Dissolution} ends the ring unless it has users' data, and so the machine should
 * accept none afterwards.
 */
public interface RingMachine extends StateMachine {
    /** Returns the view of the last configuration that was applied, or {@link RingView#NONE}. */
    RingView view();

    /** Returns true if something would be lost with this ring. Such a ring never dissolves, and binds its nodes. */
    boolean hasUsersData();

    /** Says what a ring with users' data has done, to complete the words "another ring has also". */
    default String describeUse() {
        return "stored data";
    }

    /** Returns true if applying the entry may make {@link #hasUsersData} true. */
    boolean isUsersData(LogEntry entry);

    /** Returns true if the node is a candidate for manager before any election has failed. */
    default boolean isPreferredManager(NodeRef node, MembershipPolicy policy) {
        return true;
    }
}
