package org.gavel.desktop.ui;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats a time of day in this computer's time zone. */
public final class TimeOfDay {
    private static final DateTimeFormatter WITH_MS =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private static final DateTimeFormatter WITH_SECONDS =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private TimeOfDay() {}

    public static String toTheSecond(long wallClockMs) {
        return WITH_SECONDS.format(Instant.ofEpochMilli(wallClockMs));
    }

    /** Includes the milliseconds, as the logs do. */
    public static String of(long wallClockMs) {
        return WITH_MS.format(Instant.ofEpochMilli(wallClockMs));
    }
}
