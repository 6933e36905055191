package org.gavel.protocol.explain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Phases;

/**
 * Finds each new leader's record in the trace events, and keeps the events that show its election step by step. Events
 * may arrive in any order and more than once, and one copy of a record is enough.
 */
public final class ElectionAccounts {
    /** The maximum number of events kept for all elections together. The oldest are dropped first. */
    public static final int EVENTS_MAX = 20_000;

    private static final int EVENTS_OF_ONE_MAX = 2_000;
    private static final int LEADERSHIPS_MAX = 1_000;
    /**
     * The wait for late events. An event from before a leader began to serve can arrive after the leader's own report.
     */
    public static final long SETTLE_MS = 400;
    /**
     * The wait for a leader's own report, and for the end of its announcement's lap. If the leader has crashed, the
     * reports of its followers are used after this time.
     */
    public static final long LEADER_REPORT_WAIT_MS = 3_000;

    private static final Set<TraceKind> VERDICTS = Set.of(TraceKind.SUSPECTED, TraceKind.DEAD, TraceKind.CLEARED);

    private static final Set<TraceKind> WITH_COMMIT_INDEX =
            Set.of(TraceKind.CANDIDATE, TraceKind.FOLLOWS, TraceKind.SERVING);

    /** The leader's own report has the exact time, unless its clock has jumped since. */
    private static final Comparator<TraceEvent> BEST_DATED =
            Comparator.comparing(ElectionAccounts::isMisdated).thenComparing(event -> !event.is(TraceKind.SERVING));

    private final int eventsMax;
    private final long leaderReportWaitMs;
    private final Deque<TraceEvent> events = new ArrayDeque<>();
    /** The highest index reported as committed, with one value per leader's epoch however many bids there were. */
    private final Map<Leading, Long> committed = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Leading, Long> eldest) {
            return size() > LEADERSHIPS_MAX;
        }
    };

    /** The leaders whose accounts have been returned. */
    private final Map<Leading, Uid> reported = new HashMap<>();

    /** No account is due before this time. */
    private long nextMs = Long.MAX_VALUE;

    private record Leading(long log, long epoch) {}

    /** Creates an instance for the events of many nodes. */
    public ElectionAccounts() {
        this(EVENTS_MAX, LEADER_REPORT_WAIT_MS);
    }

    private ElectionAccounts(int eventsMax, long leaderReportWaitMs) {
        this.eventsMax = eventsMax;
        this.leaderReportWaitMs = leaderReportWaitMs;
    }

    /** Creates an instance for the events of a single node, which does not wait for a remote leader's report. */
    public static ElectionAccounts ofOneNode() {
        return new ElectionAccounts(EVENTS_OF_ONE_MAX, SETTLE_MS);
    }

    /** Keeps the event if an account may need it. */
    public void add(TraceEvent event) {
        boolean wanted = event.isOfLeadership()
                || event.isForgetting()
                || event.is(TraceKind.START)
                || event.is(TraceKind.LEFT)
                || event.isFrom(TraceProtocol.ELECTION)
                || event.isFrom(TraceProtocol.HEARTBEAT) && VERDICTS.contains(event.type());
        if (event.is(TraceKind.COMMITTED) && event.facts() != null) {
            committed.merge(
                    new Leading(event.facts().log(), event.epoch()),
                    event.facts().index(),
                    Math::max);
        } else if (wanted) {
            if (events.size() >= eventsMax) {
                events.poll();
            }
            events.add(event);
            // The end of an announcement's lap can make a report due that has been waiting for it.
            boolean isLastHop = event.is(TraceKind.ELECTED_RECEIVED)
                    || event.is(TraceKind.ELECTED_SENT) && event.peer().equals(event.subject());
            nextMs = Math.min(nextMs, isLastHop ? event.atMs() + SETTLE_MS : dueMs(event));
        }
    }

    /**
     * Adds past events. Each account is passed on as soon as it is complete, because later events may evict those that
     * it needs.
     */
    public void addAll(Collection<TraceEvent> remembered, Consumer<ElectionAccount> reported) {
        remembered.stream().sorted(Comparator.comparingLong(TraceEvent::atMs)).forEach(event -> {
            take(event.atMs()).forEach(reported);
            add(event);
        });
    }

    public void clear() {
        events.clear();
        committed.clear();
        reported.clear();
        nextMs = Long.MAX_VALUE;
    }

    /**
     * Returns the accounts not yet returned of all leaders that began to serve at least {@link #SETTLE_MS} before this
     * time. If only replicas report a leader, or its announcement is still on its way, {@link #LEADER_REPORT_WAIT_MS}
     * applies instead.
     */
    public List<ElectionAccount> take(long untilMs) {
        if (untilMs < nextMs) {
            return List.of();
        }
        List<TraceEvent> reports = events.stream()
                .filter(event -> event.succession() != null && !reported.containsKey(leading(event)))
                .sorted(Comparator.comparingLong(ElectionAccounts::servedAtMs))
                .toList();
        nextMs = reports.stream()
                .mapToLong(this::dueMs)
                .filter(ms -> ms > untilMs)
                .min()
                .orElse(Long.MAX_VALUE);
        List<ElectionAccount> accounts = new ArrayList<>();
        for (TraceEvent due : reports) {
            if (dueMs(due) <= untilMs) {
                // A predecessor's account comes first, even if it would wait longer for its leader's own report.
                reports.stream()
                        .filter(one -> one.facts().log() == due.facts().log() && one.epoch() <= due.epoch())
                        .sorted(Comparator.comparingLong(TraceEvent::epoch).thenComparing(BEST_DATED))
                        .forEach(report -> addAccount(report, accounts));
            }
        }
        return accounts;
    }

    private void addAccount(TraceEvent report, List<ElectionAccount> accounts) {
        if (!reported.containsKey(leading(report))) {
            accounts.add(account(report));
            reported.put(leading(report), report.succession().leader());
        }
    }

    /** Returns the time at which this event makes an account due. Most events never do. */
    private long dueMs(TraceEvent event) {
        if (event.succession() == null) {
            return Long.MAX_VALUE;
        }
        long atMs = event.atMs() + (isMisdated(event) ? event.clockErrorMs() : 0);
        if (!event.is(TraceKind.SERVING)) {
            return atMs + leaderReportWaitMs;
        }
        // The nodes join a ring's founder at once, so its announcement rarely finishes its lap.
        boolean isBootstrap =
                event.group() == Links.RING_GROUP && event.succession().formerEpoch() == 0;
        if (isBootstrap || !ElectionMessages.expectsLap(event.succession())) {
            return atMs + SETTLE_MS;
        }
        return events.stream()
                .filter(hop -> hop.facts() != null
                        && hop.facts().log() == event.facts().log()
                        && ElectionMessages.endsLap(hop, event.succession()))
                .mapToLong(hop -> Math.max(atMs, hop.atMs()) + SETTLE_MS)
                .reduce(atMs + leaderReportWaitMs, Math::min);
    }

    private static boolean isMisdated(TraceEvent event) {
        return event.clockErrorMs() > SETTLE_MS;
    }

    private static Leading leading(TraceEvent event) {
        return new Leading(event.facts().log(), event.epoch());
    }

    /** Returns when the leader began to serve. A replica knows only when the record arrived. */
    public static long servedAtMs(TraceEvent report) {
        return report.atMs()
                - (report.is(TraceKind.SERVING) ? 0 : report.facts().recordedAgoMs());
    }

    /**
     * Returns the retained events of an election in logical order, from the first suspicion of the previous leader
     * until all nodes know the new one.
     */
    public List<TraceEvent> events(ElectionAccount account) {
        return new ElectionScope(
                        account.group(),
                        account.log(),
                        account.formerEpoch(),
                        account.epoch(),
                        account.former(),
                        account.cause(),
                        account.sinceMs(),
                        account.atMs())
                .select(events);
    }

    // ---------------------------------------------------------------- Wording one record

    private ElectionAccount account(TraceEvent report) {
        Succession record = report.succession();
        long log = report.facts().log();
        long atMs = servedAtMs(report);
        // A winner that has been restarted knows its predecessor's epoch only. That epoch's own record has the name.
        Uid former = record.former().isNobody()
                ? reported.getOrDefault(new Leading(log, record.formerEpoch()), Uid.NOBODY)
                : record.former();
        Nomination nomination = Nomination.in(report);
        Cause cause = record.adoptedIndex() == 0
                ? Cause.FIRST
                : former.equals(record.leader()) ? Cause.ITSELF : nomination.cause();
        List<TraceEvent> inOrder = events.stream()
                .sorted(Comparator.comparingLong(TraceEvent::atMs))
                .toList();
        Finding finding = record.election().cause().finding();
        ElectionScope scope = new ElectionScope(
                report.group(), log, record.formerEpoch(), record.epoch(), former, cause, sinceMs(report), atMs);
        return new ElectionAccount(
                report.group(),
                log,
                record.epoch(),
                record.leader(),
                former,
                record.formerEpoch(),
                cause,
                scope.sinceMs(),
                atMs,
                durationMs(record),
                record.phases(),
                FailoverTime.in(report),
                nomination.members(Part.CANDIDATE),
                ElectionMessages.of(record, scope.select(events)),
                record.effort().rounds(),
                record.adoptedIndex() == Succession.UNKNOWN
                        ? ElectionAccount.LOST_UNKNOWN
                        : Math.max(0, committedBefore(report) - record.adoptedIndex()),
                record.occasion().isForgetting(),
                cause == Cause.FIRST && hasSeenAnotherLog(report),
                finding != null && finding.cause() == FailureCause.SHUTDOWN,
                Trigger.of(finding).orElse(null),
                cause == Cause.ITSELF ? Reelection.of(record).orElse(null) : null,
                HigherIds.of(
                                record.election().parts().isEmpty() ? null : nomination,
                                knownNodes(inOrder, atMs),
                                followers(inOrder, report, record.formerEpoch()))
                        .except((node, reason) -> cause.isFailure() && node.equals(former)));
    }

    /** Returns the sum of the phases. If the silence is unknown, the time counts from the first suspicion. */
    private static long durationMs(Succession record) {
        Phases phases = record.phases();
        boolean lacksSilence = phases.silenceMs() == Succession.UNKNOWN
                && record.election().cause().kind() == ElectionCause.Kind.FAILED;
        return lacksSilence || phases.equals(Phases.NONE) ? record.sinceAgoMs() : phases.totalMs();
    }

    /** A record's ages lack the time that its tokens spent on the network, so events just before it count too. */
    private long sinceMs(TraceEvent report) {
        Succession record = report.succession();
        long recordedMs = report.atMs() - report.facts().recordedAgoMs() - FailoverTime.beganAgoMs(record);
        long lapMs = record.own() == null ? 0 : record.own().joinedAgoMs();
        return record.phases().equals(Phases.NONE)
                ? recordedMs
                : events.stream()
                        .filter(event -> event.finding() == null
                                ? event.isOfLeadership()
                                        && event.facts().log() == report.facts().log()
                                        && event.epoch() > record.formerEpoch()
                                : event.subject().equals(record.former()))
                        .mapToLong(TraceEvent::atMs)
                        .filter(ms -> ms >= recordedMs - SETTLE_MS - lapMs)
                        .reduce(recordedMs, Math::min);
    }

    private boolean hasSeenAnotherLog(TraceEvent report) {
        return events.stream()
                .anyMatch(event -> event.group() == report.group()
                        && (event.is(TraceKind.SERVING) || event.is(TraceKind.LED))
                        && event.facts() != null
                        && event.atMs() < report.atMs()
                        && event.facts().log() != report.facts().log());
    }

    /** Returns the highest index that any node knew to be committed under an earlier leader. */
    private long committedBefore(TraceEvent report) {
        long log = report.facts().log();
        Stream<Long> traced = events.stream()
                .filter(event -> event.isOfLeadership()
                        && event.facts().log() == log
                        && event.epoch() < report.epoch()
                        && WITH_COMMIT_INDEX.contains(event.type()))
                .map(event -> event.facts().index());
        Stream<Long> seen = committed.entrySet().stream()
                .filter(entry -> entry.getKey().log() == log && entry.getKey().epoch() < report.epoch())
                .map(Map.Entry::getValue);
        return Stream.concat(traced, seen).mapToLong(Long::longValue).max().orElse(0);
    }

    /** Returns the nodes that followed the previous leader, and had neither left nor been declared dead since. */
    private static Set<Uid> followers(List<TraceEvent> all, TraceEvent serving, long formerEpoch) {
        Set<Uid> nodes = new HashSet<>();
        all.stream().filter(e -> e.atMs() <= serving.atMs()).forEach(event -> {
            if (event.group() == serving.group() && event.is(TraceKind.FOLLOWS) && event.epoch() == formerEpoch) {
                nodes.add(event.node());
            } else if (event.group() == serving.group() && event.is(TraceKind.LEFT)) {
                nodes.remove(event.node());
            } else if (event.is(TraceKind.DEAD)) {
                nodes.remove(event.subject());
            }
        });
        return nodes;
    }

    /** Returns the nodes that had started or followed a leader by this time, and were not confirmed dead since. */
    private static Set<Uid> knownNodes(List<TraceEvent> all, long untilMs) {
        Set<Uid> nodes = new HashSet<>();
        for (TraceEvent event : all) {
            if (event.atMs() <= untilMs && (event.isOfLeadership() || event.is(TraceKind.START))) {
                nodes.add(event.node());
            } else if (event.atMs() <= untilMs && event.isProofOfEnd()) {
                nodes.remove(event.subject());
            }
        }
        return nodes;
    }
}
