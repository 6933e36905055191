package org.gavel.node.recording;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.explain.Nomination;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Succession;

/**
 * Gives the events of versions before 0.8 what today's nodes supply: a logical time, and each new leader's record. Both
 * are inferred from the events that the recording happens to have. The phases stay unknown.
 */
public final class InferredElections {
    /** The epoch is included because a node that rejoins a ring restarts its message numbers. */
    private record Hop(MessageKey key, long epoch) {}

    private record Leading(long log, long epoch) {}

    private InferredElections() {}

    /** Returns the completed events in the order in which they were given. */
    public static List<TraceEvent> complete(List<TraceEvent> events) {
        List<TraceEvent> ordered = CausalOrder.of(events);
        Map<TraceEvent, TraceEvent> completed = inferRecords(
                ordered.stream().filter(InferredElections::isEvidence).toList());
        long atMs = Long.MIN_VALUE;
        for (int i = 0; i < ordered.size(); i++) {
            TraceEvent event = ordered.get(i);
            atMs = Math.max(atMs, event.atMs());
            completed.put(event, completed.getOrDefault(event, event).at(atMs).atLogicalTime(i + 1L));
        }
        return events.stream().map(completed::get).toList();
    }

    private static boolean isEvidence(TraceEvent event) {
        return event.isOfLeadership()
                || event.isForgetting()
                || event.is(TraceKind.SUSPECTED)
                || event.is(TraceKind.DEAD)
                || event.is(TraceKind.CLEARED);
    }

    /** The leader's own report gets the record. If that is missing, the first follower's does. */
    private static Map<TraceEvent, TraceEvent> inferRecords(List<TraceEvent> evidence) {
        Map<TraceEvent, TraceEvent> completed = new IdentityHashMap<>();
        Set<Leading> done = new HashSet<>();
        for (TraceKind kind : List.of(TraceKind.SERVING, TraceKind.LED)) {
            for (int i = 0; i < evidence.size(); i++) {
                TraceEvent report = evidence.get(i);
                if (report.is(kind) && namesLeader(report)) {
                    Leading leading = new Leading(report.facts().log(), report.epoch());
                    List<TraceEvent> near = done.contains(leading) ? List.of() : around(i, evidence);
                    if ((kind == TraceKind.SERVING || sawElection(report, near)) && done.add(leading)) {
                        completed.put(report, withRecord(report, near));
                    }
                }
            }
        }
        return completed;
    }

    private static List<TraceEvent> around(int index, List<TraceEvent> evidence) {
        long untilMs = evidence.get(index).atMs() + ElectionAccounts.LEADER_REPORT_WAIT_MS;
        int end = index;
        while (end < evidence.size() && evidence.get(end).atMs() <= untilMs) {
            end++;
        }
        return evidence.subList(Math.max(0, end - ElectionAccounts.EVENTS_MAX), end);
    }

    private static boolean namesLeader(TraceEvent event) {
        return event.isFrom(TraceProtocol.REPLICATION)
                && (event.is(TraceKind.SERVING) || event.is(TraceKind.LED))
                && event.epoch() > 0
                && !event.subject().isNobody();
    }

    /**
     * Returns true if the reporting node took part in the election. A node that joined or restarted later learns of a
     * leader long after it was elected.
     */
    private static boolean sawElection(TraceEvent led, List<TraceEvent> events) {
        return events.stream()
                .anyMatch(e -> e.isFrom(TraceProtocol.ELECTION)
                        && e.facts() != null
                        && e.node().equals(led.node())
                        && e.epoch() == led.epoch()
                        && e.facts().log() == led.facts().log());
    }

    /** Builds the event that the leader itself would have reported. */
    private static TraceEvent serving(TraceEvent led) {
        return TraceEvent.of(
                        led.atMs(),
                        led.subject(),
                        TraceProtocol.REPLICATION.word(),
                        TraceKind.SERVING.word(),
                        led.group(),
                        led.subject(),
                        led.sentence())
                .with(led.facts().log(), led.epoch(), led.facts().index(), null);
    }

    private static TraceEvent withRecord(TraceEvent report, List<TraceEvent> all) {
        TraceEvent serving = serving(report);
        long epoch = serving.epoch();
        List<TraceEvent> group = all.stream()
                .filter(e -> e.group() == serving.group()
                        && e.facts() != null
                        && e.facts().log() == serving.facts().log()
                        && e.epoch() <= epoch)
                .toList();
        TraceEvent before = before(group, epoch);
        long formerEpoch = before == null ? 0 : before.epoch();
        Uid former = before == null ? Uid.NOBODY : before.subject();
        TraceEvent candidate = last(group, e -> e.is(TraceKind.CANDIDATE) && isOf(e, serving));
        boolean first = candidate == null
                ? formerEpoch == 0 && epoch == 1
                : candidate.facts().index() == 0;
        boolean knowsFormer = first || formerEpoch > 0;
        // If the previous leader is unknown, earlier attempts may belong to its election.
        List<TraceEvent> own = group.stream()
                .filter(e -> knowsFormer ? e.epoch() > formerEpoch : e.epoch() == epoch)
                .toList();
        List<TraceEvent> election = own.stream()
                .filter(e -> e.isFrom(TraceProtocol.ELECTION) && e.atMs() <= serving.atMs())
                .toList();
        if (first && election.isEmpty() && serving.group() == Links.RING_GROUP) {
            election = bootstrapEvents(
                    serving, all); // Nodes that find no ring elect one to bootstrap it, before the group exists.
        }
        Nomination nomination = Nomination.of(serving.node(), election).orElse(null);
        TraceEvent promised = last(own, e -> e.is(TraceKind.PROMISED) && isOf(e, serving));
        // Each attempt uses the next epoch, so a missing epoch means that its events are lost.
        long tries = election.stream().mapToLong(TraceEvent::epoch).distinct().count();
        Optional<Nomination> origin = origin(nomination, election, formerEpoch);
        ElectionCause recorded = origin.map(Nomination::recorded).orElse(ElectionCause.NONE);
        Cause ofFormer = former.equals(serving.node())
                ? Cause.ITSELF
                : origin.map(Nomination::cause).orElse(Cause.UNKNOWN);
        Cause cause = first ? Cause.FIRST : ofFormer;
        long beganMs = election.stream()
                .filter(e -> first
                        || e.epoch()
                                == (nomination == null
                                        ? epoch
                                        : nomination.event().epoch()))
                .mapToLong(TraceEvent::atMs)
                .reduce((candidate == null ? serving : candidate).atMs(), Math::min);
        long sinceMs = origin.map(found -> Math.max(before.atMs(), sinceMs(found, own, all)))
                .orElse(beganMs);
        Set<Hop> messages = hops(election.stream());
        messages.removeAll(hops(election.stream().filter(e -> e.atMs() < sinceMs)));
        election = election.stream().filter(e -> e.atMs() >= sinceMs).toList();
        int rounds = (int) election.stream()
                .filter(e -> e.is(TraceKind.NOMINATED) || e.is(TraceKind.ELECTED))
                .mapToLong(TraceEvent::epoch)
                .distinct()
                .count();
        boolean whole = knowsFormer
                && cause != Cause.UNKNOWN
                && (first || tries >= epoch - formerEpoch)
                && isWhole(
                        messages,
                        election,
                        former,
                        all.stream()
                                .filter(e -> e.atMs() >= sinceMs
                                        && (e.group() == serving.group() || e.group() == Links.NODE_GROUP))
                                .toList());
        Map<Uid, Part> parts = nomination == null
                ? Map.of()
                : nomination.event().facts().election().parts();
        long adoptedIndex =
                promised == null ? Succession.UNKNOWN : promised.facts().index();
        List<TraceEvent> sinceTerm = cause == Cause.ITSELF ? sinceTerm(group, before) : List.of();
        Succession record = new Succession(
                epoch,
                serving.node(),
                first ? Uid.NOBODY : former,
                first ? 0 : formerEpoch,
                first ? 0 : adoptedIndex == 0 ? Succession.UNKNOWN : adoptedIndex,
                new ElectionRecord(recorded, parts),
                new Succession.Effort(
                        messages.size(),
                        rounds,
                        whole,
                        first(sinceTerm, TraceKind.TAKE_OVER_FAILED).isPresent()),
                Succession.Phases.NONE,
                serving.atMs() - sinceMs,
                occasion(own, sinceTerm),
                null);
        return withMembersOf(nomination, report).with(record, 0);
    }

    /** The oldest nominations do not list their relays, and {@code HigherIds} must know that. */
    private static TraceEvent withMembersOf(Nomination nomination, TraceEvent report) {
        if (nomination == null || !nomination.event().is(TraceKind.NOMINATED)) {
            return report;
        }
        TraceEvent.Facts own = report.facts();
        TraceEvent.Facts listed = nomination.event().facts();
        return report.with(new TraceEvent.Facts(
                own.log(),
                own.epoch(),
                own.index(),
                nomination.members(Part.CANDIDATE),
                listed.relays(),
                null,
                null,
                null,
                null,
                0));
    }

    /** A leader reports its request for a new epoch under the old one, so that event is selected by its time. */
    private static List<TraceEvent> sinceTerm(List<TraceEvent> group, TraceEvent before) {
        return group.stream()
                .filter(e -> e.epoch() > before.epoch() || e.is(TraceKind.FRESH_EPOCH) && e.atMs() > before.atMs())
                .toList();
    }

    private static Succession.Occasion occasion(List<TraceEvent> own, List<TraceEvent> sinceTerm) {
        return new Succession.Occasion(
                first(sinceTerm, TraceKind.STARTED).map(TraceEvent::node).orElse(Uid.NOBODY),
                first(sinceTerm, TraceKind.FRESH_EPOCH).map(TraceEvent::subject).orElse(Uid.NOBODY),
                first(own, TraceKind.FORGOTTEN).isPresent());
    }

    private static Optional<TraceEvent> first(List<TraceEvent> events, TraceKind kind) {
        return events.stream().filter(e -> e.is(kind)).findFirst();
    }

    /**
     * Returns the record that says how the previous leader was lost. A later one may name a nominee that never served.
     */
    private static Optional<Nomination> origin(Nomination winning, List<TraceEvent> election, long formerEpoch) {
        return Optional.ofNullable(winning)
                .flatMap(last -> last.recorded().formerEpoch() == formerEpoch
                        ? Optional.of(last)
                        : Nomination.latest(
                                election, earlier -> earlier.recorded().formerEpoch() == formerEpoch))
                .filter(found -> formerEpoch > 0 && found.recorded().kind() != ElectionCause.Kind.NONE);
    }

    /** A record's age lacks the time that its token spent on the network, so events just before it count too. */
    private static long sinceMs(Nomination origin, List<TraceEvent> own, List<TraceEvent> all) {
        long recordedMs = origin.event().atMs() - origin.recorded().ageMs();
        Stream<TraceEvent> verdicts = all.stream()
                .filter(e -> e.finding() != null
                        && e.subject().equals(origin.recorded().former()));
        return Stream.concat(own.stream(), verdicts)
                .mapToLong(TraceEvent::atMs)
                .filter(ms -> ms >= recordedMs - ElectionAccounts.SETTLE_MS)
                .reduce(recordedMs, Math::min);
    }

    /**
     * Returns the event with which the previous leader began to serve, or null if there was none or it is unknown. A
     * node that had followers may never have served, because serving requires a committed entry of its own epoch. If
     * that node's events were lost with it, the previous leader is unknown.
     */
    private static TraceEvent before(List<TraceEvent> group, long epoch) {
        TraceEvent before = newest(group, e -> namesLeader(e) && e.epoch() < epoch);
        long known = before == null ? 0 : before.epoch();
        boolean doubtful = group.stream()
                .anyMatch(e -> e.is(TraceKind.FOLLOWS)
                        && e.epoch() > known
                        && e.epoch() < epoch
                        && group.stream()
                                .noneMatch(own -> own.is(TraceKind.CANDIDATE)
                                        && own.epoch() == e.epoch()
                                        && own.node().equals(e.subject())));
        return doubtful ? null : before;
    }

    /** Returns true if the event comes from the same leader in the same epoch. */
    private static boolean isOf(TraceEvent event, TraceEvent serving) {
        return event.epoch() == serving.epoch() && event.node().equals(serving.node());
    }

    private static List<TraceEvent> bootstrapEvents(TraceEvent serving, List<TraceEvent> all) {
        return all.stream()
                .filter(e -> e.group() == Links.NODE_GROUP
                        && e.isFrom(TraceProtocol.ELECTION)
                        && e.facts() != null
                        && e.atMs() <= serving.atMs())
                .toList();
    }

    private static TraceEvent last(List<TraceEvent> events, Predicate<TraceEvent> test) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (test.test(events.get(i))) {
                return events.get(i);
            }
        }
        return null;
    }

    /** Returns the first matching event of the highest epoch, or null. */
    private static TraceEvent newest(List<TraceEvent> events, Predicate<TraceEvent> test) {
        TraceEvent newest = null;
        for (TraceEvent event : events) {
            if (test.test(event) && (newest == null || event.epoch() > newest.epoch())) {
                newest = event;
            }
        }
        return newest;
    }

    private static Set<Hop> hops(Stream<TraceEvent> election) {
        return election.filter(e -> e.message() != 0)
                .map(e -> new Hop(MessageKey.of(e), e.epoch()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns true if every participant has reported its events, apart from the previous leader, which was only sent
     * to. Any other node that was suspected and reports nothing may have continued the election in another partition.
     *
     * @param since the events about the nodes and this group from the start of the election on
     */
    private static boolean isWhole(Set<Hop> messages, List<TraceEvent> election, Uid former, List<TraceEvent> since) {
        Set<Uid> reporters = new HashSet<>();
        election.forEach(e -> reporters.add(e.node()));
        long endMs = election.stream().mapToLong(TraceEvent::atMs).max().orElse(0);
        boolean known = messages.stream()
                .allMatch(m -> reporters.contains(m.key().sender())
                        && (reporters.contains(m.key().receiver())
                                || m.key().receiver().equals(former)));
        return known
                && since.stream()
                        .noneMatch(e -> e.isForgetting()
                                || e.isFrom(TraceProtocol.HEARTBEAT)
                                        && e.atMs() <= endMs
                                        && !e.subject().equals(former)
                                        && !reporters.contains(e.subject()));
    }
}
