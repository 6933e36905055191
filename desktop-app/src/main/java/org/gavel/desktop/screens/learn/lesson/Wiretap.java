package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

/** Reads the datagrams on a lesson's network, and loses those that the lesson picks. */
final class Wiretap {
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
    private final List<Predicate<Datagram>> toLose = new ArrayList<>();

    Wiretap(World world, Consumer<Datagram> listener) {
        this.world = world;
        this.listener = listener;
        world.network().dropWhen(this::intercept);
    }

    /** Loses the next datagram that matches. */
    void loseNext(Predicate<Datagram> which) {
        toLose.add(which);
    }

    private boolean intercept(Sent sent) {
        if (SurveyCodec.isSurvey(sent.datagram(), sent.length())) {
            return false;
        }
        Datagram datagram = read(sent);
        boolean lost = toLose.removeIf(which -> which.test(datagram));
        listener.accept(new Datagram(datagram.from(), datagram.to(), datagram.header(), datagram.messages(), lost));
        return lost;
    }

    private Datagram read(Sent sent) {
        try {
            DatagramHeader header = DatagramCodec.header(sent.datagram(), sent.length());
            List<Message> messages = messagesIn(sent.datagram(), sent.length());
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

    /** Returns the messages of a datagram. A survey and a fragment of a long message have none. */
    static List<Message> messagesIn(byte[] bytes, int length) {
        try {
            return SurveyCodec.isSurvey(bytes, length)
                            || DatagramCodec.header(bytes, length).has(DatagramHeader.FRAGMENT)
                    ? List.of()
                    : new MessageCodec()
                            .decodeAll(bytes, length).stream()
                                    .map(Envelope::message)
                                    .toList();
        } catch (MalformedException e) {
            throw new IllegalStateException("the simulation has sent a malformed datagram", e);
        }
    }
}
