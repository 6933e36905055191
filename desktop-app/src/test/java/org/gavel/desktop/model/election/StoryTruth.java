package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.SurveyCodec;

/** What the simulator has seen of the elections: the datagrams, the logs, and each event at its true time. */
final class StoryTruth {
    /** An event as its node has traced it, with the simulator's time and its place among all events. */
    record Traced(TraceEvent event, long atMs, int place) {}

    /** One hop of a token or an announcement, however often it was sent. */
    private record Hop(
            long log, ViewId view, long epoch, Uid from, Uid to, Uid candidate, boolean isToken, long number) {}

    private record Pause(Uid node, long fromMs, long toMs) {}

    private record Identity(Uid node, long logicalTime, String sentence) {
        static Identity of(TraceEvent event) {
            return new Identity(event.node(), event.logicalTime(), event.sentence());
        }
    }

    private final World world;
    private final MessageCodec codec = new MessageCodec();
    private final Map<Uid, TreeSet<Long>> faultTimes = new HashMap<>();
    private final List<Pause> pauses = new ArrayList<>();
    private final List<Traced> traced = new ArrayList<>();
    private final Map<Identity, Traced> byIdentity = new HashMap<>();
    private final Set<Identity> ambiguous = new HashSet<>();
    private final Map<Hop, Long> hops = new HashMap<>();
    private final Map<List<Uid>, TreeSet<Long>> messageTimes = new HashMap<>();

    private final Map<Long, Set<Long>> epochs = new HashMap<>();
    private final Map<Long, Long> readUpTo = new HashMap<>();

    StoryTruth(World world) {
        this.world = world;
        world.network().onSend(sent -> world.nodeOn(sent.from()) != null, this::onSend);
        world.afterStepOfNode(node -> {
            readLog(node.inside().foundation(), node.inside().ringGroup());
            readLog(node.inside().auctionNumber(), node.inside().auctionGroup());
        });
        world.traces(event -> {
            Traced one = new Traced(event, world.nowMs(), traced.size());
            traced.add(one);
            if (byIdentity.put(Identity.of(event), one) != null) {
                ambiguous.add(Identity.of(event));
            }
        });
    }

    private void onSend(Sent sent) {
        if (!SurveyCodec.isSurvey(sent.datagram(), sent.length())) {
            read(sent.datagram(), sent.length(), sent.to());
        }
    }

    private void read(byte[] datagram, int length, Address to) {
        try {
            DatagramHeader header = DatagramCodec.header(datagram, length);
            Uid from = header.sender().uid();
            world.nodes().stream()
                    .filter(node -> to.equals(node.host().address())
                            || header.receiver().uid().isNobody())
                    .forEach(node -> messageTimes
                            .computeIfAbsent(List.of(from, node.uid()), pair -> new TreeSet<>())
                            .add(world.nowMs()));
            boolean isToNode = world.nodes().stream()
                    .anyMatch(node -> node.uid().equals(header.receiver().uid()));
            for (Envelope envelope :
                    header.has(DatagramHeader.FRAGMENT) ? List.<Envelope>of() : codec.decodeAll(datagram, length)) {
                if (envelope.message() instanceof Message.Relay relay) {
                    read(relay.bytes(), relay.bytes().length, relay.target());
                } else if (envelope.message() instanceof Message.Relayed relayed) {
                    read(relayed.bytes(), relayed.bytes().length, to);
                } else if (isToNode) {
                    note(from, header.receiver().uid(), envelope);
                }
            }
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    private void note(Uid from, Uid to, Envelope envelope) {
        if (envelope.message() instanceof Message.Token token) {
            hops.putIfAbsent(
                    new Hop(
                            envelope.group(),
                            token.view(),
                            token.epoch(),
                            from,
                            to,
                            token.candidate(),
                            true,
                            token.number()),
                    world.nowMs());
        } else if (envelope.message() instanceof Message.Elected elected) {
            hops.putIfAbsent(
                    new Hop(
                            envelope.group(),
                            elected.view(),
                            elected.epoch(),
                            from,
                            to,
                            elected.leader(),
                            false,
                            elected.number()),
                    world.nowMs());
        }
    }

    private void readLog(long log, ReplicatedGroup replica) {
        if (replica != null) {
            long index = Math.max(replica.firstIndex(), readUpTo.getOrDefault(log, 0L) + 1);
            for (; index <= replica.committedIndex(); index++) {
                epochs.computeIfAbsent(log, any -> new TreeSet<>())
                        .add(replica.entry(index).epoch());
                readUpTo.put(log, index);
            }
        }
    }

    /** Returns the epochs that have committed entries. */
    List<Long> epochs(long log) {
        return List.copyOf(epochs.get(log));
    }

    /** Returns the step of the winner of this epoch that has this kind. */
    Optional<Traced> step(long log, long epoch, TraceKind kind) {
        return all(log, event -> event.epoch() == epoch && event.is(kind)).findFirst();
    }

    Stream<Traced> all(long log, Predicate<TraceEvent> isWanted) {
        return traced.stream()
                .filter(one ->
                        one.event().facts() != null && one.event().facts().log() == log && isWanted.test(one.event()));
    }

    /** Lists the events of an election, for the message of a failure. */
    String describe(ElectionAccount told) {
        return all(told.log(), event -> event.epoch() >= told.formerEpoch() && event.epoch() <= told.epoch())
                .filter(one -> one.event().isOfLeadership())
                .map(one -> "\n" + one.atMs() + " " + one.event().node().shortForm() + " "
                        + one.event().sentence())
                .collect(Collectors.joining());
    }

    List<Traced> all() {
        return traced;
    }

    /** Returns the original of an event, unless a restarted node has traced its like again. */
    Optional<Traced> original(TraceEvent event) {
        return Optional.of(Identity.of(event))
                .filter(identity -> !ambiguous.contains(identity))
                .map(byIdentity::get);
    }

    /**
     * Returns when each token and announcement of the election's epochs was first sent, if its sender is one of these.
     */
    List<Long> hopTimes(ElectionAccount told, Predicate<Uid> isSender) {
        return hopsOf(told)
                .filter(hop -> isSender.test(hop.from()))
                .map(hops::get)
                .sorted()
                .toList();
    }

    /**
     * Counts the hops in the winner's view until its announcement set out on its last hop, which must have happened.
     */
    long hopsUntilLapEnded(ElectionAccount told) {
        List<Hop> last = hopsOf(told)
                .filter(hop -> !hop.isToken()
                        && hop.candidate().equals(told.leader())
                        && hop.to().equals(told.leader()))
                .toList();
        assertThat(last).as("the last hop of the announcement of %s", told).isNotEmpty();
        long endMs = last.stream().mapToLong(hops::get).min().orElseThrow();
        return hopsOf(told)
                .filter(hop -> hop.view().equals(last.get(0).view())
                        && hops.get(hop) >= failedMs(told, endMs)
                        && hops.get(hop) <= endMs)
                .count();
    }

    private Stream<Hop> hopsOf(ElectionAccount told) {
        return hops.keySet().stream()
                .filter(hop ->
                        hop.log() == told.log() && hop.epoch() > told.formerEpoch() && hop.epoch() <= told.epoch());
    }

    /** Returns when any node has traced a suspicion of this one, or a verdict on it. */
    Stream<Long> doubtsAbout(Uid node) {
        return traced.stream()
                .filter(one ->
                        one.event().finding() != null && one.event().subject().equals(node))
                .map(Traced::atMs);
    }

    void noteFault(Uid node) {
        faultTimes.computeIfAbsent(node, any -> new TreeSet<>()).add(world.nowMs());
    }

    /**
     * Returns when the test last made the former leader fail before this time, or 0. Earlier attempts were needless.
     */
    long failedMs(ElectionAccount told, long beforeMs) {
        return Objects.requireNonNullElse(
                faultTimes.getOrDefault(told.former(), new TreeSet<>()).floor(beforeMs), 0L);
    }

    void pause(SimulatedNode node, long ms) {
        node.pause(ms);
        pauses.add(new Pause(node.uid(), world.nowMs(), world.nowMs() + ms));
    }

    /** Returns whether one node has sent the other a datagram in this period, or during a pause that ended in it. */
    boolean hasSent(Uid from, Uid to, long fromMs, long toMs) {
        long sinceMs = pauses.stream()
                .filter(pause -> pause.node().equals(to) && pause.toMs() >= fromMs && pause.toMs() <= toMs)
                .mapToLong(Pause::fromMs)
                .reduce(fromMs, Math::min);
        return !messageTimes
                .getOrDefault(List.of(from, to), new TreeSet<>())
                .subSet(sinceMs, true, toMs, true)
                .isEmpty();
    }

    /** Returns the node's process that runs now, if any. */
    Optional<SimulatedNode> living(Uid uid) {
        return world.livingNodes().stream()
                .filter(node -> node.uid().equals(uid))
                .findAny();
    }
}
