package org.gavel.protocol.context;

import java.util.function.Consumer;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Store;

/**
 * Ends this node's part in its groups, until the next process takes it up (protocol.md sections 7 and 8).
 *
 * <p>A node starts over when it meets a contradicting entry. A rollback can also show without one. A node of an event
 * starts over if it learns that the ring has confirmed its own incarnation dead.
 *
 * <p>It also does so if it has no manager, and a working one keeps turning it away with an older view
 * ({@code LostHistory}).
 *
 * <p>A leader steps down if a client or the directory shows that the lost history has used its epoch.
 *
 * <p>A follower that is asked for a pre-vote gives up a leader that has not acted as one for three heartbeats, because
 * that leader may have forgotten its epoch.
 */
public final class NodeRestarts {
    private enum Phase {
        RUNNING,
        /** The node has handed its copy over, and stores nothing that the copy would lack. */
        SUSPENDED,
        ENDING
    }

    private final Host host;
    private final RingControl control;
    private Phase phase = Phase.RUNNING;

    public NodeRestarts(Host host, RingControl control) {
        this.host = host;
        this.control = control;
    }

    /** Returns false if the node must neither vote nor serve clients any more. */
    public boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Returns true if the node must not handle any message any more. */
    public boolean isEnding() {
        return phase == Phase.ENDING;
    }

    /** Stops voting. Unless the node starts over within this time, it restarts with what it has. */
    public void suspend(long ms) {
        if (isRunning()) {
            phase = Phase.SUSPENDED;
            host.schedule(ms, () -> restart("the event has not been continued"));
        }
    }

    /** Restarts the node with what it has. */
    public void restart(String reason) {
        if (!isEnding()) {
            phase = Phase.ENDING;
            control.restart(reason);
        }
    }

    /** Sets all logs aside, and restarts the node with this content instead. */
    public void startOver(String reason, Consumer<Store> content) {
        if (!isEnding()) {
            phase = Phase.ENDING;
            host.store().startOver(content, () -> control.restart(reason + "; its logs are set aside"));
        }
    }

    /** Sets all logs aside, and restarts the node as a new incarnation without data. */
    public void startOver(String reason) {
        startOver(reason, store -> {});
    }
}
