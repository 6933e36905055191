package org.gavel.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gavel.protocol.text.Names;

/**
 * Encodes the question "which clusters are here?" and its answer. Neither is encrypted or names a cluster in its
 * header, and the layout is the same in every version. All numbers are big-endian.
 *
 * <pre>
 * question: magic (2) | 1 | nonce (8) | zeroes, up to the length of the longest answer
 * answer:   magic (2) | 2 | nonce (8) | version (1) | secured (1) | nodes (2) | machines (2) | name in UTF-8
 * </pre>
 *
 * <p>A hosted event adds a line feed and its title to the name.
 */
public final class SurveyCodec {
    /** The most characters in a cluster's name. */
    public static final int NAME_CHARS_MAX = 64;

    /** The most characters in an event's title. At three bytes each, they fit beside the event's name. */
    public static final int TITLE_CHARS_MAX = 60;

    private static final short MAGIC = 0x6A7F;
    private static final byte QUESTION = 1;
    private static final byte ANSWER = 2;
    private static final int NONCE_AT = 3;
    private static final int NAME_AT = NONCE_AT + Long.BYTES + 6;
    /** No answer is longer than the question, so a forged sender address amplifies nothing. */
    private static final int QUESTION_BYTES = NAME_AT + 4 * NAME_CHARS_MAX;

    private SurveyCodec() {}

    /** Returns true if the datagram is a question or an answer, or pretends to be one. */
    public static boolean isSurvey(byte[] datagram, int length) {
        return length >= NAME_AT && datagram[0] == (byte) (MAGIC >> 8) && datagram[1] == (byte) MAGIC;
    }

    public static boolean isQuestion(byte[] survey, int length) {
        return survey[2] == QUESTION && length >= QUESTION_BYTES;
    }

    public static long nonce(byte[] survey) {
        return ByteBuffer.wrap(survey).getLong(NONCE_AT);
    }

    public static byte[] question(long nonce) {
        return ByteBuffer.allocate(QUESTION_BYTES)
                .putShort(MAGIC)
                .put(QUESTION)
                .putLong(nonce)
                .array();
    }

    public static byte[] answer(long nonce, ClusterListing listing) {
        byte[] name =
                (listing.name() + (listing.isEvent() ? "\n" + listing.title() : "")).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Math.min(QUESTION_BYTES, NAME_AT + name.length))
                .putShort(MAGIC)
                .put(ANSWER)
                .putLong(nonce)
                .put(DatagramCodec.VERSION)
                .put((byte) (listing.secured() ? 1 : 0))
                .putChar((char) listing.nodes())
                .putChar((char) listing.machines())
                .put(name, 0, Math.min(name.length, QUESTION_BYTES - NAME_AT))
                .array();
    }

    /** Reads an answer. Anybody can send one, so a name that no cluster can have makes it invalid. */
    public static Optional<ClusterListing> listing(byte[] survey, int length) {
        if (survey[2] != ANSWER || length > QUESTION_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(survey).position(NONCE_AT + Long.BYTES);
        boolean compatible = in.get() == DatagramCodec.VERSION;
        boolean secured = in.get() != 0;
        try {
            String[] lines = new String(survey, NAME_AT, length - NAME_AT, StandardCharsets.UTF_8).split("\n", 2);
            String name = Names.parse(lines[0], NAME_CHARS_MAX);
            String title = lines.length == 1 ? null : Names.parse(lines[1], TITLE_CHARS_MAX);
            return Optional.of(new ClusterListing(name, in.getChar(), in.getChar(), secured, compatible, title));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
