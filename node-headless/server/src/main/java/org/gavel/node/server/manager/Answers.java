package org.gavel.node.server.manager;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.ReplyCode;

/**
 * The INM's answers to what changes something: what the ring's log says, a refusal included. A client whose answer was lost asks again under the same request id, perhaps
 * another INM, and the first answer may still reach it first: judged anew by a ring that has moved on, it might get what it was told it did not, or get it twice.
 */
final class Answers {
    /** Clients that wait for a decision at once. */
    static final int WAITING_MAX = 1_024;

    private final NodeContext context;
    private final int founders;
    private final RingGroup<RingState> ring;
    private final Map<Long, NodeRef> waiting = new LinkedHashMap<>();

    Answers(NodeContext context, int founders, RingGroup<RingState> ring) {
        this.context = context;
        this.founders = founders;
        this.ring = ring;
    }

    /** As the ring's log names a request. */
    static String name(long requestId) {
        return Long.toHexString(requestId);
    }

    static long requestId(String name) {
        return Long.parseUnsignedLong(name, 16);
    }

    void give(NodeRef client, long requestId, ReplyCode code, String body) {
        context.links().send(client, Links.NODE_GROUP, code.reply(requestId, body));
    }

    /** Says what the log says of this request; false if that is nothing. The refusal of a ring that cannot sell yet is not the last word: another one may. */
    boolean giveDecided(NodeRef client, long requestId) {
        Optional<RingOutcome> decided = ring.state().answerTo(name(requestId));
        ReplyCode refused = ring.state().founded() ? ring.state().refusalCodeOf(name(requestId)).replyCode() : ReplyCode.UNFOUNDED;
        int entry = ring.state().event().ledger().numberOf(name(requestId));
        String done = entry == 0 ? "{}" : "{\"entry\":" + entry + "}";
        decided.ifPresent(o -> give(client, requestId, o.accepted() ? ReplyCode.OK : refused, o.accepted() ? done : o.reason()));
        return decided.isPresent();
    }

    /** Leaves it to the ring's log, which answers this client. Who gets no answer, for too many wait or the ring takes no more commands, asks again. */
    void decide(NodeRef client, long requestId, RingCommand command) {
        if (!waiting.containsKey(requestId) && waiting.size() < WAITING_MAX && ring.group().propose(command.toBytes(), 0) >= 0) {
            waiting.put(requestId, client);
        }
    }

    void onDecided(String name) {
        long requestId = requestId(name);
        NodeRef client = waiting.remove(requestId);
        if (client != null) {
            giveDecided(client, requestId);
        }
    }

    /** Answers a waiting client whose request has a result that the ring's state holds elsewhere. */
    void onDecided(String name, ReplyCode code, String body) {
        NodeRef client = waiting.remove(requestId(name));
        if (client != null) {
            give(client, requestId(name), code, body);
        }
    }

    void stop() {
        waiting.clear();
    }

    /** Says what a ring that is still forming waits for, before it can do this. */
    String whyForming(String what) {
        return Founding.explain(what, founders, ring);
    }
}
