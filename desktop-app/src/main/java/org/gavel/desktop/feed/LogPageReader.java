package org.gavel.desktop.feed;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.MonitorJson;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/** Asks one node for one page of a log, on a connection of its own. It runs on its host's thread. */
final class LogPageReader implements LinkListener {
    private static final long TIMEOUT_MS = 4_000;

    private final Host host;
    private final NodeRef node;
    private final NodeRef self;
    private final LinkLayer links;
    private final CompletableFuture<LogPage> result = new CompletableFuture<>();

    LogPageReader(Host host, String cluster, NodeRef node) {
        this.host = host;
        this.node = node;
        self = new NodeRef(
                new Uid(host.random() | 1), host.wallClockMs(), host.address(), "log reader", ProcessIdentity.UNKNOWN);
        links = new LinkLayer(host, self, cluster, this);
    }

    /** Returns the receiver with which the host must be started. */
    LinkLayer links() {
        return links;
    }

    CompletableFuture<LogPage> read(LogPage.Query query, Executor onHost) {
        onHost.execute(() -> {
            host.schedule(
                    TIMEOUT_MS,
                    () -> result.completeExceptionally(new NoAnswerException(node.name() + " does not answer")));
            links.send(node, Links.NODE_GROUP, RequestKind.LOG_PAGE.request(host.random(), self.uid(), query.encode()));
        });
        return result;
    }

    @Override
    public void onMessage(PeerId from, Address address, long group, Message message) {
        if (from.equals(node.peer()) && message instanceof AuctionMessage.Reply reply) {
            try {
                result.complete(MonitorJson.readPage(reply.body()));
            } catch (MalformedException e) {
                result.completeExceptionally(e);
            }
        }
    }
}
