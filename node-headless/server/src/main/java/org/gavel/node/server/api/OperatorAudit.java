package org.gavel.node.server.api;

import java.util.Map;
import java.util.Optional;
import org.gavel.node.server.manager.RequestArguments;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.access.OperatorLog;
import org.gavel.node.server.state.access.OperatorLog.Command;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * Records in the ring's log which operator gave which command. Every node receives an operator's command and keeps it
 * until the log contains it, so a command is recorded even if it kills the manager.
 */
public final class OperatorAudit {
    /** This many commands can wait to be logged. */
    static final int MAX_PENDING = 64;

    private final NodeContext context;
    private final CurrentRing current;
    private final Map<Long, Command> pending = BoundedCollections.map(MAX_PENDING);

    OperatorAudit(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
    }

    public void onCommand(String operator, Message command) {
        if (command instanceof Message.Fault fault) {
            record(fault.requestId(), operator, fault.target().uid(), describe(fault));
        } else if (command instanceof AuctionMessage.Request request) {
            record(request.requestId(), operator, Uid.NOBODY, describe(request));
        }
    }

    private void record(long request, String operator, Uid subject, String text) {
        Command command = new Command(request, context.host().wallClockMs(), operator, text);
        if (pending.containsKey(request)
                || current.ring() != null
                        && current.ring().state().access().operators().has(command)) {
            return; // The reply was lost, and the operator's client is retrying.
        }
        context.trace(
                AuctionTraceSource.OPERATOR,
                TraceKind.WORD,
                Links.NODE_GROUP,
                subject,
                command.operator() + " sent the command: " + command.text());
        pending.put(request, command);
        proposePending();
    }

    /** Proposes the pending commands again at every heartbeat, because a crashed manager's entry may be lost. */
    public void beat() {
        if (current.ring() != null && !pending.isEmpty()) {
            OperatorLog log = current.ring().state().access().operators();
            pending.values().removeIf(log::has);
            proposePending();
        }
    }

    private void proposePending() {
        if (current.isManager()) {
            pending.values()
                    .forEach(command -> current.ring().group().propose(new AccessCommand.Said(command).toBytes(), 0));
        }
    }

    // ---------------------------------------------------------------- commands as an operator types them

    private String describe(Message.Fault fault) {
        return fault.fault() + " " + name(fault.target()) + (fault.forMs() > 0 ? " for " + fault.forMs() + " ms" : "");
    }

    private String describe(AuctionMessage.Request request) {
        try {
            return request.kind() + " "
                    + switch (RequestKind.of(request)) {
                        case FORGET -> name(RequestArguments.node(request));
                        case RELEASE -> RequestArguments.field(request, "itemId");
                        case RECOVER -> RequestArguments.field(request, "auctionId");
                        default -> RequestArguments.field(request, "name");
                    };
        } catch (IllegalArgumentException e) {
            return request.kind(); // The command has no valid argument and is refused, but the attempt is still logged.
        }
    }

    private String name(PeerId node) {
        RingView view = current.view();
        return Optional.ofNullable(view)
                .flatMap(known -> known.member(node.uid()))
                .map(Member::node)
                .map(NodeRef::toString)
                .orElse(node.uid().shortForm());
    }
}
