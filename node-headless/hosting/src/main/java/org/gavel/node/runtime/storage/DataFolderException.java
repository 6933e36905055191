package org.gavel.node.runtime.storage;

/** A node cannot use its data folder. The message gives the cause and the remedy. */
public class DataFolderException extends RuntimeException {
    /** Ends the message about a folder in which nothing can be stored. */
    static final String REMEDY =
            "name a writable folder on a local disk with --data DIR, or give --no-data if nothing needs to be kept";

    private static final long serialVersionUID = 1;

    DataFolderException(String message) {
        super(message);
    }

    DataFolderException(String message, Throwable cause) {
        super(message, cause);
    }
}
