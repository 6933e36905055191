package org.gavel.node.server.auction;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.trace.StepTrace;

/**
 * Sends an auction's result to the manager until the ring has committed it (protocol.md section 9, finish). The
 * auctioneer normally does this. If there is none, and perhaps never will be again, any member that knows the result
 * does. That is safe because the entry that ended the auction is committed.
 */
final class ResultReporter {
    /** A result and its history must fit into a message of 5 MiB, and so must their entry in the ring's log. */
    private static final int REPORT_BYTES_MAX = 5_000_000;

    /** A report is not repeated before a network of this speed, about 2 Mbit/s, could have carried it. */
    private static final int SLOW_BYTES_PER_MS = 250;

    private final NodeContext context;
    private final AuctionReplica replica;
    private final DirectoryView directory;
    /** Supplies the current manager, or null. */
    private final Supplier<NodeRef> manager;

    private final BooleanSupplier isLedByAnother;

    /** This is null until it is first needed. */
    private AuctionMessage.Finished report;

    private NodeRef sentTo;
    private long sentMs;

    ResultReporter(
            NodeContext context,
            AuctionReplica replica,
            DirectoryView directory,
            Supplier<NodeRef> manager,
            BooleanSupplier isLedByAnother) {
        this.context = context;
        this.replica = replica;
        this.directory = directory;
        this.manager = manager;
        this.isLedByAnother = isLedByAnother;
    }

    void sendIfDue() {
        NodeRef to = manager.get();
        if (to != null && replica.isOver() && !directory.isSettled() && !isLedByAnother.getAsBoolean()) {
            send(to);
        }
    }

    private void send(NodeRef to) {
        AuctionMessage.Finished message = finished();
        long nowMs = context.host().nowMs();
        boolean mayBeUnderWay = to.equals(sentTo)
                && nowMs - sentMs
                        < (message.result().length() + message.history().length()) / SLOW_BYTES_PER_MS;
        if (!mayBeUnderWay && context.links().send(to, replica.number(), message)) {
            if (!to.equals(sentTo)) {
                context.trace(() -> StepTrace.of(
                        AuctionTraceSource.AUCTION,
                        AuctionTraceKind.RESULT_REPORTED,
                        replica.number(),
                        to,
                        "sends the result of " + replica.auctionId() + " to the manager"));
            }
            sentTo = to;
            sentMs = nowMs;
        }
    }

    /**
     * Sends the result, if there is one, to the manager that refused this node. A node outside the ring knows no other.
     */
    void sendOnce(NodeRef refuser) {
        if (replica.isOver()) {
            send(refuser);
        }
    }

    private AuctionMessage.Finished finished() {
        if (report == null) {
            String result = replica.state().resultJson();
            int resultBytes = new DirectoryCommand.Settle(replica.auctionId(), result, "").toBytes().length;
            report = new AuctionMessage.Finished(
                    replica.auctionId(),
                    result,
                    replica.state().history().encodeWithin(REPORT_BYTES_MAX - resultBytes));
        }
        return report;
    }
}
