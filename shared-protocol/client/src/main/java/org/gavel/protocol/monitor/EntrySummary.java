package org.gavel.protocol.monitor;

import java.util.Set;

/**
 * What any monitor may know about one log entry. It holds no text that a user wrote.
 *
 * @param kind {@link #COMMAND}, {@link #REJECTED}, or the word of an auction's entry kind, such as {@code bid}
 * @param cents the public amount of a bid; otherwise null
 * @param node the ID of the one node that joins or leaves the ring; otherwise null
 */
public record EntrySummary(String kind, Long cents, String node) {
    /** These three kinds occur only in the ring's log. */
    public static final String ADMIT = "admit";

    public static final String EVICT = "evict";
    public static final String START = "start";

    /** A command that is not described further. */
    public static final EntrySummary COMMAND = new EntrySummary("command", null, null);
    /** A committed command that the auction's rules have rejected. */
    public static final EntrySummary REJECTED = new EntrySummary("rejected", null, null);

    private static final Set<String> NOTABLE = Set.of("bid", ADMIT, EVICT, START);

    /** Returns whether a short view of the log shows this entry, instead of only counting it. */
    public boolean isNotable() {
        return NOTABLE.contains(kind);
    }
}
