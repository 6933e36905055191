package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.SurveyCodec;

/** Reads the datagrams on a lesson's network, and loses or delays those that the lesson picks. */
final class Wiretap {
    /** A node skips its successor after 200 ms without an acknowledgement, so no token is delayed for that long. */
    private static final long TOKEN_DELAY_MS_MAX = 150;

    /**
     * A datagram that leaves its sender.
     *
     * @param to the receiver's name, or an empty string for a broadcast
     * @param messages the whole messages in it; a fragment has none
     */
    record Datagram(String from, String to, DatagramHeader header, List<Message> messages, boolean lost) {
        <T extends Message> Optional<T> first(Class<T> type) {
            return messages.stream().filter(type::isInstance).map(type::cast).findFirst();
        }
    }

    private final World world;
    private final Consumer<Datagram> listener;
    private final MessageCodec codec = new MessageCodec();
    private final List<Sent> delayed = new ArrayList<>();
    private final Set<String> tokenSenders = new HashSet<>();
    private final List<Predicate<Datagram>> toLose = new ArrayList<>();
    /** Tokens are delayed until this many nodes have sent one; 0 if they are not delayed. */
    private int awaitedSenders;

    Wiretap(World world, Consumer<Datagram> listener) {
        this.world = world;
        this.listener = listener;
        world.network().dropWhen(this::intercept);
    }

    /** Loses the next datagram that matches. */
    void loseNext(Predicate<Datagram> which) {
        toLose.add(which);
    }

    /** Delays the next election's tokens until this many nodes have sent their own, so that all are initiators. */
    void delayTokensUntil(int senders) {
        awaitedSenders = senders;
        tokenSenders.clear();
    }

    private boolean intercept(Sent sent) {
        if (SurveyCodec.isSurvey(sent.datagram(), sent.length())) {
            return false;
        }
        Datagram datagram = read(sent);
        if (awaitedSenders > 0 && datagram.first(Message.Token.class).isPresent()) {
            delay(sent);
            return true;
        }
        boolean lost = toLose.removeIf(which -> which.test(datagram));
        listener.accept(new Datagram(datagram.from(), datagram.to(), datagram.header(), datagram.messages(), lost));
        return lost;
    }

    private void delay(Sent sent) {
        if (delayed.isEmpty()) {
            world.in(TOKEN_DELAY_MS_MAX, this::release);
        }
        byte[] bytes = Arrays.copyOf(sent.datagram(), sent.length());
        delayed.add(new Sent(sent.from(), sent.to(), bytes, bytes.length, sent.ordinal()));
        if (tokenSenders.add(sent.from().name()) && tokenSenders.size() == awaitedSenders) {
            world.in(0, this::release);
        }
    }

    private void release() {
        if (!delayed.isEmpty()) {
            awaitedSenders = 0;
            delayed.forEach(sent -> sent.from().send(sent.to(), sent.datagram(), sent.length()));
            delayed.clear();
        }
    }

    private Datagram read(Sent sent) {
        try {
            DatagramHeader header = DatagramCodec.header(sent.datagram(), sent.length());
            List<Message> messages = header.has(DatagramHeader.FRAGMENT)
                    ? List.of()
                    : codec.decodeAll(sent.datagram(), sent.length()).stream()
                            .map(Envelope::message)
                            .toList();
            String to = world.network().hosts().stream()
                    .filter(host -> host.address().equals(sent.to()))
                    .map(SimulatedHost::name)
                    .findFirst()
                    .orElse("");
            return new Datagram(sent.from().name(), to, header, messages, false);
        } catch (MalformedException e) {
            throw new IllegalStateException(sent.from() + " sent a malformed datagram", e);
        }
    }
}
