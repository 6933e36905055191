package org.gavel.protocol.election;

import java.util.function.LongSupplier;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Message;

/**
 * Reports one member's part in an election. It traces every step, and for the status it records why the election began
 * and how many tokens arrived. It makes no decisions.
 */
final class ElectionTrace {
    private final long group;
    private final Uid self;
    private final Host host;
    private final ElectionRing ring;
    private final LongSupplier epoch;
    private String reason = "";
    private int forwarded;
    private int discarded;

    ElectionTrace(long group, Uid self, Host host, ElectionRing ring, LongSupplier epoch) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.ring = ring;
        this.epoch = epoch;
    }

    String reason() {
        return reason;
    }

    int forwarded() {
        return forwarded;
    }

    int discarded() {
        return discarded;
    }

    /** Resets the counters for a new epoch. */
    void begin(String why) {
        reason = why;
        forwarded = 0;
        discarded = 0;
    }

    void forward(NodeRef sender, Message.Token token) {
        forwarded++;
        step(
                TraceKind.TOKEN_PASSED,
                token.candidate(),
                "forwarded the token of " + ElectionRing.nameOf(token.candidate()) + ", hop " + token.hops(),
                sender.uid(),
                token.number());
    }

    void discard(NodeRef sender, Message.Token token, Discard discard, String why) {
        discarded++;
        if (host.tracing()) {
            String sentence = "discarded the token of " + ElectionRing.nameOf(token.candidate()) + ", " + why;
            host.trace(event(TraceKind.TOKEN_SWALLOWED, token.candidate(), sentence, sender.uid(), token.number())
                    .withDiscard(discard));
        }
    }

    void step(TraceKind kind, Uid subject, String sentence) {
        step(kind, subject, sentence, Uid.NOBODY, 0);
    }

    void step(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        if (host.tracing()) {
            host.trace(event(kind, subject, sentence, peer, number));
        }
    }

    /** Reports this member's nomination, with the election's record. */
    void nominated(Uid sender, long number, ElectionRecorder recorder) {
        ElectionRecord election = host.tracing() ? recorder.read() : null;
        if (election != null) {
            String sentence = "own token returned: nominated for epoch " + epoch.getAsLong();
            host.trace(event(TraceKind.NOMINATED, self, sentence, sender, number)
                    .with(ring.view().foundation(), epoch.getAsLong(), 0, election.members(Part.CANDIDATE))
                    .withMembers(election.members(Part.RELAY), election.members(Part.DEAD))
                    .withRecord(election));
        }
    }

    /** Every member passes the announcement on, so this event puts the record into the history of each. */
    void announced(Uid receiver, Message.Elected elected, ElectionRecorder recorder) {
        if (host.tracing()) {
            String sentence = "announced " + elected.leader().shortForm() + " to " + receiver.shortForm();
            host.trace(event(TraceKind.ELECTED_SENT, elected.leader(), sentence, receiver, elected.number())
                    .withRecord(recorder.read()));
        }
    }

    private TraceEvent event(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        return new TraceEvent(host.wallClockMs(), self, "election", kind.word(), group, subject, sentence, peer, number)
                .with(ring.view().foundation(), epoch.getAsLong(), 0, null);
    }
}
