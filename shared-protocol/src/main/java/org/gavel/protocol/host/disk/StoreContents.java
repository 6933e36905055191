package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.Store;

/** What can be read in a store's directory. It changes no file, and keeps the readable beginning of a damaged one. */
public final class StoreContents {
    private final MemoryStore.Disk disk = new MemoryStore.Disk();
    private final MemoryStore memory = new MemoryStore(disk, Runnable::run);
    private final LogLengths lengths = new LogLengths();
    private final Set<Long> whole = new TreeSet<>();
    private final Set<Long> replaced = new TreeSet<>();
    private long number;
    private boolean behindCheckpoint;

    private StoreContents() {}

    /**
     * Reads a directory, which need not exist. Where a log is missing, the last one that was set aside as damaged is
     * read instead.
     *
     * @throws NewerFormatException if a newer version wrote the files
     */
    public static StoreContents read(Path directory) throws IOException {
        Map<Long, Path> files = new TreeMap<>(Long::compareUnsigned); // The facts come first.
        if (Files.isDirectory(directory)) {
            LeftoverFiles.damaged(directory).forEach(file -> files.put(FileStore.groupOf(file), file));
            FileStore.files(directory).forEach(file -> files.put(FileStore.groupOf(file), file));
        }
        StoreContents contents = new StoreContents();
        for (Path file : files.values()) {
            contents.load(file);
        }
        if (contents.isWhole(FileStore.FACTS)) {
            long count =
                    Long.parseLong(contents.memory.fact(FileStore.CHECKPOINT).orElse("0"));
            contents.behindCheckpoint =
                    Checkpoint.isAhead(directory.toAbsolutePath().getParent(), contents.number, count);
            LeftoverFiles.replaced(directory).forEach(file -> contents.replaced.add(FileStore.groupOf(file)));
        }
        return contents;
    }

    private void load(Path file) throws IOException {
        long group = FileStore.groupOf(file);
        try (JournalReader reader = JournalReader.open(file)) {
            reader.replay(change -> {
                if (change.kind() != JournalChange.Kind.FACT) {
                    change.applyTo(memory, group);
                } else if (!lengths.load(change.text(0), change.factValue())) {
                    memory.storeFact(change.text(0), change.factValue(), () -> {});
                }
            });
            if (group == FileStore.FACTS) {
                number = reader.store();
            }
            // A damaged node.log may end with lengths that were withdrawn later.
            boolean contradictsFacts = isWhole(FileStore.FACTS)
                    && (reader.store() != number || lengths.isCutShort(group, reader.offset()));
            boolean inUse =
                    FileStore.NAME.matcher(file.getFileName().toString()).matches();
            if (inUse && !contradictsFacts && reader.end() != JournalReader.End.DAMAGED) {
                whole.add(group);
            }
        }
    }

    /** Returns a copy in memory of all that was read. */
    public Store store() {
        return memory;
    }

    /** Returns the groups of which anything was read. */
    public Set<Long> groups() {
        return disk.groups();
    }

    /** Returns true if the file of a group, or of {@link FileStore#FACTS}, is in place and shows no damage. */
    public boolean isWhole(long group) {
        return whole.contains(group);
    }

    /** Returns true if the {@link Checkpoint} beside the directory shows that the facts have lost their end. */
    public boolean isBehindCheckpoint() {
        return behindCheckpoint;
    }

    /** Returns true if the node has replaced the group's log with an intact one that has received no snapshot yet. */
    public boolean awaitsRefill(long group) {
        return replaced.contains(group)
                && isWhole(group)
                && memory.recover(group).map(Store.Recovered::snapshot).isEmpty();
    }
}
