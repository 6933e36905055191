package org.gavel.node.verification.simulation.check;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.MalformedException;

/**
 * Checks that no node destroys what users have entered, whatever happens to the other nodes. It looks at each disk
 * several times a second, and remembers the last committed entry of every log with users' data.
 */
public final class StoredDataCheck {
    private static final long PERIOD_MS = 500;

    /** The last committed entry of one log. The checksums are chained, so it stands for all entries before it. */
    private record Held(long group, long index, long checksum) {}

    /** What one incarnation has stored. It outlives its processes. */
    private static final class Disk {
        private final Map<Long, Held> logs = new HashMap<>();
        private final Map<Long, String> auctionIds = new HashMap<>();
        private long ring;
    }

    private final World world;
    private final Map<PeerId, Disk> disks = new HashMap<>();
    private final Set<Long> ringsWithData = new HashSet<>();
    private final Runnable onSecondRing;

    /** @param onSecondRing runs when a second ring gets users' data, before other checks see that step */
    public StoredDataCheck(World world, Runnable onSecondRing) {
        this.world = world;
        this.onSecondRing = onSecondRing;
        world.onStart(this::onStart);
        world.afterStepOfNode(this::afterStep);
        world.in(PERIOD_MS, this::lookAtDisks);
    }

    /** Returns the rings whose users' data a living node has stored. */
    public Set<Long> survivingRings() {
        return world.livingNodes().stream()
                .map(node -> diskOf(node).ring)
                .filter(ring -> ring != 0)
                .collect(Collectors.toSet());
    }

    private Disk diskOf(SimulatedNode node) {
        return disks.computeIfAbsent(node.self().peer(), incarnation -> new Disk());
    }

    /** What is missing when a process starts was destroyed by a fault, not by the node. */
    private void onStart(SimulatedNode node) {
        diskOf(node).logs.values().removeIf(held -> !holds(node, held));
    }

    private void afterStep(SimulatedNode node) {
        RingState state = node.inside().ringState();
        if (state != null
                && state.hasUsersData()
                && ringsWithData.add(node.inside().foundation())
                && ringsWithData.size() > 1) {
            onSecondRing.run();
        }
    }

    private void lookAtDisks() {
        world.in(PERIOD_MS, this::lookAtDisks);
        for (SimulatedNode node : world.livingNodes()) {
            if (node.self().process().isLasting()) {
                verify(node, diskOf(node));
                remember(node, diskOf(node));
            }
        }
    }

    private void verify(SimulatedNode node, Disk disk) {
        long ring = node.inside().foundation();
        if (disk.ring != 0 && ring != 0 && ring != disk.ring) {
            throw new Violation(
                    InvariantNames.NOTHING_DESTROYED, node + " has left a ring with users' data for another one");
        }
        for (Held held : List.copyOf(disk.logs.values())) {
            if (holds(node, held)) {
                continue;
            }
            if (held.group() == Links.RING_GROUP || !hasResult(node, disk.auctionIds.get(held.group()))) {
                throw new Violation(
                        InvariantNames.NOTHING_DESTROYED,
                        node + " has deleted entry " + held.index() + " of group " + held.group()
                                + ", which was committed");
            }
            disk.logs.remove(held.group());
        }
    }

    private void remember(SimulatedNode node, Disk disk) {
        NodeInspection inside = node.inside();
        if (inside.isMember() && inside.ringState().hasUsersData()) {
            lastCommitted(node, Links.RING_GROUP, inside.ringGroup()).ifPresent(held -> {
                disk.logs.put(held.group(), held);
                disk.ring = inside.foundation();
            });
        }
        for (AuctionGroup replica : inside.auctions()) {
            disk.auctionIds.put(replica.number(), replica.auctionId());
            lastCommitted(node, replica.number(), replica.group()).ifPresent(held -> disk.logs.put(held.group(), held));
        }
    }

    /** Returns nothing until the disk has all that the node has applied, and knows it to be committed. */
    private static Optional<Held> lastCommitted(SimulatedNode node, long number, ReplicatedGroup group) {
        return Optional.ofNullable(group.entry(group.committedIndex()))
                .map(entry -> new Held(number, entry.index(), entry.checksum()))
                .filter(held -> node.host()
                        .store()
                        .recover(number)
                        .filter(log -> log.logId() == group.logId()
                                && log.committedIndex() >= held.index()
                                && holds(log, held))
                        .isPresent());
    }

    /** An auction's log may be deleted once the ring's log on the same node has the result. */
    private static boolean hasResult(SimulatedNode node, String auctionId) {
        RingState state = node.inside().ringState();
        return state != null && isFinished(state, auctionId)
                || logs(node, Links.RING_GROUP).anyMatch(log -> hasResult(log, auctionId));
    }

    /** A node that has left the ring has no state in memory, and may have received the result in a snapshot. */
    private static boolean hasResult(Store.Recovered log, String auctionId) {
        return log.snapshot() != null && isFinished(restore(log.snapshot()), auctionId)
                || log.entries().stream()
                        .map(entry -> new String(entry, StandardCharsets.ISO_8859_1))
                        .anyMatch(entry -> entry.contains("\"settle\"") && entry.contains("\"" + auctionId + "\""));
    }

    private static RingState restore(byte[] snapshot) {
        try {
            RingState state = new RingState();
            state.restore(SnapshotImage.decode(snapshot).machine());
            return state;
        } catch (MalformedException e) {
            throw new Violation(
                    InvariantNames.NOTHING_DESTROYED, "a stored snapshot cannot be read: " + e.getMessage());
        }
    }

    private static boolean isFinished(RingState state, String auctionId) {
        return state.directory()
                .auction(auctionId)
                .filter(auction -> auction.stage() == AuctionStage.FINISHED)
                .isPresent();
    }

    private static boolean holds(SimulatedNode node, Held held) {
        return logs(node, held.group()).anyMatch(log -> holds(log, held));
    }

    private static Stream<Store.Recovered> logs(SimulatedNode node, long group) {
        return Stream.concat(
                node.host().store().recover(group).stream(),
                node.host().setAsideLogs().entrySet().stream()
                        .filter(aside -> aside.getKey().group() == group)
                        .map(Map.Entry::getValue));
    }

    private static boolean holds(Store.Recovered log, Held held) {
        return DurabilityCheck.holds(log, held.index(), held.checksum());
    }
}
