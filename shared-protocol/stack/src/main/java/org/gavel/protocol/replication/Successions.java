package org.gavel.protocol.replication;

import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Effort;
import org.gavel.protocol.wire.Succession.Occasion;
import org.gavel.protocol.wire.Succession.Phases;

/**
 * Keeps the records of how a group's leaders took office (protocol.md section 6). The winner writes one and sends it
 * ahead of its first entry. Every replica reports it once that entry is committed, even if that takes a later leader.
 * Nothing here makes a decision.
 */
final class Successions {
    private static final int EPOCHS_MAX = 8;

    /** The record of the largest ring has about 2 kB. */
    private static final int RECORD_BYTES_MAX = 16 << 10;

    private final long group;
    private final Uid self;
    private final Host host;
    private final GroupLinks links;
    private final Map<Long, Uid> leaders = BoundedCollections.map(EPOCHS_MAX);

    /** The records of the epochs that have no committed entry yet. They are parsed only after the failover. */
    private final Map<Long, Kept> pending = BoundedCollections.map(EPOCHS_MAX);

    private Occasion occasion = Occasion.NONE;
    private long candidateSinceMs;
    private long reportedEpoch;

    /** The epoch of an entry by which an operator has continued the group, and the last real epoch before it. */
    private long generationEpoch = -1;

    private long epochBeforeGeneration;

    private record Kept(byte[] bytes, long sinceMs) {}

    Successions(long group, Uid self, Host host, GroupLinks links) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.links = links;
    }

    // ---------------------------------------------------------------- the winner

    void onCandidate() {
        candidateSinceMs = host.nowMs();
    }

    /** Learns the predecessor from a voter, because the candidate may have missed that whole epoch. */
    void onPromise(Message.Promise promise) {
        if (promise.lastLeader() != null) {
            leaders.putIfAbsent(promise.lastEpoch(), promise.lastLeader());
        }
    }

    void onConfirmedDead(Uid node) {
        occasion = new Occasion(Uid.NOBODY, node, occasion.isForgetting());
    }

    void onForgetting() {
        occasion = new Occasion(Uid.NOBODY, occasion.confirmedDead(), true);
    }

    void onNewGeneration(long epoch, long lastEpoch) {
        generationEpoch = epoch;
        epochBeforeGeneration = lastEpoch;
        onForgetting();
    }

    /** Writes the record from the adopted log, and returns the message for the replicas. */
    Optional<Message> onWon(long epoch, ReplicaLog adopted, GroupListener listener) {
        long formerEpoch = adopted.lastEpoch() == generationEpoch ? epochBeforeGeneration : adopted.lastEpoch();
        long recoveryMs = host.nowMs() - candidateSinceMs;
        Succession draft = new Succession(
                epoch,
                self,
                leaders.getOrDefault(formerEpoch, Uid.NOBODY),
                formerEpoch,
                adopted.last(),
                Succession.NO_ELECTION,
                Effort.NONE,
                new Phases(Succession.UNKNOWN, Succession.UNKNOWN, recoveryMs),
                recoveryMs,
                occasion,
                null);
        onLeader(epoch, self);
        return listener.complete(draft).map(record -> {
            Message.TookOver message = new Message.TookOver(epoch, Compression.compress(TraceJson.write(record), ""));
            onRecord(self, message);
            return message;
        });
    }

    // ---------------------------------------------------------------- every replica

    void onLeader(long epoch, Uid leader) {
        leaders.put(epoch, leader);
        occasion = Occasion.NONE;
    }

    /** Returns the leader of a recent epoch, or null if this node does not know it. */
    Uid leaderOf(long epoch) {
        return leaders.get(epoch);
    }

    void onRecord(Uid author, Message.TookOver message) {
        if (message.bytes().length <= RECORD_BYTES_MAX) {
            leaders.putIfAbsent(message.epoch(), author);
            pending.putIfAbsent(message.epoch(), new Kept(message.bytes(), host.nowMs()));
        }
    }

    /** Reports the first committed entry of an epoch whose leader this node follows, or whose record it has. */
    void onApplied(LogEntry entry, long followedEpoch) {
        long epoch = entry.epoch();
        if (epoch != reportedEpoch) {
            if ((epoch == followedEpoch || pending.containsKey(epoch)) && host.tracing()) {
                Uid leader = leaders.getOrDefault(epoch, Uid.NOBODY);
                String sentence = "learns that " + leader.shortForm() + (epoch == followedEpoch ? " is" : " was")
                        + " the leader of epoch " + epoch;
                report(TraceKind.LED, leader, sentence, epoch, entry.index());
            }
            reportedEpoch = epoch;
        }
    }

    void onServing(long epoch, long committedIndex) {
        reportedEpoch = epoch;
        if (host.tracing()) {
            report(TraceKind.SERVING, self, "serves as leader of epoch " + epoch, epoch, committedIndex);
        }
    }

    private void report(TraceKind kind, Uid leader, String sentence, long epoch, long index) {
        TraceEvent event = TraceEvent.of(
                        host.wallClockMs(),
                        self,
                        TraceProtocol.REPLICATION.word(),
                        kind.word(),
                        group,
                        leader,
                        sentence)
                .with(links.logNumber(), epoch, index, null);
        Kept kept = pending.remove(epoch);
        host.trace(kept == null ? event : withRecord(event, kept));
    }

    private TraceEvent withRecord(TraceEvent event, Kept kept) {
        try {
            Succession record = TraceJson.readSuccession(Compression.expand(kept.bytes(), ""));
            boolean isOfEvent =
                    record.epoch() == event.epoch() && record.leader().equals(event.subject());
            return isOfEvent ? event.with(record, host.nowMs() - kept.sinceMs()) : event;
        } catch (MalformedException e) {
            return event; // The other replicas report their copies.
        }
    }
}
