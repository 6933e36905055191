package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Identifies the files of a data directory by inode and creation time. A copy has other values. A rename or a change of
 * owner, mode or link count keeps them. The inode alone is not enough, because ext4 reuses it at once.
 *
 * @param directory the data directory
 * @param checkpoint its checkpoint file, which a restore with {@code rsync --delete} has to create again, or null if a
 *     check does not compare it
 * @param logs its {@code log} directory, or null if there is none on this file system
 * @param access the owner, group, mode and link count of its lock file, or null if a check finds no such file
 */
record Fingerprint(FileId directory, FileId checkpoint, FileId logs, String access) {
    private static final int ACCESS_CHARS_MAX = 200;

    /**
     * Identifies one file.
     *
     * @param inode in hexadecimal, because it may need all 64 bits
     * @param createdUs 0 where Java or the file system does not report it
     */
    record FileId(String inode, long createdUs) {
        private static FileId of(Path file, boolean withCreationTime) throws IOException {
            String inode = Long.toHexString((Long) Files.getAttribute(file, "unix:ino"));
            return new FileId(inode, withCreationTime ? Fingerprint.createdUs(file) : 0);
        }

        private static FileId read(JsonFields in, String name) throws MalformedException {
            JsonFields id = in.object(name, name);
            return new FileId(id.text("inode", Long.BYTES * 2), id.number("createdUs"));
        }

        private boolean differsFrom(FileId other) {
            return !inode.equals(other.inode) || createdUs != 0 && other.createdUs != 0 && createdUs != other.createdUs;
        }
    }

    /** Returns the present fingerprint, or null on a file system whose inodes may change between mounts. */
    static Fingerprint of(Path directory, Path checkpoint, Path logs, Path lockFile) throws IOException {
        if (!FolderLocation.isOnExactFileSystem(directory)) {
            return null;
        }
        boolean times = reportsCreationTimes(directory);
        boolean logsHere = Files.exists(logs) && Files.getFileStore(logs).equals(Files.getFileStore(directory));
        FileId logsId = logsHere ? FileId.of(logs, times) : null;
        FileId checkpointId = checkpoint == null ? null : FileId.of(checkpoint, times);
        String access = Files.exists(lockFile) ? accessOf(lockFile) : null;
        return new Fingerprint(FileId.of(directory, times), checkpointId, logsId, access);
    }

    private static String accessOf(Path lockFile) throws IOException {
        Map<String, Object> lock = Files.readAttributes(lockFile, "unix:uid,gid,mode,nlink");
        return lock.get("uid") + ":" + lock.get("gid") + ":" + lock.get("mode") + ":" + lock.get("nlink");
    }

    static Fingerprint read(JsonFields in) throws MalformedException {
        return new Fingerprint(
                FileId.read(in, "directory"),
                FileId.read(in, "checkpoint"),
                in.has("logs") ? FileId.read(in, "logs") : null,
                in.text("access", ACCESS_CHARS_MAX));
    }

    /** Probes with a temporary file. Where it has no creation time, Java returns the modification time or 0. */
    static boolean reportsCreationTimes(Path directory) throws IOException {
        if (!FolderLocation.isOnExactFileSystem(directory) || !Files.isWritable(directory)) {
            return false;
        }
        Path probe = Files.createTempFile(directory, "probe", ".new");
        try {
            long createdUs = createdUs(probe);
            long laterUs = createdUs + TimeUnit.DAYS.toMicros(1);
            Files.setLastModifiedTime(probe, FileTime.from(laterUs, TimeUnit.MICROSECONDS));
            return createdUs > 0 && createdUs(probe) == createdUs;
        } finally {
            FileNames.delete(probe);
        }
    }

    static long createdUs(Path file) throws IOException {
        return ((FileTime) Files.getAttribute(file, "creationTime")).to(TimeUnit.MICROSECONDS);
    }

    boolean hasCreationTimes() {
        return directory.createdUs != 0;
    }

    /**
     * Returns why the present files are not the ones that this fingerprint was taken of, or nothing if they are.
     *
     * @param lockChanged whether the lock file's change time differs. Without creation times, a copy that reuses the
     *     inodes shows only in this way, so a new owner, mode or link count has to explain it.
     */
    Optional<String> differenceTo(Fingerprint now, boolean lockChanged) {
        if (directory.differsFrom(now.directory) || now.checkpoint != null && checkpoint.differsFrom(now.checkpoint)) {
            return Optional.of(FolderLocation.RESTORED);
        }
        if (logs != null && now.logs != null && logs.differsFrom(now.logs)) {
            return Optional.of("its folder 'log' was replaced, for example from a backup");
        }
        boolean certain = hasCreationTimes() && now.hasCreationTimes();
        if (!certain && lockChanged && (now.access == null || access.equals(now.access))) {
            return Optional.of(FolderLocation.RESTORED_OR_TOUCHED);
        }
        return Optional.empty();
    }
}
