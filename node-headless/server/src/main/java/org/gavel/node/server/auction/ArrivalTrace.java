package org.gavel.node.server.auction;

import java.util.function.Supplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.trace.StepTrace;

/** Traces how a client finds the auctioneer, catches up, and repeats its commands. Clients trace nothing themselves. */
final class ArrivalTrace {
    /** After a failover all clients return at once. Every watcher would get the events of each. */
    private static final int CLIENTS_MAX = 16;

    private final NodeContext context;
    private final AuctionReplica replica;
    private final AttachedClients clients;

    ArrivalTrace(NodeContext context, AuctionReplica replica, AttachedClients clients) {
        this.context = context;
        this.replica = replica;
        this.clients = clients;
    }

    void onLookupAnswered(NodeRef client) {
        trace(() -> step(AuctionTraceKind.LOOKUP_ANSWERED, client, "answers the search of " + name(client)));
    }

    /** @param fromIndex the first entry that the client lacks, or 0 if it knows nothing of the auction */
    void onAttached(NodeRef client, long fromIndex) {
        long committed = replica.log().committedIndex();
        boolean resumes = fromIndex > 0 && fromIndex >= replica.log().firstIndex() && fromIndex <= committed + 1;
        trace(() -> step(
                        AuctionTraceKind.CLIENT_ATTACHED,
                        client,
                        resumes
                                ? "serves " + name(client) + " from entry " + fromIndex
                                : "sends " + name(client) + " a snapshot")
                .about(committed)
                .from(resumes ? fromIndex : 0));
    }

    void onSubmitted(NodeRef client, SubmitResult result) {
        if (result.kind() == SubmitResult.Kind.ANSWERED || result.kind() == SubmitResult.Kind.DUPLICATE_PENDING) {
            trace(() -> step(
                            AuctionTraceKind.COMMAND_REPEATED,
                            client,
                            "recognises a repeated command of " + name(client))
                    .about(result.index()));
        }
    }

    private void trace(Supplier<StepTrace> step) {
        if (context.host().tracingMessages() && !clients.showsMoreThan(CLIENTS_MAX)) {
            context.trace(step);
        }
    }

    private StepTrace step(AuctionTraceKind kind, NodeRef client, String sentence) {
        return StepTrace.of(AuctionTraceSource.AUCTION, kind, replica.number(), client, sentence);
    }

    private static String name(NodeRef client) {
        return client.name().isBlank() ? "a client" : client.name();
    }
}
