package org.gavel.protocol.replication;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * Appends each session's commands in order and exactly once, on a serving leader (protocol.md section 7). During a change of acceptors, commands wait in
 * a queue.
 */
final class CommandIntake {
    private record Queued(Uid client, long session, long sequence, long lowestUnanswered, byte[] body, long timeMs) { }

    /** Long commands may take this many bytes in all, because every replica keeps up to 20,000 entries in memory. */
    private static final long LONG_BYTES_MAX = 64 << 20;

    private final Replica replica;
    private final GroupSettings settings;
    /** The highest sequence number of each session that is queued, or in the log but not applied yet. */
    private final Map<SessionTable.Key, Long> underWay = new HashMap<>();
    /** The subjects of the leader's own commands that are queued, or in the log but not applied yet. They are applied in this order. */
    private final Set<Object> proposed = new LinkedHashSet<>();
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private CommandMeter meter = CommandMeter.NONE;
    private long epoch;

    CommandIntake(Replica replica, GroupSettings settings) {
        this.replica = replica;
        this.settings = settings;
    }

    void measure(CommandMeter itsMeter) {
        meter = itsMeter;
    }

    /** Starts once the leader's no-op entry is committed. All inherited entries are applied by then, so the session table knows their commands. */
    void open(long ofEpoch) {
        close();
        epoch = ofEpoch;
    }

    /** Drops the waiting commands. Their clients send them again to the next leader. */
    void close() {
        underWay.clear();
        proposed.clear();
        queue.clear();
        meter.onLeadershipLost();
    }

    SubmitResult submit(Message.Submit m, long timeMs, boolean blocked) {
        if (m.client().isNobody() || m.sequence() < 1) {
            return SubmitResult.refused("a command needs a client and a sequence number of at least 1");
        }
        if (m.bytes().length > settings.bodyBytesMax()) {
            return SubmitResult.refused("a command of " + m.bytes().length + " bytes exceeds the limit of " + settings.bodyBytesMax() + " bytes");
        }
        if (m.bytes().length > ReplicaLog.LONG_BYTES && replica.log().longBytes() > LONG_BYTES_MAX) {
            return SubmitResult.refused("the log has no room for another long list; try again after more commands");
        }
        SessionTable.Key key = new SessionTable.Key(m.client(), m.session());
        long applied = replica.sessions().lastSequence(key);
        if (m.sequence() <= applied) {
            return answered(key, m.sequence());
        }
        long highest = Math.max(applied, underWay.getOrDefault(key, 0L));
        // A recovery may have lost commands that were answered.
        long lost = EpochGeneration.of(epoch) > 0 && !replica.sessions().isRetired(key) ? m.lowestUnanswered() - 1 : 0;
        highest = Math.max(highest, lost);
        if (m.sequence() <= highest) {
            return SubmitResult.DUPLICATE_PENDING;
        }
        if (highest == 0 && (m.lowestUnanswered() > 1 || replica.sessions().isRetired(key))) {
            return SubmitResult.refused("this session was idle for too long and has expired; start a new one");
        }
        if (m.sequence() > highest + 1) {
            return SubmitResult.gap(highest + 1);
        }
        if (m.sequence() - Math.max(applied, lost) > settings.repliesMax() || replica.log().last() - replica.committedIndex() >= settings.uncommittedMax()
                || queue.size() >= settings.queuedMax()) {
            meter.onTurnedAway();
            return SubmitResult.busy("too many commands are in flight; try again");
        }
        underWay.put(key, m.sequence());
        meter.onAccepted();
        if (blocked || !queue.isEmpty()) {
            queue.add(new Queued(m.client(), m.session(), m.sequence(), m.lowestUnanswered(), m.bytes(), timeMs));
            return SubmitResult.QUEUED;
        }
        return SubmitResult.appended(replica.sequence(epoch, timeMs, LogEntry.Kind.COMMAND, m.client(), m.session(), m.sequence(),
                m.lowestUnanswered(), m.bytes()).index());
    }

    private SubmitResult answered(SessionTable.Key key, long sequence) {
        SessionTable.Answer answer = replica.sessions().answer(key, sequence);
        return answer != null ? SubmitResult.answered(answer.index(), answer.outcome().json())
                : SubmitResult.refused("command " + sequence + " was executed, but its answer is no longer stored; the client acknowledged it, or newer answers replaced it");
    }

    /** Appends the leader's own command. Returns its index, 0 if it is queued or repeats one that is in flight, or -1 if the queue is full. */
    long propose(Object subject, byte[] body, long timeMs, boolean blocked) {
        if (proposed.contains(subject)) {
            return 0;
        }
        if (queue.size() >= settings.queuedMax()) {
            return -1;
        }
        proposed.add(subject);
        if (blocked || !queue.isEmpty()) {
            queue.add(new Queued(Uid.NOBODY, 0, 0, 0, body, timeMs));
            return 0;
        }
        return replica.sequence(epoch, timeMs, LogEntry.Kind.COMMAND, Uid.NOBODY, 0, 0, 0, body).index();
    }

    /** Appends the queued commands. */
    void unblock() {
        for (Queued q = queue.poll(); q != null; q = queue.poll()) {
            replica.sequence(epoch, q.timeMs, LogEntry.Kind.COMMAND, q.client, q.session, q.sequence, q.lowestUnanswered, q.body);
        }
    }

    void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (!proposed.isEmpty() && entry.kind() == LogEntry.Kind.COMMAND && entry.client().isNobody()) {
            proposed.remove(proposed.iterator().next());
        }
        if (!underWay.isEmpty() && entry.kind() == LogEntry.Kind.COMMAND && !entry.client().isNobody()) {
            SessionTable.Key key = SessionTable.key(entry);
            if (underWay.containsKey(key)) {
                meter.onCommitted(entry, outcome.json());
            }
            underWay.remove(key, entry.sequence());
        }
    }
}
