package org.gavel.desktop.screens.timeline;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Failure;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;

/**
 * Concludes when nodes went down and came back. A crashed node traces nothing, so the evidence is what the others trace
 * about it, what its successor records and what the app observes. The time of a crash is that of its first sign.
 */
final class Outages {
    /** The ways in which a lifeline ends, from the vaguest to the most exact. */
    private static final List<TraceKind> ENDS =
            List.of(TraceKind.SILENT, TraceKind.CRASHED, TraceKind.POWER_OFF, TraceKind.SHUT_DOWN);
    /** The most observations that are kept: ten power cuts of 100 nodes. */
    private static final int OBSERVED_MAX = 2_000;
    /** A node's last events may be dated this much after the app lost it, because clocks differ. */
    private static final long SKEW_MS = 200;

    /**
     * A node went down, or returned if the kind is {@link TraceKind#RESTARTED}.
     *
     * @param isRecorded true if its successor says so, and false if the app saw it
     */
    private record Observation(Uid node, long atMs, TraceKind kind, boolean isRecorded) {}

    private final List<Observation> observed = new ArrayList<>();
    private final Map<Uid, Observation> down = new HashMap<>();
    private Set<Uid> living = Set.of();

    static boolean isEnd(TimelineEntry entry) {
        return entry.event().protocol().equals(TimelineEntry.CONCLUDED) && !entry.is(TraceKind.RESTARTED);
    }

    /** Returns whether the entry's own node starts. A failure detector's "restarted" is about another node. */
    static boolean isStart(TimelineEntry entry) {
        String protocol = entry.event().protocol();
        return entry.is(TraceKind.RESTARTED) && protocol.equals(TimelineEntry.CONCLUDED)
                || entry.is(TraceKind.START) && protocol.equals("discovery");
    }

    /** Notes the nodes that have gone down or come back, and returns whether there are any. */
    boolean observe(ClusterView view) {
        Set<Uid> before = living;
        living = view.nodes().stream()
                .filter(node -> node.health().isLiving())
                .map(NodeView::uid)
                .collect(Collectors.toSet());
        boolean changed = !living.equals(before);
        for (NodeView node : view.nodes()) {
            NodePower power = view.power().of(node.uid());
            if (node.health() == NodeHealth.DEAD && power != NodePower.ABSENT) {
                changed |= observeDown(
                        node, view.nowMs(), power == NodePower.OFF ? TraceKind.POWER_OFF : kind(node.why()));
            } else if (node.health() != NodeHealth.DEAD && down.remove(node.uid()) != null) {
                observed.add(new Observation(node.uid(), view.nowMs(), TraceKind.RESTARTED, false));
            }
        }
        observed.subList(0, Math.max(0, observed.size() - OBSERVED_MAX)).clear();
        return changed;
    }

    /** The cause of a silence may become known later. The time remains that of the first observation. */
    private boolean observeDown(NodeView node, long nowMs, TraceKind kind) {
        Observation known = down.get(node.uid());
        if (known != null && !isMoreExact(kind, known.kind())) {
            return false;
        }
        long atMs = known == null ? nowMs - node.downMs() : known.atMs();
        if (known != null) {
            observed.remove(known);
        }
        Observation end = new Observation(node.uid(), atMs, kind, false);
        down.put(node.uid(), end);
        return observed.add(end);
    }

    private static boolean isMoreExact(TraceKind kind, TraceKind than) {
        return than == null || ENDS.indexOf(kind) > ENDS.indexOf(than);
    }

    private static TraceKind kind(String why) {
        return switch (Failure.of(why)) {
            case SILENT -> TraceKind.SILENT;
            case CRASHED -> TraceKind.CRASHED;
            case SHUT_DOWN -> TraceKind.SHUT_DOWN;
        };
    }

    void clear() {
        observed.clear();
        down.clear();
        living = Set.of();
    }

    /** Returns an entry for each end of a process, and for each restart that the node did not trace. */
    List<TimelineEntry> conclude(List<TimelineEntry> entries, List<Election> elections) {
        List<TimelineEntry> concluded = new ArrayList<>();
        Map<Uid, Evidence> nodes = new TreeMap<>();
        Function<Uid, Evidence> about = node -> nodes.computeIfAbsent(node, key -> new Evidence(key, concluded));
        Stream<Observation> recorded = elections.stream()
                .map(Election::account)
                .filter(account -> account.cause() == ElectionAccount.Cause.ENDED
                        && !account.former().isNobody())
                .map(account -> new Observation(
                        account.former(),
                        account.sinceMs(),
                        account.shutDown() ? TraceKind.SHUT_DOWN : TraceKind.CRASHED,
                        true));
        Deque<Observation> waiting = Stream.concat(observed.stream(), recorded)
                .sorted(Comparator.comparingLong(Observation::atMs))
                .collect(Collectors.toCollection(ArrayDeque::new));
        for (TimelineEntry entry : entries) {
            while (!waiting.isEmpty() && waiting.peek().atMs() < entry.atMs()) {
                about.apply(waiting.peek().node()).observed(waiting.poll());
            }
            if (!entry.isClient()) {
                about.apply(entry.event().node()).traced(entry);
            }
            if (entry.event().protocol().equals("heartbeat")) {
                about.apply(entry.event().subject()).doubted(entry);
            }
        }
        waiting.forEach(observation -> about.apply(observation.node()).observed(observation));
        // A late verdict may concern an earlier process of a node that is running again.
        nodes.keySet().removeAll(living);
        nodes.values().forEach(Evidence::finish);
        return concluded;
    }

    /** The signs that one node has ended, since its last own event. */
    private static final class Evidence {
        private static final long NEVER = Long.MAX_VALUE;

        private final Uid node;
        private final List<TimelineEntry> concluded;
        private long firstSignMs = NEVER;
        /** How the node ended; null while it is only suspected. */
        private TraceKind kind;
        /** The process is known to have ended, so any later sign of life comes from a new process. */
        private boolean seenToEnd;
        /** The running process has not led a group, so a successor's record concerns an earlier one. */
        private boolean isNewProcess;

        Evidence(Uid node, List<TimelineEntry> concluded) {
            this.node = node;
            this.concluded = concluded;
        }

        void doubted(TimelineEntry entry) {
            if (entry.is(TraceKind.SUSPECTED) || entry.is(TraceKind.DEAD)) {
                firstSignMs = Math.min(firstSignMs, entry.atMs());
                if (entry.event().isShutdownNotice()) {
                    ended(TraceKind.SHUT_DOWN);
                } else if (entry.event().showsCrash()) {
                    ended(TraceKind.CRASHED);
                }
            } else if (entry.is(TraceKind.CLEARED) && kind == null) {
                firstSignMs = NEVER;
            }
        }

        void observed(Observation observation) {
            if (observation.isRecorded() && isNewProcess) {
                return;
            }
            if (observation.kind() != TraceKind.RESTARTED) {
                firstSignMs = Math.min(firstSignMs, observation.atMs());
                ended(observation.kind());
                seenToEnd |= observation.kind() != TraceKind.SILENT;
            } else {
                alive(observation.atMs());
            }
        }

        void traced(TimelineEntry entry) {
            isNewProcess = isStart(entry) || isNewProcess && !entry.is(TraceKind.SERVING);
            if (firstSignMs == NEVER) {
                return;
            }
            if (isStart(entry)) {
                restarted();
            } else if (kind != null && entry.atMs() - firstSignMs <= SKEW_MS) {
                firstSignMs = entry.atMs() + 1;
            } else {
                alive(entry.atMs());
            }
        }

        /** A node that was merely silent was frozen or cut off, so its lifeline has no gap. */
        private void alive(long atMs) {
            if (seenToEnd) {
                finish();
                concluded.add(TimelineEntry.concluded(atMs, node, TraceKind.RESTARTED, "is running again"));
            } else {
                forget();
            }
        }

        private void ended(TraceKind how) {
            if (isMoreExact(how, kind)) {
                kind = how;
            }
        }

        /** A restart proves that the silent process had ended. */
        private void restarted() {
            ended(TraceKind.CRASHED);
            finish();
        }

        void finish() {
            if (kind != null) {
                concluded.add(TimelineEntry.concluded(firstSignMs, node, kind, words(kind)));
                isNewProcess = true;
            }
            forget();
        }

        private void forget() {
            firstSignMs = NEVER;
            kind = null;
            seenToEnd = false;
        }

        private static String words(TraceKind kind) {
            return switch (kind) {
                case CRASHED -> "crashed";
                case SHUT_DOWN -> "shut down";
                case POWER_OFF -> "lost power";
                default -> "stopped responding";
            };
        }
    }
}
