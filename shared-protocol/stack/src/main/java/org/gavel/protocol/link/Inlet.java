package org.gavel.protocol.link;

import java.util.Arrays;
import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.MessageType;
import org.gavel.protocol.wire.Release;
import org.gavel.protocol.wire.WireTypes;

/** A datagram's way in: whose is it, what does it acknowledge, is it new, what does it say. */
final class Inlet {
    /** Senders of which an unfinished unnumbered message is kept. */
    private static final int UNNUMBERED_JOINERS_MAX = 64;

    private final LinkLayer layer;
    private final Host host;
    private final PeerId self;
    private final long cluster;
    private final LinkListener listener;
    private final LinkSettings settings;
    private final Tally tally;
    private final Outlet outlet;
    private final Detours detours;
    private final MessageCodec codec = new MessageCodec();
    private final Map<PeerId, FragmentJoiner> joiners = BoundedCollections.map(UNNUMBERED_JOINERS_MAX);
    private long nextRefusalMs = Long.MIN_VALUE;
    /** The relay through which the current datagram came, or null if it came directly. */
    private Address relay;
    /** The sender's key if the current datagram was relayed or delayed, so that the host does not know it. Otherwise it is null. */
    private String knownKey;
    /** This is null unless somebody has asked, because an early datagram is decoded only for it. */
    private HoldBackObserver holdBack;

    Inlet(LinkLayer layer, Host host, PeerId self, long cluster, LinkListener listener, LinkSettings settings, Tally tally, Outlet outlet,
          Detours detours) {
        this.detours = detours;
        this.layer = layer;
        this.host = host;
        this.self = self;
        this.cluster = cluster;
        this.listener = listener;
        this.settings = settings;
        this.tally = tally;
        this.outlet = outlet;
    }

    void onDatagram(Address from, byte[] bytes, int length) {
        switch (DatagramCodec.kind(bytes, length, cluster, host.isSealed())) {
            case FOREIGN -> {
                tally.foreign++;
                traceDrop(from, "not a Gavel datagram, " + length + " bytes");
            }
            case OTHER_CLUSTER -> tally.otherCluster++;
            case DAMAGED -> {
                tally.malformed++;
                traceDrop(from, "checksum mismatch: the datagram was corrupted in transit");
            }
            case OTHER_VERSION -> refuse(from, DatagramCodec.version(bytes));
            case REFUSAL -> listener.onMessage(PeerId.UNKNOWN, from, Links.NODE_GROUP,
                    new Message.Refused(Message.Refused.OTHER_VERSION, "the node at " + from + " runs "
                            + Release.mismatch(DatagramCodec.refusal(bytes, length), DatagramCodec.version(bytes))
                            + "; use the same version everywhere"));
            case OURS -> {
                try {
                    DatagramHeader header = DatagramCodec.header(bytes, length);
                    DatagramCodec.checkFraming(header, bytes, length);
                    throughFaults(from, header, bytes, length);
                } catch (MalformedException e) {
                    tally.malformed++;
                    traceDrop(from, e.getMessage());
                }
            }
            default -> throw new IllegalStateException("unhandled datagram kind");
        }
    }

    private void refuse(Address from, int version) {
        tally.otherVersion++;
        long now = host.nowMs();
        if (now >= nextRefusalMs) {
            nextRefusalMs = now + settings.refusalEveryMs();
            outlet.refusal(from, Release.refusal(version));
        }
    }

    private void throughFaults(Address from, DatagramHeader header, byte[] bytes, int length) {
        Impairment impairment = layer.impairment();
        if (impairment.dropsFrom(header.sender())) {
            return;
        }
        if (relay != null || !impairment.delays(header.sender())) {
            onOurs(from, header, bytes, length);
            return;
        }
        byte[] kept = Arrays.copyOf(bytes, length);
        String key = host.senderKey();
        impairment.delay(() -> {
            knownKey = key;
            try {
                onOurs(from, header, kept, length);
            } finally {
                knownKey = null;
            }
        });
    }

    private void onOurs(Address from, DatagramHeader header, byte[] bytes, int length) {
        if (header.sender().equals(self)) {
            if (isProcessCheck(header, bytes, length)) {
                deliver(null, from, header, bytes, length);
            } else {
                layer.twins().onOwnIdentity(from, relay);
            }
            return;
        }
        tally.received++;
        if (!isForMe(header.receiver())) {
            tally.otherReceiver++;
            layer.sayWhoIsHere(from, header.sender());
            return;
        }
        host.logicalClock().onReceived(header.logicalTime());
        Link link = layer.links().find(header.sender());
        if (link != null) {
            if (!from.equals(link.heardAt) && !admits(link, from, header, bytes, length)) {
                return;
            }
            link.isSilent = false;
            link.heardAt = from;
            link.heardKey = senderKey();
            link.touchedMs = host.nowMs();
            link.heardMs = link.touchedMs;
            layer.whereabouts().onDatagram(link.peer, from, link.address());
            onAcknowledgement(link, from, header);
        } else {
            layer.whereabouts().onUnlinkedDatagram(header.sender(), from);
        }
        if (header.sequence() == 0) {
            deliverUnnumbered(from, header, bytes, length);
        } else {
            onNumbered(link, from, header, bytes, length);
        }
    }

    /** Returns true if the link accepts a datagram from an address other than the established one. Otherwise it is handled here. */
    private boolean admits(Link link, Address from, DatagramHeader header, byte[] bytes, int length) {
        if (isProcessCheck(header, bytes, length)) {
            deliver(null, from, header, bytes, length);
            return false;
        }
        if (layer.guard().admits(link, from)) {
            return true;
        }
        byte[] kept = Arrays.copyOf(bytes, length);
        Address via = relay;
        String key = senderKey();
        layer.guard().hold(link, from, via, new AddressGuard.Held(header.link(), () -> onHeld(from, via, key, header, kept)));
        return false;
    }

    private void onHeld(Address from, Address via, String key, DatagramHeader header, byte[] bytes) {
        Address outerRelay = relay;
        String outerKey = knownKey;
        relay = via;
        knownKey = key;
        tally.received--; // It was counted when it arrived.
        try {
            onOurs(from, header, bytes, bytes.length);
        } finally {
            relay = outerRelay;
            knownKey = outerKey;
        }
    }

    /** Returns true if the datagram holds one {@link Message.ProcessCheck} and nothing else. */
    private static boolean isProcessCheck(DatagramHeader header, byte[] bytes, int length) {
        int frame = DatagramHeader.BYTES + 2;
        return header.sequence() == 0 && !header.has(DatagramHeader.FRAGMENT) && length > frame
                && frame + DatagramCodec.shortAt(bytes, DatagramHeader.BYTES) == length && WireTypes.ofCode(bytes[frame]) == MessageType.PROCESS_CHECK;
    }

    /** A recycled port gets what was meant for its former owner; a restarted party what was meant for its former start. */
    private boolean isForMe(PeerId receiver) {
        return receiver.uid().isNobody()
                || receiver.uid().equals(self.uid()) && (receiver.incarnation() == 0 || receiver.incarnation() == self.incarnation());
    }

    private void onAcknowledgement(Link link, Address from, DatagramHeader header) {
        SendHalf send = link.send;
        if (header.ackLink() == 0 || header.ackLink() < send.number) {
            return;
        }
        if (header.ackLink() > send.number || header.acked() > send.highestSent()) {
            // This process has not sent that, unless it has closed the number since. Then skipping it changes nothing.
            layer.skipNumber(link, header.ackLink());
            return;
        }
        if (header.has(DatagramHeader.RESET)) {
            // While the first datagram is not acknowledged every datagram may open the link, so nobody rightly says this.
            if (!send.isOpening()) {
                layer.closeSending(link);
            }
        } else if (header.has(DatagramHeader.ACK)) {
            boolean progress = send.onAck(header.acked(), header.ackBitmap(), header.has(DatagramHeader.ANSWER), host.nowMs(), host.nowNs());
            if (send.isForgotten()) {
                layer.closeSending(link);
            } else if (progress && send.hasPending() || send.hasDue()) {
                layer.markDirty(link);
            }
            if (progress) {
                onAnswer(link.peer, from);
            }
        }
        if (send.takeRoom()) {
            listener.onRoom(link.ref);
        }
    }

    private void onNumbered(Link known, Address from, DatagramHeader header, byte[] bytes, int length) {
        Link link = known != null || !header.has(DatagramHeader.OPEN) ? known : layer.links().open(header.sender());
        if (link == null) {
            if (!header.has(DatagramHeader.OPEN)) {
                outlet.reset(from, header.sender(), header.link());
            }
            return;
        }
        link.heardAt = from;
        link.heardKey = senderKey();
        link.heardMs = host.nowMs();
        if (!header.isData()) {
            onAnnouncement(link, from, header);
            return;
        }
        ReceiveHalf receive = link.receive;
        switch (receive.judge(header, bytes, length)) {
            case DELIVER -> {
                deliver(receive.joiner, from, header, bytes, length);
                for (ReceiveHalf.Early early = receive.takeEarly(); early != null; early = receive.takeEarly()) {
                    reportHeldBack(early.header(), early.bytes(), early.bytes().length, false);
                    deliver(receive.joiner, from, early.header(), early.bytes(), early.bytes().length);
                }
            }
            case KEPT -> reportHeldBack(header, bytes, length, true);
            case DUPLICATE -> tally.duplicates++;
            case BEYOND -> tally.beyondWindow++;
            case STALE -> tally.stale++;
            case UNKNOWN_LINK -> outlet.reset(from, header.sender(), header.link());
            default -> throw new IllegalStateException("unhandled result of the datagram check");
        }
        planAcknowledgement(link);
    }

    void observeHoldBack(HoldBackObserver observer) {
        holdBack = observer;
    }

    private void reportHeldBack(DatagramHeader header, byte[] bytes, int length, boolean isWaiting) {
        if (holdBack == null || header.has(DatagramHeader.FRAGMENT)) {
            return;
        }
        try {
            for (int at = DatagramHeader.BYTES; at < length; at += 2 + DatagramCodec.shortAt(bytes, at)) {
                holdBack.onHeldBack(codec.decode(bytes, at + 2, DatagramCodec.shortAt(bytes, at)), isWaiting);
            }
        } catch (MalformedException e) {
            return; // It is counted when its turn comes.
        }
    }

    private void onAnnouncement(Link link, Address from, DatagramHeader header) {
        if (link.receive.takesUp(header)) {
            link.receive.ackAtOnce = true;
            link.receive.answer = true;
            layer.markDirty(link);
        } else if (header.link() > link.receive.number) {
            outlet.reset(from, header.sender(), header.link());
        } else {
            tally.stale++;
            // The acknowledgement names the number that the sender has to skip.
            link.receive.ackAtOnce = true;
            layer.markDirty(link);
        }
    }

    private void planAcknowledgement(Link link) {
        ReceiveHalf receive = link.receive;
        if (receive.ackAtOnce || receive.unacknowledged >= settings.ackEveryDatagrams()) {
            layer.markDirty(link);
        } else if (receive.unacknowledged > 0 && receive.ackAtMs == SendHalf.NEVER) {
            receive.ackAtMs = host.nowMs() + settings.ackDelayMs();
            layer.arm(link);
        }
    }

    // ---------------------------------------------------------------- messages

    private void deliverUnnumbered(Address from, DatagramHeader header, byte[] bytes, int length) {
        if (!header.has(DatagramHeader.FRAGMENT)) {
            deliver(null, from, header, bytes, length);
            return;
        }
        FragmentJoiner joiner = joiners.remove(header.sender());
        if (joiner == null) {
            joiner = new FragmentJoiner();
        }
        if (DatagramCodec.intAt(bytes, DatagramHeader.BYTES + 4) <= LinkLayer.UNNUMBERED_BYTES_MAX) {
            joiners.put(header.sender(), joiner);
            deliver(joiner, from, header, bytes, length);
            if (joiner.isEmpty()) {
                joiners.remove(header.sender());
            }
        } else {
            tally.malformed++;
        }
    }

    private void deliver(FragmentJoiner joiner, Address from, DatagramHeader header, byte[] bytes, int length) {
        if (header.has(DatagramHeader.FRAGMENT)) {
            byte[] whole = joiner.add(bytes, length);
            if (whole != null) {
                deliver(from, header.sender(), whole, 0, whole.length, false);
            }
            return;
        }
        for (int at = DatagramHeader.BYTES; at < length;) {
            int message = DatagramCodec.shortAt(bytes, at);
            deliver(from, header.sender(), bytes, at + 2, message, false);
            at += 2 + message;
        }
    }

    /**
     * A message that makes no sense is dropped alone: sent again it would make no more sense, and hold up all behind it.
     *
     * @param signed by the cluster's operator
     */
    void deliver(Address from, PeerId sender, byte[] bytes, int offset, int length, boolean signed) {
        Envelope envelope;
        try {
            envelope = codec.decode(bytes, offset, length);
        } catch (MalformedException e) {
            tally.malformed++;
            traceDrop(from, e.getMessage());
            return;
        }
        if (envelope.message() instanceof Message.ProcessCheck check) {
            layer.onProcessCheck(sender, from, relay, check);
            return;
        }
        if (envelope.group() == Links.LINK_GROUP) {
            onLinkMessage(sender, from, envelope.message());
            return;
        }
        if (relay != null) {
            detours.onRelayedMessage(from, relay);
        }
        if (!signed && layer.operatorsWords().challengeIfNeeded(sender, from, envelope.message(), bytes, offset, length)) {
            return;
        }
        tally.delivered++;
        if (envelope.message() instanceof Message.ProbeReply) {
            onAnswer(sender, from);
        }
        listener.onMessage(sender, from, envelope.group(), envelope.message());
    }

    private void onAnswer(PeerId peer, Address from) {
        detours.onAnswer(from);
        listener.onAnswer(peer);
    }

    // ---------------------------------------------------------------- detours

    private void onLinkMessage(PeerId sender, Address from, Message message) {
        if (message instanceof Message.PathCheck check) {
            onPathCheck(from, check);
        } else if (message instanceof Message.Relay request) {
            // A relay serves only its own cluster's nodes, and a datagram takes at most one detour.
            if (relay == null && (detours.isRelay(from) || detours.isRelay(request.target())) && !detours.isUnanswered(request.target())) {
                outlet.along(request.target(), null, new Message.Relayed(from, senderKey(), request.bytes()));
            }
        } else if (message instanceof Message.Relayed relayed) {
            if (relay == null && !layer.isIgnoringRelays() && detours.accepts(relayed.source(), from)) {
                onRelayed(from, relayed);
            }
        } else {
            layer.onLinkMessage(sender, from, message);
        }
    }

    private void onPathCheck(Address from, Message.PathCheck check) {
        if (check.isAnswer()) {
            detours.onCheckAnswered(from, relay);
            return;
        }
        outlet.along(from, relay, new Message.PathCheck(true));
    }

    private void onRelayed(Address from, Message.Relayed relayed) {
        String relaysKey = knownKey;
        relay = from;
        knownKey = relayed.senderKey();
        try {
            onDatagram(relayed.source(), relayed.bytes(), relayed.bytes().length);
        } finally {
            relay = null;
            knownKey = relaysKey;
        }
    }

    private String senderKey() {
        return knownKey == null ? host.senderKey() : knownKey;
    }

    private void traceDrop(Address from, String reason) {
        if (host.tracing()) {
            host.trace(TraceEvent.of(host.wallClockMs(), self.uid(), TraceProtocol.LINK.word(), TraceKind.DROPPED.word(), Links.NODE_GROUP, PeerId.UNKNOWN.uid(),
                    "dropped from " + from + ": " + reason));
        }
    }
}
