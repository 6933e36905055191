package org.gavel.node.server.auction;

import java.util.function.Function;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.Sampling;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Traces the arrival of a bid from its client, and its commit (protocol.md section 11). The auctioneer does this
 * because clients send no trace events. Only entries chosen by {@link Sampling} are traced.
 */
final class BidTrace {
    private static final int SUBMIT = 9;
    private static final int CODE_BITS = 4;

    /** A client, and the name of the person for whom it sent a command. */
    private record Sender(NodeRef client, String name) {}

    private final NodeContext context;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    /** Finds an attached client under the name that it gave, or returns null. */
    private final Function<PeerId, NodeRef> attachedClient;

    BidTrace(NodeContext context, AuctionReplica replica, Function<PeerId, NodeRef> attachedClient) {
        this.context = context;
        this.replica = replica;
        this.attachedClient = attachedClient;
        log = replica.log();
    }

    void onSubmitted(NodeRef client, Message.Submit submit, SubmitResult result) {
        if (!context.host().tracingMessages()
                || result.kind() != SubmitResult.Kind.APPENDED
                || !Sampling.tells(log, result.index())) {
            return;
        }
        // If other commands of the session are in flight, it is unknown what the client had seen when it sent this one.
        // The event then has no matching send at the client.
        boolean alone = submit.lowestUnanswered() == submit.sequence();
        Sender sender = new Sender(
                client, RelayedBid.in(submit.bytes()).map(RelayedBid::name).orElseGet(() -> name(client)));
        emit(
                "replication",
                TraceKind.SUBMIT_RECEIVED,
                "appends command " + submit.sequence() + " from " + sender.name() + " as entry " + result.index(),
                submit.client(),
                sender,
                alone ? submit.sequence() << CODE_BITS | SUBMIT : 0,
                result.index());
    }

    /** Traces an entry that has been applied here, with the bid that it holds and the resulting price. */
    void onCommitted(LogEntry entry, byte[] outcome) {
        if (context.host().tracingMessages()
                && (Sampling.tells(log, entry.index()) || entry.index() == replica.endIndex())) {
            Outcome result = result(entry, outcome);
            Standing standing = replica.state().standing();
            TracedCommit committed = new TracedCommit(
                    result != null && result.kind() == EntryKind.BID
                            ? new TracedCommit.Bid(result.amountCents(), result.accepted())
                            : null,
                    standing.leaderName().isEmpty()
                            ? null
                            : new TracedCommit.HighBid(standing.leaderName(), standing.priceCents()),
                    entry.index() == replica.endIndex() ? TracedCommit.Effect.END : effect(result));
            context.host()
                    .trace(TraceEvent.of(
                                    context.host().wallClockMs(),
                                    context.self().uid(),
                                    TraceProtocol.REPLICATION.word(),
                                    TraceKind.COMMITTED.word(),
                                    replica.number(),
                                    Uid.NOBODY,
                                    committed.sentence(entry.index(), Money::format))
                            .about(committed.at(entry.index()))
                            .with(replica.number(), log.epoch(), entry.index(), null));
        }
    }

    /** Returns the outcome of a command, or null for any other entry. */
    private static Outcome result(LogEntry entry, byte[] json) {
        try {
            return entry.kind() == LogEntry.Kind.COMMAND ? Outcome.fromJson(json) : null;
        } catch (MalformedException e) {
            // A trace only describes, so it must not stop the auctioneer.
            return null;
        }
    }

    private static TracedCommit.Effect effect(Outcome result) {
        if (result == null || !result.accepted()) {
            return null;
        }
        return switch (result.kind()) {
            case JOIN -> TracedCommit.Effect.JOIN;
            case LEAVE -> TracedCommit.Effect.LEAVE;
            default -> null;
        };
    }

    private String name(NodeRef client) {
        NodeRef named = attachedClient.apply(client.peer());
        return named == null || named.name().isBlank() ? client.uid().shortForm() : named.name();
    }

    private void emit(
            String protocol, TraceKind kind, String text, Uid subject, Sender sender, long messageNumber, long index) {
        context.host()
                .trace(TraceEvent.ofMessage(
                                context.host().wallClockMs(),
                                context.self().uid(),
                                protocol,
                                kind.word(),
                                replica.number(),
                                subject,
                                text,
                                sender.client().uid(),
                                messageNumber,
                                sender.name())
                        .about(index));
    }
}
