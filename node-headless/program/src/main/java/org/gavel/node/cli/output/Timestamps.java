package org.gavel.node.cli.output;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats a time for people. The date is shown only if it is not today. */
public final class Timestamps {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter OTHER_DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private Timestamps() {}

    /** Returns the time as text in the reader's time zone. */
    public static String text(long atMs, ZoneId zone, LocalDate today) {
        ZonedDateTime at = Instant.ofEpochMilli(atMs).atZone(zone);
        return (at.toLocalDate().equals(today) ? TODAY : OTHER_DAY).format(at);
    }
}
