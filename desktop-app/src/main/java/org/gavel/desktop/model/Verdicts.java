package org.gavel.desktop.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.FailureCause;

/**
 * What the members say of each other's end (protocol.md section 5). They know it long before this window misses a beat: it only hears a status
 * every heartbeat, they probe.
 */
final class Verdicts {
    /**
     * One member's word on another.
     *
     * @param sinceMs  it began to doubt then, by the feed's clock
     * @param deadMs   it gave the other up then; -1 while it only verifies
     * @param proven   it saw that the process has ended, or was told so by that process itself
     * @param crashed  it has that proof, or found that nothing listens on the port
     * @param shutDown the other announced its shutdown
     */
    private record Doubt(long sinceMs, long deadMs, boolean proven, boolean crashed, boolean shutDown) { }

    /** What follows for the window: {@link NodeHealth#DEAD}, or {@link NodeHealth#SUSPECTED} while too few have given it up. */
    record Verdict(NodeHealth health, long sinceMs, String why) { }

    private final Map<Uid, Map<Uid, Doubt>> doubts = new HashMap<>();

    /** Where each node was first heard. Members that have missed its move find the old port closed, which shows no crash. */
    private final Map<String, String> firstAddresses = new HashMap<>();
    private final Set<String> moved = new HashSet<>();

    void absorb(TraceEvent event, long now) {
        if (!event.protocol().equals("heartbeat") || event.subject().isNobody()) {
            return;
        }
        long atMs = Math.min(now, event.atMs());
        Map<Uid, Doubt> ofSubject = doubts.computeIfAbsent(event.subject(), uid -> new LinkedHashMap<>());
        boolean isEvidence = !moved.contains(event.subject().toString());
        // A node that has shut down keeps that verdict when an operator forgets it.
        boolean isForgotten = event.finding() != null && event.finding().cause() == FailureCause.FORGOTTEN;
        switch (event.type()) {
            case SUSPECTED -> ofSubject.put(event.node(), new Doubt(atMs, -1, false, false, false));
            case DEAD -> ofSubject.merge(event.node(), new Doubt(atMs, atMs, isEvidence && event.isProofOfEnd(), isEvidence && event.showsCrash(), event.isShutdownNotice()),
                (before, dead) -> isForgotten && before.shutDown ? before : new Doubt(before.sinceMs, atMs, dead.proven, dead.crashed, dead.shutDown));
            case CLEARED -> ofSubject.remove(event.node());
            default -> { }
        }
    }

    /** Whoever has spoken since it was given up is taken at its word; whoever is not known here any more needs no verdict. */
    void forget(Map<String, NodeReport> reports) {
        firstAddresses.keySet().retainAll(reports.keySet());
        moved.retainAll(reports.keySet());
        reports.forEach((uid, report) -> {
            if (!Objects.equals(firstAddresses.computeIfAbsent(uid, any -> report.status().address()), report.status().address())) {
                moved.add(uid);
            }
        });
        doubts.forEach((subject, by) -> {
            NodeReport report = reports.get(subject.toString());
            by.values().removeIf(doubt -> report == null || doubt.deadMs >= 0 && report.heardMs() > doubt.deadMs);
        });
        doubts.values().removeIf(Map::isEmpty);
    }

    /**
     * Returns the other nodes' verdict on a node. It is dead if one of them has seen its process exit. It is also dead if its port is closed or the app
     * has missed its heartbeat, and a majority has declared it dead, or the newest view excludes it, or another node has taken over its auction.
     * Otherwise it is only suspected, because in a partition both sides declare each other dead while the app hears both.
     *
     * @param witnesses members that are heard
     * @param overdue   its next heartbeat did not come
     * @param replaced  it was an auctioneer, and another node now serves its auction in a later epoch
     */
    Optional<Verdict> on(NodeReport report, Collection<Uid> witnesses, InstalledView newest, boolean overdue, boolean replaced) {
        Uid subject = Uid.parseHex(report.status().uid());
        Map<Uid, Doubt> by = doubts.getOrDefault(subject, Map.of());
        long others = witnesses.stream().filter(uid -> !uid.equals(subject)).count();
        long sinceMs = Long.MAX_VALUE;
        int gaveUp = 0;
        boolean proven = false;
        boolean crashed = false;
        boolean shutDown = false;
        // Members watch members: of one that is none yet they may just have found out that its former start has ended.
        boolean joining = !report.status().isMember();
        for (Map.Entry<Uid, Doubt> each : by.entrySet()) {
            Doubt doubt = each.getValue();
            boolean known = doubt.proven && !joining;
            // The node's own announcement still holds after the member that reported it has gone.
            boolean announced = known && doubt.shutDown;
            if (doubt.deadMs >= 0 && (announced || witnesses.contains(each.getKey())) && (overdue || known || report.heardMs() <= doubt.sinceMs)) {
                gaveUp++;
                proven |= known;
                shutDown |= announced;
                crashed |= doubt.crashed && !joining;
                sinceMs = Math.min(sinceMs, doubt.deadMs);
            }
        }
        if (gaveUp == 0) {
            return Optional.empty();
        }
        if (proven) {
            return Optional.of(new Verdict(NodeHealth.DEAD, sinceMs, shutDown ? Failure.SHUTDOWN_REASON : "its process has exited"));
        }
        String evidence = crashed ? "its port is closed; " : "";
        // A node beyond a partition is declared dead too, so silence alone counts only once the app has missed a heartbeat itself.
        boolean gone = crashed || overdue;
        if (gone && newest.isWithout(report.status())) {
            return Optional.of(new Verdict(NodeHealth.DEAD, sinceMs, evidence + "the other nodes declared it dead, and view " + newest.id() + " excludes it"));
        }
        if (gone && replaced) {
            return Optional.of(new Verdict(NodeHealth.DEAD, sinceMs, evidence + "it was declared dead, and another node has taken over its auction"));
        }
        return Optional.of(new Verdict(gone && 2L * gaveUp > others ? NodeHealth.DEAD : NodeHealth.SUSPECTED, sinceMs, evidence + gaveUp + " of " + others + " other nodes declared it dead"));
    }

    /** Returns the IDs of the members that have declared this node dead. */
    List<String> accusers(Uid subject) {
        return doubts.getOrDefault(subject, Map.of()).entrySet().stream().filter(doubt -> doubt.getValue().deadMs >= 0).map(doubt -> doubt.getKey().toString()).toList();
    }

    /** Returns whether a verdict on this node rests on more than silence. */
    boolean showCrashOf(Uid subject) {
        return doubts.getOrDefault(subject, Map.of()).values().stream().anyMatch(Doubt::crashed);
    }

    void clear() {
        doubts.clear();
        firstAddresses.clear();
        moved.clear();
    }
}
