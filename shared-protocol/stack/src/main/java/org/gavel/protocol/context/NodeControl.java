package org.gavel.protocol.context;

import org.gavel.protocol.identity.Uid;

/**
 * The node's interface to the program that runs it. The program carries out injected faults, so they are real: the
 * process exits or freezes. A program that offers no faults needs to implement only {@link #onRefused}.
 */
@FunctionalInterface
public interface NodeControl {
    /** Terminates the process at once, without a graceful shutdown. */
    default void kill() {}

    /** Freezes the node for the given time. Datagrams that arrive meanwhile wait in the socket. */
    default void pause(long ms) {}

    /** Returns whether a supervisor restarts the process after it was killed. */
    default boolean isSupervised() {
        return false;
    }

    /** Terminates the process at once, and asks its supervisor to restart it only on request or after this time. */
    default void killAndKeepDown(long ms) {
        kill();
    }

    /** Reports that an isolation of the node begins or ends, so that the rest of the process can share it. */
    default void onIsolated(boolean isolated) {}

    /** Returns the name of the machine, or null if it is unknown. It is only shown to users. */
    default String hostName() {
        return null;
    }

    /** Returns false if the program has no address for phones, so that one from an earlier start must be dropped. */
    default boolean servesPhones() {
        return true;
    }

    /** Reports that the ring's state has changed, so that the rest of the process need not poll for that. */
    default void onRingChanged() {}

    /** Reports whether any monitor is subscribed. Traces of single messages are worth producing only then. */
    default void onMonitored(boolean byAnyone) {}

    /** Reports that the node holds an auction's replica and may have to take over, so that the program can warm up. */
    default void onReplicaAssigned() {}

    /**
     * Reports, once, that another node runs an incompatible version. This node stays a member and waits for the others.
     */
    default void onIncompatibleVersion(String sentence) {}

    /** Returns the ID of the computer in its event, or {@link Uid#NOBODY}. */
    default Uid computer() {
        return Uid.NOBODY;
    }

    /** Terminates the process, which has stored all that its successor needs. An event's service starts it again. */
    default void restart(String reason) {
        kill();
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
