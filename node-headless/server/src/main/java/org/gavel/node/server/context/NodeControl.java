package org.gavel.node.server.context;

import org.gavel.protocol.context.RingControl;
import org.gavel.protocol.identity.Uid;

/**
 * The node's interface to the program that runs it. The program carries out injected faults, so they are real: the
 * process exits or freezes. A program that offers no faults needs to implement only {@link #onRefused}.
 */
@FunctionalInterface
public interface NodeControl extends RingControl {
    /** Terminates the process at once, without a graceful shutdown. */
    default void kill() {}

    /** Shuts the node down gracefully, as SIGTERM does. */
    default void terminate() {}

    /** Freezes the node for the given time. Datagrams that arrive meanwhile wait in the socket. */
    default void pause(long ms) {}

    /** Returns whether a supervisor restarts the process after it was killed. */
    default boolean isSupervised() {
        return false;
    }

    /** Asks the supervisor to restart the process, which is about to exit, only on request or after this time. */
    default void keepDown(long ms) {}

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

    /** Returns the ID of the computer in its event, or {@link Uid#NOBODY}. */
    default Uid computer() {
        return Uid.NOBODY;
    }

    @Override
    default void restart(String reason) {
        kill();
    }
}
