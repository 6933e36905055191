package org.gavel.protocol.election;

import java.util.function.LongSupplier;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Message;

/**
 * Reports one member's part in an election. It traces every step, and for the status it records why the election began
 * and how many tokens arrived. It makes no decisions.
 */
final class ElectionTrace implements ElectionObserver {
    private final long group;
    private final Uid self;
    private final Host host;
    private final ElectionRing ring;
    private final ElectionRecorder recorder;
    private final LongSupplier epoch;
    private String reason = "";
    private int forwarded;
    private int discarded;

    ElectionTrace(long group, Uid self, Host host, ElectionRing ring, ElectionRecorder recorder, LongSupplier epoch) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.ring = ring;
        this.recorder = recorder;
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

    @Override
    public void onAttempt(long newEpoch, String why, boolean isOwn) {
        reason = why;
        forwarded = 0;
        discarded = 0;
        if (isOwn) {
            String sentence = "election for epoch " + newEpoch + " in view " + ring.view() + ": " + why;
            step(TraceKind.STARTED, self, sentence, Uid.NOBODY, 0);
        }
    }

    @Override
    public void onToken(NodeRef sender, Message.Token token, Fate fate, Uid highest) {
        switch (fate) {
            case FORWARDED -> {
                forwarded++;
                String sentence = "forwarded " + nameOf(token) + ", hop " + token.hops();
                step(TraceKind.TOKEN_PASSED, token.candidate(), sentence, sender.uid(), token.number());
            }
            case REPLACED ->
                discard(
                        sender,
                        token,
                        Discard.OWN_ID_HIGHER,
                        "lower than " + self.shortForm() + ", which takes its place");
            case DISCARDED ->
                discard(
                        sender,
                        token,
                        self.equals(highest) ? Discard.OWN_ID_HIGHER : Discard.SUPERSEDED,
                        whyLower(token.candidate(), highest));
            case TOO_LATE -> discard(sender, token, Discard.SUPERSEDED, highest.shortForm() + " is already elected");
            case CANDIDATE_DEAD -> discard(sender, token, Discard.CANDIDATE_DEAD, "its candidate is dead");
            case RETURNED -> {}
        }
    }

    private String whyLower(Uid candidate, Uid highest) {
        if (candidate.equals(self)) {
            return "own token, but "
                    + (highest == null ? "this node is not a candidate" : highest.shortForm() + " is higher");
        }
        return candidate.equals(highest) ? "already forwarded" : "lower than " + highest.shortForm();
    }

    private void discard(NodeRef sender, Message.Token token, Discard discard, String why) {
        discarded++;
        if (host.tracing()) {
            String sentence = "discarded " + nameOf(token) + ", " + why;
            host.trace(event(TraceKind.TOKEN_SWALLOWED, token.candidate(), sentence, sender.uid(), token.number())
                    .withDiscard(discard));
        }
    }

    @Override
    public void onNominated(Uid sender, long number) {
        ElectionRecord election = host.tracing() ? recorder.read() : null;
        if (election != null) {
            String sentence = "own token returned: nominated for epoch " + epoch.getAsLong();
            host.trace(event(TraceKind.NOMINATED, self, sentence, sender, number)
                    .with(ring.view().foundation(), epoch.getAsLong(), 0, election.members(Part.CANDIDATE))
                    .withMembers(election.members(Part.RELAY), election.members(Part.DEAD))
                    .withRecord(election));
        }
    }

    @Override
    public void onAnnounced(NodeRef sender, Message.Elected elected, boolean endsAttempt) {
        String sentence = elected.leader().shortForm() + " was elected for epoch " + elected.epoch();
        step(
                endsAttempt ? TraceKind.ELECTED : TraceKind.ELECTED_RECEIVED,
                elected.leader(),
                sentence,
                sender.uid(),
                elected.number());
    }

    @Override
    public void onAnnouncementEnded(NodeRef sender, Message.Elected elected) {
        if (host.tracing()) {
            boolean isBack = elected.leader().equals(self);
            String sentence = isBack
                    ? "own announcement returned"
                    : "discarded a repeated announcement of " + elected.leader().shortForm();
            TraceEvent event = event(
                            TraceKind.ELECTED_RECEIVED, elected.leader(), sentence, sender.uid(), elected.number())
                    .with(ring.view().foundation(), elected.epoch(), 0, null);
            host.trace(isBack ? event : event.withDiscard(Discard.SUPERSEDED));
        }
    }

    /** The event comes before the datagram, which then carries its logical time. */
    @Override
    public void onSending(NodeRef successor, Message message, boolean isRepair) {
        Uid to = successor.uid();
        if (message instanceof Message.Token token) {
            String sentence = "sent " + nameOf(token) + " to " + to.shortForm();
            step(
                    isRepair ? TraceKind.TOKEN_REPAIRED : TraceKind.TOKEN_SENT,
                    token.candidate(),
                    sentence,
                    to,
                    token.number());
        } else if (host.tracing() && message instanceof Message.Elected elected) {
            // Every member passes the announcement on, so this event puts the record into the history of each.
            String sentence = "announced " + elected.leader().shortForm() + " to " + to.shortForm();
            host.trace(event(TraceKind.ELECTED_SENT, elected.leader(), sentence, to, elected.number())
                    .withRecord(recorder.read()));
        }
    }

    @Override
    public void onLost(Uid member, String sentence) {
        if (sentence != null) {
            step(TraceKind.SKIPPED, member, sentence, Uid.NOBODY, 0);
        }
    }

    private static String nameOf(Message.Token token) {
        return token.candidate().isNobody()
                ? "the empty token"
                : "the token of " + token.candidate().shortForm();
    }

    private void step(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        if (host.tracing()) {
            host.trace(event(kind, subject, sentence, peer, number));
        }
    }

    private TraceEvent event(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        return TraceEvent.ofMessage(
                        host.wallClockMs(),
                        self,
                        TraceProtocol.ELECTION.word(),
                        kind.word(),
                        group,
                        subject,
                        sentence,
                        peer,
                        number,
                        "")
                .with(ring.view().foundation(), epoch.getAsLong(), 0, null);
    }
}
