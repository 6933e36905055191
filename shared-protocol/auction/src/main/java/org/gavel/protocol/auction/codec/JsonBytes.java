package org.gavel.protocol.auction.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Writes and scans JSON values directly in a byte array, eight bytes at a time, because every bid pays for this work. A
 * caller that writes must leave room for {@link #SCALAR_BYTES_MAX} bytes.
 */
public final class JsonBytes {
    /** The space that a number or an ID needs. Unused bytes within that space may be overwritten. */
    static final int SCALAR_BYTES_MAX = 20;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long EIGHT_DIGITS = 100_000_000;

    private JsonBytes() {}

    /** Writes a decimal number and returns the offset after it. */
    static int putNumber(byte[] to, int offset, long number) {
        int at = offset;
        if (number < 0) {
            to[at++] = '-';
        }
        long upper = Math.abs(number / EIGHT_DIGITS);
        long lower = Math.abs(number % EIGHT_DIGITS);
        if (upper == 0) {
            return putLeading(to, at, lower);
        }
        at = upper < EIGHT_DIGITS
                ? putLeading(to, at, upper)
                : putEight(to, putLeading(to, at, upper / EIGHT_DIGITS), upper % EIGHT_DIGITS);
        return putEight(to, at, lower);
    }

    private static int putLeading(byte[] to, int at, long number) {
        long digits = digits(number);
        int zeroes = Long.numberOfLeadingZeros(digits | 1) / 8;
        LONGS.set(to, at, (digits << 8 * zeroes) + '0' * EACH_BYTE);
        return at + 8 - zeroes;
    }

    private static int putEight(byte[] to, int at, long number) {
        LONGS.set(to, at, digits(number) + '0' * EACH_BYTE);
        return at + 8;
    }

    /**
     * Splits a number into eight digits, one per byte, by halving it three times. One multiplication and one shift
     * divide all parts at once, first by 100 and then by 10.
     */
    private static long digits(long number) {
        long halves = number / 10_000 << 32 | number % 10_000;
        long hundreds = halves * 10_486 >>> 20 & 0x0000007F0000007FL;
        long quarters = hundreds << 16 | halves - 100 * hundreds;
        long tens = quarters * 103 >>> 10 & 0x000F000F000F000FL;
        return tens << 8 | quarters - 10 * tens;
    }

    public static boolean startsWith(byte[] bytes, int offset, byte[] prefix) {
        return bytes.length - offset >= prefix.length
                && Arrays.equals(bytes, offset, offset + prefix.length, prefix, 0, prefix.length);
    }

    /** Writes sixteen hex digits and returns the offset after them. */
    static int putHex(byte[] to, int offset, long bits) {
        LONGS.set(to, offset, hex(bits >>> 32));
        LONGS.set(to, offset + 8, hex(bits & 0xFFFFFFFFL));
        return offset + 16;
    }

    private static long hex(long bits) {
        long halves = (bits << 16 | bits) & 0x0000FFFF0000FFFFL;
        long quarters = (halves << 8 | halves) & 0x00FF00FF00FF00FFL;
        long digits = (quarters << 4 | quarters) & 15 * EACH_BYTE;
        long letters = digits + 6 * EACH_BYTE >>> 4 & EACH_BYTE;
        return digits + '0' * EACH_BYTE + ('a' - '0' - 10) * letters;
    }

    /**
     * Returns the position of the first byte from {@code offset} on that needs an escape (a quote, a backslash or a
     * control character), or the array's length if there is none.
     */
    static int plainUntil(byte[] utf8, int offset) {
        int at = offset;
        while (at + 8 <= utf8.length && isPlain((long) LONGS.get(utf8, at))) {
            at += 8;
        }
        while (at < utf8.length && (utf8[at] & 255) >= ' ' && utf8[at] != '"' && utf8[at] != '\\') {
            at++;
        }
        return at;
    }

    /**
     * Tests eight bytes at once. A byte that is less than the subtrahend borrows, which sets its highest bit (Warren,
     * Hacker's Delight, 6-1).
     */
    private static boolean isPlain(long eight) {
        long borrows = eight - ' ' * EACH_BYTE
                | (eight ^ '"' * EACH_BYTE) - EACH_BYTE
                | (eight ^ '\\' * EACH_BYTE) - EACH_BYTE;
        return (borrows & ~eight & 0x80 * EACH_BYTE) == 0;
    }
}
