package org.gavel.node.credentials;

/** A user's stored ID or key cannot be used. The message gives the cause and the remedy. */
public class IdentityException extends RuntimeException {
    private static final long serialVersionUID = 1;

    IdentityException(String message) {
        super(message);
    }

    IdentityException(String message, Throwable cause) {
        super(message, cause);
    }
}
