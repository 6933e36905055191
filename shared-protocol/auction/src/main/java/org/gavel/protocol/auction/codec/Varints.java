package org.gavel.protocol.auction.codec;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.protocol.wire.MalformedException;

/** A growing array of bytes that holds numbers in as few bytes as they need, as in LEB128 with zigzag encoding. */
public final class Varints {

    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;
    private static final int NUMBER_BYTES_MAX = 10;

    private byte[] bytes = new byte[0];
    private int length;

    public Varints put(long number) {
        reserve(NUMBER_BYTES_MAX);
        long rest = number << 1 ^ number >> Long.SIZE - 1;
        for (; rest >>> BITS != 0; rest >>>= BITS) {
            bytes[length++] = (byte) (rest | MORE);
        }
        bytes[length++] = (byte) rest;
        return this;
    }

    public Varints put(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return put(utf8.length).append(utf8, 0, utf8.length);
    }

    public Varints put(Varints block) {
        return put(block.length).append(block.bytes, 0, block.length);
    }

    private Varints append(byte[] source, int offset, int count) {
        reserve(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
        return this;
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, length + count + length / 2);
        }
    }

    public String toBase64() {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, length));
    }

    public int length() {
        return length;
    }

    public Reader reader() {
        return new Reader(ByteBuffer.wrap(bytes, 0, length));
    }

    /** Reads bytes that may be damaged. */
    public static <T> T parse(String base64, Function<Reader, T> read) throws MalformedException {
        try {
            return read.apply(new Reader(ByteBuffer.wrap(Base64.getDecoder().decode(base64))));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new MalformedException("the history of the bids cannot be read", e);
        }
    }

    /** Reads the values in the order in which they were put. */
    public record Reader(ByteBuffer in) {

        public long number() {
            long zigzag = 0;
            for (int shift = 0; ; shift += BITS) {
                byte next = in.get();
                zigzag |= (long) (next & MORE - 1) << shift;
                if (next >= 0) {
                    return zigzag >>> 1 ^ -(zigzag & 1);
                }
            }
        }

        public String text() {
            return new String(block().bytes, StandardCharsets.UTF_8);
        }

        public Varints block() {
            int count = size();
            Varints block = new Varints().append(in.array(), in.position(), count);
            in.position(in.position() + count);
            return block;
        }

        public <T> List<T> list(Supplier<T> element) {
            List<T> list = new ArrayList<>();
            for (int left = size(); left > 0; left--) {
                list.add(element.get());
            }
            return list;
        }

        private int size() {
            return (int) Objects.checkIndex(number(), in.remaining() + 1L);
        }
    }
}
