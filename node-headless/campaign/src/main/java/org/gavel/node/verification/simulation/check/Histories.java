package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.StoredLogs;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.LogEntry;

/**
 * Finds the history to which a committed entry belongs, in a world where a group can have several. A continuation
 * begins one with the log that it has adopted. Apart from that, a history may fork only after a fault that no node can
 * detect. Each history has its own reference model, so every invariant is still checked.
 */
final class Histories {
    /** Creates a history, whose model has applied the earlier entries. */
    interface Factory {
        CommittedLog begin(GroupKey key, List<Committed> earlier, long base, long baseChecksum);
    }

    private record Known(GroupKey key, CommittedLog log) {}

    private final World world;
    private final Factory factory;
    private final List<Known> all = new ArrayList<>();
    private boolean continued;

    Histories(World world, Factory factory) {
        this.world = world;
        this.factory = factory;
    }

    /** Returns false as long as each group has exactly one history. */
    boolean areSeveral() {
        return continued || world.mayHaveTwoHistories();
    }

    void add(GroupKey key, CommittedLog log) {
        all.add(new Known(key, log));
    }

    /**
     * Returns the history that has this entry or continues with it.
     *
     * @param usual the history that the replica has followed so far, whose comparison reports any other case
     */
    CommittedLog find(GroupKey key, CommittedLog usual, LogEntry entry) {
        if (usual.owns(entry)) {
            return usual;
        }
        List<CommittedLog> logs = Stream.concat(
                        Stream.of(usual),
                        all.stream().filter(known -> known.key.equals(key)).map(Known::log))
                .toList();
        Optional<CommittedLog> fitting = logs.stream()
                .filter(log -> log.owns(entry))
                .findFirst()
                .or(() -> logs.stream()
                        .filter(log -> log.lastIndex() == entry.index() - 1
                                && (entry.index() == 1
                                        || log.predecessorOf(entry).isPresent()))
                        .findFirst())
                .or(() -> logs.stream().filter(log -> log.has(entry)).findFirst());
        if (fitting.isPresent()) {
            return fitting.get();
        }
        CommittedLog parent = logs.stream()
                .filter(log -> entry.index() == 1 || log.predecessorOf(entry).isPresent())
                .findFirst()
                .orElseThrow(() -> new Violation(
                        InvariantNames.LOGS_AGREE, key + ": " + entry + " follows nothing that was ever committed"));
        long base = entry.index() - 1;
        return world.mayHaveTwoHistories()
                ? begin(
                        key,
                        parent.upTo(base),
                        base,
                        parent.predecessorOf(entry).orElse(0))
                : parent;
    }

    private CommittedLog begin(GroupKey key, List<Committed> earlier, long base, long baseChecksum) {
        CommittedLog log = factory.begin(key, earlier, base, baseChecksum);
        add(key, log);
        return log;
    }

    /** Begins a history with a log that a continuation has written, which must be the end of one that a disk had. */
    void onContinued(GroupKey key, SnapshotImage start) {
        continued = true;
        List<Committed> adopted = world.nodes().stream()
                .flatMap(node -> StoredLogs.of(node.host()).stream())
                .filter(kept -> kept.group() == Links.RING_GROUP == key.isRing())
                .flatMap(kept -> historyUpTo(kept, start.checksum()).stream())
                .findFirst()
                .orElse(null);
        if (adopted == null && !key.isRing()) {
            throw new Violation(InvariantNames.LOGS_AGREE, key + " continues from a log that no disk had");
        }
        begin(key, adopted == null ? List.of() : adopted, start.index(), start.checksum());
    }

    private Optional<List<Committed>> historyUpTo(Store.KeptLog kept, long checksum) {
        List<Committed> tail = new ArrayList<>();
        SnapshotImage first = StoredLogs.replay(kept, (entry, outcome) -> tail.add(new Committed(entry, outcome)));
        // The adopted log may have grown since, if its node has committed a timer's entry alone.
        while (!tail.isEmpty() && tail.get(tail.size() - 1).entry().checksum() != checksum) {
            tail.remove(tail.size() - 1);
        }
        if (first == null || tail.isEmpty() && first.checksum() != checksum) {
            return Optional.empty();
        }
        return first.index() == 0
                ? Optional.of(tail)
                : all.stream()
                        .map(Known::log)
                        .filter(log -> log.passesThrough(first.index(), first.checksum()))
                        .findFirst()
                        .map(log -> Stream.concat(log.upTo(first.index()).stream(), tail.stream())
                                .toList());
    }
}
