package org.gavel.protocol.trace;

import com.google.gson.JsonObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Worded;

/**
 * One thing that happened inside a node, told for people and for the window.
 *
 * @param atMs     the node's wall-clock time
 * @param node     where
 * @param protocol the word of a {@link TraceSource}, or any word that another version has used
 * @param kind     the word of a {@link TraceKind}, or any word that another version has used
 * @param group    the group it concerns; 0 for the node itself, 1 for the ring, any other number for another group
 * @param subject  the other party it concerns, or {@link Uid#NOBODY}
 * @param sentence plain words, without the node's own name
 * @param peer     where this is the sending or the receipt of one message: the other end of it; else {@link Uid#NOBODY}
 * @param message  the sender's number for that message: with sender, receiver and group it joins a sending to its receipt; 0 for none
 * @param peerName name of a client at the other end, which tells nobody what it does, or of the subject of a verdict, which may never tell anything again; else empty
 * @param facts    what the sentence says, for programs that explain; null where nobody needs it
 * @param entry    the log entry that this step of a command concerns; null for other events
 * @param finding  the grounds of a suspicion or a verdict; null for other events
 * @param logicalTime the node's Lamport clock; 0 where no node has traced the event
 * @param clockErrorMs by how much {@code atMs} may differ from the reader's clock
 */
public record TraceEvent(long atMs, Uid node, String protocol, String kind, long group, Uid subject, String sentence, Uid peer, long message,
                         String peerName, Facts facts, Entry entry, Finding finding, long logicalTime, long clockErrorMs) {
    /** How the sentence of a heartbeat's verdict ends that is more than silence. */
    public static final String KNOWN_ENDED = " (confirmed dead)";

    private static final Set<TraceKind> TAKE_OVER = Set.of(TraceKind.CANDIDATE, TraceKind.PROMISED, TraceKind.SERVING, TraceKind.FOLLOWS,
        TraceKind.LED, TraceKind.TAKE_OVER_FAILED, TraceKind.FRESH_EPOCH, TraceKind.FORGOTTEN);

    /**
     * Numbers of a group's elections and its log.
     *
     * @param log     which log: another group's number, or the random number of a ring's foundation, as two rings may be heard at once
     * @param epoch   of the election, or of the leadership
     * @param index   how far the log reaches that it speaks of, 0 for none: taken over (promised), known committed (all others)
     * @param parties who could have been elected, by the word of the one who was (nominated), or whose promises it had (promised); null for all others
     * @param relays  the living members that the nominee did not count as candidates; null for other events, and in recordings of earlier versions
     * @param dead    the members that the nominee believed dead; null where {@code relays} is
     * @param election the record that a nomination or an announcement holds; null for other events
     * @param discard why a token was discarded; null for other events
     * @param succession the new leader's record, in its own event and in those of the replicas that have received it; else null
     * @param recordedAgoMs how long before this event the node wrote or received that record
     */
    public record Facts(long log, long epoch, long index, List<Uid> parties, List<Uid> relays, List<Uid> dead, ElectionRecord election, Discard discard,
                        Succession succession, long recordedAgoMs) {
    }

    /**
     * The log entry that an event concerns.
     *
     * @param details what the application says about the entry, or null; in JSON, these fields stand beside the index
     */
    public record Entry(long index, JsonObject details) { }

    public TraceEvent {
        // A node of an earlier version does not say them.
        peer = peer == null ? Uid.NOBODY : peer;
        peerName = peerName == null ? "" : peerName;
    }

    /** The sending or the receipt of a message between a node and a client, which is called so. */
    public static TraceEvent ofMessage(long atMs, Uid node, String protocol, String kind, long group, Uid subject, String sentence, Uid peer, long message, String peerName) {
        return new TraceEvent(atMs, node, protocol, kind, group, subject, sentence, peer, message, peerName, null, null, null, 0, 0);
    }

    /** An event that is neither the sending nor the receipt of a message. */
    public static TraceEvent of(long atMs, Uid node, String protocol, String kind, long group, Uid subject, String sentence) {
        return ofMessage(atMs, node, protocol, kind, group, subject, sentence, Uid.NOBODY, 0, "");
    }

    /** Returns the {@link #kind} as a constant. */
    public TraceKind type() {
        return TraceKind.of(kind);
    }

    public boolean isFrom(TraceSource source) {
        return source.word().equals(protocol);
    }

    public boolean is(Worded other) {
        return other.word().equals(kind);
    }

    /** The same with what it says as numbers. */
    public TraceEvent with(long log, long epoch, long index, List<Uid> parties) {
        return with(new Facts(log, epoch, index, parties, null, null, null, null, null, 0));
    }

    /** Returns this nomination with the members that were not candidates. */
    public TraceEvent withMembers(List<Uid> relays, List<Uid> dead) {
        return with(new Facts(facts.log(), facts.epoch(), facts.index(), facts.parties(), relays, dead, null, null, null, 0));
    }

    /** Returns this nomination or announcement with the election's record. */
    public TraceEvent withRecord(ElectionRecord election) {
        return with(new Facts(facts.log(), facts.epoch(), facts.index(), facts.parties(), facts.relays(), facts.dead(), election, null, null, 0));
    }

    /** Returns this event with the reason why its token was discarded. */
    public TraceEvent withDiscard(Discard why) {
        return with(new Facts(facts.log(), facts.epoch(), 0, null, null, null, null, why, null, 0));
    }

    public boolean isDiscard(Discard why) {
        return facts != null && facts.discard() == why;
    }

    /** Returns this event with these facts. */
    public TraceEvent with(Facts newFacts) {
        return new TraceEvent(atMs, node, protocol, kind, group, subject, sentence, peer, message, peerName, newFacts, entry, finding, logicalTime, clockErrorMs);
    }

    /** Returns this suspicion or verdict with its grounds. */
    public TraceEvent with(Finding grounds) {
        return new TraceEvent(atMs, node, protocol, kind, group, subject, sentence, peer, message, peerName, facts, entry, grounds, logicalTime, clockErrorMs);
    }

    /** Returns this event as a step of the command in this entry. */
    public TraceEvent about(Entry concerned) {
        return new TraceEvent(atMs, node, protocol, kind, group, subject, sentence, peer, message, peerName, facts, concerned, finding, logicalTime, clockErrorMs);
    }

    /** Returns this event as a step of the command at this index of the log. */
    public TraceEvent about(long index) {
        return about(new Entry(index, null));
    }

    /** The same by another clock: machines' own may be hours apart. */
    public TraceEvent at(long ms) {
        return at(ms, clockErrorMs);
    }

    /** Returns this event at a time that may be wrong by so much. */
    public TraceEvent at(long ms, long errorMs) {
        return ms == atMs && errorMs == clockErrorMs ? this
            : new TraceEvent(ms, node, protocol, kind, group, subject, sentence, peer, message, peerName, facts, entry, finding, logicalTime, errorMs);
    }

    /** Returns this event at this logical time. */
    public TraceEvent atLogicalTime(long time) {
        return new TraceEvent(atMs, node, protocol, kind, group, subject, sentence, peer, message, peerName, facts, entry, finding, time, clockErrorMs);
    }

    /** Returns this event with a new leader's record, which the node has had for so long. */
    public TraceEvent with(Succession succession, long agoMs) {
        return with(new Facts(facts.log(), facts.epoch(), facts.index(), facts.parties(), facts.relays(), facts.dead(), null, null, succession, agoMs));
    }

    /** Returns the new leader's record that this event holds, or null. */
    public Succession succession() {
        return facts == null ? null : facts.succession();
    }

    /**
     * That a node has no longer what it traced until then: of that group, or, with the node's own group, of any.
     *
     * @param atMs when the newest of it happened
     */
    public static TraceEvent forgotten(long atMs, Uid node, long group) {
        return TraceEvent.of(atMs, node, TraceProtocol.MONITOR.word(), TraceKind.FORGOTTEN.word(), group, Uid.NOBODY, "has discarded some of its earlier events");
    }

    /** See {@link #forgotten(long, Uid, long)}. */
    public boolean isForgetting() {
        return isFrom(TraceProtocol.MONITOR) && is(TraceKind.FORGOTTEN);
    }

    /** It tells how a group came to its leader: an election, or a step of the take-over that follows one. */
    public boolean isOfLeadership() {
        return facts != null && (isFrom(TraceProtocol.ELECTION) || isFrom(TraceProtocol.REPLICATION) && TAKE_OVER.contains(type()));
    }

    /** 0 where it names none. */
    public long epoch() {
        return facts == null ? 0 : facts.epoch();
    }

    /** A verdict that is more than silence: the process has ended. */
    public boolean isProofOfEnd() {
        return finding != null && finding.exited();
    }

    /** Returns true if this suspicion or verdict rests on more than silence. */
    public boolean showsCrash() {
        return finding != null && finding.showsCrash();
    }

    /** Returns true if the failure detector reports that its subject announced a graceful shutdown. */
    public boolean isShutdownNotice() {
        return finding != null && finding.cause() == FailureCause.SHUTDOWN;
    }

    /** Names the group for people: node, ring, or this noun with the last digits of another group's number. */
    public String groupName(String other) {
        return group == Links.NODE_GROUP ? "node" : group == Links.RING_GROUP ? "ring" : other + " " + HexFormat.of().toHexDigits(group, 4);
    }

    /** It is the sending of one message to {@link #peer}. */
    public boolean isSending() {
        return message != 0 && (kind.endsWith("-sent") || kind.endsWith("-repaired"));
    }

    /** It is the receipt of one message from {@link #peer}. */
    public boolean isReceipt() {
        return message != 0 && !isSending();
    }
}
