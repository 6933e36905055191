package org.gavel.desktop.feed.steps;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.WireType;
import org.gavel.protocol.wire.WireTypes;

/** Joins fragments as they are sent, so that each can be shown with its whole message. Routine is not kept. */
final class SentFragments {
    private static final int REMEMBERED_MAX = 2_048;
    private static final int PAYLOAD_AT = DatagramHeader.BYTES + DatagramCodec.FRAGMENT_HEADER_BYTES;

    private final Map<Key, Part> parts = BoundedCollections.map(REMEMBERED_MAX);

    /** The frame is shared by all parts of a message, and is full once the last one has been sent. */
    record Part(int number, ByteBuffer frame) {}

    private record Key(PeerId sender, PeerId receiver, long link, long sequence) {
        static Key of(DatagramHeader header, long sequence) {
            return new Key(header.sender(), header.receiver(), header.link(), sequence);
        }
    }

    /** Takes in a datagram. The fragments of a reliable message have consecutive numbers on their link. */
    void add(DatagramHeader header, byte[] bytes, int length) {
        if (!header.has(DatagramHeader.FRAGMENT)
                || !header.isData()
                || find(header).isPresent()) {
            return;
        }
        WireType type = typeIfFirst(bytes);
        Part previous = type == null
                ? parts.get(Key.of(header, header.sequence() - 1))
                : StepFilter.isRoutine(type)
                        ? null
                        : new Part(
                                0,
                                ByteBuffer.allocate(DatagramCodec.intAt(bytes, DatagramHeader.BYTES + Integer.BYTES)));
        if (previous != null && previous.frame().position() == offset(bytes)) {
            previous.frame().put(bytes, PAYLOAD_AT, length - PAYLOAD_AT);
            parts.put(Key.of(header, header.sequence()), new Part(previous.number() + 1, previous.frame()));
        }
    }

    Optional<Part> find(DatagramHeader header) {
        return Optional.ofNullable(parts.get(Key.of(header, header.sequence())));
    }

    /** Returns the message's type, or null unless this is its first fragment. */
    static WireType typeIfFirst(byte[] fragment) {
        return offset(fragment) == 0 ? WireTypes.ofCode(fragment[PAYLOAD_AT]) : null;
    }

    private static int offset(byte[] fragment) {
        return DatagramCodec.intAt(fragment, PAYLOAD_AT - Integer.BYTES);
    }
}
