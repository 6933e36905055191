package org.gavel.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LargeViewsTest {
    private static final int LENGTH_AT = 9;
    private static final int LARGE = 40_000;

    private final MessageCodec codec = new MessageCodec();

    @Test
    void shouldCompressALargeViewAfterOtherEntries() throws MalformedException {
        Message.Append append = append(entry(LogEntry.Kind.COMMAND, 50), entry(LogEntry.Kind.CONFIG, LARGE));

        byte[] frame = codec.encode(1, append);

        assertThat(frame.length).isLessThan(LARGE / 10);
        assertThat(decode(frame)).usingRecursiveComparison().isEqualTo(append);
    }

    @Test
    void shouldLeaveCommandsAndSmallViewsAlone() {
        Message.Append append = append(entry(LogEntry.Kind.CONFIG, 3_000), entry(LogEntry.Kind.COMMAND, LARGE));

        assertThat(codec.encode(1, append)).endsWith(append.bytes());
    }

    @Test
    @Tag("release")
    void shouldLeaveAloneWhatAReceiverWouldNotExpand() throws MalformedException {
        Message.Append append = append(entry(LogEntry.Kind.CONFIG, LargeViews.EXPANDED_BYTES_MAX));

        assertThat(decode(codec.encode(1, append))).usingRecursiveComparison().isEqualTo(append);
    }

    @Test
    void shouldRefuseEntriesThatAreCutShort() {
        byte[] frame = codec.encode(1, append(entry(LogEntry.Kind.CONFIG, LARGE)));

        assertThatThrownBy(() -> decode(Arrays.copyOf(frame, frame.length - 1))).hasMessageContaining("incomplete");
    }

    @Test
    void shouldRefuseEntriesThatExpandBeyondTheLimit() {
        byte[] frame = codec.encode(1, append(Compression.compress(new byte[LargeViews.EXPANDED_BYTES_MAX + 1], "")));
        markCompressed(frame);

        assertThatThrownBy(() -> decode(frame)).hasMessageContaining("longer");
    }

    /** A member keeps up to a thousand multicasts of a future view, from any sender. */
    @Test
    void shouldExpandNoOtherType() {
        byte[] frame = codec.encode(
                1, new Message.Multicast(PeerId.UNKNOWN, ViewId.NONE, 1, 0, Compression.compress(new byte[LARGE], "")));
        markCompressed(frame);

        assertThatThrownBy(() -> decode(frame)).isInstanceOf(MalformedException.class);
    }

    private static void markCompressed(byte[] frame) {
        ByteBuffer header = ByteBuffer.wrap(frame);
        header.putInt(LENGTH_AT, header.getInt(LENGTH_AT) | Integer.MIN_VALUE);
    }

    private Message decode(byte[] frame) throws MalformedException {
        return codec.decode(frame, 0, frame.length).message();
    }

    private static byte[] entry(LogEntry.Kind kind, int bodyBytes) {
        return LogEntry.create(0, 1, 1, 0, kind, Uid.NOBODY, 0, 0, 0, new byte[bodyBytes])
                .bytes();
    }

    private static Message.Append append(byte[]... entries) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Arrays.stream(entries).forEach(bytes::writeBytes);
        return new Message.Append(1, 0, 0, 0, entries.length, bytes.toByteArray());
    }
}
