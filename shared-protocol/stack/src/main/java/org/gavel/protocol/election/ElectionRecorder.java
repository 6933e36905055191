package org.gavel.protocol.election;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Message.Trail;
import org.gavel.protocol.wire.Succession.Effort;

/**
 * Writes one member's share of an election's record into the tokens that it sends. It makes no decisions.
 *
 * <p>A member's mark is four characters of a hash of its ID and one digit for its part, so that 100 marks fit into one
 * datagram. Positions would be shorter, but the members of one view may know different spares.
 */
final class ElectionRecorder implements ElectionObserver {
    private static final int TAG_CHARS = 4;
    private static final int MARK_CHARS = TAG_CHARS + 1;
    private static final int MARKS_MAX = RingView.MEMBERS_MAX;
    private static final int LARGEST_24_BIT_PRIME = 16_777_213;

    private final Uid self;
    private final Host host;
    private final ElectionRing ring;
    private final ElectionListener listener;
    private final ElectionTally tally;
    private ElectionCause cause;
    private long causeAtMs;

    /** The marks with which the highest token, or the announcement, arrived. */
    private String marks = "";

    /** The sum of the tallies with which it arrived. */
    private Effort effort = Effort.NONE;

    ElectionRecorder(Uid self, Host host, ElectionRing ring, ElectionListener listener) {
        this.self = self;
        this.host = host;
        this.ring = ring;
        this.listener = listener;
        tally = new ElectionTally(host);
    }

    @Override
    public void onAttempt(long epoch, String reason, boolean isOwn) {
        cause = null;
        marks = "";
        effort = Effort.NONE;
        tally.onAttempt(epoch);
    }

    @Override
    public void onToken(NodeRef sender, Message.Token token, Fate fate, Uid highest) {
        if (fate != Fate.TOO_LATE) {
            learn(token.trail());
        }
        if (fate == Fate.FORWARDED || fate == Fate.RETURNED) {
            follow(token.trail());
        }
    }

    @Override
    public void onNominated(Uid sender, long number) {
        if (sender.isNobody()) {
            follow(extended(true, 0));
        }
        tally.onNomination();
    }

    /** Takes the finished record as it is. */
    @Override
    public void onAnnounced(NodeRef sender, Message.Elected elected, boolean endsAttempt) {
        cause = null;
        merge(elected.trail() == null ? null : elected.trail().cause());
        follow(elected.trail());
        if (endsAttempt) {
            tally.onNomination();
        }
    }

    @Override
    public void onSending(NodeRef successor, Message message, boolean isRepair) {
        tally.onSent();
    }

    @Override
    public void onLost(Uid member, String sentence) {
        tally.onLost(member);
    }

    @Override
    public void onOtherView() {
        tally.onOtherView();
    }

    @Override
    public void onEnded() {
        tally.end();
    }

    @Override
    public void onLeaderMeanwhile() {
        tally.dropEarlierAttempts();
    }

    void onNoQuorum() {
        tally.onNoQuorum();
    }

    /** Learns the cause of a token, even of one that is discarded. */
    private void learn(Trail trail) {
        if (trail != null && !isOutdated(trail)) {
            tally.onCause(trail.cause(), formerEpoch());
            tally.onAge(trail.ageMs());
        }
        merge(trail == null ? null : trail.cause());
    }

    /** A token whose senders have missed the last leader counts that leader's election too. */
    private boolean isOutdated(Trail trail) {
        return trail.cause().formerEpoch() < formerEpoch();
    }

    private long formerEpoch() {
        return Stream.of(cause, listener.cause())
                .filter(Objects::nonNull)
                .mapToLong(ElectionCause::formerEpoch)
                .max()
                .orElse(0);
    }

    /** Continues the marks of a token. */
    private void follow(Trail trail) {
        marks = trail == null ? "" : bounded(trail.marks());
        effort = trail == null || isOutdated(trail) ? new Effort(0, 0, false, false) : trail.effort();
    }

    private void merge(ElectionCause other) {
        if (other != null) {
            cause = cause == null ? other : trail().cause().merge(other);
            causeAtMs = host.nowMs();
        }
    }

    /** Returns the trail of the next token, with this member and with those that it skips on the way. */
    Trail extended(boolean isCandidate) {
        return extended(isCandidate, 1);
    }

    private Trail extended(boolean isCandidate, int leaving) {
        merge(listener.cause());
        if (cause == null) {
            return null;
        }
        StringBuilder all = new StringBuilder(marks);
        all.append(tag(self)).append((isCandidate ? Part.CANDIDATE : Part.RELAY).ordinal());
        ring.passedOver().forEach((uid, part) -> all.append(tag(uid)).append(part.ordinal()));
        return Trail.of(
                trail().cause(),
                bounded(all.toString()),
                tally.addedTo(effort, leaving, cause.former()),
                tally.ageMs());
    }

    /** Returns the trail as it stands, or null if no record is kept. */
    Trail trail() {
        return cause == null ? null : Trail.of(cause.after(host.nowMs() - causeAtMs), marks, effort, tally.ageMs());
    }

    /** Returns the record, or null if none is kept. */
    ElectionRecord read() {
        Map<String, Part> byTag = new HashMap<>();
        for (int at = 0; at + MARK_CHARS <= marks.length(); at += MARK_CHARS) {
            int ordinal = Character.digit(marks.charAt(at + TAG_CHARS), Part.values().length);
            byTag.putIfAbsent(marks.substring(at, at + TAG_CHARS), ordinal < 0 ? null : Part.values()[ordinal]);
        }
        Map<Uid, Part> parts = new LinkedHashMap<>();
        for (NodeRef member : ring.members()) {
            parts.computeIfAbsent(member.uid(), uid -> byTag.get(tag(uid)));
        }
        return cause == null ? null : new ElectionRecord(trail().cause(), parts);
    }

    /** Returns the nominee's result, or null if no record is kept. Its announcement will pass each member once. */
    ElectionResult result(Uid caller) {
        ElectionRecord record = read();
        if (record == null) {
            return null;
        }
        int lap = record.members(Part.CANDIDATE).size()
                + record.members(Part.RELAY).size();
        Effort total = new Effort(
                effort.messages() + (lap > 1 ? lap : 0), effort.rounds() + 1, effort.isWhole(), effort.hadNoQuorum());
        return new ElectionResult(
                record, total, caller, tally.firstEpoch(), tally.ageMs(), tally.joinedAgoMs(), host.nowMs());
    }

    private static String tag(Uid uid) {
        int hash = Math.floorMod(uid.value(), LARGEST_24_BIT_PRIME);
        byte[] bytes =
                ByteBuffer.allocate(Integer.BYTES).putInt(hash << Byte.SIZE).array();
        return Base64.getEncoder().encodeToString(bytes).substring(0, TAG_CHARS);
    }

    private static String bounded(String marks) {
        return marks.substring(0, Math.min(marks.length(), MARKS_MAX * MARK_CHARS));
    }
}
