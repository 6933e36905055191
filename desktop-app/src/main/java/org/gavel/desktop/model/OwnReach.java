package org.gavel.desktop.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.monitor.DownCause;

/** Notices when the app hears only a minority. Silence then says nothing about a node, and neither do verdicts. */
final class OwnReach {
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
                && report.lostCause() == DownCause.SILENT
                && report.status().faultsAfter(ageMs).stream()
                        .noneMatch(fault -> fault.kind().silences());
    }

    /** Returns whether the node may be silent only because the app is cut off. */
    boolean isOutOfReach(String uid, DownCause cause) {
        return unheard.contains(uid) && cause == DownCause.SILENT;
    }

    void clear() {
        unheard.clear();
    }
}
