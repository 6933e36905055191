package org.gavel.protocol.identity;

import java.util.HexFormat;

/**
 * Unique identifier of a server or a client: 64 random bits, compared unsigned (the largest wins an election).
 *
 * @param value the 64 bits; zero means "nobody" and never names a party
 */
public record Uid(long value) implements Comparable<Uid> {
    public static final Uid NOBODY = new Uid(0);

    private static final int SHORT_DIGITS = 4;
    private static final HexFormat HEX = HexFormat.of();

    /** Reads 16 (or fewer) hex digits, as {@link #toString} writes them. */
    public static Uid parseHex(String hex) {
        return new Uid(Long.parseUnsignedLong(hex, 16));
    }

    /** Reads what a person types: decimal, or hex behind {@code 0x}. */
    public static Uid parse(String text) {
        boolean hex = text.startsWith("0x") || text.startsWith("0X");
        return new Uid(hex ? Long.parseUnsignedLong(text.substring(2), 16) : Long.parseUnsignedLong(text));
    }

    public boolean isNobody() {
        return value == 0;
    }

    /**
     * Four hex digits, enough to tell a handful of nodes apart on a screen: the first ones, or, of a number that a person chose, such as 1000, the first four that are not
     * all 0.
     */
    public String shortForm() {
        int shift = Long.SIZE - 4 * SHORT_DIGITS;
        while (shift > 0 && value >>> shift == 0) {
            shift -= 4 * SHORT_DIGITS;
        }
        return HEX.toHexDigits(value >>> shift, SHORT_DIGITS);
    }

    @Override
    public int compareTo(Uid other) {
        return Long.compareUnsigned(value, other.value);
    }

    /** By hand, as each message is looked up by it: a record's own goes through method handles, which deep in a call chain are not inlined. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Uid that && value == that.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public String toString() {
        return HEX.toHexDigits(value); // not String.format: uids are written in every message that names one
    }
}
