package org.gavel.node.cli.options;

import org.gavel.node.text.Durations;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration as people write it, {@code 500ms}, {@code 60s}, {@code 2 min}, {@code 1h30}, as ms. */
public class DurationConverter extends SpacedValue {
    /** The same where no time at all means off. */
    public static final class OrZero extends DurationConverter {
        OrZero() {
            super(0);
        }
    }

    /** The same for a fault: a node would refuse a longer one, but what is wrong input is not to be sent at all. */
    public static final class OfFault extends DurationConverter {
        @Override
        public Long convert(String text) {
            long ms = super.convert(text);
            if (ms > InjectedFault.DURATION_MS_MAX) {
                throw new TypeConversionException("'" + text + "' is too long; a fault can last at most 1h");
            }
            return ms;
        }
    }

    /** The same for an auction, which may also last {@code until 20:30}. */
    public static final class OfAuction extends DurationConverter {
        @Override
        long read(String text) {
            return Durations.parseAuction(text);
        }
    }

    private final long leastMs;

    DurationConverter() {
        this(1);
    }

    private DurationConverter(long leastMs) {
        this.leastMs = leastMs;
    }

    @Override
    public Long convert(String text) {
        try {
            return read(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    long read(String text) {
        return Durations.parse(text, leastMs);
    }
}
