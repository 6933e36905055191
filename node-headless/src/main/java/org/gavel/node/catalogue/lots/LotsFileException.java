package org.gavel.node.catalogue.lots;

/** A list cannot be used. The message gives every mistake with its row, column and remedy. */
public final class LotsFileException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Reading reading;

    public LotsFileException(String message) {
        this(message, Reading.NONE);
    }

    public LotsFileException(String message, Throwable cause) {
        super(message, cause);
        reading = Reading.NONE;
    }

    public LotsFileException(String message, Reading reading) {
        super(message);
        this.reading = reading;
    }

    /** Returns the likeliest reading, which the user can correct, or {@link Reading#NONE} if the file has no table. */
    public Reading reading() {
        return reading;
    }
}
