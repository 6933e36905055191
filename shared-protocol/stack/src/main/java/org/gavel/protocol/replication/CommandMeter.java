package org.gavel.protocol.replication;

import org.gavel.protocol.wire.LogEntry;

/**
 * Receives events about clients' commands from a serving leader, on the host's thread. It serves metrics only and never
 * affects the protocol.
 */
public interface CommandMeter {
    /** A meter that ignores all events. */
    CommandMeter NONE = new CommandMeter() {};

    /** The leader has accepted a command. Commands are committed in the order in which they were accepted. */
    default void onAccepted() {}

    /** The leader has turned a command away because too many are in flight. The client must send it again. */
    default void onTurnedAway() {}

    /** The oldest command in flight has been committed and applied, with this outcome. */
    default void onCommitted(LogEntry entry, byte[] outcome) {}

    /** This node is no longer the leader. The next leader answers the commands in flight. */
    default void onLeadershipLost() {}
}
