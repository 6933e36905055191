package org.gavel.desktop.model.event;

import java.util.Optional;

/**
 * Describes the logs that this computer has, but no longer uses for the event.
 *
 * @param oldCopy why this computer has a copy although it has left the event, if it has one
 * @param needComparison whether they may hold bids or payments that the user has not dealt with
 * @param dismissals how often the user of this app has dealt with a list, which makes an earlier comparison out of date
 */
public record UnusedLogs(Optional<String> oldCopy, boolean needComparison, int dismissals) {
    public static final UnusedLogs NONE = new UnusedLogs(Optional.empty(), false, 0);
}
