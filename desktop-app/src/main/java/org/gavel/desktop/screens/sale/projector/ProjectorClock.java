package org.gavel.desktop.screens.sale.projector;

import java.time.Duration;
import java.time.ZonedDateTime;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.SaleInfo;

/** Words times for the projector. A time left has units, so that nobody reads it as a time of day. */
record ProjectorClock(GuestLanguage words) {
    /** Seconds appear during this many last minutes. */
    private static final long SECONDS_FROM_MINUTES = 2;

    /** Writes "2 h 5 min", "21 min", "1 min 12 s" or "45 s". It rounds down, so that nobody is late. */
    String duration(long ms) {
        Duration left = Duration.ofMillis(Math.max(0, ms));
        if (left.toHours() > 0) {
            return unit("projector.hours", left.toHours()) + " " + unit("projector.minutes", left.toMinutesPart());
        }
        return left.toMinutes() == 0 || left.toMinutes() >= SECONDS_FROM_MINUTES
                ? brief(ms)
                : brief(ms) + " " + unit("projector.seconds", left.toSecondsPart());
    }

    /** Writes whole minutes, or the seconds of the last one. */
    String brief(long ms) {
        Duration left = Duration.ofMillis(Math.max(0, ms));
        return left.toMinutes() > 0
                ? unit("projector.minutes", left.toMinutes())
                : unit("projector.seconds", left.toSeconds());
    }

    String left(long ms) {
        return words.text("timeLeft", "time", duration(ms));
    }

    /** Says when a running sale closes, or returns an empty string. */
    String closes(SaleInfo sale, ZonedDateTime now) {
        return sale.closing(now.toInstant().toEpochMilli())
                .map(closing -> {
                    ZonedDateTime first = ClosingSentences.minute(closing.firstAtMs(), now.getZone());
                    ZonedDateTime last = ClosingSentences.minute(closing.lastAtMs(), now.getZone());
                    String start = words.time(first, now.toLocalDate());
                    return first.equals(last)
                            ? words.text("projector.closesAt", "time", start)
                            : words.text(
                                    "projector.closesBetween",
                                    "first",
                                    start,
                                    "last",
                                    words.time(last, first.toLocalDate()));
                })
                .orElse("");
    }

    private String unit(String key, long number) {
        return words.text(key, "number", number);
    }
}
