package org.gavel.desktop.screens.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.Failure;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.cluster.ActivityEntry.Kind;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Records when nodes join, fail and return, for the Activity list. */
final class NodeChanges {
    /** This holds a power cut and the restart of the largest cluster. */
    private static final int CHANGES_MAX = 256;
    /** Like changes within this time share an entry, so that a power cut does not fill the list. */
    private static final long TOGETHER_MS = 3_000;

    /** What happened to a node. A failure is called a crash only if the evidence shows one. */
    private enum What {
        JOINED(Kind.UP, " joined the ring"),
        /** The app hears it, which says nothing about whether the other nodes do. */
        RETURNED(Kind.UP, " responded again"),
        SILENT(Kind.DOWN, " stopped responding"),
        CRASHED(Kind.DOWN, " crashed"),
        POWER_OFF(Kind.DOWN, " lost power"),
        SHUT_DOWN(Kind.DOWN, " shut down");

        private final Kind kind;
        private final String words;

        What(Kind kind, String words) {
            this.kind = kind;
            this.words = words;
        }
    }

    /** One change. Reports about a failure may refine it later. */
    private static final class Change {
        private final NodeView node;
        private What what;
        private long atMs;

        Change(NodeView node, What what, long atMs) {
            this.node = node;
            this.what = what;
            this.atMs = atMs;
        }
    }

    private final Deque<Change> changes = new ArrayDeque<>();
    private final Map<Uid, NodeView> before = new HashMap<>();
    /** The failure of each node that is down. */
    private final Map<Uid, Change> failures = new HashMap<>();
    /** When each node that has no status yet reported its joining. */
    private final Map<Uid, Long> joinedMs = new HashMap<>();

    private final Set<Uid> down = new HashSet<>();
    private final Set<Uid> returned = new HashSet<>();

    void absorb(Tick tick) {
        if (tick.reset()) {
            changes.clear();
            List.of(before, failures, joinedMs).forEach(Map::clear);
            down.clear();
            returned.clear();
        }
        for (TraceEvent event : tick.events()) {
            if (event.protocol().equals("discovery") && event.is(TraceKind.JOINED) && joinedMs.size() < CHANGES_MAX) {
                joinedMs.put(event.node(), event.atMs());
            }
        }
        tick.view().nodes().forEach(node -> compare(node, tick.view().nowMs()));
        tick.events().forEach(this::refine);
        tick.view().nodes().forEach(node -> refine(node, tick.view().power().of(node.uid())));
        before.clear();
        tick.view().nodes().forEach(node -> before.put(node.uid(), node));
        failures.keySet().retainAll(before.keySet());
        down.retainAll(before.keySet());
        returned.retainAll(before.keySet());
    }

    private void compare(NodeView node, long nowMs) {
        NodeView earlier = before.get(node.uid());
        boolean living = node.health().isLiving();
        // The others' verdict comes and goes during a partition, so the node's own reports must agree with it.
        if (earlier != null && !down.contains(node.uid()) && !living && !node.isHeard()) {
            down.add(node.uid());
            failures.put(node.uid(), add(new Change(earlier, What.SILENT, nowMs - node.downMs())));
        } else if (earlier == null && !living) {
            down.add(node.uid());
        } else if (earlier != null && living && node.isHeard() && down.remove(node.uid())) {
            failures.remove(node.uid());
            returned.add(node.uid());
            add(new Change(node, What.RETURNED, nowMs));
        }
        Long joined = living ? joinedMs.remove(node.uid()) : null;
        if (joined != null && !returned.remove(node.uid())) {
            add(new Change(node, What.JOINED, joined));
        }
    }

    private void refine(NodeView node, NodePower power) {
        Change failure = failures.get(node.uid());
        if (failure == null) {
            return;
        }
        if (failure.what == What.SILENT && power == NodePower.OFF) {
            failure.what = What.POWER_OFF;
        } else if (failure.what == What.SILENT && Failure.of(node.why()) == Failure.CRASHED) {
            failure.what = What.CRASHED;
        } else if (Failure.of(node.why()) == Failure.SHUT_DOWN) {
            failure.what = What.SHUT_DOWN;
        }
    }

    private void refine(TraceEvent event) {
        Change failure = failures.get(event.subject());
        if (failure == null || !event.protocol().equals("heartbeat") || !event.is(TraceKind.DEAD)) {
            return;
        }
        failure.atMs = Math.min(failure.atMs, event.atMs());
        if (event.isShutdownNotice()) {
            failure.what = What.SHUT_DOWN;
        }
    }

    private Change add(Change change) {
        changes.addFirst(change);
        if (changes.size() > CHANGES_MAX) {
            changes.removeLast();
        }
        return change;
    }

    /** Returns the entries, newest first. */
    List<ActivityEntry> entries(List<BoardLine> board) {
        List<ActivityEntry> entries = new ArrayList<>();
        List<Change> run = new ArrayList<>();
        for (Change change : changes) {
            if (!run.isEmpty() && (change.what != run.get(0).what || run.get(0).atMs - change.atMs > TOGETHER_MS)) {
                entries.add(entry(run, board));
                run.clear();
            }
            run.add(0, change);
        }
        if (!run.isEmpty()) {
            entries.add(entry(run, board));
        }
        return entries;
    }

    private static ActivityEntry entry(List<Change> run, List<BoardLine> board) {
        Change first = run.get(0);
        List<String> names =
                run.stream().map(change -> change.node.name()).distinct().toList();
        String who = names.size() == 1 ? names.get(0) : names.size() + " nodes";
        String detail;
        if (names.size() > 1) {
            detail = ClusterPhrases.list(names);
        } else if (first.what.kind == Kind.UP) {
            detail = "Its ID is " + first.node.shortUid();
        } else {
            // The successor can be seen before the failure is.
            Role role = first.node.role() == Role.FORMER ? Role.ACTIVE : first.node.role();
            String article = role.leads() ? "the " : role == Role.IDLE ? "" : "a ";
            detail = "It was " + article + ClusterPhrases.duty(role, first.node.auctionId(), board)
                    + (role == Role.INM ? ClusterPhrases.otherDuty(first.node, board) : "");
        }
        return new ActivityEntry(first.atMs, first.what.kind, "", who, first.what.words, detail, null);
    }
}
