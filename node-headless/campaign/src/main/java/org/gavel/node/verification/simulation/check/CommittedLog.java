package org.gavel.node.verification.simulation.check;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;

/**
 * One history of a group: all that was committed in it, by whichever node was first seen to know it. Every other node
 * is compared with it (invariant 2).
 */
final class CommittedLog {
    private final GroupKey key;
    private final Consumer<Committed> inOrder;

    /** The entries that this history has taken over from another. Each generation skips some indexes among them. */
    private final NavigableMap<Long, Committed> inherited = new TreeMap<>();

    /** The index that precedes the first of {@link #entries}. */
    private final long base;

    /** The checksum to which the first of {@link #entries} is chained, unless this is a group's first history. */
    private final long baseChecksum;

    /** An element is null as long as only a snapshot has stood for it. */
    private final List<Committed> entries = new ArrayList<>();

    private int told;

    /** Begins a group's first history. The consumer gets every entry once, as soon as all before it are known. */
    CommittedLog(GroupKey key, Consumer<Committed> inOrder) {
        this(key, inOrder, List.of(), 0, 0);
    }

    /** Begins a history after these entries, which the consumer does not get. */
    CommittedLog(GroupKey key, Consumer<Committed> inOrder, List<Committed> earlier, long base, long baseChecksum) {
        this.key = key;
        this.inOrder = inOrder;
        this.base = base;
        this.baseChecksum = baseChecksum;
        earlier.forEach(committed -> inherited.put(committed.entry().index(), committed));
    }

    long lastIndex() {
        return base + entries.size();
    }

    /** Returns the entry with this index, or null. */
    Committed at(long index) {
        return index <= base ? inherited.get(index) : index > lastIndex() ? null : entries.get((int) (index - base - 1));
    }

    /** Returns the known entries up to an index. */
    List<Committed> upTo(long index) {
        return Stream.concat(inherited.values().stream(), entries.stream())
                .filter(committed -> committed != null && committed.entry().index() <= index)
                .toList();
    }

    /** An inherited entry does not count, because the history that it comes from may not have committed it yet. */
    boolean owns(LogEntry entry) {
        return entry.index() > base && has(entry);
    }

    boolean has(LogEntry entry) {
        return passesThrough(entry.index(), entry.checksum());
    }

    /** Returns true if this history has had this checksum at this index. */
    boolean passesThrough(long index, long checksum) {
        return index == base && base > 0
                ? checksum == baseChecksum
                : at(index) != null && at(index).entry().checksum() == checksum;
    }

    /** Returns the checksum that the entry is chained to, if this history has its predecessor. */
    OptionalLong predecessorOf(LogEntry entry) {
        long index = entry.index() - 1;
        long checksum = at(index) != null ? at(index).entry().checksum() : baseChecksum;
        return (at(index) != null || index == base && base > 0) && entry.follows(checksum)
                ? OptionalLong.of(checksum)
                : OptionalLong.empty();
    }

    /** Compares what a node has committed after the index {@code checked}. */
    void compare(String node, ReplicatedGroup group, long checked) {
        for (long index = Math.max(checked + 1, group.firstIndex()); index <= group.committedIndex(); index++) {
            compare(node, group.entry(index), group.outcome(index));
        }
    }

    void compare(String node, LogEntry entry, byte[] outcome) {
        Committed known = at(entry.index());
        if (known == null) {
            put(entry.index(), new Committed(entry, outcome));
        } else if (known.entry().checksum() != entry.checksum() || known.entry().epoch() != entry.epoch()) {
            throw new Violation(
                    InvariantNames.LOGS_AGREE,
                    key + ": " + node + " has committed " + entry + ", but another node committed " + known.entry()
                            + " there: " + text(entry.body()) + " versus " + text(known.entry().body()));
        } else if (!Arrays.equals(known.outcome(), outcome)) {
            throw new Violation(
                    InvariantNames.LOGS_AGREE,
                    key + ": equal entries " + entry + " had different outcomes, " + text(outcome) + " on " + node
                            + " versus " + text(known.outcome()));
        }
    }

    /** A new leader must have all that earlier epochs committed. Checksums are chained, so the last entry stands for all. */
    void compareNewLeader(String node, ReplicatedGroup group, long epoch) {
        for (long index = lastIndex(); index > base; index--) {
            Committed known = at(index);
            if (known != null && known.entry().epoch() < epoch) {
                boolean has = group.lastIndex() >= index
                        && (group.entry(index) == null
                                || group.entry(index).checksum() == known.entry().checksum());
                if (!has) {
                    throw new Violation(
                            InvariantNames.LOGS_AGREE,
                            key + ": " + node + " serves in epoch " + epoch + " without " + known.entry()
                                    + ", which was committed before: " + text(known.entry().body()));
                }
                return;
            }
        }
    }

    private void put(long index, Committed committed) {
        while (lastIndex() < index) {
            entries.add(null);
        }
        entries.set((int) (index - base - 1), committed);
        while (told < entries.size() && entries.get(told) != null) {
            inOrder.accept(entries.get(told++));
        }
    }

    private static String text(byte[] json) {
        String text = new String(json, StandardCharsets.UTF_8);
        return text.length() > 200 ? text.substring(0, 200) + ".." : text;
    }
}
