package org.gavel.protocol.wire;

import java.util.Comparator;
import org.gavel.protocol.identity.Uid;

/**
 * Why an election is held. Its times are durations, because the members' clocks differ.
 *
 * @param former the last leader, or NOBODY
 * @param witness the member that reports this cause
 * @param finding the witness's verdict if the leader has failed, and otherwise null
 * @param ageMs how long ago the suspicion began, or the leader stepped down
 * @param ledAgoMs how long ago any member last saw the leader act as one
 */
public record ElectionCause(
        Kind kind, Uid former, long formerEpoch, Uid witness, @OrNull Finding finding, long ageMs, long ledAgoMs) {
    public static final ElectionCause NONE = new ElectionCause(Kind.NONE, Uid.NOBODY, 0, Uid.NOBODY, null, 0, 0);

    private static final Comparator<ElectionCause> WEIGHT = Comparator.comparing(ElectionCause::kind)
            .thenComparing(cause -> cause.finding != null && cause.finding.cause() == FailureCause.SHUTDOWN)
            .thenComparing(cause -> cause.finding != null && cause.finding.exited())
            .thenComparing(cause -> cause.finding != null && cause.finding.crashed());

    /** What happened to the leader. A later constant says more than an earlier one. */
    public enum Kind {
        /** The member has known no leader, or has nothing against it. */
        NONE,
        /** It responds but no longer leads, as after a restart. */
        NOT_LEADING,
        FAILED,
        STEPPED_DOWN
    }

    /** Returns this cause as it stands so much later. */
    public ElectionCause after(long ms) {
        return new ElectionCause(kind, former, formerEpoch, witness, finding, ageMs + ms, ledAgoMs + ms);
    }

    /**
     * Combines two members' causes into the better evidence about the later leader. The earlier suspicion dates a
     * failure, unless the leader has acted since then.
     */
    public ElectionCause merge(ElectionCause other) {
        if (formerEpoch != other.formerEpoch) {
            return formerEpoch > other.formerEpoch ? this : other;
        }
        long ledMs = Math.min(ledAgoMs, other.ledAgoMs);
        boolean isOutlived = Math.max(ageMs, other.ageMs) > ledMs;
        ElectionCause dating = (ageMs < other.ageMs) == isOutlived ? this : other;
        int order = WEIGHT.compare(this, other);
        ElectionCause best = order == 0 ? dating : order > 0 ? this : other;
        long sinceMs = kind == other.kind ? dating.ageMs : best.ageMs;
        return new ElectionCause(best.kind, best.former, formerEpoch, best.witness, best.finding, sinceMs, ledMs);
    }
}
