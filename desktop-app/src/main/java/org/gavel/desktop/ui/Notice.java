package org.gavel.desktop.ui;

import org.gavel.desktop.feed.Failures;

/**
 * A message in the corner that goes away by itself.
 *
 * @param title      a few words
 * @param sentence   the rest
 * @param warning    something went wrong
 * @param actionWord what its button says, or null for none
 * @param action     what its button does, or null
 * @param cause      the failure that it reports, or null
 */
public record Notice(String title, String sentence, boolean warning, String actionWord, Runnable action, Throwable cause) {
    public static Notice of(String title, String sentence) {
        return new Notice(title, sentence, false, null, null, null);
    }

    public static Notice warning(String title, String sentence) {
        return new Notice(title, sentence, true, null, null, null);
    }

    /** Reports a failure with its own message. */
    public static Notice failure(String title, Throwable failure) {
        return warning(title, Failures.message(failure)).causedBy(failure);
    }

    /** Lets an event's workspace explain the failure, which may be null, in its own words. */
    public Notice causedBy(Throwable failure) {
        return new Notice(title, sentence, warning, actionWord, action, failure);
    }

    public Notice withAction(String word, Runnable does) {
        return new Notice(title, sentence, warning, word, does, cause);
    }
}
