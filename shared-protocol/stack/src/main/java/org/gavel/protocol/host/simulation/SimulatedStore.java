package org.gavel.protocol.host.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.SetAsideLog;
import org.gavel.protocol.host.Store;

/**
 * The {@link MemoryStore} of a simulated process, and what only a crash shows: of the write under way as much reaches the disk as a torn one leaves. A
 * {@link Disk} outlives the store, so that the next start finds what this one had completed.
 */
final class SimulatedStore implements Store {
    /** What is on a simulated disk. One store at a time writes to it. */
    static final class Disk {
        private final MemoryStore.Disk whole = new MemoryStore.Disk();
        /** By group: what a write that its process did not live to see left behind the last whole entry. */
        private final Map<Long, byte[]> torn = new HashMap<>();

        private final Map<SetAsideLog, Recovered> setAside = new LinkedHashMap<>();
        private long lineages;

        /** The file of that group was found damaged, and set aside. */
        void loseLog(long group) {
            new MemoryStore(whole, Runnable::run).drop(group, () -> { });
            torn.remove(group);
        }

        /** The same of the file that belongs to no group. */
        void loseFacts() {
            whole.loseFacts();
        }

        /** Does what a node does when it finds that it has no facts: it sets every log aside. */
        void setAllAside() {
            whole.groups().forEach(group -> setAside(group, Integer.MAX_VALUE));
            whole.loseFacts();
        }

        /** Sets a log aside with at most this many of its entries. It gets a lineage of its own, so it replaces no other. */
        void setAside(long group, int entriesMax) {
            new MemoryStore(whole, Runnable::run).recover(group).ifPresent(log -> {
                Recovered readable = cut(log, entriesMax);
                setAside.put(SetAsideLog.of(group, --lineages, readable), readable);
            });
            loseLog(group);
        }

        private static Recovered cut(Recovered log, int entriesMax) {
            List<byte[]> entries = log.entries().subList(0, Math.min(entriesMax, log.entries().size()));
            return new Recovered(log.promisedEpoch(), log.logId(), Math.min(log.committedIndex(), log.firstIndex() + entries.size() - 1), log.snapshotIndex(),
                    log.snapshot(), log.firstIndex(), entries);
        }

        void overwriteWith(Disk other) {
            whole.overwriteWith(other.whole);
            torn.clear();
            torn.putAll(other.torn);
            setAside.clear();
            setAside.putAll(other.setAside);
            lineages = other.lineages;
        }

        /** Returns a store whose writes complete at once. */
        Store direct() {
            return new SimulatedStore(this, Runnable::run);
        }

        Set<Long> groups() {
            return whole.groups();
        }

        Map<SetAsideLog, Recovered> setAside() {
            return Collections.unmodifiableMap(setAside);
        }
    }

    /** Promises, snapshots and facts are replaced whole or not at all; only entries can be torn. */
    private static final LongConsumer NOTHING_LEFT = lot -> { };

    private final Disk disk;
    private final Consumer<Runnable> later;
    private final MemoryStore memory;
    /** What a crash makes of each write under way, oldest first. */
    private final Deque<LongConsumer> underWay = new ArrayDeque<>();
    private long completed;

    /**
     * @param disk  what an earlier start left, or a new one
     * @param later runs what it is given in a later step of the host, in the order of the calls
     */
    SimulatedStore(Disk disk, Consumer<Runnable> later) {
        this.disk = disk;
        this.later = write -> later.accept(() -> {
            underWay.poll();
            completed++;
            write.run();
        });
        this.memory = new MemoryStore(disk.whole, this.later);
    }

    @Override
    public void storePromise(long group, long promisedEpoch, long logId, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        memory.storePromise(group, promisedEpoch, logId, onStored);
    }

    @Override
    public void storeEntries(long group, long firstIndex, List<byte[]> entries, Runnable onStored) {
        List<byte[]> kept = List.copyOf(entries);
        underWay.add(lot -> tear(group, firstIndex, kept, lot));
        memory.storeEntries(group, firstIndex, kept, () -> {
            disk.torn.remove(group);
            onStored.run();
        });
    }

    @Override
    public void storeSnapshot(long group, long index, byte[] snapshot, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        memory.storeSnapshot(group, index, snapshot, () -> {
            if (memory.recover(group).filter(r -> r.snapshotIndex() > index).isEmpty()) { // an older one changes nothing
                disk.torn.remove(group);
            }
            onStored.run();
        });
    }

    @Override
    public void storeFact(String key, String value, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        memory.storeFact(key, value, onStored);
    }

    @Override
    public Optional<String> fact(String key) {
        return memory.fact(key);
    }

    @Override
    public void storeCommitted(long group, long index) {
        memory.storeCommitted(group, index);
    }

    @Override
    public void drop(long group, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        memory.drop(group, () -> {
            disk.torn.remove(group);
            onStored.run();
        });
    }

    @Override
    public void setAside(long group, long lineage, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        later.accept(() -> {
            memory.recover(group).ifPresent(log -> {
                SetAsideLog id = SetAsideLog.of(group, lineage, log);
                disk.setAside.keySet().removeIf(older -> older.isContainedIn(id, log.committedIndex()));
                disk.setAside.put(id, log);
            });
            disk.loseLog(group);
            onStored.run();
        });
    }

    @Override
    public long writeInProgress() {
        return underWay.isEmpty() ? 0 : completed + 1;
    }

    @Override
    public List<KeptLog> readSetAside() {
        return disk.setAside.entrySet().stream().map(aside -> new KeptLog(aside.getKey().group(), aside.getValue())).toList();
    }

    @Override
    public void copyAside(long group) {
        underWay.add(NOTHING_LEFT);
        later.accept(() -> memory.recover(group).ifPresent(log -> disk.setAside.put(SetAsideLog.of(group, --disk.lineages, log), log)));
    }

    @Override
    public void startOver(Consumer<Store> content, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        later.accept(() -> {
            disk.setAllAside();
            content.accept(new MemoryStore(disk.whole, Runnable::run));
            onStored.run();
        });
    }

    @Override
    public void deleteSetAside() {
        underWay.add(NOTHING_LEFT);
        later.accept(disk.setAside::clear);
    }

    @Override
    public void purge(Set<Long> keptGroups, Runnable onStored) {
        underWay.add(NOTHING_LEFT);
        memory.purge(keptGroups, () -> {
            disk.torn.clear();
            onStored.run();
        });
    }

    @Override
    public Set<Long> groups() {
        return disk.groups();
    }

    @Override
    public Optional<Recovered> recover(long group) {
        byte[] tail = disk.torn.get(group);
        if (tail == null) {
            return memory.recover(group);
        }
        Recovered whole = memory.recover(group).orElse(new Recovered(0, 0, 0, 0, null, 1, List.of()));
        List<byte[]> found = new ArrayList<>(whole.entries());
        found.add(tail);
        return Optional.of(new Recovered(whole.promisedEpoch(), whole.logId(), whole.committedIndex(), whole.snapshotIndex(), whole.snapshot(), whole.firstIndex(), List.copyOf(found)));
    }

    /**
     * The process ends within the oldest write that is under way, if there is one: of entries some reach the disk whole, and one in part.
     *
     * @param lot decides how much
     */
    void tearOldestWrite(LongSupplier lot) {
        LongConsumer oldest = underWay.poll();
        if (oldest != null) {
            oldest.accept(lot.getAsLong());
        }
    }

    /** Some entries are whole; of the next one the rest was cut off, or never left the buffer. */
    private void tear(long group, long firstIndex, List<byte[]> entries, long lot) {
        if (entries.isEmpty()) {
            return;
        }
        int whole = (int) Long.remainderUnsigned(lot >>> 1, entries.size());
        if (whole > 0) {
            new MemoryStore(disk.whole, Runnable::run).storeEntries(group, firstIndex, entries.subList(0, whole), () -> { });
        }
        byte[] next = entries.get(whole);
        byte[] half = Arrays.copyOf(next, next.length / 2);
        disk.torn.put(group, (lot & 1) == 0 ? half : Arrays.copyOf(half, next.length));
    }
}
