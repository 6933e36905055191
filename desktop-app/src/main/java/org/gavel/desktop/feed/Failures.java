package org.gavel.desktop.feed;

import java.util.concurrent.CompletionException;

/** Turns the failure of a future into a message for the user. */
public final class Failures {
    private Failures() {}

    /** Returns the underlying failure, without the {@link CompletionException} around it. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    public static String message(Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof OutOfMemoryError) {
            return "The app ran out of memory. Restart it, and try again.";
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
