package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.explain.ElectionAccount.Names;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Collects the events of one election while it runs, and rewrites its script until its story is known. */
final class TrackedElection {
    /** Holds two average attempts among 100 nodes. Beyond it, the attempts that no script shows are dropped. */
    static final int EVENTS_MAX = 4_000;

    private final long id;
    private final long group;
    private final Set<Uid> members;
    private final long openedMs;
    private final List<TraceEvent> events = new ArrayList<>();
    private Uid former;
    private long formerEpoch;
    private String auctionId = "";
    private Uid claimant = Uid.NOBODY;
    private long claimedMs;
    private Uid leader = Uid.NOBODY;
    private TraceEvent report;
    private long endedMs;
    private long activeMs;
    private ElectionScript script;
    private Election story;

    TrackedElection(long id, long group, ElectionTracker.Term before, Set<Uid> members, long nowMs) {
        this.id = id;
        this.group = group;
        former = before.leader();
        formerEpoch = before.epoch();
        this.members = members;
        openedMs = nowMs;
        activeMs = nowMs;
    }

    long group() {
        return group;
    }

    Uid former() {
        return former;
    }

    boolean isFinished() {
        return !leader.isNobody();
    }

    long openedMs() {
        return openedMs;
    }

    /** Returns when the last event arrived. */
    long activeMs() {
        return activeMs;
    }

    void add(TraceEvent event, long nowMs) {
        if (events.size() >= EVENTS_MAX) {
            LongSummaryStatistics epochs = events.stream()
                    .filter(kept -> kept.facts() != null)
                    .mapToLong(TraceEvent::epoch)
                    .summaryStatistics();
            events.removeIf(kept -> kept.epoch() > epochs.getMin() && kept.epoch() < epochs.getMax());
        }
        if (events.size() < EVENTS_MAX || event.isFrom(TraceProtocol.REPLICATION)) {
            events.add(event);
            script = null;
        }
        activeMs = nowMs;
    }

    /** Returns whether this event of the same group belongs to this finished election, and not to a later one. */
    boolean covers(TraceEvent event) {
        boolean isOfLog =
                event.facts() != null && event.facts().log() == report.facts().log();
        return isOfLog ? event.epoch() <= report.epoch() : event.atMs() <= endedMs;
    }

    /** Returns whether nothing has happened except that members have suspected this previous leader. */
    boolean isMereSuspicionOf(Uid suspect) {
        return !isFinished()
                && claimant.isNobody()
                && former.equals(suspect)
                && !events.isEmpty()
                && events.stream().allMatch(event -> event.is(TraceKind.SUSPECTED));
    }

    void nameAuction(String name) {
        if (auctionId.isEmpty() && !name.isEmpty()) {
            auctionId = name;
            script = null;
        }
    }

    /** Notes that a node's status says that it leads, before its events do. */
    void claim(Uid node, long nowMs) {
        claimant = node;
        claimedMs = nowMs;
        script = null;
    }

    Uid claimant() {
        return claimant;
    }

    long claimedMs() {
        return claimedMs;
    }

    /** Ends this election with its record, and returns the events that turn out to belong to a later one. */
    List<TraceEvent> finish(TraceEvent withRecord, Uid predecessor, long nowMs) {
        report = withRecord;
        former = predecessor;
        formerEpoch = withRecord.succession().formerEpoch();
        leader = withRecord.succession().leader();
        endedMs = ElectionAccounts.servedAtMs(withRecord);
        Predicate<TraceEvent> isLater = event -> event.facts() != null
                && event.facts().log() == withRecord.facts().log()
                && event.epoch() > withRecord.epoch();
        List<TraceEvent> later = events.stream().filter(isLater).toList();
        events.removeIf(isLater);
        add(withRecord, nowMs);
        return later;
    }

    /** Takes in another copy of a record. The leader's own has the exact time. */
    void addCopy(TraceEvent withRecord, long nowMs) {
        if (withRecord.is(TraceKind.SERVING) && withRecord.epoch() == report.epoch()) {
            endedMs = withRecord.atMs();
            add(withRecord, nowMs);
        }
    }

    /** Returns the script. Its steps are final once its story is among the finished elections. */
    ElectionScript script(List<Election> finished, Names names) {
        if (story == null && isFinished()) {
            story = finished.stream().filter(this::isToldBy).findFirst().orElse(null);
            script = story == null ? script : null;
        }
        if (script == null) {
            script = new ScriptWriter(new ElectionEvidence(group, former, leader, events), Optional.empty(), names)
                    .script(id, auctionId, members, claimant, formerEpoch, endedMs);
            script = story == null ? script : script.toldBy(story);
        }
        return script;
    }

    private boolean isToldBy(Election election) {
        return election.account().log() == report.facts().log()
                && election.account().epoch() == report.epoch()
                && election.account().former().equals(former);
    }
}
