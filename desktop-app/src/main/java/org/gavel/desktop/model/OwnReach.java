package org.gavel.desktop.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;

/** Notices when the app hears only a minority. Silence then says nothing about a node, and neither do verdicts. */
final class OwnReach {
    static final String WHY = "this computer does not hear it, and may be cut off itself";

    /** The app finds all running nodes again within this time of its return. */
    static final long RETURN_MS = 4 * ClusterModel.HEARTBEAT_MS;

    private final Set<String> unheard = new HashSet<>();
    private long cutOffMs;

    void update(Collection<NodeReport> reports, long nowMs) {
        List<String> silent = reports.stream()
                .filter(report -> isSilent(report, nowMs))
                .map(report -> report.status().uid())
                .toList();
        if (2 * silent.size() > reports.size()) {
            cutOffMs = nowMs;
            unheard.addAll(silent);
        }
        unheard.retainAll(nowMs - cutOffMs > RETURN_MS ? List.of() : silent);
    }

    private static boolean isSilent(NodeReport report, long nowMs) {
        long ageMs = nowMs - report.heardMs();
        return report.power() == NodePower.ON
                && ClusterModel.isLate(report.status(), ageMs)
                && Failure.of(report.lostWhy()) == Failure.SILENT
                && report.status().faultsAfter(ageMs).stream()
                        .noneMatch(fault -> fault.kind().silences());
    }

    /** Returns the reason to show for a node, given the one that the reports suggest. */
    String why(String uid, String reported) {
        if (unheard.contains(uid) && Failure.of(reported) == Failure.SILENT) {
            return WHY;
        }
        return reported.equals(WHY) ? "it is not responding" : reported; // A recording keeps a node's first reason.
    }

    void clear() {
        unheard.clear();
    }
}
