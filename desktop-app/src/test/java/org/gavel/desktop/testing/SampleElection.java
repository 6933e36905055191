package org.gavel.desktop.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.recording.EarlierEvents;
import org.gavel.node.recording.InferredElections;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;

/** The trace events of a manager's election in a sample ring. */
public final class SampleElection {
    private static final long RING = 9;

    private SampleElection() {}

    /**
     * Returns the events of an election in which the first node crashes and the second wins, after its token has gone
     * around once.
     *
     * @param nodes the size of the ring, including the crashed node
     */
    public static TraceEvent[] afterTheFirst(long atMs, int nodes, long epoch) {
        List<TraceEvent> events = new ArrayList<>();
        Uid leader = Statuses.uid(1);
        Uid crashed = Statuses.uid(0);
        events.add(TraceEvent.of(
                atMs,
                leader,
                "heartbeat",
                "dead",
                Links.NODE_GROUP,
                crashed,
                "birch is dead: its port is gone" + TraceEvent.KNOWN_ENDED));
        List<Uid> living = IntStream.range(1, nodes).mapToObj(Statuses::uid).toList();
        events.add(event(
                atMs, living.get(living.size() - 1), "replication", "led", crashed, Uid.NOBODY, 0, null, epoch - 1));
        for (int i = 0; i < living.size(); i++) {
            Uid from = living.get(i);
            Uid to = living.get((i + 1) % living.size());
            events.add(event(atMs + 10 + i, from, "election", "token-sent", leader, to, i + 1, null, epoch));
            events.add(event(
                    atMs + 10 + i,
                    to,
                    "election",
                    to.equals(leader) ? "nominated" : "token-passed",
                    leader,
                    from,
                    i + 1,
                    to.equals(leader) ? living : null,
                    epoch));
        }
        events.add(event(atMs + 200, leader, "replication", "serving", leader, Uid.NOBODY, 0, null, epoch));
        events.replaceAll(new EarlierEvents()::next);
        return InferredElections.complete(events).toArray(TraceEvent[]::new);
    }

    private static TraceEvent event(
            long atMs,
            Uid node,
            String protocol,
            String kind,
            Uid subject,
            Uid peer,
            long message,
            List<Uid> parties,
            long epoch) {
        return TraceEvent.ofMessage(atMs, node, protocol, kind, Links.RING_GROUP, subject, kind, peer, message, "")
                .with(RING, epoch, 0, parties);
    }
}
