package org.gavel.protocol.membership;

import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Drops the datagrams that a node is not fit to handle. Before it has resumed from its data folder, it looks like a new
 * node, and would replace its logs to join whichever ring it hears first. While its disk hangs, it would keep its roles
 * by answering probes although it can commit nothing, so it ignores the other machines until they have replaced it.
 */
final class InboundGate implements DatagramReceiver {
    /** A disk that needs longer than this for one write is taken to hang. */
    private static final long WRITE_MS_MAX = 4_000;

    private final LinkLayer links;
    private final Supplier<Optional<ClusterListing>> listing;
    private final NodeContext context;
    private boolean open;
    private long write;
    private long writeSinceMs;
    private boolean diskHangs;

    InboundGate(LinkLayer links, Supplier<Optional<ClusterListing>> listing, NodeContext context) {
        this.context = context;
        this.listing = listing;
        this.links = links;
    }

    void open() {
        open = true;
    }

    void close() {
        open = false;
    }

    /** Checks the disk. This is called once in every heartbeat period. */
    void beat() {
        long current = context.host().store().writeInProgress();
        long nowMs = context.host().nowMs();
        if (current != write) {
            write = current;
            writeSinceMs = nowMs;
        }
        boolean hangs = write != 0 && nowMs - writeSinceMs >= WRITE_MS_MAX;
        if (hangs != diskHangs) {
            diskHangs = hangs;
            links.ignoreRelays(hangs);
            context.trace(
                    TraceProtocol.HEARTBEAT,
                    hangs ? TraceKind.DISK_HANGS : TraceKind.DISK_RECOVERED,
                    Links.NODE_GROUP,
                    context.self().uid(),
                    hangs
                            ? "ignores other machines, because a write to its disk has not completed for "
                                    + (nowMs - writeSinceMs) + " ms"
                            : "answers other machines again, because its disk has completed the write");
        }
    }

    @Override
    public void onDatagram(Address from, byte[] bytes, int length) {
        if (open && (!diskHangs || context.host().staysHere(from))) {
            links.onDatagram(from, bytes, length);
        }
    }

    @Override
    public void onCrashHint(Address peer) {
        links.onCrashHint(peer);
    }

    @Override
    public Optional<ClusterListing> listing() {
        return open && !links.isIsolated() ? listing.get() : Optional.empty();
    }

    @Override
    public void onMoved() {
        links.onMoved();
    }
}
