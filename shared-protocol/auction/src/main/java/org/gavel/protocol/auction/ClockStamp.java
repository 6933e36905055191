package org.gavel.protocol.auction;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.gavel.protocol.auction.codec.JsonBytes;

/**
 * Adds the auctioneer's wall clock to a command as its last field, but only when the history needs it. Bids therefore
 * stay short, and the log needs no further entries.
 *
 * <p>It stamps the first command of an epoch, and the next one whenever auction time has drifted from the wall clock by
 * half a second. Lines from before the first stamp have no time.
 */
public final class ClockStamp {

    private static final long DRIFT_MS_MAX = 500;
    private static final String FIELD = ",\"wallClock\":\"";
    private static final byte[] FIELD_BYTES = FIELD.getBytes(StandardCharsets.US_ASCII);
    private static final String END = "\"}";
    private static final int DIGITS = 16;
    private static final int LENGTH = FIELD.length() + DIGITS + END.length();

    /** The wall clock at auction time 0, as the last stamp in the log implies it, or 0. */
    private long originMs;

    /** Returns the command itself, or a stamped copy. A client's own stamp is overruled. */
    public byte[] stampIfDue(byte[] command, long auctionTimeMs, long wallClockMs) {
        boolean isDue = Math.abs(wallClockMs - auctionTimeMs - originMs) >= DRIFT_MS_MAX || read(command, 0) != 0;
        if (!isDue || command.length == 0 || command[command.length - 1] != '}') {
            return command;
        }
        byte[] stamp = (FIELD + HexFormat.of().toHexDigits(wallClockMs) + END).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(command.length - 1 + LENGTH)
                .put(command, 0, command.length - 1)
                .put(stamp)
                .array();
    }

    /** Notes that the log has taken a command, which may be stamped. */
    public void onLogged(byte[] command, long auctionTimeMs) {
        long wallClockMs = read(command, 0);
        originMs = wallClockMs == 0 ? originMs : wallClockMs - auctionTimeMs;
    }

    /** Returns the stamp of the command that extends from {@code start} to the end of the array, or 0. */
    public static long read(byte[] bytes, int start) {
        int at = bytes.length - LENGTH;
        if (at < start || !JsonBytes.startsWith(bytes, at, FIELD_BYTES)) {
            return 0;
        }
        String digits = new String(bytes, at + FIELD.length(), DIGITS, StandardCharsets.US_ASCII);
        return digits.chars().allMatch(HexFormat::isHexDigit) ? HexFormat.fromHexDigitsToLong(digits) : 0;
    }
}
