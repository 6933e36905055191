package org.gavel.protocol.membership;

import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Effort;
import org.gavel.protocol.wire.Succession.Occasion;
import org.gavel.protocol.wire.Succession.OwnTimes;
import org.gavel.protocol.wire.Succession.Phases;

/** Adds the election, and the silence before it, to the record of this node's failover. It makes no decisions. */
final class SuccessionWriter {
    private static final int PREDECESSORS_MAX = 8;

    private final NodeContext context;

    /** The leaders that a later one has replaced, by epoch. The later one's entries may yet be overwritten. */
    private final Map<Long, Replaced> replaced = BoundedCollections.map(PREDECESSORS_MAX);

    /** Null unless this node has been nominated since the group last had a leader. */
    private ElectionResult nomination;

    private record Replaced(LastLeader leader, ElectionCause cause, long atMs) {}

    SuccessionWriter(NodeContext context) {
        this.context = context;
    }

    void onNominated(ElectionResult result) {
        nomination = result;
    }

    /** Notes that the group has a leader again, and what this node held against the one before. */
    void onLeader(LastLeader before, ElectionCause cause) {
        nomination = null;
        replaced.put(before.epoch(), new Replaced(before, cause, context.host().nowMs()));
    }

    /** Completes a record that has only what the log and the promises show. */
    Succession complete(Succession draft, LastLeader last) {
        if (nomination == null) {
            return draft;
        }
        long recoveryMs = context.host().nowMs() - nomination.atMs();
        ElectionCause collected = nomination.record().cause().after(recoveryMs);
        // Otherwise the tokens speak of a leader whose entries are not in the adopted log.
        boolean isAboutFormer = collected.formerEpoch() == draft.formerEpoch();
        // A winner that has missed its predecessor has tallied that one's election too, and cannot tell the two apart.
        boolean spansFormer =
                collected.formerEpoch() < draft.formerEpoch() && nomination.firstEpoch() <= draft.formerEpoch();
        long ageMs = recoveryMs + (spansFormer ? 0 : nomination.durationMs());
        ElectionCause cause = isAboutFormer ? collected : ownCause(draft.formerEpoch());
        Uid former = draft.former().isNobody() ? cause.former() : draft.former();
        boolean hasFailed = cause.kind() == ElectionCause.Kind.FAILED && !former.equals(draft.leader());
        long beganMs = nomination.atMs() - nomination.durationMs();
        long silenceMs = predecessor(draft.formerEpoch(), last)
                .filter(any -> hasFailed && !spansFormer)
                .flatMap(LastLeader::lastMessageMs)
                .map(heardMs -> Math.max(0, beganMs - heardMs))
                .orElse(Succession.UNKNOWN);
        Effort effort = spansFormer ? winningLap() : nomination.effort();
        Occasion occasion = draft.occasion();
        return new Succession(
                draft.epoch(),
                draft.leader(),
                former,
                draft.formerEpoch(),
                draft.adoptedIndex(),
                new ElectionRecord(cause, nomination.record().parts()),
                new Effort(effort.messages(), effort.rounds(), effort.isWhole() && isAboutFormer, effort.hadNoQuorum()),
                new Phases(silenceMs, spansFormer ? Succession.UNKNOWN : nomination.durationMs(), recoveryMs),
                cause.kind() == ElectionCause.Kind.NONE ? ageMs : Math.max(ageMs, cause.ageMs()),
                new Occasion(nomination.caller(), occasion.confirmedDead(), occasion.isForgetting()),
                spansFormer ? null : ownTimes(predecessor(draft.formerEpoch(), last), cause, recoveryMs));
    }

    /** A doubt does not count if others have seen the predecessor lead since. Their word is up to a lap late. */
    private OwnTimes ownTimes(Optional<LastLeader> predecessor, ElectionCause cause, long recoveryMs) {
        long joinedAgoMs = nomination.ownDurationMs() + recoveryMs;
        long suspectedAgoMs = predecessor
                .map(LastLeader::doubtedAgoMs)
                .filter(ms -> ms <= cause.ledAgoMs() + joinedAgoMs)
                .orElse(0L);
        return new OwnTimes(suspectedAgoMs, joinedAgoMs);
    }

    /** Counts only what is certain: each member that took part has sent the winning token. */
    private Effort winningLap() {
        ElectionRecord record = nomination.record();
        int senders = record.members(Part.CANDIDATE).size()
                + record.members(Part.RELAY).size();
        return new Effort(Math.min(senders, nomination.effort().messages()), 1, false, false);
    }

    private ElectionCause ownCause(long epoch) {
        Replaced known = replaced.get(epoch);
        return known == null
                ? ElectionCause.NONE
                : known.cause().after(context.host().nowMs() - known.atMs());
    }

    private Optional<LastLeader> predecessor(long epoch, LastLeader last) {
        return last.epoch() == epoch
                ? Optional.of(last)
                : Optional.ofNullable(replaced.get(epoch)).map(Replaced::leader);
    }
}
