package org.gavel.protocol.wire;

import java.util.Map;
import java.util.stream.LongStream;
import org.gavel.protocol.identity.Uid;

/**
 * How a leader took office, as it recorded that itself once it had the promises and the log (protocol.md section 6).
 * Every reader words this one record, and no decision reads it.
 *
 * <p>Tokens collect the cause, each member's part and the messages that each has sent ({@code ElectionRecorder}). The
 * winner adds one announcement for each member. That lap is still in flight and may be cut short, so readers count its
 * hops from their events ({@code ElectionMessages}). The tokens are a lower bound if a member was lost or had another
 * view.
 *
 * <p>The predecessor is the leader of the adopted log's last entry, even if it never served.
 *
 * <p>The phases come from monotonic clocks: the silence since the winner's last message from a failed predecessor, LCR,
 * and the promises with the log. The commit of the no-op entry follows, and is not included.
 *
 * <p>The record goes to the replicas ahead of that entry, and each reports it once the entry is committed
 * ({@code Successions}).
 *
 * @param former the leader of the adopted log's last entry; NOBODY if the log is empty, or the winner never knew it
 * @param formerEpoch the epoch of that entry, or 0
 * @param adoptedIndex where the adopted log ends, or {@link #UNKNOWN}
 * @param election the cause, and the members' parts, of which there are none if no election was held
 * @param sinceAgoMs how long before this record the predecessor was first suspected, or else the change began
 * @param own null if no election was held, if the winner cannot tell when it began, and in records of earlier versions
 */
public record Succession(
        long epoch,
        Uid leader,
        Uid former,
        long formerEpoch,
        long adoptedIndex,
        ElectionRecord election,
        Effort effort,
        Phases phases,
        long sinceAgoMs,
        Occasion occasion,
        OwnTimes own) {

    /** Stands for a figure that nobody has measured. */
    public static final long UNKNOWN = -1;

    public static final ElectionRecord NO_ELECTION = new ElectionRecord(ElectionCause.NONE, Map.of());

    /**
     * What the winner's clock alone has measured, counted back from this record. These times are exact on any network.
     *
     * @param suspectedAgoMs since the winner began to doubt its predecessor; 0 if it never did
     * @param joinedAgoMs since it sent or received its first token
     */
    public record OwnTimes(long suspectedAgoMs, long joinedAgoMs) {}

    /**
     * What the election has cost.
     *
     * @param messages the tokens and announcements of all attempts, each hop counted once
     * @param rounds the attempts that have nominated somebody
     * @param isWhole false if some messages may be missing, such as those of a member that was lost meanwhile
     * @param hadNoQuorum true if an earlier nominee has asked for promises in vain
     */
    public record Effort(int messages, int rounds, boolean isWhole, boolean hadNoQuorum) {
        public static final Effort NONE = new Effort(0, 0, true, false);
    }

    /**
     * How long each phase took by monotonic clocks, or {@link #UNKNOWN}.
     *
     * @param silenceMs from the winner's last message from its failed predecessor until the election began
     * @param electionMs from then until the winner's token returned
     * @param recoveryMs from then until the winner had a quorum of promises and the most up-to-date log
     */
    public record Phases(long silenceMs, long electionMs, long recoveryMs) {
        public static final Phases NONE = new Phases(UNKNOWN, UNKNOWN, UNKNOWN);

        /** Returns the sum of the phases that are known. */
        public long totalMs() {
            return LongStream.of(silenceMs, electionMs, recoveryMs)
                    .filter(ms -> ms != UNKNOWN)
                    .sum();
        }
    }

    /**
     * What else led to the new epoch.
     *
     * @param caller the member that began the election, or NOBODY
     * @param confirmedDead the node that the new quorum leaves out because it is confirmed dead, or NOBODY
     * @param isForgetting true if an operator has removed replicas from the quorum
     */
    public record Occasion(Uid caller, Uid confirmedDead, boolean isForgetting) {
        public static final Occasion NONE = new Occasion(Uid.NOBODY, Uid.NOBODY, false);
    }

    /** Returns false if the JSON from which this record was read lacks a field. */
    public boolean isComplete() {
        return leader != null
                && former != null
                && election != null
                && election.isComplete()
                && effort != null
                && phases != null
                && occasion != null
                && occasion.caller() != null
                && occasion.confirmedDead() != null;
    }
}
