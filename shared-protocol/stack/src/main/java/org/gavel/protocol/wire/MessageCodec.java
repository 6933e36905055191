package org.gavel.protocol.wire;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Messages as bytes and back. A frame (big-endian):
 * <pre>
 *   type (1) | group (8) | length of the fields (4) | fields | carried bytes, to the end of the frame
 * </pre>
 * The fields are JSON in UTF-8, or {@link NumberFields numbers} of 8 bytes each. Only a {@link Message.Carrier} has bytes behind them.
 * The highest bit of the length says that those are compressed ({@link LargeViews}).
 * Not thread-safe: one per host.
 */
public final class MessageCodec {
    /** The largest frame: it holds the application's largest snapshot, as JSON within JSON. The largest body of a log entry is smaller. */
    public static final int MESSAGE_BYTES_MAX = 5 << 20;
    private static final int PREFIX_BYTES = 1 + 8 + 4;
    private static final int COMPRESSED = Integer.MIN_VALUE;
    private static final byte[] NOTHING = new byte[0];
    private static final Gson GSON = ScalarJson.gson();
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final RecentJson recent = new RecentJson();
    private final Map<WireType, TypeAdapter<Message>> adapters = new LinkedHashMap<>();

    /**
     * The frame of a message. It may be longer than {@link #MESSAGE_BYTES_MAX}: who queues it judges that.
     *
     * @throws IllegalArgumentException naming the component if one that is not {@link OrNull} is null
     */
    public byte[] encode(long group, Message message) {
        byte[] carried = message instanceof Message.Carrier carrier ? carrier.bytes() : NOTHING;
        boolean isCompressed = LargeViews.areIn(message);
        if (isCompressed) {
            carried = Compression.compress(carried, "");
        }
        WireType type = message.wireType();
        byte[] fields = NumberFields.countOf(type) > 0 ? bytes(NumberFields.of(message)) : json(message);
        byte[] frame = new byte[PREFIX_BYTES + fields.length + carried.length];
        frame[0] = (byte) type.code();
        LONGS.set(frame, 1, group);
        INTS.set(frame, 9, fields.length | (isCompressed ? COMPRESSED : 0));
        System.arraycopy(fields, 0, frame, PREFIX_BYTES, fields.length);
        System.arraycopy(carried, 0, frame, PREFIX_BYTES + fields.length, carried.length);
        return frame;
    }

    /**
     * Reads the frame from[offset..offset+length); carried bytes are copied.
     *
     * @throws MalformedException with a sentence, for whatever is not exactly a frame
     */
    public Envelope decode(byte[] from, int offset, int length) throws MalformedException {
        if (length < PREFIX_BYTES || length > MESSAGE_BYTES_MAX) {
            throw new MalformedException("a message of " + length + " bytes");
        }
        WireType type = WireTypes.ofCode(from[offset]);
        if (type == null) {
            throw new MalformedException("unknown message type " + (from[offset] & 255));
        }
        int lengthField = (int) INTS.get(from, offset + 9);
        boolean isCompressed = (lengthField & COMPRESSED) != 0 && LargeViews.mayBeIn(type);
        int fieldsLength = isCompressed ? lengthField & ~COMPRESSED : lengthField;
        boolean asNumbers = NumberFields.countOf(type) > 0;
        if (fieldsLength < 0 || fieldsLength > length - PREFIX_BYTES || asNumbers && fieldsLength % Long.BYTES != 0) {
            throw new MalformedException(type + " claims " + fieldsLength + " bytes of fields in " + length);
        }
        int fields = offset + PREFIX_BYTES;
        Message message = asNumbers ? NumberFields.message((MessageType) type, numbers(from, fields, fieldsLength)) : ofJson(type, from, fields, fieldsLength);
        int carried = fields + fieldsLength;
        int end = offset + length;
        if (message instanceof Message.Carrier carrier) {
            byte[] bytes = Arrays.copyOfRange(from, carried, end);
            message = carrier.withBytes(isCompressed ? Compression.expand(bytes, "", LargeViews.EXPANDED_BYTES_MAX) : bytes);
        } else if (carried != end) {
            throw new MalformedException(type + " has " + (end - carried) + " extra bytes after its end");
        }
        return new Envelope((long) LONGS.get(from, offset + 1), message);
    }

    /**
     * Decodes the messages of a well-framed datagram that is not a fragment.
     *
     * @throws MalformedException if one of them is malformed
     */
    public List<Envelope> decodeAll(byte[] datagram, int length) throws MalformedException {
        List<Envelope> messages = new ArrayList<>();
        int at = DatagramHeader.BYTES;
        while (at < length) {
            int frameLength = DatagramCodec.shortAt(datagram, at);
            messages.add(decode(datagram, at + Short.BYTES, frameLength));
            at += Short.BYTES + frameLength;
        }
        return messages;
    }

    private static byte[] bytes(long[] numbers) {
        byte[] bytes = new byte[Long.BYTES * numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            LONGS.set(bytes, Long.BYTES * i, numbers[i]);
        }
        return bytes;
    }

    private static long[] numbers(byte[] from, int offset, int length) {
        long[] numbers = new long[length / Long.BYTES];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = (long) LONGS.get(from, offset + Long.BYTES * i);
        }
        return numbers;
    }

    private Message ofJson(WireType type, byte[] from, int offset, int length) throws MalformedException {
        Message message = recent.known(type, from, offset, length);
        if (message == null) {
            message = parse(type, from, offset, length);
            recent.remember(type, from, offset, length, message);
        }
        return message;
    }

    private byte[] json(Message message) {
        byte[] json = recent.written(message);
        if (json == null) {
            json = adapter(message.wireType()).toJson(message).getBytes(StandardCharsets.UTF_8);
            recent.wrote(message, json);
        }
        return json;
    }

    private Message parse(WireType type, byte[] from, int offset, int length) throws MalformedException {
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(from, offset, length)).toString();
            JsonReader reader = new JsonReader(new StringReader(text));
            reader.setStrictness(Strictness.STRICT);
            Message message = adapter(type).read(reader);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new MalformedException(type + " has extra data after its JSON");
            }
            return message;
        } catch (CharacterCodingException e) {
            throw new MalformedException(type + " is not UTF-8", e);
        } catch (IOException | JsonParseException | IllegalStateException | IllegalArgumentException e) {
            throw new MalformedException(type + " is malformed: " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked")
    private TypeAdapter<Message> adapter(WireType type) {
        return adapters.computeIfAbsent(type, t -> (TypeAdapter<Message>) GSON.getAdapter(t.record()));
    }
}
