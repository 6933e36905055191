package org.gavel.node.verification.mutants;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.protocol.host.disk.Fsync;

/** Simulates power cuts. Real files stand in for the page cache, and this class tracks which data was fsynced. */
final class PowerCutDisk implements Fsync, AutoCloseable {
    /** Whether directories need an fsync. Other file systems make file names durable by themselves. */
    static final boolean FORCES_NAMES =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    private static final int SECTOR_BYTES = 512;

    private final Path root = Files.createTempDirectory("gavel-disk").toRealPath();
    private final Path directory = root.resolve("logs");
    /**
     * The fsynced content of each file. The key is a hard link, which identifies the file across renames and deletion.
     */
    private final Map<Path, byte[]> synced = new HashMap<>();

    private final Map<Path, Path> syncedNames = new TreeMap<>();
    private boolean directoryIsSynced;
    private int syncsLeft = -1;
    private boolean drops;

    PowerCutDisk() throws IOException {}

    Path directory() {
        return directory;
    }

    /**
     * Makes one fsync fail after the given number have succeeded. A negative number turns this off.
     *
     * @param dropping whether the unwritten data is dropped, as after an I/O error, or stays cached, as after a crash
     */
    void failAfter(int syncs, boolean dropping) {
        syncsLeft = syncs;
        drops = dropping;
    }

    @Override
    public void force(Path path, FileChannel channel, boolean withLength) throws IOException {
        if (syncsLeft-- == 0) {
            if (drops && Files.isRegularFile(path)) {
                Files.write(path, synced.get(identity(path)));
            }
            throw new IOException("Input/output error");
        }
        directoryIsSynced |= path.equals(root);
        if (path.equals(directory)) {
            syncedNames.clear();
            for (Path name : names()) {
                syncedNames.put(name, identity(name));
            }
        } else if (Files.isRegularFile(path)) {
            synced.put(identity(path), Files.readAllBytes(path));
        }
    }

    private Path identity(Path name) throws IOException {
        for (Path known : synced.keySet()) {
            if (Files.isSameFile(known, name)) {
                return known;
            }
        }
        Path link = Files.createLink(root.resolve("file-" + synced.size()), name);
        synced.put(link, new byte[0]);
        return link;
    }

    private List<Path> names() throws IOException {
        try (Stream<Path> names = Files.list(directory)) {
            return names.toList();
        }
    }

    /** Cuts the power. Only fsynced names survive, each with its fsynced content and random sectors of the rest. */
    void losePower(SplittableRandom random) throws IOException {
        if (!FORCES_NAMES) {
            force(root, null, true);
            force(directory, null, true);
        }
        for (Path name : names()) {
            Files.delete(name);
        }
        if (!directoryIsSynced) {
            syncedNames.clear();
        }
        for (Map.Entry<Path, Path> name : syncedNames.entrySet()) {
            byte[] cached = Files.readAllBytes(name.getValue());
            byte[] left = synced.get(name.getValue());
            for (int at = 0; at < Math.min(cached.length, left.length); at += SECTOR_BYTES) {
                if (random.nextBoolean()) {
                    System.arraycopy(
                            cached, at, left, at, Math.min(SECTOR_BYTES, Math.min(cached.length, left.length) - at));
                }
            }
            Files.createLink(name.getKey(), Files.write(name.getValue(), left));
        }
    }

    /** Flips a bit wherever these bytes occur. */
    void damage(byte[] stored) throws IOException {
        for (Path name : names()) {
            byte[] bytes = Files.readAllBytes(name);
            for (int at = 0; at + stored.length <= bytes.length; at++) {
                if (bytes[at] == stored[0] && Arrays.equals(bytes, at, at + stored.length, stored, 0, stored.length)) {
                    bytes[at] ^= 1;
                    synced.put(identity(Files.write(name, bytes)), bytes);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
