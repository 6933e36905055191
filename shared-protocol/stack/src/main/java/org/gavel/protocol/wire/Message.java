package org.gavel.protocol.wire;

import java.util.List;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;

/**
 * The messages of the stack: one record a message, grouped by protocol, so that this page is the system's vocabulary. A message is
 * written as JSON or as bare numbers; one that carries {@link Carrier bytes} has them behind its fields, untouched. The group it concerns (0 the node, 1 the
 * ring, above: another group) and the sender stand in the frame, not in the message. Times are in ms. What may be null says so
 * ({@link OrNull}); the codec refuses any other null, in both directions.
 */
public sealed interface Message {
    /** Returns the type on which the stack's protocols switch. */
    default MessageType type() {
        return (MessageType) wireType();
    }

    default WireType wireType() {
        return WireTypes.of(getClass());
    }

    /** Returns true if an operator must sign this message in a cluster that has operators. */
    default boolean needsSignature() {
        return false;
    }

    /** Returns the answer that its sender receives if it cannot sign a message that {@link #needsSignature}. */
    default Message refusal(String sentence) {
        throw new IllegalStateException(wireType() + " needs no signature");
    }

    /** A message of the application that runs on the stack. A {@link WireType.Provider} lists their types. */
    non-sealed interface OfApplication extends Message {
        @Override
        default MessageType type() {
            return MessageType.APPLICATION;
        }
    }

    /** A message with raw bytes behind its fields: log entries, snapshots, command bodies. */
    non-sealed interface Carrier extends Message {
        /** Never null. */
        byte[] bytes();

        /** The same message with these bytes. */
        Carrier withBytes(byte[] bytes);
    }

    // ---------------------------------------------------------------- discovery (unreliable, broadcast or direct)

    /** Broadcast by a starting node until it is admitted. {@code view} is the foundation it was last in, or NONE. {@code boundTo} is the ring whose users' data it stores, or 0.
     * {@code hearsMany} says that it knows many other searching nodes already, and needs no direct answers. */
    record Hello(NodeRef node, ViewId view, long boundTo, boolean hearsMany) implements Message {
    }

    /** Every member answers a Hello; {@code inm} null where the member knows none. */
    record HelloReply(NodeRef member, ViewId view, @OrNull NodeRef inm) implements Message { }

    /** The INM, every heartbeat: this cluster exists. {@code sold} says that the ring has users' data. */
    record Announce(ViewId view, NodeRef inm, int members, boolean sold) implements Message { }

    /** A sentence to a party that is turned away: another version, a twin with the same uid, a name that is another's. */
    record Refused(String code, String sentence) implements Message {
        /** The sender speaks another version of the protocol. */
        public static final String OTHER_VERSION = "version";
        /** Another node already has the receiver's ID. */
        public static final String UID_TAKEN = "uid-taken";
        /** Its name belongs to another machine. */
        public static final String NAME_TAKEN = "name-taken";

        /** The receiver's incarnation is confirmed dead, so its data was rolled back or cloned. */
        public static final String SUPERSEDED = "superseded";
        /** The node takes no further subscription. */
        public static final String TOO_MANY_WATCHERS = "too-many-watchers";

        public static Refused uidTaken(NodeRef by) {
            return new Refused(UID_TAKEN, "node ID " + by.uid() + " is already in use by '" + by.name() + "' at " + by.address() + "; stop that node, or start this one with another ID (--uid for gavel-node)");
        }
    }

    // ---------------------------------------------------------------- heartbeat (unreliable, go ahead of queued data)

    /**
     * @param view       the sender's installed view
     * @param epoch      the epoch of the group it is leader or follower in
     * @param lastIndex  highest index sequenced (leader) or held (follower): a lost tail shows
     * @param commitIndex highest index known committed
     * @param timeMs     group time at the leader; 0 in the ring
     * @param members    another group's leader names its group's members, the INM itself; empty from whoever does not lead
     * @param paused     whether the sender leads, but reaches no quorum
     */
    record Heartbeat(ViewId view, long epoch, long lastIndex, long commitIndex, long timeMs, List<Uid> members, boolean paused) implements Message {
    }

    /** Are you this very start? Direct; answered at once by whoever is that peer. */
    record Probe(long nonce, PeerId target) implements Message { }

    record ProbeReply(long nonce, PeerId target) implements Message { }

    /** Please probe this one for me; its answer comes back as a {@link ProbeReply} with my nonce. */
    record ProbeRequest(long nonce, NodeRef target) implements Message { }

    /** Asks a witness to probe a peer that is overdue. The sender repeats it until the suspicion is settled. */
    record Overdue(long nonce, NodeRef suspect, FailureCause cause) implements Message { }

    /** Answers {@link Overdue} once the witness's own probes have gone unanswered for long enough. With the complement of a {@link ProbeRequest}'s nonce, it reports a closed port. */
    record Unreachable(long nonce) implements Message { }

    /** Tests one path to a peer, direct or through a relay. The answer returns along the same path. */
    record PathCheck(boolean isAnswer) implements Message { }

    /**
     * Asks which process is at an address, because two processes may have the same node ID and incarnation. The answer repeats the nonce.
     *
     * @param processId identifies the sender's process; it is 0 in a question to a peer
     * @param uptimeMs  in an answer to a twin, how long the sender had run when it first heard of that twin
     * @param knownAt   the address at which the asker has known this identity, or NONE; an answer repeats it only if it was the sender's
     * @param knownLink the link number that the asker has received from there, or 0
     */
    record ProcessCheck(long nonce, boolean isAnswer, long processId, long uptimeMs, Address knownAt, long knownLink) implements Message { }

    /** Asks a node to pass a datagram on to a peer that the sender cannot reach directly. */
    record Relay(Address target, byte[] bytes) implements Carrier {
        @Override public Relay withBytes(byte[] b) { return new Relay(target, b); }
    }

    /** A datagram that a relay passes on, with the address and the identity key of its sender. */
    record Relayed(Address source, String senderKey, byte[] bytes) implements Carrier {
        @Override public Relayed withBytes(byte[] b) { return new Relayed(source, senderKey, b); }
    }

    /** Passes an operator's {@code forget} on to the other members, because any of them may be elected. */
    record Forgotten(NodeRef node) implements Message { }

    /** Asks another voter whether it lacks a leader too. The view, the highest known epoch and the log ID are the sender's. */
    record PreVote(long nonce, ViewId view, long epoch, long logId) implements Message {
    }

    /** Answers {@link PreVote}. {@code ledEpoch} is the epoch that the sender leads, or 0. */
    record PreVoteReply(long nonce, boolean granted, long ledEpoch, long logId) implements Message {
    }

    /** FIFO multicast to the view: this one is dead. Receivers probe at once. {@code crashed}: the evidence is more than silence. */
    record Verdict(NodeRef dead, FailureCause cause, boolean crashed, List<PeerId> witnesses) implements Message { }

    /** The last message of a process that shuts down. */
    record Goodbye(PeerId leaver) implements Message { }

    /** Finds out whether a member reaches the others well enough to take over from the manager. */
    record Fitness(Step step) implements Message {
        /** The manager sends the question. The member pings all others, and answers only if enough of them reply. */
        public enum Step { QUESTION, PING, PONG, FIT }
    }

    // ---------------------------------------------------------------- election (LCR; hop by hop along the ring)

    /** Chang and Roberts' token. {@code epoch} is the one to be promised. {@code number} names this hop's copy for its acknowledgement. */
    record Token(ViewId view, long epoch, Uid candidate, Uid initiator, int hops, long number, @OrNull Trail trail) implements Message {
    }

    /** Goes round once behind a winning token. */
    record Elected(ViewId view, long epoch, Uid leader, int hops, long number, @OrNull Trail trail) implements Message {
    }

    /** The record that a token has collected so far. {@code ElectionRecorder} writes and reads the members' marks. {@code ageMs} is that of the election. */
    record Trail(ElectionCause cause, String marks, int sent, int rounds, boolean isWhole, boolean hadNoQuorum, long ageMs) {
        /** The effort is not nested, so that the token of the largest ring fits one datagram. */
        public static Trail of(ElectionCause cause, String marks, Succession.Effort effort, long ageMs) {
            return new Trail(cause, marks, effort.messages(), effort.rounds(), effort.isWhole(), effort.hadNoQuorum(), ageMs);
        }

        public Succession.Effort effort() {
            return new Succession.Effort(sent, rounds, isWhole, hadNoQuorum);
        }
    }

    record TokenAck(long number) implements Message { }

    /** To the sender of a token of an older view or epoch: a newer one is on its way. */
    record ElectionStale(ViewId view, long epoch) implements Message { }

    // ---------------------------------------------------------------- multicast

    /**
     * One FIFO-multicast message: {@code bytes} is the inner message's frame. {@code origin} with {@code sequence} names it for ever. {@code stableUpTo}: whoever sends
     * this copy knows that all have its origin's messages up to that number, and keeps them no more: a newcomer begins behind it.
     */
    record Multicast(PeerId origin, ViewId view, long sequence, long stableUpTo, byte[] bytes) implements Carrier {
        @Override public Multicast withBytes(byte[] b) { return new Multicast(origin, view, sequence, stableUpTo, b); }
    }

    /** The sender has an origin's messages up to this number. A reminder asks the origin whether they are stable. */
    record MulticastAck(ViewId view, PeerId origin, long receivedUpTo, boolean isReminder) implements Message { }

    /** Every member has an origin's messages up to this number. {@code lagging} is a member that lacks a later one, or {@link PeerId#UNKNOWN}. */
    record Stability(ViewId view, PeerId origin, long stableUpTo, PeerId lagging) implements Message { }

    // ---------------------------------------------------------------- replication (protocol.md section 7)

    /**
     * A candidate asks for a promise for {@code epoch}; its log counts as that of (its uid, {@code logId}). {@code configIndex}: of the newest configuration that it
     * knows committed.
     *
     * @param round counts how often the candidate has rechecked its promises; the answer repeats it
     * @param nonce that of the receiver's {@link Doubtful}, if the candidate had it before it began this epoch, or else 0
     */
    record Prepare(long epoch, long logId, long configIndex, int round, long nonce) implements Message {
    }

    /**
     * Promise, stored before it is sent. {@code bytes}: the config entries behind the known-committed index, as log entries one after
     * the other (empty if none). {@code timeMs}: how late it is, as that member was told while it followed: nobody else may have heard it.
     *
     * @param earlierEpoch the epoch that the sender had promised before this one
     * @param round that of the last {@link Prepare}
     * @param lastLeader the leader of {@code lastEpoch} if the sender knows it, only for the record of the election
     */
    record Promise(long epoch, long logId, long lastEpoch, long lastIndex, long commitIndex, long snapshotIndex, long timeMs, boolean doubtful, boolean confirmed,
            long earlierEpoch, int round, @OrNull Uid lastLeader, byte[] bytes) implements Carrier {
        public Trust trust() { return !doubtful ? Trust.TRUSTED : confirmed ? Trust.CONFIRMED : Trust.DOUBTFUL; }
        @Override public Promise withBytes(byte[] b) { return new Promise(epoch, logId, lastEpoch, lastIndex, commitIndex, snapshotIndex, timeMs, doubtful, confirmed, earlierEpoch, round, lastLeader, b); }
    }

    /** No: a higher epoch is promised, or the asked one no longer accepts. {@code bytes}: the newest committed config entry known, or empty. */
    record PromiseRefused(long epoch, long promisedEpoch, byte[] bytes) implements Carrier {
        @Override public PromiseRefused withBytes(byte[] b) { return new PromiseRefused(epoch, promisedEpoch, b); }
    }

    /** A candidate asks the holder of the best log for what lies behind {@code afterIndex}. */
    record Fetch(long epoch, long afterIndex) implements Message { }

    /** {@code bytes}: entries one after the other, the first at afterIndex + 1; {@code last}: nothing follows. */
    record Fetched(long epoch, long afterIndex, boolean last, byte[] bytes) implements Carrier {
        @Override public Fetched withBytes(byte[] b) { return new Fetched(epoch, afterIndex, last, b); }
    }

    /**
     * From the leader of {@code epoch}: entries behind (prevIndex, prevChecksum); {@code bytes} holds {@code count} entries one after the other.
     * With count 0 it only carries the commit index.
     */
    record Append(long epoch, long prevIndex, long prevChecksum, long commitIndex, int count, byte[] bytes) implements Carrier {
        @Override public Append withBytes(byte[] b) { return new Append(epoch, prevIndex, prevChecksum, commitIndex, count, b); }
    }

    /** A new leader's {@link Succession}, as compressed JSON. It goes ahead of the epoch's first entry. */
    record TookOver(long epoch, byte[] bytes) implements Carrier {
        @Override public TookOver withBytes(byte[] b) { return new TookOver(epoch, b); }
    }

    /** 'Held up to': stored, without holes, and equal to the leader's log of {@code epoch} up to {@code index}. */
    record Held(long epoch, long index, long logId) implements Message { }

    /** My log does not contain your (prevIndex, prevChecksum); I know {@code commitIndex} committed: go on from there. */
    record Mismatch(long epoch, long commitIndex, long lastIndex) implements Message { }

    /** One piece of a snapshot at {@code index} for one who is older than the log; answered with {@link Held} after the last one. */
    record SnapshotPiece(long epoch, long index, long entryEpoch, long checksum, long commitIndex, int offset, int total, byte[] bytes)
            implements Carrier {
        @Override public SnapshotPiece withBytes(byte[] b) { return new SnapshotPiece(epoch, index, entryEpoch, checksum, commitIndex, offset, total, b); }
    }

    /** To a fenced leader or candidate: your epoch is over, this one is promised here. */
    record Fenced(long epoch, long promisedEpoch) implements Message { }

    /** Tells a leader that the sender's replica is doubtful, and follows only an epoch whose {@link Prepare} repeats this nonce. */
    record Doubtful(long epoch, long nonce) implements Message { }

    /** Asks a node whether it has really lost this log, before a quorum stops counting it. */
    record LossQuery(long logId) implements Message { }

    /** Answers {@link LossQuery}. A node that confirms the loss has stored that it must never create that log. */
    record LossReply(long logId, boolean lost) implements Message { }

    // ---------------------------------------------------------------- ring

    /** A newcomer (or a returner without its log) asks every server of the answered view; the INM takes it in. */
    record JoinRequest(NodeRef node, long logId) implements Message { }

    /** 'Over': you are no longer a member (or this group is finished); {@code reason} in words. The receiver turns idle and says Hello. */
    record Over(ViewId view, String reason) implements Message { }

    /** A supervisor broadcasts this for a node that it keeps down. The address is its own. */
    record KeptDown(NodeRef node, long forMs) implements Message { }

    // ---------------------------------------------------------------- client

    /** One command of a session, in order from sequence 1. {@code bytes}: its JSON, which becomes part of the log entry unchanged. */
    record Submit(Uid client, long session, long sequence, long lowestUnanswered, byte[] bytes) implements Carrier {
        @Override public Submit withBytes(byte[] b) { return new Submit(client, session, sequence, lowestUnanswered, b); }
    }

    /** A gap in a session: send again from {@code fromSequence}. */
    record ResendFrom(long session, long fromSequence) implements Message { }

    /** Answer to a repeated command whose entry was delivered long ago; {@code outcome} as JSON. */
    record Answer(long session, long sequence, long index, String outcome) implements Message { }

    /**
     * Total-order multicast: {@code count} committed entries from {@code firstIndex} on. {@code bytes}: for each the entry's exact bytes,
     * then its outcome (JSON), each behind a four-byte length.
     */
    record Delivered(long firstIndex, int count, long timeMs, byte[] bytes) implements Carrier {
        @Override public Delivered withBytes(byte[] b) { return new Delivered(firstIndex, count, timeMs, b); }
    }

    /** A participant has delivered up to {@code index}; lets the leader keep a finished group no longer than needed. */
    record DeliveredUpTo(long index) implements Message { }

    /** Something a person should know and that is no answer: paused, resumed, reconnecting. */
    record Notice(String code, String sentence) implements Message { }

    // ---------------------------------------------------------------- monitor and faults

    /** Renews a watcher's subscription for {@code forMs}; {@code traces}: events too, not only statuses. {@code atMs} is the watcher's wall clock. */
    record Subscribe(long forMs, boolean traces, long atMs) implements Message {
    }

    /**
     * The JSON of a {@code NodeStatus}, compressed against the previous one unless it answers {@link Subscribe}. {@code watchers} counts the node's subscriptions.
     * An answer repeats the subscription's time, and any other status has 0 there. {@code jumpedMs}, here and below, is the sum of the jumps of the node's wall clock.
     */
    record Status(int watchers, long jumpedMs, long askedAtMs, byte[] bytes) implements Carrier {
        @Override public Status withBytes(byte[] b) { return new Status(watchers, jumpedMs, askedAtMs, b); }
    }

    /** {@code bytes}: a compressed JSON array of {@code protocol.monitor.TraceEvent}; {@code dropped}: how many were not sent since the last batch. */
    record Traces(long dropped, long jumpedMs, byte[] bytes) implements Carrier {
        @Override public Traces withBytes(byte[] b) { return new Traces(dropped, jumpedMs, b); }
    }

    /**
     * Asks a node for what it remembers of before (protocol.monitor.EventHistory): the newest events below that number; 0: the newest of all. Whoever subscribed to
     * events is not told again what was sent to it.
     */
    record Recall(long before) implements Message { }

    /** One piece of it: {@code bytes} as in {@link Traces}, in their order. {@code next}: ask so for the piece before this one; 0: it was the last. */
    record Recalled(long before, long next, long jumpedMs, byte[] bytes) implements Carrier {
        @Override public Recalled withBytes(byte[] b) { return new Recalled(before, next, jumpedMs, b); }
    }

    /** Asks one incarnation of a node for an {@link InjectedFault}. {@code fault} is the word of its kind. */
    record Fault(long requestId, PeerId target, String fault, long forMs, List<Uid> peers, int percent, long delayMs, String by) implements Message {
        @Override
        public boolean needsSignature() {
            return true;
        }

        @Override
        public Message refusal(String sentence) {
            return new FaultReply(requestId, false, sentence);
        }
    }

    /** Asks every node that hears it for a {@link FaultSurveyReply}. */
    record FaultSurvey(long nonce) implements Message { }

    /** {@code members} are the addresses in the node's view, for a console whose broadcasts do not reach them. */
    record FaultSurveyReply(long nonce, NodeRef node, boolean allowFaults, List<InjectedFault> faults, List<Address> members) implements Message { }

    record FaultReply(long requestId, boolean accepted, String sentence) implements Message { }

    // ---------------------------------------------------------------- between the links, where a cluster has an operator

    /** These bytes, the frame of a message, are a word of the operator's alone: say it again in a {@link Word}, signed. {@code nonce} 0: who said it is none. */
    record WordWanted(long nonce, String sentence, byte[] bytes) implements Carrier {
        @Override public WordWanted withBytes(byte[] b) { return new WordWanted(nonce, sentence, b); }
    }

    /** The operator's signature, so many bytes, and the word. */
    record Word(long nonce, int signatureBytes, byte[] bytes) implements Carrier {
        @Override public Word withBytes(byte[] b) { return new Word(nonce, signatureBytes, b); }
    }
}
