package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.multicast.OrderedReceiver;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Reads an auction's log from its auctioneer, on a connection of its own and without joining. It attaches twice: first
 * without a position, to learn where the log ends, and then at the log's beginning. It runs on its host's thread.
 */
final class AuctionLogReader implements LinkListener, OrderedReceiver.Sink {
    private static final long TIMEOUT_MS = 8_000;
    private static final int ENTRIES_MAX = 100_000;
    private static final String NAME = "log reader";

    private final Host host;
    private final NodeStatus auctioneer;
    private final NodeRef self;
    private final LinkLayer links;
    private final OrderedReceiver receiver = new OrderedReceiver(this);
    private final List<AuctionLog.Line> lines = new ArrayList<>();
    private final CompletableFuture<AuctionLog> result = new CompletableFuture<>();
    /** The index after the last committed entry, or 0 until the first attach is answered. */
    private long endIndex;

    private long firstIndex;

    AuctionLogReader(Host host, String cluster, NodeStatus auctioneer) {
        this.host = host;
        this.auctioneer = auctioneer;
        self = new NodeRef(
                new Uid(host.random() | 1), host.wallClockMs(), host.address(), NAME, ProcessIdentity.UNKNOWN);
        links = new LinkLayer(host, self, cluster, this);
    }

    /** Returns the receiver with which the host must be started. */
    LinkLayer links() {
        return links;
    }

    /** @param onHost runs a task on the host's thread */
    CompletableFuture<AuctionLog> read(Executor onHost) {
        onHost.execute(() -> {
            host.schedule(TIMEOUT_MS, () -> fail("it did not arrive within " + Durations.brief(TIMEOUT_MS)));
            attach(0);
        });
        return result;
    }

    private void attach(long fromIndex) {
        links.send(
                auctioneer.ref(),
                NodeReport.auctionGroup(auctioneer),
                new AuctionMessage.Attach(auctioneer.auctionId(), self.uid(), NAME, fromIndex, false));
    }

    @Override
    public void onMessage(PeerId from, Address address, long group, Message message) {
        if (!from.equals(auctioneer.ref().peer())) {
            return;
        }
        if (message instanceof AuctionMessage.Attached attached) {
            onAttached(attached.nextIndex());
        } else if (message instanceof AuctionMessage.Detached) {
            fail("the node no longer serves as the auctioneer");
        } else if (message instanceof Message.Delivered delivered) {
            try {
                receiver.onDelivered(delivered);
            } catch (MalformedException e) {
                fail(e.getMessage());
            }
        }
    }

    private void onAttached(long nextIndex) {
        if (endIndex == 0) {
            endIndex = nextIndex;
            long oldest = auctioneer.details().auctionLog().firstIndex();
            attach(Math.max(Math.max(1, oldest), endIndex - ENTRIES_MAX));
        } else {
            firstIndex = nextIndex;
            receiver.start(nextIndex);
            finishIfComplete();
        }
    }

    @Override
    public void onEntry(LogEntry entry, byte[] outcome) {
        lines.add(new AuctionLog.Line(entry, ReportedOutcome.of(outcome)));
        finishIfComplete();
    }

    @Override
    public void needFrom(long index) {
        fail("entry " + index + " did not arrive");
    }

    private void finishIfComplete() {
        if (!result.isDone() && firstIndex + lines.size() >= endIndex) {
            result.complete(new AuctionLog(firstIndex, lines));
        }
    }

    private void fail(String why) {
        result.completeExceptionally(new NoAnswerException(why));
    }
}
