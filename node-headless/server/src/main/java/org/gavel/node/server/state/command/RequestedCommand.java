package org.gavel.node.server.state.command;

/** A command that carries out a client's request. If the request comes again, it only gets its first answer. */
public interface RequestedCommand extends RingCommand {
    String requestId();

    /** Returns true if applying the command again does no harm, so that the ring need not keep its answer. */
    default boolean isIdempotent() {
        return false;
    }
}
