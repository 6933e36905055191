package org.gavel.protocol.context;

/** The stack's interface to the program that runs it, for the cases in which a node cannot continue by itself. */
public interface RingControl {
    /**
     * Reports, once, that another node runs an incompatible version. This node stays a member and waits for the others.
     */
    default void onIncompatibleVersion(String sentence) {}

    /** Terminates the process, which has stored all that its successor needs, so that it can be started again. */
    default void restart(String reason) {
        onRefused(reason);
    }

    /**
     * Reports that another node contradicts this one's committed log. If this method returns, the node starts over. A
     * simulation in which no disk was rolled back has found a bug, and so the default is to throw.
     */
    default void onTwoHistories(RuntimeException contradiction) {
        throw contradiction;
    }

    /**
     * Reports that another process with this node's ID is running, and has the earlier claim. The process must exit.
     */
    default void onTwin(String sentence) {
        onRefused(sentence);
    }

    /** Reports that the node cannot be admitted, because its ID or name is taken or its version is incompatible. */
    void onRefused(String sentence);
}
