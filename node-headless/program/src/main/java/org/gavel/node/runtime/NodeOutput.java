package org.gavel.node.runtime;

import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;

/** Receives what a running node has to tell its user. The methods may be called on any thread. */
public interface NodeOutput {
    /** Is called once, when the node has begun to receive datagrams. */
    void onReady(Uid uid, Address address);

    /** Is called after {@link #onReady} if the node serves the bidding page, and whenever its address changes. */
    void onWebAddress(String url);

    /** Receives a status line, a warning, or the reason why the node exits. */
    void onNotice(String message);

    /** Receives the code of a problem that a notice describes, and {@link NodeProblem#NONE} when it has passed. */
    default void onProblem(NodeProblem problem) {}

    /** Returns whether a supervisor reads this output, and restarts the node after a crash. */
    default boolean isSupervised() {
        return false;
    }

    /** Tells the supervisor that the node is about to be killed, and is to stay down for this time. */
    default void onKeptDown(Uid uid, String name, long forMs) {}
}
