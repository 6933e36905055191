package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * What follows for the app from the members' verdicts on a node (protocol.md section 5). They know of a failure long
 * before the app misses a heartbeat, because they probe.
 *
 * @param health DEAD, or SUSPECTED while the verdicts do not suffice
 */
record MembersVerdict(NodeHealth health, long sinceMs, DownCause cause) {
    /**
     * Judges a node. It is dead if it has announced its shutdown, or if a member has seen its process exit. It is also
     * dead if its port is closed or the app has missed its heartbeat, and a majority has declared it dead, or the
     * newest view excludes it, or another node has taken over its auction. Otherwise it is only suspected, because in a
     * partition both sides declare each other dead while the app hears both.
     *
     * @param members the members that the app hears
     */
    static Optional<MembersVerdict> on(
            NodeReport report, NodeHistory history, List<NodeStatus> members, InstalledView newest, long nowMs) {
        NodeStatus status = report.status();
        Uid node = Uid.parseHex(status.uid());
        NodeEpisode episode = history.open(node);
        if (episode.cause() == DownCause.SHUT_DOWN) {
            return Optional.of(new MembersVerdict(NodeHealth.DEAD, episode.fromMs(), DownCause.SHUT_DOWN));
        } else if (episode.witnesses().isEmpty()) {
            return Optional.empty();
        }
        // The closed port of a node that has moved, or that is still joining, may be that of its former process.
        boolean isTrusted = status.isMember() && !history.hasMoved(node);
        boolean isOverdue = ClusterModel.isOverdue(status, nowMs - report.heardMs());
        List<Uid> others = members.stream()
                .map(member -> Uid.parseHex(member.uid()))
                .filter(uid -> !uid.equals(node))
                .toList();
        List<Witness> counted = episode.witnesses().stream()
                .filter(witness -> witness.hasVerdict() && others.contains(witness.uid()))
                .filter(witness -> isOverdue || isTrusted && sawExit(witness) || report.heardMs() <= witness.sinceMs())
                .toList();
        boolean hasCrashed = isTrusted && counted.stream().anyMatch(Witness::showsCrash);
        boolean isAgreed = 2 * counted.size() > others.size()
                || newest.isWithout(status)
                || ReportedGroups.hasSuccessor(status, members);
        boolean isDead = isTrusted && counted.stream().anyMatch(MembersVerdict::sawExit)
                || (hasCrashed || isOverdue) && isAgreed;
        return counted.stream()
                .map(Witness::lastMs)
                .min(Long::compare)
                .map(sinceMs -> new MembersVerdict(
                        isDead ? NodeHealth.DEAD : NodeHealth.SUSPECTED,
                        sinceMs,
                        hasCrashed ? DownCause.CRASHED : DownCause.SILENT));
    }

    private static boolean sawExit(Witness witness) {
        return witness.finding() != null && witness.finding().exited();
    }
}
