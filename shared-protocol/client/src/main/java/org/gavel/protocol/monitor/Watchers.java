package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.Message;

/**
 * Holds the subscriptions to this node, and sends them its statuses and events (protocol.md section 11). Each message
 * is encoded once for all its receivers, and {@link WatchPace} decides how often messages leave.
 *
 * <p>A node takes 256 subscriptions, and tells any further watcher why it is refused. It answers a subscription or
 * renewal with its whole {@code NodeStatus}, to that watcher alone. At every heartbeat and on every change, all
 * watchers get the status, compressed once with the previous one as the dictionary. A watcher that lacks the previous
 * one renews. Trace events travel in compressed batches. Under load, bid events are sampled, and excess events are
 * dropped and counted, except those of elections.
 */
public final class Watchers {
    /** The limit is above a lecture hall, and keeps one round of sending within a few milliseconds. */
    public static final int WATCHERS_MAX = 256;

    /** The most events that wait for the next batch. Beyond it, those that belong to no election are dropped. */
    public static final int EVENTS_MAX = 512;

    /** A subscription lasts at most this long without renewal. */
    public static final long LEASE_MS_MAX = 30_000;

    /** In a crowd, pages of the history leave this far apart, so that the last in the queue does not time out. */
    private static final long RECALL_MS = HistoryFetcher.TIMEOUT_MS / WATCHERS_MAX;

    private static final class Subscription {
        private NodeRef node;
        private long untilMs;
        private long askedAtMs;
        private boolean traces;

        /** The number of the first event that it gets as it occurs. */
        private long firstEvent;

        private long droppedEvents;

        /** The JSON of the last status that it was sent; empty while its subscription is unanswered. */
        private String status = "";
    }

    private final Host host;
    private final Links links;
    private final Consumer<Boolean> onWatched;
    private final Map<PeerId, Subscription> subscriptions = new LinkedHashMap<>();
    private final Map<PeerId, Runnable> recalls = BoundedCollections.map(WATCHERS_MAX);
    private final List<TraceEvent> events = new ArrayList<>();
    private final EventHistory history = new EventHistory();
    private final ClockJumps jumps;
    private final BatchTimer nextBatch;
    private final BatchTimer nextRecall;

    /** The source of the status that leaves with the next batch; null if none is due. */
    private Supplier<NodeStatus> dueStatus;

    private long droppedEvents;
    private boolean traced;

    /**
     * Creates an empty set of subscriptions.
     *
     * @param onWatched is told when the first subscriber to events has come, and when the last one has gone
     */
    public Watchers(Host host, Links links, Consumer<Boolean> onWatched) {
        this.host = host;
        this.links = links;
        this.onWatched = onWatched;
        jumps = new ClockJumps(host);
        nextBatch = new BatchTimer(host, this::flush);
        nextRecall = new BatchTimer(host, this::answerOldestRecall);
    }

    public boolean isEmpty() {
        return subscriptions.isEmpty();
    }

    public WatchPace pace() {
        return new WatchPace(subscriptions.size());
    }

    /** Begins, renews, ends or refuses a subscription. Returns true if the watcher now awaits an {@link #answer}. */
    public boolean subscribe(NodeRef node, Message.Subscribe request) {
        if (request.forMs() <= 0) {
            remove(node.peer());
            return false;
        }
        if (subscriptions.size() >= WATCHERS_MAX && !subscriptions.containsKey(node.peer())) {
            links.sendUnreliable(
                    node,
                    Links.NODE_GROUP,
                    new Message.Refused(
                            Message.Refused.TOO_MANY_WATCHERS,
                            "Some nodes are not shown, because " + WATCHERS_MAX
                                    + " apps already watch them. They will appear when another app closes. You can still bid."));
            return false;
        }
        Subscription subscription = subscriptions.computeIfAbsent(node.peer(), peer -> new Subscription());
        if (!subscription.traces) {
            subscription.firstEvent = history.last() + 1 - events.size() - droppedEvents;
        }
        subscription.node = node;
        subscription.askedAtMs = request.atMs();
        subscription.untilMs = host.nowMs() + Math.min(request.forMs(), LEASE_MS_MAX);
        subscription.traces = request.traces();
        subscription.status = "";
        updateTraced();
        return true;
    }

    public void remove(PeerId peer) {
        subscriptions.remove(peer);
        recalls.remove(peer);
        updateTraced();
    }

    /** Tells the watchers that this node shuts down, which they would otherwise take for a crash. */
    public void sayGoodbye(PeerId self) {
        subscriptions
                .values()
                .forEach(each -> links.sendUnreliable(each.node, Links.NODE_GROUP, new Message.Goodbye(self)));
    }

    private void updateTraced() {
        if (traced != subscriptions.values().stream().anyMatch(subscription -> subscription.traces)) {
            traced = !traced;
            onWatched.accept(traced);
        }
    }

    // ---------------------------------------------------------------- Statuses

    /** Sends the whole status to those who have just subscribed or renewed, and to nobody else. */
    public void answer(NodeStatus status) {
        send(status, subscription -> subscription.status.isEmpty());
    }

    /** Sends a status to all watchers at once. A crowd also gets the events that have been gathered for it. */
    public void publish(NodeStatus status) {
        dueStatus = null;
        if (subscriptions.values().removeIf(subscription -> subscription.untilMs < host.nowMs())) {
            updateTraced();
        }
        send(status, subscription -> true);
        if (pace().isCrowd()) {
            sendEvents();
        }
    }

    /** Publishes the status with the next batch, as it is then. */
    public void publishGathered(Supplier<NodeStatus> status) {
        dueStatus = status;
        nextBatch.runWithin(pace().gatherMs());
    }

    /** Publishes the status as soon as no election is in progress. */
    public void publishSoon(Supplier<NodeStatus> status) {
        dueStatus = status;
        nextBatch.runWithin(0);
    }

    private void send(NodeStatus status, Predicate<Subscription> isReceiver) {
        String json = TraceJson.write(status);
        long jumpedMs = followClock();
        Map<String, Message.Status> byPrevious = new HashMap<>();
        for (Subscription subscription : subscriptions.values()) {
            if (isReceiver.test(subscription)) {
                Message.Status shared = byPrevious.computeIfAbsent(
                        subscription.status,
                        old -> new Message.Status(subscriptions.size(), jumpedMs, 0, Compression.compress(json, old)));
                Message message = subscription.status.isEmpty()
                        ? new Message.Status(shared.watchers(), jumpedMs, subscription.askedAtMs, shared.bytes())
                        : shared;
                if (links.send(subscription.node, Links.NODE_GROUP, message)) {
                    subscription.status = json;
                }
            }
        }
    }

    // ---------------------------------------------------------------- Events

    /** Remembers an event, and adds it to the next batch if anybody wants events. */
    public void offer(TraceEvent event) {
        followClock();
        history.add(event);
        if (isOfFailover(event) && pace().isCrowd()) {
            nextBatch.onElectionEvent();
            nextRecall.onElectionEvent();
        }
        if (traced) {
            if (events.size() >= EVENTS_MAX) {
                makeRoom();
            }
            events.add(event);
            // A watcher explains an election 400 ms after it, and needs all its events by then.
            nextBatch.runWithin((isOfFailover(event) ? WatchPace.PROMPT : pace()).gatherMs());
        }
    }

    /** Dates the kept events by the wall clock as it is now, and returns the sum of its jumps. */
    private long followClock() {
        long jumpMs = jumps.check();
        if (jumpMs != 0) {
            history.redate(event -> ClockJumps.redated(event, jumpMs));
            events.replaceAll(event -> ClockJumps.redated(event, jumpMs));
        }
        return jumps.totalMs();
    }

    private static boolean isOfFailover(TraceEvent event) {
        return event.isOfLeadership() || event.is(TraceKind.SUSPECTED) || event.is(TraceKind.DEAD);
    }

    private void makeRoom() {
        for (int i = 0; i < events.size(); i++) {
            if (!isOfFailover(events.get(i))) {
                events.remove(i);
                droppedEvents++;
                return;
            }
        }
        sendEvents();
    }

    private void flush() {
        if (dueStatus != null) {
            publish(dueStatus.get());
        }
        sendEvents();
    }

    private void sendEvents() {
        if (events.isEmpty()) {
            return;
        }
        long jumpedMs = followClock();
        byte[] batch = EventBatches.encode(events);
        Map<Long, Message> byDropped = new HashMap<>();
        for (Subscription subscription : subscriptions.values()) {
            if (subscription.traces) {
                long dropped = subscription.droppedEvents + droppedEvents;
                Message message =
                        byDropped.computeIfAbsent(dropped, count -> new Message.Traces(count, jumpedMs, batch));
                boolean sent = links.send(subscription.node, Links.NODE_GROUP, message);
                subscription.droppedEvents = sent ? 0 : dropped + events.size();
            }
        }
        events.clear();
        droppedEvents = 0;
    }

    // ---------------------------------------------------------------- History

    /** Sends one page of the events from before the subscription. The members of a crowd take turns. */
    public void recall(NodeRef node, Message.Recall request) {
        if (pace().isCrowd()) {
            recalls.put(node.peer(), () -> sendPage(node, request.before()));
            nextRecall.runWithin(RECALL_MS);
        } else {
            sendPage(node, request.before());
        }
    }

    private void answerOldestRecall() {
        if (!recalls.isEmpty()) {
            recalls.remove(recalls.keySet().iterator().next()).run();
            nextRecall.runWithin(RECALL_MS);
        }
    }

    private void sendPage(NodeRef node, long before) {
        Subscription subscription = subscriptions.get(node.peer());
        long end = subscription != null && subscription.traces ? subscription.firstEvent : Long.MAX_VALUE;
        long jumpedMs = followClock();
        EventHistory.Piece page = history.before(before == 0 ? end : Math.min(end, before));
        links.send(
                node,
                Links.NODE_GROUP,
                new Message.Recalled(before, page.next(), jumpedMs, EventBatches.encode(page.events())));
    }

    /** Drops the remembered events that may name a bidder. */
    public void forgetAllButElections() {
        history.keepOnlyElections();
    }
}
