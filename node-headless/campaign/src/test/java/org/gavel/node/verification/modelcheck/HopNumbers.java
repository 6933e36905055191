package org.gavel.node.verification.modelcheck;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/**
 * Names a member's hops by what they are, not by how many there were before. Production code compares a hop's number with those of the hops under way and does nothing
 * else with it, so members that differ by their counts alone behave alike (data independence, Wolper 1986). Between two passes a token under way has the number
 * {@link #TOKEN}, an announcement {@link #ELECTED}; what is over has {@link #OVER}.
 */
final class HopNumbers {
    static final int OVER = 0;
    static final int TOKEN = 1;
    static final int ELECTED = 2;

    private final Object hops;
    private final Set<Uid> dead;
    private final Set<Uid> skipped;
    private final boolean[] wereUnderWay = new boolean[2];

    @SuppressWarnings("unchecked")
    HopNumbers(Object election, Set<Uid> dead) {
        hops = Reflected.field(election, "hops");
        Object ring = Reflected.field(election, "ring");
        this.dead = dead;
        skipped = ((Map<Uid, ?>) Reflected.field(ring, "skipped")).keySet();
    }

    /** Before a pass. */
    void begin() {
        for (int kind = TOKEN; kind <= ELECTED; kind++) {
            wereUnderWay[kind - 1] = hop(kind) != null;
        }
    }

    /** Behind a pass: names what is under way, and adds to {@code seen} which of the hops from before are over. */
    void end(List<Subject.Sent> sent, List<Object> seen) {
        long token = number(hop(TOKEN));
        long elected = number(hop(ELECTED));
        sent.replaceAll(s -> new Subject.Sent(s.to(), renamed(s.message(), token, elected)));
        for (int kind = TOKEN; kind <= ELECTED; kind++) {
            Object hop = hop(kind);
            if (wereUnderWay[kind - 1] && number(hop) != kind) {
                seen.add(new ElectionSubject.HopOver(kind));
            }
            if (hop != null) {
                Reflected.set(hop, "number", (long) kind);
            }
        }
        Reflected.set(hops, "lastNumber", (long) ELECTED);
        skipped.removeAll(dead); // here no verdict is taken back, so it says nothing more
    }

    private Object hop(int kind) {
        return ((Object[]) Reflected.field(hops, "underWay"))[kind - 1];
    }

    private static long number(Object hop) {
        return hop == null ? -1 : (long) Reflected.field(hop, "number");
    }

    private static Message renamed(Message message, long token, long elected) {
        if (message instanceof Message.Token t) {
            return numbered(t, t.number() == token ? TOKEN : OVER);
        }
        return message instanceof Message.Elected e ? numbered(e, e.number() == elected ? ELECTED : OVER) : message;
    }

    /** A message under way, once the hop of that kind is over whose number it has. */
    static Message over(int kind, Message message) {
        if (message instanceof Message.Token t && t.number() == kind) {
            return numbered(t, OVER);
        }
        return message instanceof Message.Elected e && e.number() == kind ? numbered(e, OVER) : message;
    }

    /** The same of an acknowledgement under way. */
    static Message overAck(int kind, Message message) {
        return message instanceof Message.TokenAck ack && ack.number() == kind ? new Message.TokenAck(OVER) : message;
    }

    /** Any of these, once its hop is over. */
    static Message over(Message message) {
        for (int kind = TOKEN; kind <= ELECTED; kind++) {
            message = overAck(kind, over(kind, message));
        }
        return message;
    }

    private static Message numbered(Message.Token t, long number) {
        return new Message.Token(t.view(), t.epoch(), t.candidate(), t.initiator(), t.hops(), number, null);
    }

    private static Message numbered(Message.Elected e, long number) {
        return new Message.Elected(e.view(), e.epoch(), e.leader(), e.hops(), number, null);
    }
}
