package org.gavel.protocol.auction.relay;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/**
 * Writes an auction's memory of its guests as one Base64 text, because every client receives it in each snapshot and
 * JSON would be five times as long. Numbers take seven bits for each byte. A text is spelled out where it first occurs
 * and referred to by its number afterwards.
 */
public final class GuestMemoryCodec {
    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;

    private GuestMemoryCodec() {}

    public static String encode(List<GuestMemory> guests) {
        Writer out = new Writer();
        out.number(guests.size());
        for (GuestMemory guest : guests) {
            out.fixed(guest.guest().value(), Long.BYTES);
            out.number(guest.answers().size());
            guest.answers().forEach(out::answer);
            out.texts(guest.lots());
        }
        return Base64.getEncoder().withoutPadding().encodeToString(out.bytes.toByteArray());
    }

    public static List<GuestMemory> decode(String text) throws MalformedException {
        try {
            Reader in = new Reader(ByteBuffer.wrap(Base64.getDecoder().decode(text)));
            List<GuestMemory> guests = new ArrayList<>();
            for (int left = in.count(Bidders.PARTICIPANTS_MAX); left > 0; left--) {
                guests.add(new GuestMemory(new Uid(in.bytes.getLong()), in.answers(), in.texts()));
            }
            return List.copyOf(guests);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new MalformedException("the snapshot's relayed bids cannot be read", e);
        }
    }

    private static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Map<String, Integer> known = new HashMap<>();

        void answer(FirstAnswer answer) {
            fixed(answer.key(), Long.BYTES);
            fixed(answer.fingerprint(), Integer.BYTES);
            number(answer.seq());
            number(answer.priceCents());
            number(answer.minimumCents());
            text(answer.why().code());
            texts(answer.why().arguments());
        }

        void fixed(long value, int length) {
            for (int i = length - 1; i >= 0; i--) {
                bytes.write((int) (value >>> i * Byte.SIZE));
            }
        }

        void number(long value) {
            long rest = value;
            for (; rest >>> BITS != 0; rest >>>= BITS) {
                bytes.write((int) rest | MORE);
            }
            bytes.write((int) rest);
        }

        void texts(List<String> texts) {
            number(texts.size());
            texts.forEach(this::text);
        }

        void text(String text) {
            Integer number = known.putIfAbsent(text, known.size() + 1);
            number(number == null ? 0 : number);
            if (number == null) {
                byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
                number(utf8.length);
                bytes.writeBytes(utf8);
            }
        }
    }

    private static final class Reader {
        private final ByteBuffer bytes;
        private final List<String> known = new ArrayList<>();

        Reader(ByteBuffer bytes) {
            this.bytes = bytes;
        }

        List<FirstAnswer> answers() {
            List<FirstAnswer> answers = new ArrayList<>();
            for (int left = count(RelayedBids.KEYS_PER_GUEST_MAX); left > 0; left--) {
                answers.add(new FirstAnswer(
                        bytes.getLong(),
                        bytes.getInt(),
                        number(),
                        number(),
                        number(),
                        new Reason(text(), texts(), "")));
            }
            return answers;
        }

        long number() {
            long value = 0;
            for (int shift = 0; shift < Long.SIZE; shift += BITS) {
                int next = bytes.get();
                value |= (long) (next & MORE - 1) << shift;
                if ((next & MORE) == 0) {
                    return value;
                }
            }
            throw new IllegalArgumentException("a number is too long");
        }

        int count(int max) {
            long count = number();
            if (count < 0 || count > max) {
                throw new IllegalArgumentException("a count exceeds " + max);
            }
            return (int) count;
        }

        List<String> texts() {
            List<String> texts = new ArrayList<>();
            for (int left = count(bytes.remaining()); left > 0; left--) {
                texts.add(text());
            }
            return texts;
        }

        String text() {
            int number = count(known.size());
            if (number > 0) {
                return known.get(number - 1);
            }
            byte[] utf8 = new byte[count(bytes.remaining())];
            bytes.get(utf8);
            known.add(new String(utf8, StandardCharsets.UTF_8));
            return known.get(known.size() - 1);
        }
    }
}
