package org.gavel.node.verification.linearizability;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * Parses the timestamps of one file, which may be dates with times, times of day or numbers.
 *
 * <p>The unit of a Unix timestamp is inferred from its magnitude. Smaller numbers count from an arbitrary origin. They
 * are kept as written, because only the whole file shows whether their unit is clear.
 */
final class HistoryClock {
    /** The point from which times are counted. Only times with the same origin can be compared. */
    private enum Origin {
        UNIX_EPOCH,
        MIDNIGHT,
        ARBITRARY
    }

    /** The form, and thus the unit, of the relative times that have been read. JSON does not distinguish 1.0 from 1. */
    enum RelativeTimes {
        /** The file has no relative time other than zero. */
        NONE,
        /** All are whole numbers, which count microseconds. */
        WHOLE,
        /** The first has a fraction, so they count seconds. */
        FRACTION_FIRST,
        /** Only later ones have fractions, so they may count either. */
        FRACTION_LATER
    }

    /** Whole times that all stay below this are steps or seconds rather than microseconds, and get no unit. */
    private static final double HISTORY_MICROS_MIN = 1_000;

    /** Further decimals are rounding errors of the writer, which must not order two times. */
    private static final int DECIMALS = 6;

    private static final BigDecimal MICROS = BigDecimal.valueOf(1_000_000);
    private static final double SECONDS_SINCE_1970_MIN = 1e8;

    private Origin origin;
    private ZoneId zone = ZoneId.systemDefault();
    private BigDecimal unitMicros;
    private RelativeTimes relativeTimes = RelativeTimes.NONE;
    private double largest;

    /**
     * Returns an absolute time in microseconds, a relative time as written, or null if the time is missing or
     * unreadable. A double holds every microsecond until the year 2255.
     */
    Double read(JsonElement time) {
        if (time == null || !time.isJsonPrimitive()) {
            return null;
        }
        JsonPrimitive plain = time.getAsJsonPrimitive();
        String text = plain.isNumber() ? "" : plain.getAsString().strip();
        try {
            return plain.isNumber()
                    ? ofNumber(plain.getAsBigDecimal())
                    : text.indexOf(':') < 0 ? ofNumber(new BigDecimal(text)) : ofText(text);
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            return null; // A single file needs times only for display. Merging reports a missing time.
        }
    }

    private double ofNumber(BigDecimal number) {
        if (unitMicros == null) {
            if (number.signum() == 0) {
                origin = Origin.ARBITRARY;
                return 0;
            }
            unitMicros = unitMicros(number);
        }
        return origin == Origin.ARBITRARY
                ? ofRelative(number.doubleValue())
                : number.multiply(unitMicros).setScale(0, RoundingMode.FLOOR).longValueExact();
    }

    private double ofRelative(double written) {
        double time = BigDecimal.valueOf(written)
                .setScale(DECIMALS, RoundingMode.FLOOR)
                .doubleValue();
        boolean whole = written == Math.rint(written);
        if (relativeTimes == RelativeTimes.NONE) {
            relativeTimes = whole ? RelativeTimes.WHOLE : RelativeTimes.FRACTION_FIRST;
        } else if (relativeTimes == RelativeTimes.WHOLE && !whole) {
            relativeTimes = RelativeTimes.FRACTION_LATER;
        }
        largest = Math.max(largest, time);
        return time;
    }

    private BigDecimal unitMicros(BigDecimal first) {
        double size = first.abs().doubleValue() / SECONDS_SINCE_1970_MIN;
        origin = size < 1 ? Origin.ARBITRARY : Origin.UNIX_EPOCH;
        return size < 1e3
                ? MICROS
                : size < 1e6 ? BigDecimal.valueOf(1_000) : size < 1e9 ? BigDecimal.ONE : new BigDecimal("0.001");
    }

    private long ofText(String text) {
        if (text.matches("\\d\\d?:.*")) {
            origin = Origin.MIDNIGHT;
            zone = ZoneOffset.UTC;
            return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text).toNanoOfDay() / 1_000;
        }
        origin = Origin.UNIX_EPOCH;
        String iso = text.replaceFirst("^(\\S+) ", "$1T").replace(" ", "");
        if (iso.matches(".*(Z|[+-]\\d\\d:?\\d\\d)")) {
            OffsetDateTime moment = OffsetDateTime.parse(iso.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
            zone = moment.getOffset();
            return ChronoUnit.MICROS.between(Instant.EPOCH, moment.toInstant());
        }
        return ChronoUnit.MICROS.between(
                Instant.EPOCH, LocalDateTime.parse(iso).atZone(zone).toInstant());
    }

    boolean hasOriginOf(HistoryClock other) {
        return origin == other.origin;
    }

    RelativeTimes relativeTimes() {
        return relativeTimes;
    }

    /** Formats a result of {@link #read}. A time of day includes milliseconds if {@code exact} is set. */
    String show(double time, boolean exact) {
        if (origin == Origin.ARBITRARY) {
            boolean whole = relativeTimes == RelativeTimes.WHOLE;
            return relativeTimes == RelativeTimes.FRACTION_LATER || whole && largest < HISTORY_MICROS_MIN
                    ? "time " + BigDecimal.valueOf(time).stripTrailingZeros().toPlainString()
                    : String.format(Locale.ROOT, "%.3f s", whole ? time / 1e6 : time);
        }
        return DateTimeFormatter.ofPattern(exact ? "HH:mm:ss.SSS" : "HH:mm:ss", Locale.ROOT)
                .format(Instant.EPOCH.plus((long) time, ChronoUnit.MICROS).atZone(zone));
    }
}
