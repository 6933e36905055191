package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.model.NodeEpisode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceKind;

/** Turns the nodes' episodes into the entries at which their lifelines end and resume. */
final class LifelineEnds {
    /** A node's last events may be dated this much after the first sign of its end, because clocks differ. */
    private static final long SKEW_MS = 200;

    private LifelineEnds() {}

    /** Returns an entry for each end of a process, and for each restart that the node did not trace. */
    static List<TimelineEntry> of(List<NodeEpisode> episodes, List<TimelineEntry> traced) {
        Map<Uid, List<TimelineEntry>> byNode = traced.stream()
                .filter(entry -> !episodes.isEmpty() && !entry.isClient())
                .collect(Collectors.groupingBy(entry -> entry.event().node()));
        List<TimelineEntry> ends = new ArrayList<>();
        for (NodeEpisode episode : episodes) {
            // A node that was merely silent was frozen or cut off, so its lifeline has no gap.
            if (episode.cause() == DownCause.SILENT && !episode.isOpen()) {
                continue;
            }
            long endMs = episode.fromMs();
            boolean isStartTraced = false;
            for (TimelineEntry entry : byNode.getOrDefault(episode.node(), List.of())) {
                long atMs = entry.event().atMs();
                if (atMs >= episode.fromMs() && atMs - episode.fromMs() <= SKEW_MS && atMs < episode.untilMs()) {
                    endMs = Math.min(entry.atMs() + 1, episode.untilMs());
                }
                isStartTraced |= entry.isStart() && Math.abs(atMs - episode.untilMs()) <= SKEW_MS;
            }
            ends.add(TimelineEntry.concluded(endMs, episode.node(), kind(episode), episode.predicate(false)));
            if (!episode.isOpen() && !isStartTraced) {
                ends.add(TimelineEntry.concluded(
                        episode.untilMs(), episode.node(), TraceKind.RESTARTED, "is running again"));
            }
        }
        return ends;
    }

    private static TraceKind kind(NodeEpisode episode) {
        return switch (episode.cause()) {
            case SILENT -> TraceKind.SILENT;
            case CRASHED -> TraceKind.CRASHED;
            case POWER_OFF -> TraceKind.POWER_OFF;
            case SHUT_DOWN -> TraceKind.SHUT_DOWN;
        };
    }
}
