package org.gavel.protocol.link;

import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Message;

/** One message on its way to one peer, from {@code send} until every datagram that carries a part of it is acknowledged. */
final class Outgoing {
    final long group;
    final Message message;
    final byte[] frame;
    SendObserver observer = SendObserver.NONE;
    /** How often it has left; each resend of a fragment counts. */
    int attempts;
    /** Bytes that a datagram with this message has behind its header at most. */
    final int room;
    /** Bytes of it that have been put into datagrams. */
    int packed;
    /** Datagrams with a part of it that are not acknowledged, those not yet made included. */
    int unacknowledged;

    /** @param datagramBytesMax on the way to that peer */
    Outgoing(long group, Message message, byte[] frame, int datagramBytesMax) {
        this.group = group;
        this.message = message;
        this.frame = frame;
        room = datagramBytesMax - DatagramHeader.BYTES;
        unacknowledged = isWhole() ? 1 : (frame.length + fragmentBytesMax() - 1) / fragmentBytesMax();
    }

    /** It fits into one datagram. */
    boolean isWhole() {
        return 2 + frame.length <= room;
    }

    int fragmentBytesMax() {
        return room - DatagramCodec.FRAGMENT_HEADER_BYTES;
    }
}
