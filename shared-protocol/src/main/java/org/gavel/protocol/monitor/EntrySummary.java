package org.gavel.protocol.monitor;

/**
 * What any monitor may know about one log entry. It holds no text that a user wrote.
 *
 * @param kind {@link #COMMAND}, {@link #REJECTED}, or the word of an auction's entry kind, such as {@code bid}
 * @param cents the public amount of a bid; otherwise null
 */
public record EntrySummary(String kind, Long cents) {
    /** A command that is not described further. */
    public static final EntrySummary COMMAND = new EntrySummary("command", null);
    /** A committed command that the auction's rules have rejected. */
    public static final EntrySummary REJECTED = new EntrySummary("rejected", null);
}
