package org.gavel.node.verification.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/** Counts election messages as they enter the network, independently of what the nodes report. */
final class ElectionTap {
    private record Hop(long group, long epoch, String link, long number) {}

    private record TimedHop(Hop hop, long atMs) {}

    private final World world;
    private final MessageCodec codec = new MessageCodec();
    private final List<TimedHop> hops = new ArrayList<>();

    ElectionTap(World world) {
        this.world = world;
        world.network().onSend(sent -> true, this::onSend);
    }

    private void onSend(Sent sent) {
        if ((sent.datagram()[3] & (DatagramHeader.REFUSAL | DatagramHeader.FRAGMENT)) != 0) {
            return; // A token is too small to be fragmented.
        }
        for (int at = DatagramHeader.BYTES; at < sent.length(); ) {
            int length = DatagramCodec.shortAt(sent.datagram(), at);
            note(sent, at + 2, length);
            at += 2 + length;
        }
    }

    private void note(Sent sent, int at, int length) {
        try {
            var envelope = codec.decode(sent.datagram(), at, length);
            String link = sent.from() + "@" + sent.from().process() + ">"
                    + DatagramCodec.header(sent.datagram(), sent.length()).receiver();
            if (envelope.message() instanceof Message.Token token) {
                hops.add(new TimedHop(new Hop(envelope.group(), token.epoch(), link, token.number()), world.nowMs()));
            } else if (envelope.message() instanceof Message.Elected elected) {
                hops.add(new TimedHop(
                        new Hop(envelope.group(), elected.epoch(), link, elected.number()), world.nowMs()));
            }
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    /** Counts each hop that was first sent in this period once, however often it was retransmitted. */
    long messages(long group, long aboveEpoch, long epoch, long fromMs, long untilMs) {
        Set<Hop> earlier = hops.stream()
                .filter(timed -> timed.atMs() < fromMs)
                .map(TimedHop::hop)
                .collect(Collectors.toSet());
        return hops.stream()
                .filter(timed -> timed.hop().group() == group
                        && timed.hop().epoch() > aboveEpoch
                        && timed.hop().epoch() <= epoch
                        && timed.atMs() <= untilMs)
                .map(TimedHop::hop)
                .filter(hop -> !earlier.contains(hop))
                .distinct()
                .count();
    }
}
