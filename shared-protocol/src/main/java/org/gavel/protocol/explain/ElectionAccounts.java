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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;

/**
 * Joins each election's record to the time and the messages that trace events show. Events may arrive in any order and
 * more than once. An account is produced once its leader serves and the events of the last messages have had time to
 * arrive.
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
     * The wait for a leader's own report. If the leader has crashed, the reports of its followers are used after this
     * time.
     */
    public static final long LEADER_REPORT_WAIT_MS = 3_000;

    private static final Set<TraceKind> VERDICTS = Set.of(TraceKind.SUSPECTED, TraceKind.DEAD, TraceKind.CLEARED);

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

    private final Map<Long, Set<Long>> reported = new HashMap<>();
    /** No account is due before this time. */
    private long nextMs = Long.MAX_VALUE;

    /**
     * Identifies one message. The epoch is included because a node that rejoins a ring restarts its message numbers.
     */
    private record Hop(MessageKey key, long epoch) {}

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
                || switch (event.protocol()) {
                    case "election" -> true;
                    case "heartbeat" -> VERDICTS.contains(event.type());
                    default -> false;
                };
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
            nextMs = Math.min(nextMs, dueMs(event));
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
     * time. If only followers report a leader, {@link #LEADER_REPORT_WAIT_MS} applies instead.
     */
    public List<ElectionAccount> take(long untilMs) {
        if (untilMs < nextMs) {
            return List.of();
        }
        nextMs = events.stream()
                .mapToLong(this::dueMs)
                .filter(ms -> ms > untilMs)
                .min()
                .orElse(Long.MAX_VALUE);
        List<TraceEvent> due = new ArrayList<>(events.stream()
                .filter(e -> isServing(e) && dueMs(e) <= untilMs && !isReported(e))
                .toList());
        events.stream()
                .filter(e -> isLed(e) && dueMs(e) <= untilMs && !isReported(e) && sawElection(e))
                .map(ElectionAccounts::serving)
                .forEach(due::add);
        if (due.isEmpty()) {
            return List.of();
        }
        List<TraceEvent> ordered = CausalOrder.of(new ArrayList<>(events));
        List<ElectionAccount> accounts = new ArrayList<>();
        for (TraceEvent serving : due) {
            if (reported.computeIfAbsent(serving.facts().log(), log -> new HashSet<>())
                    .add(serving.epoch())) {
                accounts.add(account(serving, ordered));
            }
        }
        return accounts;
    }

    /** Returns the time at which this event makes an account due. Most events never do. */
    private long dueMs(TraceEvent event) {
        return isServing(event)
                ? event.atMs() + SETTLE_MS
                : isLed(event) ? event.atMs() + leaderReportWaitMs : Long.MAX_VALUE;
    }

    private boolean isReported(TraceEvent serving) {
        return reported.getOrDefault(serving.facts().log(), Set.of()).contains(serving.epoch());
    }

    private static boolean isServing(TraceEvent event) {
        return event.protocol().equals("replication") && event.is(TraceKind.SERVING) && event.epoch() > 0;
    }

    private static boolean isLed(TraceEvent event) {
        return event.protocol().equals("replication") && event.is(TraceKind.LED) && event.epoch() > 0;
    }

    /**
     * Returns true if the reporting node took part in the election. A node that joined or restarted later learns of a
     * leader long after it was elected.
     */
    private boolean sawElection(TraceEvent led) {
        return events.stream()
                .anyMatch(e -> e.protocol().equals("election")
                        && e.facts() != null
                        && e.node().equals(led.node())
                        && e.epoch() == led.epoch()
                        && e.facts().log() == led.facts().log());
    }

    /** Builds the event that the leader itself would have reported. */
    private static TraceEvent serving(TraceEvent led) {
        return new TraceEvent(
                        led.atMs(),
                        led.subject(),
                        "replication",
                        TraceKind.SERVING.word(),
                        led.group(),
                        led.subject(),
                        led.sentence())
                .with(led.facts().log(), led.epoch(), led.facts().index(), null);
    }

    /**
     * Returns the retained events of an election in causal order, from the first suspicion of the previous leader until
     * all nodes know the new one.
     */
    public List<TraceEvent> events(ElectionAccount account) {
        return CausalOrder.of(events.stream()
                .filter(e -> e.atMs() >= account.sinceMs()
                        && e.atMs() <= account.atMs() + SETTLE_MS
                        && belongsTo(e, account))
                .distinct()
                .toList());
    }

    private static boolean belongsTo(TraceEvent event, ElectionAccount account) {
        if (event.facts() == null) {
            return !account.former().isNobody()
                    && !event.is(TraceKind.START)
                    && !event.is(TraceKind.LEFT)
                    && (event.subject().equals(account.former())
                            || event.group() == account.group() && event.node().equals(account.former()));
        }
        boolean bootstraps = account.isOfRing() && account.cause() == Cause.FIRST && event.group() == Links.NODE_GROUP;
        return bootstraps
                || event.facts().log() == account.log()
                        && event.epoch() > account.formerEpoch()
                        && event.epoch() <= account.epoch();
    }

    // ---------------------------------------------------------------- Building one account

    private ElectionAccount account(TraceEvent serving, List<TraceEvent> all) {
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
                .filter(e -> e.protocol().equals("election") && e.atMs() <= serving.atMs())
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
        return new ElectionAccount(
                serving.group(),
                serving.facts().log(),
                epoch,
                serving.node(),
                first ? Uid.NOBODY : former,
                first ? 0 : formerEpoch,
                cause,
                sinceMs,
                serving.atMs(),
                nomination == null ? List.of() : nomination.members(Part.CANDIDATE),
                messages.size(),
                whole,
                rounds,
                promised == null
                        ? ElectionAccount.LOST_UNKNOWN
                        : Math.max(
                                0,
                                committedBefore(serving, group)
                                        - promised.facts().index()),
                own.stream().anyMatch(e -> e.is(TraceKind.FORGOTTEN)),
                first
                        && all.stream()
                                .anyMatch(e -> e.group() == serving.group()
                                        && (isServing(e) || isLed(e))
                                        && e.atMs() < serving.atMs()
                                        && e.facts().log() != serving.facts().log()),
                recorded.finding() != null && recorded.finding().cause() == FailureCause.SHUTDOWN,
                Trigger.of(recorded.finding()).orElse(null),
                cause == Cause.ITSELF ? reelection(recorded, group, before) : null,
                HigherIds.of(nomination, knownNodes(all, serving.atMs()), followers(all, serving, formerEpoch))
                        .except((node, reason) -> cause.isFailure() && node.equals(former)));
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
                .filter(ms -> ms >= recordedMs - SETTLE_MS)
                .reduce(recordedMs, Math::min);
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

    /** A leader reports its request for a new epoch under the old one, so that event is selected by its time. */
    private static Reelection reelection(ElectionCause cause, List<TraceEvent> group, TraceEvent before) {
        List<TraceEvent> since = group.stream()
                .filter(e -> e.epoch() > before.epoch() || e.is(TraceKind.FRESH_EPOCH) && e.atMs() > before.atMs())
                .toList();
        return Reelection.of(cause, since).orElse(null);
    }

    /**
     * Returns the event with which the previous leader began to serve, or null if there was none or it is unknown. A
     * node that had followers may never have served, because serving requires a committed entry of its own epoch. If
     * that node's events were lost with it, the previous leader is unknown.
     */
    private static TraceEvent before(List<TraceEvent> group, long epoch) {
        TraceEvent before = newest(group, e -> (isServing(e) || isLed(e)) && e.epoch() < epoch);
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
                        && e.protocol().equals("election")
                        && e.facts() != null
                        && e.atMs() <= serving.atMs())
                .toList();
    }

    /** Returns the highest index that any node knew to be committed under an earlier leader. */
    private long committedBefore(TraceEvent serving, List<TraceEvent> group) {
        Stream<Long> reported = group.stream()
                .filter(e -> e.epoch() < serving.epoch()
                        && Set.of(TraceKind.CANDIDATE, TraceKind.FOLLOWS, TraceKind.SERVING)
                                .contains(e.type()))
                .map(e -> e.facts().index());
        Stream<Long> seen = committed.entrySet().stream()
                .filter(e ->
                        e.getKey().log() == serving.facts().log() && e.getKey().epoch() < serving.epoch())
                .map(Map.Entry::getValue);
        return Stream.concat(reported, seen).mapToLong(Long::longValue).max().orElse(0);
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
                                || e.protocol().equals("heartbeat")
                                        && e.atMs() <= endMs
                                        && !e.subject().equals(former)
                                        && !reporters.contains(e.subject()));
    }
}
