package org.gavel.protocol.monitor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/**
 * Whoever watches this node (protocol.md section 11): a subscription lapses without renewal; statuses are the newest, events are dropped, and
 * counted, before anything else suffers. Whoever comes later may ask what it has missed.
 */
public final class Watchers {
    public static final int WATCHERS_MAX = 64;
    /** Events waiting for the next batch. */
    public static final int EVENTS_MAX = 512;
    /** A subscription lasts at most this long without renewal. */
    public static final long LEASE_MS_MAX = 30_000;
    private static final long BATCH_MS = 50;
    private static final int BATCH_EVENTS = 40;

    /** @param before events below that number were not sent to it, as it came later; 0: it wants none */
    private record Watcher(NodeRef node, long untilMs, boolean traces, long before) { }

    private final Host host;
    private final Links links;
    private final Map<PeerId, Watcher> watchers = new LinkedHashMap<>();
    private final Deque<TraceEvent> events = new ArrayDeque<>();
    private final EventHistory memory = new EventHistory();
    private long dropped;
    private long statusNumber;
    private final Consumer<Boolean> onWatched;
    private boolean flushing;
    private boolean watched;

    /** @param onWatched told when the first subscriber to traces has come, and when the last one has gone */
    public Watchers(Host host, Links links, Consumer<Boolean> onWatched) {
        this.onWatched = onWatched;
        this.host = host;
        this.links = links;
    }

    public boolean isEmpty() {
        return watchers.isEmpty();
    }

    public boolean wantTraces() {
        return watchers.values().stream().anyMatch(Watcher::traces);
    }

    /** A new watcher, or one that renews; beyond {@link #WATCHERS_MAX} it is not taken. */
    public void subscribe(NodeRef node, Message.Subscribe subscribe) {
        if (watchers.size() < WATCHERS_MAX || watchers.containsKey(node.peer())) {
            long lease = Math.max(0, Math.min(subscribe.forMs(), LEASE_MS_MAX));
            Watcher known = watchers.get(node.peer());
            long before = !subscribe.traces() ? 0 : known != null && known.traces() ? known.before() : memory.last() + 1 - events.size();
            watchers.put(node.peer(), new Watcher(node, host.nowMs() + lease, subscribe.traces(), before));
            noteWatched();
        }
    }

    public void remove(PeerId peer) {
        watchers.remove(peer);
        noteWatched();
    }

    private void noteWatched() {
        if (watched != wantTraces()) {
            watched = !watched;
            onWatched.accept(watched);
        }
    }

    /** Sends a status to all; one that could not go is simply replaced by the next. */
    public void publish(NodeStatus status) {
        if (watchers.values().removeIf(w -> w.untilMs() < host.nowMs())) {
            noteWatched();
        }
        if (!watchers.isEmpty()) {
            Message message = new Message.Status(++statusNumber, MonitorJson.write(status));
            watchers.values().forEach(w -> links.send(w.node(), Links.NODE_GROUP, message));
        }
    }

    /** Tells what happened before: one piece an answer, so that whoever asks sets the pace. */
    public void recall(NodeRef node, Message.Recall recall) {
        Watcher watcher = watchers.get(node.peer());
        long newest = watcher != null && watcher.traces() ? watcher.before() : Long.MAX_VALUE;
        EventHistory.Piece piece = memory.before(recall.before() == 0 ? newest : Math.min(newest, recall.before()));
        links.send(node, Links.NODE_GROUP, new Message.Recalled(recall.before(), piece.next(), MonitorJson.write(piece.events())));
    }

    /** Drops the remembered events that may name a bidder. */
    public void forgetAllButElections() {
        memory.keepOnlyElections();
    }

    /** Remembers an event, and keeps it for the next batch if anybody watches; the oldest goes when the queue is full. */
    public void offer(TraceEvent event) {
        memory.add(event);
        if (!wantTraces()) {
            return;
        }
        if (events.size() >= EVENTS_MAX) {
            events.poll();
            dropped++;
        }
        events.add(event);
        if (!flushing) {
            flushing = true;
            host.schedule(BATCH_MS, this::flush);
        }
    }

    private void flush() {
        flushing = false;
        while (!events.isEmpty()) {
            List<TraceEvent> batch = new ArrayList<>();
            while (batch.size() < BATCH_EVENTS && !events.isEmpty()) {
                batch.add(events.poll());
            }
            Message message = new Message.Traces(dropped, MonitorJson.write(batch));
            dropped = 0;
            for (Watcher watcher : watchers.values()) {
                if (watcher.traces() && !links.send(watcher.node(), Links.NODE_GROUP, message)) {
                    dropped += batch.size();
                }
            }
        }
    }
}
