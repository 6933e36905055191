package org.gavel.node.server.replication;

import java.util.List;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/**
 * The side of a replica that answers: promises to candidates, gives its log to the one it promised to, holds what a leader appends (protocol.md section 7).
 */
final class Acceptance {
    /** How it asks its group to change roles. */
    interface Roles {
        /** A candidate's higher epoch was promised: whatever this node led or asked for is over. */
        void outdated(long higherEpoch);

        /**
         * {@code leader} leads {@code epoch}, which is not below the promised one.
         *
         * @return false if it is a stranger that contradicts what is known here
         */
        boolean follow(long epoch, PeerId leader);

        /** True if {@code leader} is followed in {@code epoch} already. */
        boolean follows(long epoch, PeerId leader);

        /** True for an acceptor of any configuration in the log, a member or a learner. */
        boolean isParty(PeerId peer);

        /** A stranger spoke of another log: dropped. */
        void foreign(PeerId peer, String sentence);
    }

    private final Replica replica;
    private final GroupLinks links;
    private final Host host;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final Roles roles;
    private final Refill refill;
    /** To the candidate promised to, while its window is full. */
    private SnapshotSender sender;
    private final SnapshotAssembly assembly;
    /** Highest index known equal to the present leader's log. */
    private long verifiedIndex;
    private PeerId heldDueTo;
    private long heldDueEpoch;
    private boolean heldScheduled;
    private PeerId promiseStoredTo = PeerId.UNKNOWN;
    private long promiseStoredEpoch;
    /** Given to the store, which has not completed them. */
    private int promisesUnderWay;

    Acceptance(Replica replica, GroupLinks links, Host host, GroupListener listener, GroupSettings settings, Roles roles, Refill refill) {
        this.refill = refill;
        this.replica = replica;
        this.links = links;
        this.host = host;
        this.listener = listener;
        this.settings = settings;
        this.roles = roles;
        this.assembly = new SnapshotAssembly(settings);
    }

    // ---------------------------------------------------------------- promises

    void onPrepare(PeerId from, Message.Prepare m) {
        if (replica.knowsConfiguration() && !isPutOut(from.uid(), m)) {
            refill.onAsked(m.epoch());
        }
        if (!replica.knowsConfiguration() || m.epoch() < replica.promisedEpoch()
                || m.epoch() == replica.promisedEpoch() && !replica.promisedTo().equals(from)) {
            refusePromise(from, m.epoch());
            return;
        }
        if (isPutOut(from.uid(), m)) {
            refusePromise(from, m.epoch());
            return;
        }
        if (m.epoch() == replica.promisedEpoch()) {
            if (promiseStoredEpoch == m.epoch() && promiseStoredTo.equals(from)) {
                sendPromise(from, m.epoch());
            }
            return;
        }
        roles.outdated(m.epoch());
        promise(m.epoch(), from, () -> {
            if (replica.promisedEpoch() == m.epoch() && replica.promisedTo().equals(from)) {
                promiseStoredEpoch = m.epoch();
                promiseStoredTo = from;
                sendPromise(from, m.epoch());
            }
        });
    }

    /** Repeats the promise that a candidate may have missed, because its link was renewed. */
    void repeatPromise(PeerId to) {
        if (promiseStoredEpoch == replica.promisedEpoch() && promiseStoredTo.equals(to) && !roles.follows(promiseStoredEpoch, to)) {
            sendPromise(to, promiseStoredEpoch);
        }
    }

    /** Nothing is said to be held before it is stored: one that forgot it in a crash would be counted for that epoch, and might help a former one. */
    void promise(long epoch, PeerId to, Runnable onPromiseStored) {
        promisesUnderWay++;
        replica.promise(epoch, to, () -> {
            promisesUnderWay--;
            onPromiseStored.run();
            onStored();
        });
    }

    /**
     * A candidate that starts from an older configuration than the one known committed here, and is in none since, was put out and has missed it. It is told the
     * newest configuration, nothing else: a promise would end a leader for one who may not lead. Nor may the node's former copy, whose question, long under way, comes
     * after the node was taken in anew: nobody would lead that epoch.
     */
    private boolean isPutOut(Uid candidate, Message.Prepare m) {
        return replica.configurations().committed().index() > m.configIndex()
                && replica.configurations().all().stream().noneMatch(c -> c.contains(candidate, m.logId()));
    }

    private void refusePromise(PeerId from, long epoch) {
        byte[] newest = replica.knowsConfiguration() ? EntryBytes.ofConfigurations(List.of(replica.configurations().committed())) : new byte[0];
        reply(from, new Message.PromiseRefused(epoch, replica.promisedEpoch(), newest));
    }

    private void sendPromise(PeerId to, long epoch) {
        ReplicaLog log = replica.log();
        reply(to, new Message.Promise(epoch, replica.logId(), log.lastEpoch(), log.last(), replica.committedIndex(), log.base(),
                listener.groupTimeMs(),
                listener.trust() != Trust.TRUSTED, listener.trust() == Trust.CONFIRMED, EntryBytes.ofConfigurations(replica.configurations().all())));
    }

    /** The candidate that holds this node's promise asks for its log. */
    void onFetch(PeerId from, Message.Fetch m) {
        if (m.epoch() != replica.promisedEpoch() || !replica.promisedTo().equals(from)) {
            reply(from, new Message.Fenced(m.epoch(), replica.promisedEpoch()));
            return;
        }
        NodeRef to = links.sender(from);
        if (to == null || !replica.knowsConfiguration()) {
            return;
        }
        ReplicaLog log = replica.log();
        if (m.afterIndex() < log.base()) {
            sender = new SnapshotSender(links, to, m.epoch(), replica.committedIndex(), replica.snapshot(), replica.snapshotBytes(),
                    settings.snapshotPieceBytes());
            onRoom(to);
            return;
        }
        byte[] bytes = m.afterIndex() >= log.last() ? new byte[0]
                : EntryBytes.join(log, m.afterIndex() + 1, log.last(), settings.fetchBytesMax());
        boolean last = m.afterIndex() >= log.last() || endsAtLast(bytes, log);
        links.send(to, new Message.Fetched(m.epoch(), m.afterIndex(), last, bytes));
    }

    private static boolean endsAtLast(byte[] bytes, ReplicaLog log) {
        byte[] lastEntry = log.entry(log.last()).bytes();
        return bytes.length >= lastEntry.length
                && java.util.Arrays.equals(bytes, bytes.length - lastEntry.length, bytes.length, lastEntry, 0, lastEntry.length);
    }

    /** The window to a peer has room again. */
    void onRoom(NodeRef peer) {
        if (sender != null && sender.to().sameStart(peer) && sender.pump()) {
            sender = null;
        }
    }

    // ---------------------------------------------------------------- appends

    /** Forgets what was known equal to a former leader's log. */
    void newLeader() {
        verifiedIndex = 0;
        heldDueTo = null;
        assembly.clear();
        sender = null;
    }

    void onAppend(PeerId from, Message.Append m) {
        ReplicaLog log = replica.log();
        long prev = m.prevIndex();
        boolean known = prev <= log.last() && prev >= log.base();
        boolean equal = known && log.checksumAt(prev) == m.prevChecksum();
        boolean contradicts = known && !equal && prev <= replica.committedIndex() && replica.knowsConfiguration() && m.epoch() >= replica.promisedEpoch();
        // An entry inside the snapshot cannot be compared. The leader of a new generation sends one only if it lacks what is committed here.
        boolean isBehind = prev < log.base() && m.epoch() >= replica.promisedEpoch() && EpochGeneration.isHigher(m.epoch(), log.epochAt(replica.committedIndex()));
        if (contradicts || isBehind) {
            foreign(from, prev, m.epoch());
            return;
        }
        if (!isCurrent(from, m.epoch())) {
            return;
        }
        if (!replica.knowsConfiguration()) {
            reply(from, new Message.Mismatch(m.epoch(), -1, -1));
            return;
        }
        if (prev > log.last() || known && !equal) {
            mismatch(from, m.epoch());
            return;
        }
        try {
            if (!take(from, m)) {
                mismatch(from, m.epoch());
            }
        } catch (MalformedException e) {
            listener.onCorruption("an append of epoch " + m.epoch() + " cannot be read: " + e.getMessage());
            mismatch(from, m.epoch());
        }
        commitTo(Math.min(m.commitIndex(), verifiedIndex));
        dueHeld(from, m.epoch());
    }

    /**
     * The leader waits for 'held', and nobody for what is applied here: so that comes second. Not with a change of acceptors: whoever holds an entry behind it is taken to know
     * it committed.
     */
    private void commitTo(long index) {
        if (settings.isPaced() && !replica.configurations().isPending()) {
            host.afterFlush(() -> replica.commitTo(index));
        } else {
            replica.commitTo(index);
        }
    }

    /**
     * An append that contradicts a known committed entry. That can be where the group goes on by an operator's word, which did not count this copy, nor the one that it was
     * made from. From a stranger it means another log under the same number, such as that of a ring which this node has left for another foundation.
     */
    private void foreign(PeerId from, long index, long epoch) {
        String sentence = "entry " + index + " is committed on this node but differs at the leader of epoch " + epoch;
        if (EpochGeneration.isHigher(epoch, replica.log().epochAt(replica.committedIndex()))) {
            listener.onOverruled();
        } else if (roles.isParty(from) || listener.keepsReplacedCommands()) {
            // An event has one foundation, so a stranger there is a voter of a history that this copy does not know.
            throw new InvariantViolation(InvariantViolation.COMMITTED_AGREE, sentence);
        } else {
            roles.foreign(from, sentence);
        }
    }

    /** True if a message of a leader counts; else it was told why not. */
    private boolean isCurrent(PeerId from, long epoch) {
        if (epoch < replica.promisedEpoch()) {
            reply(from, new Message.Fenced(epoch, replica.promisedEpoch()));
            return false;
        }
        if (!refill.mayFollow(epoch)) {
            reply(from, new Message.Doubtful(epoch, replica.logId()));
            return false;
        }
        return roles.follow(epoch, from);
    }

    /** Takes the entries that follow a matching one; false if a checksum was wrong, then only those before it count. */
    private boolean take(PeerId from, Message.Append m) throws MalformedException {
        long index = m.prevIndex();
        verifiedIndex = Math.max(verifiedIndex, index);
        for (LogEntry entry : EntryBytes.read(m.bytes())) {
            index++;
            if (entry.index() != index || entry.epoch() > m.epoch()) {
                throw new MalformedException("found entry " + entry + " where index " + index + " was expected");
            }
            if (contradictsCommitted(entry)) {
                foreign(from, index, m.epoch());
                return true;
            }
            if (!takeOne(entry)) {
                return false;
            }
            verifiedIndex = Math.max(verifiedIndex, index);
        }
        return true;
    }

    private boolean contradictsCommitted(LogEntry entry) {
        ReplicaLog log = replica.log();
        long index = entry.index();
        return index > log.base() && index <= replica.committedIndex() && log.checksumAt(index) != entry.checksum() && entry.follows(log.checksumAt(index - 1));
    }

    private boolean takeOne(LogEntry entry) throws MalformedException {
        ReplicaLog log = replica.log();
        long index = entry.index();
        if (index <= log.base() || index <= log.last() && log.checksumAt(index) == entry.checksum()) {
            return true; // a mere repeat: nothing is cut
        }
        if (!entry.follows(log.checksumAt(index - 1))) {
            listener.onCorruption("entry " + entry + " does not match its checksum and is not acknowledged");
            return false;
        }
        if (index <= log.last()) {
            if (log.epochAt(index) == entry.epoch()) {
                listener.onCorruption("entry " + entry + " differs from the local entry with the same epoch and index");
            }
            replica.truncateFrom(index);
            verifiedIndex = Math.min(verifiedIndex, index - 1);
        }
        replica.append(entry);
        return true;
    }

    /** A leader sends an append first. Who is not followed was asked for its log by a take-over of this node that is over, and leads nobody. */
    void onSnapshotPiece(PeerId from, Message.SnapshotPiece m) {
        boolean asked = m.epoch() >= replica.promisedEpoch() && !roles.follows(m.epoch(), from);
        if (asked || !isCurrent(from, m.epoch())) {
            return;
        }
        try {
            SnapshotImage image = assembly.add(from, m);
            if (image == null) {
                return;
            }
            replica.install(image);
            verifiedIndex = Math.max(verifiedIndex, image.index());
            dueHeld(from, m.epoch());
        } catch (MalformedException e) {
            listener.onCorruption("a snapshot from " + from + " was discarded: " + e.getMessage());
        }
    }

    private void mismatch(PeerId from, long epoch) {
        reply(from, new Message.Mismatch(epoch, replica.committedIndex(), replica.log().last()));
    }

    // ---------------------------------------------------------------- held

    private void dueHeld(PeerId leader, long epoch) {
        heldDueTo = leader;
        heldDueEpoch = epoch;
        if (!heldScheduled) {
            heldScheduled = true;
            host.atEndOfPass(this::endOfPass);
        }
    }

    private void endOfPass() {
        heldScheduled = false;
        replica.flush();
        // With nothing to be stored no completion will come: a repeat or a mere commit index is answered at once.
        if (heldDueTo != null && replica.storedIndex() >= verifiedIndex) {
            sendHeld();
        }
    }

    /** The store completed. */
    void onStored() {
        if (heldDueTo != null) {
            sendHeld();
        }
    }

    private void sendHeld() {
        if (promisesUnderWay > 0) {
            return; // the store's completion sends it
        }
        long held = Math.min(verifiedIndex, replica.storedIndex());
        PeerId to = heldDueTo;
        if (held >= verifiedIndex) {
            heldDueTo = null;
        }
        if (heldDueEpoch == replica.promisedEpoch()) {
            reply(to, new Message.Held(heldDueEpoch, held, replica.logId()));
        }
    }

    private void reply(PeerId to, Message message) {
        NodeRef node = links.sender(to);
        if (node != null) {
            links.send(node, message);
        }
    }
}
