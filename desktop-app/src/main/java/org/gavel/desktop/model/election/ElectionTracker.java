package org.gavel.desktop.model.election;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.explain.ElectionAccount.Names;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Succession;

/**
 * Follows the elections that happen while the app watches, and keeps a script of each. Statuses and events travel
 * separately, so either may be the first sign of an election. A script exists from that first sign on, which lets the
 * presentation hide a new leader in the very frame that reports it. Only the winner's record finishes a script.
 */
public final class ElectionTracker {
    /** The wait for the events of a node whose status says that it leads, and for an election's next sign of life. */
    public static final long PATIENCE_MS = 3_000;
    /** More elections than this cannot be presented in time; the oldest are dropped. */
    private static final int ELECTIONS_MAX = 32;
    /** Holds the verdicts of 100 nodes on several failures. */
    private static final int VERDICTS_MAX = 1_000;
    /** An older suspicion is not the cause of an election. */
    private static final long VERDICT_AGE_MAX_MS = 20_000;

    /** The events and statuses that one failure causes reach the app within this time of each other. */
    private static final long SAME_FAILURE_MS = 1_000;

    private static final Set<TraceKind> OPENING = Set.of(TraceKind.STARTED, TraceKind.TOKEN_SENT, TraceKind.NOMINATED);
    private static final Set<TraceKind> TAKE_OVER =
            Set.of(TraceKind.CANDIDATE, TraceKind.PROMISED, TraceKind.TAKE_OVER_FAILED);
    private static final Set<TraceKind> VERDICTS = Set.of(TraceKind.SUSPECTED, TraceKind.DEAD);

    private final List<TrackedElection> elections = new ArrayList<>();
    private final Deque<TraceEvent> verdicts = new ArrayDeque<>();

    /** The current term of each group. Its leader's failure would begin an election. */
    private final Map<Long, Term> terms = new HashMap<>();

    private Map<Long, Office> offices = Map.of();
    private long lastId;

    /** A leader, and its epoch when the app learned of it. */
    record Term(Uid leader, long epoch) {
        static final Term UNKNOWN = new Term(Uid.NOBODY, 0);
    }

    /** Takes in an event that has just happened. */
    public void add(TraceEvent event, long nowMs) {
        boolean replication = event.isFrom(TraceProtocol.REPLICATION) && event.facts() != null;
        if (event.isFrom(TraceProtocol.HEARTBEAT) || event.is(TraceKind.DRAINING)) {
            addVerdict(event, nowMs);
        } else if (event.succession() != null) {
            addRecord(event, nowMs);
        } else if (replication && event.is(TraceKind.FOLLOWS)) {
            forgetVerdicts(event.subject(), event.atMs());
        } else if (replication && TAKE_OVER.contains(event.type())
                || event.isFrom(TraceProtocol.ELECTION) && event.facts() != null) {
            electionOf(event, OPENING.contains(event.type()), nowMs).ifPresent(found -> found.add(event, nowMs));
        }
    }

    private void addVerdict(TraceEvent event, long nowMs) {
        if (event.is(TraceKind.CLEARED)) {
            verdicts.removeIf(
                    old -> old.node().equals(event.node()) && old.subject().equals(event.subject()));
            // A member that writes to the former port of a restarted leader takes it for crashed until it answers.
            if (verdicts.stream().noneMatch(old -> old.subject().equals(event.subject()))) {
                elections.removeIf(election -> election.isMereSuspicionOf(event.subject()));
            }
        } else if (VERDICTS.contains(event.type()) || event.is(TraceKind.DRAINING)) {
            if (verdicts.size() >= VERDICTS_MAX) {
                verdicts.poll();
            }
            verdicts.add(event);
            elections.stream()
                    .filter(election -> isAboutFormer(event, election))
                    .filter(election -> !election.isFinished() || election.covers(event))
                    .forEach(election -> election.add(event, nowMs));
            if (event.showsCrash()) {
                // The crash is shown before the suspicion that it causes. Mere silence often clears up, so it waits.
                offices.forEach((group, office) -> {
                    if (office.isHeldBy(event.subject())
                            && event.subject().equals(term(group).leader())) {
                        // An attempt that began while the leader was still serving has nothing to do with its crash.
                        last(group, false)
                                .filter(earlier -> nowMs - earlier.openedMs() > SAME_FAILURE_MS)
                                .ifPresent(elections::remove);
                        running(group, nowMs);
                    }
                });
            }
        }
    }

    private static boolean isAboutFormer(TraceEvent event, TrackedElection election) {
        return event.is(TraceKind.DRAINING)
                ? event.group() == election.group() && event.node().equals(election.former())
                : event.subject().equals(election.former());
    }

    /** Ends an election with its winner's record, which alone says who followed whom. */
    private void addRecord(TraceEvent report, long nowMs) {
        long group = report.group();
        Optional<TrackedElection> over = last(group, true).filter(election -> election.covers(report));
        if (over.isPresent()) {
            over.get().addCopy(report, nowMs);
            return;
        }
        Succession record = report.succession();
        // A winner that has been restarted knows only its predecessor's epoch.
        Uid former = record.former().isNobody() && record.adoptedIndex() != 0
                ? term(group).leader()
                : record.former();
        List<TraceEvent> later = List.of();
        if (last(group, false).isPresent() || !former.isNobody() && !former.equals(record.leader())) {
            TrackedElection election = running(group, nowMs);
            boolean wasExpected = election.former().equals(former);
            later = election.finish(report, former, nowMs);
            if (!wasExpected) {
                addVerdictsTo(election, nowMs);
            }
        }
        terms.put(group, new Term(record.leader(), record.epoch()));
        long atMs = ElectionAccounts.servedAtMs(report);
        forgetVerdicts(record.leader(), atMs);
        // A leader that stepped down in an earlier term may end this one in another way.
        verdicts.removeIf(old -> old.is(TraceKind.DRAINING)
                && old.group() == group
                && old.node().equals(record.leader())
                && old.atMs() < atMs);
        later.forEach(event -> add(event, nowMs));
    }

    /** The node leads at this time, so what was said about an earlier failure of it explains no later election. */
    private void forgetVerdicts(Uid leader, long atMs) {
        verdicts.removeIf(old -> old.subject().equals(leader) && old.atMs() < atMs);
    }

    private Optional<TrackedElection> electionOf(TraceEvent event, boolean opens, long nowMs) {
        // Nodes that find no ring elect its first manager before the ring's group exists.
        boolean bootstrap = event.group() == Links.NODE_GROUP;
        long group = bootstrap ? Links.RING_GROUP : event.group();
        Optional<TrackedElection> over = last(group, true).filter(election -> election.covers(event));
        if (over.isPresent() || bootstrap && terms.containsKey(group)) {
            return over;
        }
        return opens ? Optional.of(running(group, nowMs)) : last(group, false);
    }

    private Term term(long group) {
        return terms.getOrDefault(group, Term.UNKNOWN);
    }

    private Optional<TrackedElection> last(long group, boolean finished) {
        return elections.stream()
                .filter(election -> election.group() == group && election.isFinished() == finished)
                .reduce((first, second) -> second);
    }

    /** Returns the group's unfinished election, which is opened if there is none. */
    private TrackedElection running(long group, long nowMs) {
        return last(group, false).orElseGet(() -> {
            TrackedElection opened = new TrackedElection(
                    ++lastId,
                    group,
                    term(group),
                    offices.getOrDefault(group, Office.UNKNOWN).living(),
                    nowMs);
            addVerdictsTo(opened, nowMs);
            if (elections.size() >= ELECTIONS_MAX) {
                elections.remove(0);
            }
            elections.add(opened);
            return opened;
        });
    }

    private void addVerdictsTo(TrackedElection election, long nowMs) {
        verdicts.stream()
                .filter(event -> isAboutFormer(event, election) && nowMs - event.atMs() <= VERDICT_AGE_MAX_MS)
                .forEach(event -> election.add(event, nowMs));
    }

    /**
     * Takes in the statuses of a frame, after its events, and returns the scripts, oldest first.
     *
     * @param current the offices by group; one without a living member is left out
     * @param finished the stories of the finished elections
     */
    public List<ElectionScript> update(Map<Long, Office> current, List<Election> finished, long nowMs, Names names) {
        for (long group : offices.keySet()) {
            if (!current.containsKey(group)) {
                // The auction is over or the power is off, so no later leader succeeds this one.
                terms.remove(group);
                last(group, false).ifPresent(elections::remove);
            }
        }
        current.forEach((group, office) -> compare(group, offices.getOrDefault(group, Office.UNKNOWN), office, nowMs));
        offices = current;
        List.copyOf(elections).forEach(election -> settle(election, nowMs));
        return elections.stream()
                .map(election -> election.script(finished, names))
                .toList();
    }

    private void compare(long group, Office before, Office office, long nowMs) {
        Uid known = term(group).leader();
        if (before.isHeldBy(known)
                && !office.living().contains(known)
                && office.members().contains(known)) {
            running(group, nowMs);
        }
        for (Uid node : office.claimants()) {
            boolean risen =
                    before.members().contains(node) && !before.claimants().contains(node);
            if (risen && !node.equals(known) && before.overdue().contains(node)) {
                // It was elected while the app could not hear it. That election is over, and was not the one seen here.
                last(group, false).ifPresent(elections::remove);
                terms.put(group, new Term(node, office.epoch()));
            } else if (risen
                    && !node.equals(known)
                    && (!known.isNobody() || last(group, false).isPresent())) {
                running(group, nowMs).claim(node, nowMs);
            }
        }
        boolean quiet = last(group, true)
                .filter(over -> nowMs - over.activeMs() < PATIENCE_MS)
                .isEmpty();
        // A leader that was replaced beyond a partition still claims its office.
        boolean replaced = last(group, true)
                        .filter(over -> over.former().equals(office.holder()))
                        .isPresent()
                && terms.containsKey(group);
        if (quiet
                && !replaced
                && last(group, false).isEmpty()
                && !office.isHeldBy(known)
                && !office.holder().isNobody()) {
            terms.put(group, new Term(office.holder(), office.epoch()));
        }
    }

    /** Drops an election whose record does not arrive, or that turned out to be needless. */
    private void settle(TrackedElection election, long nowMs) {
        Office office = offices.getOrDefault(election.group(), Office.UNKNOWN);
        election.nameAuction(office.auctionId());
        if (election.isFinished()) {
            return;
        }
        if (office.isHeldBy(election.claimant())) {
            if (nowMs - election.claimedMs() >= PATIENCE_MS) {
                elections.remove(election);
                terms.put(election.group(), new Term(election.claimant(), office.epoch()));
            }
        } else if ((office.members().isEmpty() || !office.holder().isNobody())
                && nowMs - election.activeMs() >= PATIENCE_MS) {
            elections.remove(election);
        }
    }

    /** Forgets everything, because the feed has jumped. IDs are not used again. */
    public void clear() {
        elections.clear();
        verdicts.clear();
        terms.clear();
        offices = Map.of();
    }
}
