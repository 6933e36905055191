package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Message;

/**
 * Fetches the event histories of nodes page by page, newest first. It asks {@link #AT_ONCE} nodes at a time for one
 * page each, so that a ring of 100 nodes does not answer all at once. It gives up on a node after {@link #TRIES_MAX}
 * unanswered requests.
 */
final class HistoryFetcher {
    static final int AT_ONCE = 8;
    static final int TRIES_MAX = 4;
    static final long TIMEOUT_MS = 1_500;
    /**
     * The limits for one node and for all nodes together. A ring of 100 nodes may have more events than the desktop app
     * can hold.
     */
    private static final int EVENTS_MAX = 5_000;

    private static final int ALL_EVENTS_MAX = 200_000;

    /** Receives the history of one node incarnation, in that node's order. */
    interface Listener {
        void onMemory(PeerId node, List<TraceEvent> events);
    }

    private static final class Call {
        private final NodeRef node;
        /** The newest page comes first. Within a page, the oldest event comes first. */
        private final List<List<TraceEvent>> pages = new ArrayList<>();

        private int events;
        private long before;
        private int tries;
        private long askedMs;

        private Call(NodeRef node) {
            this.node = node;
        }
    }

    private final Host host;
    private final Links links;
    private final Listener listener;
    /** The nodes whose history is incomplete. Requests to the first {@link #AT_ONCE} are in flight. */
    private final Map<PeerId, Call> calls = new LinkedHashMap<>();

    private int eventsHeld;

    HistoryFetcher(Host host, Links links, Listener listener) {
        this.host = host;
        this.links = links;
        this.listener = listener;
    }

    void call(NodeRef node) {
        calls.putIfAbsent(node.peer(), new Call(node));
        askNext();
    }

    /** Repeats the requests that have timed out. */
    void retryOverdue() {
        calls.values().removeIf(call -> call.tries >= TRIES_MAX && isOverdue(call));
        calls.values().stream()
                .filter(call -> call.tries > 0 && isOverdue(call))
                .forEach(this::ask);
        askNext();
    }

    private boolean isOverdue(Call call) {
        return host.nowMs() - call.askedMs >= TIMEOUT_MS;
    }

    private void askNext() {
        calls.values().stream().limit(AT_ONCE).filter(call -> call.tries == 0).forEach(this::ask);
    }

    private void ask(Call call) {
        call.tries++;
        call.askedMs = host.nowMs();
        links.send(call.node, Links.NODE_GROUP, new Message.Recall(call.before));
    }

    void onRecalled(PeerId from, Message.Recalled answer, List<TraceEvent> page) {
        Call call = calls.get(from);
        if (call == null || answer.before() != call.before) {
            return; // This is a duplicate answer to a repeated request.
        }
        call.pages.add(page);
        call.events += page.size();
        eventsHeld += page.size();
        if (answer.next() == 0) {
            deliver(call);
        } else if (call.events >= EVENTS_MAX || eventsHeld >= ALL_EVENTS_MAX || page.isEmpty()) {
            deliverPartial(call);
        } else {
            call.before = answer.next();
            call.tries = 0;
            ask(call);
        }
    }

    /** Delivers the partial history of a node that has stopped responding. */
    void onLost(PeerId node) {
        Call call = calls.get(node);
        if (call != null && call.events > 0) {
            deliverPartial(call);
        }
        calls.remove(node);
    }

    private void deliverPartial(Call call) {
        List<TraceEvent> oldest = call.pages.get(call.pages.size() - 1);
        if (!oldest.isEmpty()) {
            TraceEvent first = oldest.get(0);
            call.pages.add(List.of(TraceEvent.forgotten(first.atMs(), first.node(), Links.NODE_GROUP)));
        }
        deliver(call);
    }

    private void deliver(Call call) {
        calls.remove(call.node.peer());
        List<TraceEvent> all = new ArrayList<>(call.events + 1);
        for (int i = call.pages.size() - 1; i >= 0; i--) {
            all.addAll(call.pages.get(i));
        }
        listener.onMemory(call.node.peer(), all);
        askNext();
    }
}
