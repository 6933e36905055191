package org.gavel.node.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.notation.ClockTimes;

/** Reads and says when a silent sale closes, by the reader's clock. */
public final class ClosingSentences {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter OTHER_DAY = DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.ENGLISH);
    /** A countdown is read with a small delay, which must not turn 21:30 into 21:29. */
    private static final long TOLERANCE_MS = 5_000;

    private ClosingSentences() {}

    /**
     * Reads a closing time as {@link ClockTimes#atMs} does, and refuses one that no sale lasts until.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static long parse(String text, ZonedDateTime now) {
        long atMs = ClockTimes.atMs(text, now);
        if (atMs - now.toInstant().toEpochMilli() >= AuctionTerms.DURATION_MS_MAX) {
            throw new IllegalArgumentException(
                    ReasonCode.CLOSING_TIME_TOO_LATE.with().sentence() + "; check the date");
        }
        return atMs;
    }

    /** Returns a phrase such as "closes at 21:30", or an empty result if the sale has no closing time. */
    public static Optional<String> of(SaleInfo sale, ZonedDateTime now) {
        long nowMs = now.toInstant().toEpochMilli();
        return sale.closing(nowMs).map(closing -> {
            if (sale.phase() == SalePhase.PAUSED) {
                return "closes " + Durations.clock(closing.firstAtMs() - nowMs) + " after the break";
            }
            String first = time(closing.firstAtMs(), now);
            if (sale.phase() == SalePhase.PREPARED && closing.firstAtMs() <= nowMs) {
                return "was to close at " + first;
            }
            String last = time(closing.lastAtMs(), now);
            return first.equals(last) ? "closes at " + first : "closes from " + first + " to " + last;
        });
    }

    /** Writes the {@link #minute}, with its day unless that is today, in a form that can be typed in again. */
    public static String time(long atMs, ZonedDateTime now) {
        ZonedDateTime at = minute(atMs, now.getZone());
        return (at.toLocalDate().equals(now.toLocalDate()) ? TODAY : OTHER_DAY).format(at);
    }

    /** Returns the minute, rounded down so that nobody is late. */
    public static ZonedDateTime minute(long atMs, ZoneId zone) {
        return Instant.ofEpochMilli(atMs + TOLERANCE_MS).atZone(zone).truncatedTo(ChronoUnit.MINUTES);
    }
}
