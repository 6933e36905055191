package org.gavel.node.recording;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/** Orders events that have no logical time: by their wall clocks, but with no receipt before its sending. */
final class CausalOrder {
    /** Message numbers repeat after a restart, so a long recording is ordered in overlapping windows. */
    private static final int WINDOW = 1_500;

    /** A sending that is dated later than a receipt by more than this is another message with the same number. */
    private static final long SKEW_MS_MAX = 2_000;

    private CausalOrder() {}

    /** Orders events among which each node's are in its own order. */
    static List<TraceEvent> of(List<TraceEvent> events) {
        List<TraceEvent> ordered = new ArrayList<>(events);
        ordered.sort(Comparator.comparingLong(TraceEvent::atMs));
        int end = 0;
        for (int from = 0; end < ordered.size(); from += WINDOW) {
            end = Math.min(ordered.size(), from + 2 * WINDOW);
            List<TraceEvent> window = ordered.subList(from, end);
            Collections.copy(window, withSendingsFirst(window));
        }
        return ordered;
    }

    private static List<TraceEvent> withSendingsFirst(List<TraceEvent> byClock) {
        Map<MessageKey, Long> unsent = new HashMap<>();
        Map<Uid, Deque<Integer>> queues = new HashMap<>();
        TreeMap<Integer, Uid> heads = new TreeMap<>();
        for (int i = 0; i < byClock.size(); i++) {
            TraceEvent event = byClock.get(i);
            if (event.isSending()) {
                unsent.putIfAbsent(MessageKey.of(event), event.atMs());
            }
            Deque<Integer> queue = queues.computeIfAbsent(event.node(), node -> new ArrayDeque<>());
            if (queue.isEmpty()) {
                heads.put(i, event.node());
            }
            queue.add(i);
        }
        List<TraceEvent> ordered = new ArrayList<>(byClock.size());
        while (!heads.isEmpty()) {
            int next = heads.keySet().stream()
                    .filter(i -> !awaitsSending(byClock.get(i), unsent))
                    .findFirst()
                    .orElse(heads.firstKey());
            TraceEvent event = byClock.get(next);
            ordered.add(event);
            if (event.isSending()) {
                unsent.remove(MessageKey.of(event));
            }
            Deque<Integer> queue = queues.get(heads.remove(next));
            queue.poll();
            if (!queue.isEmpty()) {
                heads.put(queue.peek(), event.node());
            }
        }
        return ordered;
    }

    private static boolean awaitsSending(TraceEvent event, Map<MessageKey, Long> unsent) {
        Long sentMs = event.isReceipt() ? unsent.get(MessageKey.of(event)) : null;
        return sentMs != null && sentMs - event.atMs() <= SKEW_MS_MAX;
    }
}
