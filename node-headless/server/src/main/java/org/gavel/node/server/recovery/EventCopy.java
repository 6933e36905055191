package org.gavel.node.server.recovery;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.SalvagedRing;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.MalformedException;

/**
 * All that can be read of an event on some computers: the most up-to-date log of each group. It does not matter whether
 * a log is in use, doubtful or set aside.
 */
public final class EventCopy {
    /**
     * The end of one group's log.
     *
     * @param clockMs the time on an auction's clock, which may be long after that of its last entry
     * @param lastBid the outcome of the last accepted bid, or an empty string if the log shows none
     */
    record Log(SnapshotImage end, long clockMs, String lastBid) {}

    private static final Comparator<Log> BY_RECENCY = Comparator.<Log>comparingLong(log -> log.end.epoch())
            .thenComparingLong(log -> log.end.index())
            .thenComparingLong(Log::clockMs);

    private final Map<Long, Log> logs = new TreeMap<>();

    /**
     * Adds a stored log. One whose beginning cannot be read has nothing to add.
     *
     * @param clockMs the auction's clock if it is known to belong to the end of this log, or else 0. A log that has
     *     lost its end goes back to that time, or its lots might close at once on outdated bids.
     */
    public void add(Store.KeptLog kept, long clockMs) {
        boolean isRing = kept.group() == Links.RING_GROUP;
        String[] lastBid = {""};
        try {
            ReplayedLog.replay(kept.log(), isRing ? new RingState() : new AuctionMachine(), (entry, json) -> {
                        if (!isRing && isAcceptedBid(ReportedOutcome.of(json.json()))) {
                            lastBid[0] = new String(json.json(), StandardCharsets.UTF_8);
                        }
                    })
                    .map(ReplayedLog::end)
                    .ifPresent(end -> add(kept.group(), new Log(end, Math.max(clockMs, end.timeMs()), lastBid[0])));
        } catch (MalformedException e) {
            return;
        }
    }

    static boolean isAcceptedBid(ReportedOutcome outcome) {
        return outcome.isBid() && outcome.isAccepted();
    }

    private void add(long group, Log log) {
        logs.merge(group, log, BinaryOperator.maxBy(BY_RECENCY));
    }

    /** Returns the state of the ring, which is empty if nothing of it can be read. */
    RingState ring() throws MalformedException {
        RingState ring = new RingState();
        if (logs.containsKey(Links.RING_GROUP)) {
            ring.restore(logs.get(Links.RING_GROUP).end.machine());
        }
        return ring;
    }

    /**
     * Returns one consistent state. A sale of which nothing is left is cancelled, and one that the ring lacks is
     * listed.
     */
    public RestorableEvent reconcile() throws MalformedException {
        RingState ring = ring();
        Map<String, AuctionState> states = new TreeMap<>();
        Map<String, Log> chosen = new TreeMap<>();
        for (Map.Entry<Long, Log> log : logs.entrySet()) {
            AuctionMachine machine = new AuctionMachine();
            if (log.getKey() != Links.RING_GROUP) {
                machine.restore(log.getValue().end.machine());
            }
            AuctionTerms terms = machine.state().terms();
            if (terms != null
                    && SalvagedRing.belongsTo(ring, log.getKey(), terms)
                    && chosen.merge(terms.auctionId(), log.getValue(), BinaryOperator.maxBy(BY_RECENCY))
                            == log.getValue()) {
                states.put(terms.auctionId(), machine.state());
            }
        }
        SalvagedRing.reconcile(ring, List.copyOf(states.values()));
        Map<Long, Log> continued = new TreeMap<>();
        List<EventSnapshot.Auction> auctions = new ArrayList<>();
        chosen.forEach((id, log) -> {
            long group = ring.directory().auction(id).orElseThrow().assignment().group();
            continued.put(group, log);
            auctions.add(new EventSnapshot.Auction(group, log.end.index(), log.clockMs, log.end.machine()));
        });
        Optional.ofNullable(logs.get(Links.RING_GROUP)).ifPresent(log -> continued.put(Links.RING_GROUP, log));
        return new RestorableEvent(new EventSnapshot(ring.snapshot(), auctions), continued);
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        logs.forEach((group, log) -> {
            byte[] end = log.end.encode();
            byte[] lastBid = log.lastBid.getBytes(StandardCharsets.UTF_8);
            bytes.writeBytes(ByteBuffer.allocate(2 * Long.BYTES + 2 * Integer.BYTES + end.length + lastBid.length)
                    .putLong(group)
                    .putLong(log.clockMs)
                    .putInt(end.length)
                    .put(end)
                    .putInt(lastBid.length)
                    .put(lastBid)
                    .array());
        });
        return bytes.toByteArray();
    }

    /** Adds the logs of another computer, as {@link #encode} wrote them. */
    void addEncoded(byte[] bytes) throws MalformedException {
        try {
            for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
                long group = in.getLong();
                long clockMs = in.getLong();
                SnapshotImage end = SnapshotImage.decode(SnapshotImage.block(in));
                add(group, new Log(end, clockMs, new String(SnapshotImage.block(in), StandardCharsets.UTF_8)));
            }
        } catch (BufferUnderflowException e) {
            throw new MalformedException("the copy of the event is truncated", e);
        }
    }
}
