package org.gavel.node.server.api;

import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.monitor.Watchers;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Trust;

/**
 * Removes the names from this node's disk and event history once the ring's state has none. It does so again after
 * every start and every join, which completes an erasure that a crash interrupted.
 */
public final class DiskEraser {
    /** One erasure in one replica of the ring's log. */
    private record Task(RingGroup<RingState> ring, String erasure) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final Watchers watchers;
    private Task started;
    private String completed = "";

    DiskEraser(NodeContext context, CurrentRing current, Auctions auctions, Watchers watchers) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.watchers = watchers;
    }

    /** Returns the ID of the latest erasure that is complete on this node's disk, or an empty string. */
    String completed() {
        return completed;
    }

    /** Carries out the ring's latest erasure, unless that has been done. */
    public void beat() {
        RingGroup<RingState> ring = current.ring();
        if (ring == null || ring.state().erasure().isEmpty()) {
            return;
        }
        Task task = new Task(ring, ring.state().erasure());
        // All auctions were freed before the erasure, so a busy one is newer. The node is about to drop any other.
        if (task.equals(started) || !auctions.all().stream().allMatch(auction -> isBusy(ring, auction))) {
            return;
        }
        started = task;
        ring.group().compact();
        watchers.forgetAllButElections();
        Set<Long> kept = new HashSet<>(Set.of(Links.RING_GROUP));
        auctions.all().forEach(auction -> kept.add(auction.number()));
        PersistentState stored = new PersistentState(context.host().store());
        // A log that was set aside after this erasure belongs to a later event, and waits for the next one.
        if (!stored.hasErased(task.erasure()) && !wasAllSetAsideAfter(task.erasure())) {
            context.host().store().deleteSetAside();
        } else if (context.doubt().trust() != Trust.TRUSTED) {
            kept.addAll(context.host().store().groups()); // The node sets unknown logs aside when it is refilled.
        }
        context.host().store().purge(kept, () -> {
            stored.storeErasure(task.erasure());
            completed = task.erasure();
        });
    }

    private static boolean isBusy(RingGroup<RingState> ring, AuctionGroup auction) {
        return ring.state()
                .directory()
                .auctionOfGroup(auction.number())
                .filter(DirectoryEntry::isBusy)
                .isPresent();
    }

    /** A node that has started over, or has lost its facts, no longer remembers the erasures that it has completed. */
    private boolean wasAllSetAsideAfter(String erasure) {
        try {
            return context.host().store().readSetAside().stream()
                    .filter(kept ->
                            kept.group() == Links.RING_GROUP && !kept.log().isEmpty())
                    .map(kept -> firstErasureOf(kept.log()))
                    .collect(Collectors.toSet())
                    .equals(Set.of(erasure));
        } catch (UncheckedIOException e) {
            return false; // A file that cannot be read may have the names.
        }
    }

    /** An erasure compacts the log, so one that is complete is in the snapshot with which the log begins. */
    private static String firstErasureOf(Store.Recovered log) {
        try {
            RingState state = new RingState();
            if (log.snapshot() != null) {
                state.restore(SnapshotImage.decode(log.snapshot()).machine());
            }
            return state.erasure();
        } catch (MalformedException e) {
            return "";
        }
    }
}
