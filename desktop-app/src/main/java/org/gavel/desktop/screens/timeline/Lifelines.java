package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Finds the stretches in which a node is down or leads a group. */
final class Lifelines {
    private record Term(Uid leader, double fromX) {}

    private record Leadership(long group, Uid leader) {}

    private final Map<Object, Integer> lanes;
    private final Function<TimelineEntry, Double> position;
    private final List<SpaceTimeDiagram.Span> spans = new ArrayList<>();
    private final Map<Uid, Double> downFromX = new HashMap<>();
    private final Map<Long, Term> terms = new HashMap<>();
    /** The leaders whose successors have been elected, but that have not yet been seen to step down. */
    private final Set<Leadership> deposed = new HashSet<>();

    private final Set<Uid> seen = new HashSet<>();

    private Lifelines(Map<Object, Integer> lanes, Function<TimelineEntry, Double> position) {
        this.lanes = lanes;
        this.position = position;
    }

    /**
     * Returns the spans on the given lanes.
     *
     * @param entries all entries, including those that are not drawn
     * @param position gives the horizontal position of any entry
     */
    static List<SpaceTimeDiagram.Span> spans(
            List<TimelineEntry> entries, Map<Object, Integer> lanes, Function<TimelineEntry, Double> position) {
        Lifelines lifelines = new Lifelines(lanes, position);
        entries.stream()
                .filter(entry -> !entry.isClient() && entry.election() == null)
                .forEach(lifelines::read);
        return lifelines.finish();
    }

    private void read(TimelineEntry entry) {
        TraceEvent event = entry.event();
        Uid node = event.node();
        boolean isFirst = seen.add(node);
        if (entry.isEnd()) {
            downFromX.putIfAbsent(node, position.apply(entry));
            List.copyOf(terms.keySet()).forEach(group -> resign(group, entry));
        } else if (entry.isStart()) {
            Double fromX = isFirst ? Double.valueOf(Double.NEGATIVE_INFINITY) : downFromX.remove(node);
            if (fromX != null) {
                add(node, fromX, position.apply(entry), SpaceTimeDiagram.State.DOWN);
            }
            deposed.removeIf(earlier -> earlier.leader().equals(node));
            List.copyOf(terms.keySet()).forEach(group -> resign(group, entry));
        } else if (entry.is(TraceKind.SERVING)) {
            lead(entry);
        } else if (entry.is(TraceKind.SUBMIT_RECEIVED) && !deposed.contains(new Leadership(event.group(), node))) {
            // A command shows a term whose election was not seen, unless an old leader beyond a partition took it.
            lead(entry);
        } else if (entry.is(TraceKind.FENCED) || entry.is(TraceKind.LEFT)) {
            resign(event.group(), entry);
        }
    }

    private void lead(TimelineEntry entry) {
        long group = entry.event().group();
        Uid node = entry.event().node();
        Term term = terms.get(group);
        if (term != null && term.leader().equals(node)) {
            return;
        }
        if (term != null && entry.is(TraceKind.SERVING)) {
            deposed.add(new Leadership(group, term.leader()));
        }
        deposed.remove(new Leadership(group, node));
        double x = position.apply(entry);
        end(group, x);
        terms.put(group, new Term(node, x));
    }

    private void resign(long group, TimelineEntry entry) {
        deposed.remove(new Leadership(group, entry.event().node()));
        Term term = terms.get(group);
        if (term != null && term.leader().equals(entry.event().node())) {
            end(group, position.apply(entry));
        }
    }

    private void end(long group, double x) {
        Term term = terms.remove(group);
        if (term != null) {
            add(
                    term.leader(),
                    term.fromX(),
                    x,
                    group == Links.RING_GROUP ? SpaceTimeDiagram.State.MANAGER : SpaceTimeDiagram.State.AUCTIONEER);
        }
    }

    private void add(Uid node, double fromX, double toX, SpaceTimeDiagram.State state) {
        if (lanes.containsKey(node)) {
            spans.add(new SpaceTimeDiagram.Span(lanes.get(node), fromX, toX, state));
        }
    }

    private List<SpaceTimeDiagram.Span> finish() {
        List.copyOf(terms.keySet()).forEach(group -> end(group, Double.POSITIVE_INFINITY));
        downFromX.forEach((node, fromX) -> add(node, fromX, Double.POSITIVE_INFINITY, SpaceTimeDiagram.State.DOWN));
        return spans;
    }
}
