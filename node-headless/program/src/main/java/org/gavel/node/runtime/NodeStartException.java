package org.gavel.node.runtime;

/** A node cannot start with the given configuration. The message gives the cause and the remedy. */
public final class NodeStartException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NodeStartException(Exception cause) {
        super(cause.getMessage(), cause);
    }

    NodeStartException(String message) {
        super(message);
    }
}
