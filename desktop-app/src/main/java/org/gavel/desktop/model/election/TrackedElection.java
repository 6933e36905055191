package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import org.gavel.protocol.explain.ElectionAccount.Names;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/** Collects the events of one election while it runs, and rewrites its script when they change. */
final class TrackedElection {
    /** Holds two average attempts among 100 nodes. Beyond it, the attempts that no script shows are dropped. */
    static final int EVENTS_MAX = 4_000;

    private final long id;
    private final long group;
    private final Uid former;
    private final Set<Uid> members;
    private final long openedMs;
    private final List<TraceEvent> events = new ArrayList<>();
    private String auctionId = "";
    private Uid claimant = Uid.NOBODY;
    private long claimedMs;
    private Uid leader = Uid.NOBODY;
    private TraceEvent serving;
    private long endedMs;
    private long activeMs;
    private ElectionScript script;

    TrackedElection(long id, long group, Uid former, Set<Uid> members, long nowMs) {
        this.id = id;
        this.group = group;
        this.former = former;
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
        if (events.size() < EVENTS_MAX || event.protocol().equals("replication")) {
            events.add(event);
            script = null;
        }
        activeMs = nowMs;
    }

    /** Returns whether this event of the same group belongs to this finished election, and not to a later one. */
    boolean covers(TraceEvent event) {
        return event.atMs() <= endedMs
                || serving != null
                        && event.facts() != null
                        && event.facts().log() == serving.facts().log()
                        && event.epoch() <= serving.epoch();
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

    void finish(TraceEvent event) {
        serving = event;
        finish(event.node(), event.atMs());
    }

    void finish(Uid winner, long atMs) {
        leader = winner;
        endedMs = atMs;
        script = null;
    }

    ElectionScript script(Names names) {
        if (script == null) {
            script = new ScriptWriter(new ElectionEvidence(group, former, leader, events), names)
                    .script(id, auctionId, members, claimant, endedMs);
        }
        return script;
    }
}
