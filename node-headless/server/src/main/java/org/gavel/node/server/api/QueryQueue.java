package org.gavel.node.server.api;

import java.util.Iterator;
import java.util.Map;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;

/**
 * Holds clients' reads back until the datagrams that have arrived are handled, and answers one read in each iteration
 * of the event loop. On a slow machine, heartbeats and bids thus overtake polls, and copies of one request get one
 * answer.
 */
public final class QueryQueue {
    /** The oldest read is dropped beyond this number. Its client repeats it. */
    static final int WAITING_MAX = 4_096;
    /** A client that has not repeated its request for this long has given up, or has its answer from another node. */
    static final long ABANDONED_MS = ServerCalls.REREAD_MS_MAX + 1_000;

    private record Key(PeerId client, long requestId) {}

    private record Waiting(Runnable answer, long askedMs) {}

    private final Host host;
    private final Map<Key, Waiting> waiting = BoundedCollections.map(WAITING_MAX);
    private boolean scheduled;

    QueryQueue(Host host) {
        this.host = host;
    }

    /** Queues a read. A repeated one keeps its place. */
    void add(PeerId client, long requestId, Runnable answer) {
        waiting.put(new Key(client, requestId), new Waiting(answer, host.nowMs()));
        schedule();
    }

    /** Drops the reads of a client that has exited or no longer responds. */
    public void remove(PeerId client) {
        waiting.keySet().removeIf(key -> key.client().equals(client));
    }

    private void schedule() {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            host.schedule(0, this::answerOldest);
        }
    }

    private void answerOldest() {
        scheduled = false;
        Iterator<Waiting> oldestFirst = waiting.values().iterator();
        while (oldestFirst.hasNext()) {
            Waiting query = oldestFirst.next();
            oldestFirst.remove();
            if (host.nowMs() - query.askedMs() <= ABANDONED_MS) {
                schedule();
                query.answer().run();
                return;
            }
        }
    }
}
