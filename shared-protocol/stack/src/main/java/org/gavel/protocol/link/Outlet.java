package org.gavel.protocol.link;

import java.util.Arrays;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/** Writes datagrams into one buffer and gives them to the host; whatever leaves for a peer carries the acknowledgement of its link. */
final class Outlet {
    private final Host host;
    private final PeerId self;
    private final long cluster;
    private final Tally tally;
    private final byte[] buffer = new byte[DatagramCodec.LOCAL_DATAGRAM_BYTES_MAX];
    private final MessageCodec codec;
    private final Detours detours;
    private final Impairment impairment;
    private int fragmented;
    private boolean closed;
    /** The receiver that the header in the buffer names. */
    private PeerId addressee;

    Outlet(Host host, PeerId self, long cluster, Tally tally, MessageCodec codec, Detours detours, Impairment impairment) {
        this.impairment = impairment;
        this.codec = codec;
        this.detours = detours;
        this.host = host;
        this.self = self;
        this.cluster = cluster;
        this.tally = tally;
    }

    void close() {
        closed = true;
    }

    void data(Link link, SendUnit unit) {
        Address relay = relayTo(link.address());
        int flags = (unit.isFragment() ? DatagramHeader.FRAGMENT : 0) | (link.send.isOpening() ? DatagramHeader.OPEN : 0);
        header(link, link.peer, flags, link.send.number, unit.sequence);
        int length = unit.write(buffer, DatagramHeader.BYTES);
        if (unit.transmissions == 0) {
            tally.data++;
        } else {
            tally.resent++;
        }
        link.send.sent(unit, host.nowMs(), host.nowNs());
        unit.reportSent(!send(link.address(), relay, length));
    }

    void ack(Link link) {
        Address relay = relayTo(link.address());
        header(link, link.peer, link.receive.answer ? DatagramHeader.ANSWER : 0, 0, 0);
        link.receive.acknowledged();
        tally.acksAlone++;
        send(link.address(), relay, DatagramHeader.BYTES);
    }

    void announce(Link link) {
        Address relay = relayTo(link.address());
        int flags = DatagramHeader.ANNOUNCE | (link.send.isOpening() ? DatagramHeader.OPEN : 0);
        header(link, link.peer, flags, link.send.number, link.send.highestSent());
        link.send.announced(host.nowMs());
        send(link.address(), relay, DatagramHeader.BYTES);
    }

    /** Says nothing but who sends it: whoever hears it knows from where. */
    void greeting() {
        header(null, PeerId.UNKNOWN, 0, 0, 0);
        send(null, null, DatagramHeader.BYTES);
    }

    /** Tells a sender that its link number means nothing here. */
    void reset(Address to, PeerId receiver, long number) {
        Address relay = relayTo(to);
        new DatagramHeader(DatagramHeader.RESET, cluster, self, receiver, 0, 0, number, 0, 0, host.logicalClock().now()).write(buffer);
        addressee = receiver;
        tally.resets++;
        send(to, relay, DatagramHeader.BYTES);
    }

    /**
     * An unnumbered message, in as many datagrams as it needs.
     *
     * @param link whose acknowledgement rides along, or null
     * @param to   null to broadcast
     */
    void unnumbered(Link link, Address to, PeerId receiver, byte[] frame) {
        unnumbered(link, to, relayTo(to), receiver, frame);
    }

    /** Sends a message of the link layer itself along exactly this path. The relay is null for the direct path. */
    void along(Address to, Address relay, Message message) {
        unnumbered(null, to, relay, PeerId.UNKNOWN, codec.encode(Links.LINK_GROUP, message));
    }

    /** This may send path checks, so it must be called before the buffer is filled. */
    private Address relayTo(Address to) {
        return to == null ? null : detours.relayTo(to);
    }

    private void unnumbered(Link link, Address to, Address relay, PeerId receiver, byte[] frame) {
        if (frame.length <= DatagramCodec.WHOLE_MESSAGE_BYTES_MAX) {
            header(link, receiver, 0, 0, 0);
            send(to, relay, DatagramCodec.putMessage(buffer, DatagramHeader.BYTES, frame));
            return;
        }
        int number = ++fragmented;
        for (int at = 0; at < frame.length; at += DatagramCodec.FRAGMENT_BYTES_MAX) {
            header(link, receiver, DatagramHeader.FRAGMENT, 0, 0);
            int length = Math.min(DatagramCodec.FRAGMENT_BYTES_MAX, frame.length - at);
            send(to, relay, DatagramCodec.putFragment(buffer, DatagramHeader.BYTES, number, frame, at, length));
        }
    }

    void refusal(Address to, String sentence) {
        byte[] datagram = DatagramCodec.refusal(cluster, sentence);
        tally.refusals++;
        tally.sent++;
        host.send(to, datagram, datagram.length);
    }

    private void header(Link link, PeerId receiver, int flags, long number, long sequence) {
        addressee = receiver;
        ReceiveHalf receive = link == null ? null : link.receive;
        if (receive == null || receive.number == 0) {
            new DatagramHeader(flags, cluster, self, receiver, number, sequence, 0, 0, 0, host.logicalClock().now()).write(buffer);
            return;
        }
        new DatagramHeader(flags | DatagramHeader.ACK, cluster, self, receiver, number, sequence, receive.number, receive.acked(),
                receive.bitmap(), host.logicalClock().now()).write(buffer);
        if (!receive.answer) {
            receive.acknowledged();
        }
    }

    /** Returns false if the datagram is dropped here. */
    private boolean send(Address to, Address relay, int length) {
        if (closed || impairment.dropsTo(addressee)) {
            return false;
        }
        if (!host.isSealed()) {
            DatagramCodec.protect(buffer, length);
        }
        if (relay != null) {
            Message request = new Message.Relay(to, Arrays.copyOf(buffer, length));
            along(relay, null, request);
            if (detours.isInUse(to, relay)) {
                along(relay, null, request); // A detour has two chances to lose a datagram.
            }
            return true;
        }
        tally.sent++;
        if (to == null) {
            host.broadcast(buffer, length);
        } else {
            host.send(to, buffer, length);
        }
        return true;
    }
}
