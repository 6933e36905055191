package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Identifies the files of a data directory by inode and creation time. A copy has other values. A rename or a change of
 * owner, mode or link count keeps them. The inode alone is not enough, because ext4 reuses it at once.
 *
 * @param evidence says which of the values can be relied on
 * @param directory the data directory
 * @param checkpoint its checkpoint file, which a restore with {@code rsync --delete} has to create again, or null if a
 *     check does not compare it
 * @param logs its {@code log} directory, or null if there is none on this file system or there are only hints
 * @param access the owner, group, mode and link count of its lock file, or null if there is no such file or the
 *     evidence is not {@link Evidence#INODES}
 */
record Fingerprint(Evidence evidence, FileId directory, FileId checkpoint, FileId logs, String access) {
    private static final int TEXT_CHARS_MAX = 200;

    /**
     * Identifies one file.
     *
     * @param inode the inode or NTFS's file ID in hexadecimal, because it may need all 64 bits; empty if unknown
     * @param createdUs 0 where Java or the file system does not report it
     */
    record FileId(String inode, long createdUs) {
        private static FileId of(Path file, Evidence evidence, boolean withCreationTime) throws IOException {
            String inode = "";
            if (evidence == Evidence.FILE_IDS) {
                inode = Long.toHexString(WindowsFileIds.of(file));
            } else if (Evidence.isUnix(file)) {
                inode = Long.toHexString((Long) Files.getAttribute(file, "unix:ino"));
            }
            return new FileId(inode, withCreationTime ? Fingerprint.createdUs(file) : 0);
        }

        private static FileId read(JsonFields in, String name) throws MalformedException {
            JsonFields id = in.object(name, name);
            return new FileId(id.text("inode", Long.BYTES * 2), id.number("createdUs"));
        }

        private boolean matches(FileId other, Evidence evidence) {
            boolean sameInode = !inode.isEmpty() && inode.equals(other.inode);
            if (createdUs == 0 || other.createdUs == 0) {
                return sameInode;
            }
            return createdUs == other.createdUs && (sameInode || evidence != Evidence.INODES);
        }
    }

    /** Returns the present fingerprint. */
    static Fingerprint of(Path directory, Path checkpoint, Path logs, Path lockFile) throws IOException {
        Evidence evidence = Evidence.at(directory);
        boolean times = evidence != Evidence.FILE_IDS && reportsCreationTimes(directory);
        boolean logsHere = evidence != Evidence.HINTS
                && Files.exists(logs)
                && Files.getFileStore(logs).equals(Files.getFileStore(directory));
        FileId logsId = logsHere ? FileId.of(logs, evidence, times) : null;
        FileId checkpointId = checkpoint == null ? null : FileId.of(checkpoint, evidence, times);
        String access = evidence == Evidence.INODES && Files.exists(lockFile) ? accessOf(lockFile) : null;
        return new Fingerprint(evidence, FileId.of(directory, evidence, times), checkpointId, logsId, access);
    }

    private static String accessOf(Path lockFile) throws IOException {
        Map<String, Object> lock = Files.readAttributes(lockFile, "unix:uid,gid,mode,nlink");
        return lock.get("uid") + ":" + lock.get("gid") + ":" + lock.get("mode") + ":" + lock.get("nlink");
    }

    static Fingerprint read(JsonFields in) throws MalformedException {
        String name = in.textOr("evidence", TEXT_CHARS_MAX, Evidence.INODES.name());
        Evidence evidence = Stream.of(Evidence.values())
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new MalformedException("the fingerprint's evidence is unknown"));
        return new Fingerprint(
                evidence,
                FileId.read(in, "directory"),
                FileId.read(in, "checkpoint"),
                in.has("logs") ? FileId.read(in, "logs") : null,
                evidence == Evidence.INODES ? in.text("access", TEXT_CHARS_MAX) : null);
    }

    /** Probes with a temporary file. Where it has no creation time, Java returns the modification time or 0. */
    static boolean reportsCreationTimes(Path directory) throws IOException {
        if (!Files.isWritable(directory)) {
            return false;
        }
        Path probe = null;
        try {
            probe = Files.createTempFile(directory, "probe", ".new");
            long createdUs = createdUs(probe);
            long laterUs = createdUs + TimeUnit.DAYS.toMicros(1);
            Files.setLastModifiedTime(probe, FileTime.from(laterUs, TimeUnit.MICROSECONDS));
            return createdUs > 0 && createdUs(probe) == createdUs;
        } catch (IOException e) {
            return false; // The disk may be full, and some mounts let only their owner set a time.
        } finally {
            if (probe != null) {
                FileNames.delete(probe);
            }
        }
    }

    static long createdUs(Path file) throws IOException {
        return ((FileTime) Files.getAttribute(file, "creationTime")).to(TimeUnit.MICROSECONDS);
    }

    boolean hasCreationTimes() {
        return directory.createdUs != 0;
    }

    private boolean isReliable() {
        return evidence == Evidence.CREATION_TIMES ? hasCreationTimes() : evidence != Evidence.HINTS;
    }

    /** Returns whether the present folder has the recorded values, as it has after a rename. */
    boolean matches(Fingerprint now) {
        return evidence == now.evidence
                && directory.matches(now.directory, evidence)
                && (now.checkpoint == null || checkpoint.matches(now.checkpoint, evidence));
    }

    /** Returns whether {@link #differenceTo} would notice that a copy has replaced the folder. */
    boolean canTell(Fingerprint now, boolean lockChanged) {
        return isReliable() && now.isReliable() && !mayHaveReusedInodes(now, lockChanged);
    }

    private boolean mayHaveReusedInodes(Fingerprint now, boolean lockChanged) {
        return evidence == Evidence.INODES && lockChanged && !(hasCreationTimes() && now.hasCreationTimes());
    }

    /**
     * Returns why the present files are not the ones that this fingerprint was taken of, if anything shows that.
     *
     * @param lockChanged whether the lock file's change time differs. Without creation times, a copy that reuses the
     *     inodes shows only in this way, so a new owner, mode or link count has to explain it.
     */
    Optional<String> differenceTo(Fingerprint now, boolean lockChanged) {
        if (!isReliable() || !now.isReliable()) {
            return Optional.empty();
        }
        if (!matches(now)) {
            return Optional.of(FolderLocation.RESTORED);
        }
        if (logs != null && now.logs != null && !logs.matches(now.logs, evidence)) {
            return Optional.of("its folder 'log' was replaced, for example from a backup");
        }
        if (mayHaveReusedInodes(now, lockChanged) && (now.access == null || access.equals(now.access))) {
            return Optional.of(FolderLocation.RESTORED_OR_TOUCHED);
        }
        return Optional.empty();
    }
}
