package org.gavel.node.catalogue.store;

/** A call to the database failed, and may or may not have taken effect. The message is shown to users. */
public final class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    public StoreException(String reason) {
        super(reason);
    }

    public StoreException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
