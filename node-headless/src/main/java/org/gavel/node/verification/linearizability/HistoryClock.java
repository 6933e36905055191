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
import java.util.regex.Pattern;

/**
 * Parses the timestamps of one file, which may be dates with times, times of day or numbers.
 *
 * <p>The unit of a Unix timestamp is inferred from its magnitude. Smaller numbers count from an arbitrary origin: in
 * seconds if the first one has a fraction, and in microseconds if it is an integer. A first time such as 1.0 can be
 * either, so relative times are all scaled like seconds, and their unit is applied only when they are shown.
 */
final class HistoryClock {
    /** The point from which times are counted. Only times with the same origin can be compared. */
    private enum Origin {
        UNIX_EPOCH,
        MIDNIGHT,
        ARBITRARY
    }

    /** The unit of relative times, as far as the first non-zero one reveals it. */
    private enum RelativeUnit {
        SECONDS,
        MICROSECONDS,
        EITHER
    }

    /** A history in microseconds is assumed to last at least this long. */
    private static final double HISTORY_MICROS_MIN = 1_000;

    /** The JSON parser turns 1.0 into 1, so only the text of the line shows the decimal point. */
    private static final Pattern TIME_WITH_POINT = Pattern.compile("\"time\"\\s*:\\s*\"?-?\\d+\\.");

    private static final BigDecimal MICROS = BigDecimal.valueOf(1_000_000);
    private static final double SECONDS_SINCE_1970_MIN = 1e8;

    private Origin origin;
    private ZoneId zone = ZoneId.systemDefault();
    private BigDecimal unitMicros;
    private RelativeUnit relativeUnit = RelativeUnit.EITHER;
    private boolean sawFraction;
    private double largest;

    /**
     * Returns the time in microseconds (a relative time in millionths of its unit), or null if it is missing or
     * unreadable.
     */
    Long micros(JsonElement time, String line) {
        if (time == null || !time.isJsonPrimitive()) {
            return null;
        }
        JsonPrimitive plain = time.getAsJsonPrimitive();
        String text = plain.isNumber() ? "" : plain.getAsString().strip();
        try {
            return plain.isNumber()
                    ? ofNumber(plain.getAsBigDecimal(), line)
                    : text.indexOf(':') < 0 ? ofNumber(new BigDecimal(text), line) : ofText(text);
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            return null; // A single file needs times only for display. Merging reports a missing time.
        }
    }

    private Long ofNumber(BigDecimal number, String line) {
        if (unitMicros == null) {
            if (number.signum() == 0) {
                origin = Origin.ARBITRARY;
                return 0L;
            }
            unitMicros = unitMicros(number, TIME_WITH_POINT.matcher(line).find());
        }
        sawFraction |= number.stripTrailingZeros().scale() > 0;
        largest = Math.max(largest, number.doubleValue());
        return number.multiply(unitMicros).setScale(0, RoundingMode.FLOOR).longValueExact();
    }

    private BigDecimal unitMicros(BigDecimal first, boolean hasPoint) {
        double size = first.abs().doubleValue() / SECONDS_SINCE_1970_MIN;
        origin = size < 1 ? Origin.ARBITRARY : Origin.UNIX_EPOCH;
        if (size < 1) {
            relativeUnit = first.stripTrailingZeros().scale() > 0
                    ? RelativeUnit.SECONDS
                    : hasPoint ? RelativeUnit.EITHER : RelativeUnit.MICROSECONDS;
        }
        return size < 1e3
                ? MICROS
                : size < 1e6 ? BigDecimal.valueOf(1_000) : size < 1e9 ? BigDecimal.ONE : new BigDecimal("0.001");
    }

    private Long ofText(String text) {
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

    /** Gives a clock without a known unit that of the other, and returns whether their times can be compared. */
    boolean alignWith(HistoryClock other) {
        if (relativeUnit == RelativeUnit.EITHER) {
            relativeUnit = other.relativeUnit;
        } else if (other.relativeUnit == RelativeUnit.EITHER) {
            other.relativeUnit = relativeUnit;
        }
        return origin == other.origin && (origin != Origin.ARBITRARY || relativeUnit == other.relativeUnit);
    }

    /** @param exact whether to include milliseconds */
    String show(long micros, boolean exact) {
        if (origin == Origin.ARBITRARY) {
            boolean seconds = relativeUnit == RelativeUnit.EITHER
                    ? sawFraction || largest < HISTORY_MICROS_MIN
                    : relativeUnit == RelativeUnit.SECONDS;
            return String.format(Locale.ROOT, "%.3f s", micros / (seconds ? 1e6 : 1e12));
        }
        return DateTimeFormatter.ofPattern(exact ? "HH:mm:ss.SSS" : "HH:mm:ss", Locale.ROOT)
                .format(Instant.EPOCH.plus(micros, ChronoUnit.MICROS).atZone(zone));
    }
}
