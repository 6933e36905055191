package org.gavel.node.verification.simulation;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/** Counts election messages as they enter the network, independently of what the nodes report. */
final class ElectionTap {
    /** An election is dated without the time that its tokens have spent on the network. */
    private static final long DELAYS_MS_MAX = 2_000;

    /** An announcement has no candidate. */
    private record Hop(long group, long epoch, String link, long number, Uid from, Uid candidate) {}

    private record TimedHop(Hop hop, long atMs) {}

    private final World world;
    private final MessageCodec codec = new MessageCodec();
    private final List<TimedHop> hops = new ArrayList<>();

    ElectionTap(World world) {
        this.world = world;
        world.network().onSend(sent -> true, sent -> read(sent.from(), sent.datagram(), sent.length()));
    }

    private void read(SimulatedHost sender, byte[] datagram, int bytes) {
        if (DatagramCodec.shortAt(datagram, 0) != DatagramCodec.MAGIC) {
            return; // A survey holds no messages.
        }
        if ((datagram[3] & (DatagramHeader.REFUSAL | DatagramHeader.FRAGMENT)) != 0) {
            return; // A token is too small to be fragmented.
        }
        for (int at = DatagramHeader.BYTES; at < bytes; ) {
            int length = DatagramCodec.shortAt(datagram, at);
            note(sender, datagram, bytes, at + 2, length);
            at += 2 + length;
        }
    }

    private void note(SimulatedHost sender, byte[] datagram, int bytes, int at, int length) {
        try {
            var envelope = codec.decode(datagram, at, length);
            DatagramHeader header = DatagramCodec.header(datagram, bytes);
            String link = sender + "@" + sender.process() + ">" + header.receiver();
            if (envelope.message() instanceof Message.Relay relay) {
                read(sender, relay.bytes(), relay.bytes().length);
            } else if (envelope.message() instanceof Message.Token token) {
                hops.add(new TimedHop(
                        new Hop(
                                envelope.group(),
                                token.epoch(),
                                link,
                                token.number(),
                                header.sender().uid(),
                                token.candidate()),
                        world.nowMs()));
            } else if (envelope.message() instanceof Message.Elected elected) {
                hops.add(new TimedHop(
                        new Hop(
                                envelope.group(),
                                elected.epoch(),
                                link,
                                elected.number(),
                                header.sender().uid(),
                                null),
                        world.nowMs()));
            }
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Counts each hop once, however often it was retransmitted, from the beginning of the election until the winner's
     * token had made its lap. The announcement that follows takes the same lap, and a further hop whenever a member
     * skips its successor before the election is explained. A lower bound may also count a token that a skipped member
     * has passed on later.
     */
    long messages(ElectionAccount account, long explainedAtMs) {
        List<TimedHop> own = hops.stream()
                .filter(timed -> timed.hop().group() == account.log()
                        && timed.hop().epoch() > account.formerEpoch()
                        && timed.hop().epoch() <= account.epoch()
                        && (timed.atMs() <= account.atMs() || !account.isWhole()))
                .toList();
        long epoch = own.stream()
                .filter(timed -> account.leader().equals(timed.hop().candidate()))
                .mapToLong(timed -> timed.hop().epoch())
                .max()
                .orElse(0);
        long fromMs = account.isWhole() ? account.sinceMs() - DELAYS_MS_MAX : 0;
        List<Hop> counted = own.stream()
                .filter(timed -> timed.atMs() >= fromMs)
                .map(TimedHop::hop)
                .filter(hop -> hop.epoch() < epoch || hop.epoch() == epoch && hop.candidate() != null)
                .distinct()
                .toList();
        long lap = counted.stream()
                .filter(hop -> hop.epoch() == epoch && account.leader().equals(hop.candidate()))
                .map(Hop::from)
                .distinct()
                .count();
        long announced = hops.stream()
                .filter(timed -> timed.atMs() <= explainedAtMs || !account.isWhole())
                .map(TimedHop::hop)
                .filter(hop -> hop.group() == account.log() && hop.epoch() == epoch && hop.candidate() == null)
                .distinct()
                .count();
        return account.candidates().isEmpty() ? 0 : counted.size() + Math.max(announced, lap > 1 ? lap : 0);
    }
}
