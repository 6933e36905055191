package org.gavel.protocol.election;

import java.util.function.LongSupplier;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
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

    void discard(NodeRef sender, Message.Token token, String why) {
        discarded++;
        step(
                TraceKind.TOKEN_SWALLOWED,
                token.candidate(),
                "discarded the token of " + ElectionRing.nameOf(token.candidate()) + ", " + why,
                sender.uid(),
                token.number());
    }

    void step(TraceKind kind, Uid subject, String sentence) {
        step(kind, subject, sentence, Uid.NOBODY, 0);
    }

    void step(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        if (host.tracing()) {
            host.trace(event(kind, subject, sentence, peer, number)
                    .with(ring.view().foundation(), epoch.getAsLong(), 0, null));
        }
    }

    /** Reports this member's nomination, with the part that each member had in the election. */
    void nominated(Uid sender, long number) {
        if (host.tracing()) {
            String sentence = "own token returned: nominated for epoch " + epoch.getAsLong();
            host.trace(event(TraceKind.NOMINATED, self, sentence, sender, number)
                    .with(ring.view().foundation(), epoch.getAsLong(), 0, ring.livingCandidates())
                    .withMembers(ring.livingRelays(), ring.deadMembers()));
        }
    }

    private TraceEvent event(TraceKind kind, Uid subject, String sentence, Uid peer, long number) {
        return new TraceEvent(
                host.wallClockMs(), self, "election", kind.word(), group, subject, sentence, peer, number);
    }
}
