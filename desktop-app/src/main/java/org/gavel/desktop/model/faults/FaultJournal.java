package org.gavel.desktop.model.faults;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.InjectedFault;

/** Remembers the injected faults and the failures that the app has seen, and which auctions ran at the time. */
public final class FaultJournal {
    private static final int ENTRIES_MAX = 1_000;
    /** The nodes report one fault within this time of each other. */
    private static final long SAME_FAULT_MS = 3_000;

    /** A fault, and the time at which the app first saw it. */
    public record Seen(long atMs, String text) {}

    /** The kind and the planned end are those of an injected fault, and null and 0 for a failure. */
    private record Noted(Seen seen, InjectedFault.Kind kind, long endMs, Set<String> auctions) {}

    private final List<Noted> entries = new ArrayList<>();
    private ClusterView before = ClusterView.EMPTY;
    private List<String> linesBefore = List.of();

    public void absorb(ClusterView view) {
        Set<String> auctions = Stream.concat(before.groups().stream(), view.groups().stream())
                .map(GroupView::auctionId)
                .collect(Collectors.toSet());
        List<InjectedFaults.Line> lines = InjectedFaults.of(view).lines();
        for (InjectedFaults.Line line : lines) {
            noteInjected(line, view, auctions);
        }
        if (view.isStale() && before.connection() == ClusterView.Connection.HEARD) {
            add(new Seen(view.nowMs(), "This app lost contact with all nodes"), null, 0, auctions);
        }
        for (NodeView node : view.nodes()) {
            // An app that hears few nodes may be cut off itself, so silence then says nothing about a node.
            if (!node.health().isLiving()
                    && !node.isOutOfReach()
                    && (!view.isStale() || node.cause() != DownCause.SILENT)) {
                before.node(node.uid())
                        .filter(earlier -> earlier.health().isLiving())
                        .ifPresent(earlier -> add(new Seen(view.nowMs(), failure(earlier, node)), null, 0, auctions));
            }
        }
        before = view;
        linesBefore = lines.stream().map(InjectedFaults.Line::text).toList();
    }

    /** A line changes while the nodes' reports of one fault arrive, and again while they report its end. */
    private void noteInjected(InjectedFaults.Line line, ClusterView view, Set<String> auctions) {
        long endMs = view.nowMs() + line.leftMs();
        Noted known = entries.stream()
                .filter(entry -> entry.kind() == line.kind() && endMs <= entry.endMs() + SAME_FAULT_MS)
                .reduce((earlier, later) -> later)
                .orElse(null);
        boolean changed = !linesBefore.contains(line.text());
        boolean spread = changed && reported(view) > reported(before);
        if (known == null) {
            add(new Seen(view.nowMs(), line.text()), line.kind(), endMs, auctions);
        } else if (spread && view.nowMs() - known.seen().atMs() <= SAME_FAULT_MS) {
            entries.set(
                    entries.lastIndexOf(known),
                    new Noted(new Seen(known.seen().atMs(), line.text()), line.kind(), endMs, known.auctions()));
        } else if (spread) {
            add(new Seen(view.nowMs(), line.text()), line.kind(), endMs, auctions);
        } else {
            known.auctions().addAll(auctions);
        }
    }

    private static int reported(ClusterView view) {
        return view.nodes().stream()
                .mapToInt(node -> node.status().faultsAfter(node.seenMsAgo()).size())
                .sum();
    }

    private static String failure(NodeView living, NodeView dead) {
        return living.name() + " (" + living.duty() + ") " + dead.episode().predicate(false);
    }

    private void add(Seen seen, InjectedFault.Kind kind, long endMs, Set<String> auctions) {
        if (entries.size() >= ENTRIES_MAX) {
            entries.remove(0);
        }
        entries.add(new Noted(seen, kind, endMs, new HashSet<>(auctions)));
    }

    /** Returns what happened while the auction ran, oldest first. */
    public List<Seen> during(String auctionId) {
        return entries.stream()
                .filter(entry -> entry.auctions().contains(auctionId))
                .map(Noted::seen)
                .toList();
    }
}
