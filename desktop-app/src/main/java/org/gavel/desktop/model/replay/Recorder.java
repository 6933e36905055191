package org.gavel.desktop.model.replay;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.node.recording.Moment;
import org.gavel.node.recording.TraceFile;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;

/** Keeps what the window has heard, the newest up to a bound, so that it can be exported and replayed. Used on the FX thread. */
public final class Recorder {
    public static final int MOMENTS_MAX = 40_000;
    /** A status takes about 3 kB, which is ten times as much as an event. */
    public static final int STATUSES_MAX = 6_000;

    private final Deque<Moment> moments = new ArrayDeque<>();
    private final Map<Uid, NodeStatus> newest = new HashMap<>();
    private final Set<Uid> lost = new HashSet<>();
    /** What the nodes had said last when the oldest moment that is kept came: from there on a replay knows them all. */
    private final Map<String, NodeStatus> before = new LinkedHashMap<>();
    private int statuses;

    public void clear() {
        moments.clear();
        statuses = 0;
        newest.clear();
        lost.clear();
        before.clear();
    }

    /** Takes in a simulation's step back. The run has repeated itself up to the tick's time, so what was recorded until then stays. */
    public void stepBack(Tick tick) {
        while (!moments.isEmpty() && moments.getLast().atMs() >= tick.view().nowMs()) {
            statuses -= moments.removeLast().status() == null ? 0 : 1;
        }
        newest.clear();
        lost.clear();
        // The tick tells the whole past again.
        Set<TraceEvent> known = new HashSet<>(events());
        List<TraceEvent> news = tick.events().stream().filter(event -> moments.isEmpty() || reaches(event.atMs()) && !known.contains(event)).toList();
        record(new Tick(tick.view(), news, List.of(), false));
    }

    /** Takes in what a tick brings that is new. */
    public void record(Tick tick) {
        long now = tick.view().nowMs();
        for (NodeView node : tick.view().nodes()) {
            if (newest.put(node.uid(), node.status()) != node.status()) {
                lost.remove(node.uid());
                add(Moment.of(now, node.status()));
            }
            if (node.health() == NodeHealth.DEAD && lost.add(node.uid())) {
                add(Moment.lost(now, node.uid().toString(), node.cause()));
            }
        }
        for (TraceEvent event : tick.events()) {
            add(Moment.of(now, event));
        }
    }

    private void add(Moment moment) {
        statuses += moment.status() == null ? 0 : 1;
        while (moments.size() >= MOMENTS_MAX || statuses > STATUSES_MAX) {
            forget(moments.poll());
        }
        moments.add(moment);
    }

    private void forget(Moment oldest) {
        if (oldest.status() != null) {
            statuses--;
            before.put(oldest.status().uid(), oldest.status());
        } else if (oldest.lost() != null) {
            before.remove(oldest.lost());
        }
    }

    private List<Moment> all() {
        List<Moment> all = new ArrayList<>(before.size() + moments.size());
        before.values().forEach(status -> all.add(Moment.of(moments.element().atMs(), status)));
        all.addAll(moments);
        return all;
    }

    /** Returns a copy of what has been recorded, which another thread may read and write to a file. */
    public Recorder copy() {
        Recorder copy = new Recorder();
        copy.moments.addAll(all());
        return copy;
    }

    /** Something was heard at this time, or before it. */
    private boolean reaches(long atMs) {
        return !moments.isEmpty() && moments.element().atMs() <= atMs;
    }

    /** @return how many moments are kept */
    public int size() {
        return moments.size();
    }

    /** What was heard to happen, in the order in which it was heard. */
    public List<TraceEvent> events() {
        return moments.stream().map(Moment::event).filter(Objects::nonNull).toList();
    }

    /**
     * Writes the recording as JSON lines.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(Path file, String cluster) throws IOException {
        TraceFile.write(file, cluster, all());
    }
}
