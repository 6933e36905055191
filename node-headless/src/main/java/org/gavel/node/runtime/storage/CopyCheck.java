package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Compares a data folder with the place and the files that its {@code node.json} has recorded. */
record CopyCheck(Path folder, NodeFile stored) {
    static final String OTHER_MACHINE = "another machine has used it last";

    /**
     * Returns why the folder may be a copy, or nothing if it is the original.
     *
     * @param checkpoint the checkpoint file, or null if it is not to be compared
     */
    Optional<String> difference(String machine, Path checkpoint) throws IOException {
        FolderLocation last = stored.lastUsed();
        if (last == null) {
            return Optional.empty();
        }
        if (last.isOnAnotherMachineThan(machine)) {
            return Optional.of(OTHER_MACHINE);
        }
        FolderLocation here = FolderLocation.of(folder, lock(), machine);
        Fingerprint now = fingerprint(checkpoint);
        Optional<String> files = now == null ? Optional.empty() : fileDifference(here, now);
        boolean sameFiles = now != null && last.madeUs() != 0 && files.isEmpty();
        return last.pathDifferenceTo(here, sameFiles).or(() -> files);
    }

    private Path lock() {
        return folder.resolve(NodeDataDirectory.LOCK);
    }

    private Fingerprint fingerprint(Path checkpoint) throws IOException {
        Path logs = folder.resolve(NodeDataDirectory.LOGS);
        try {
            return Fingerprint.of(folder, checkpoint, logs, lock());
        } catch (NoSuchFileException e) {
            return Fingerprint.of(folder, null, logs, lock()); // The running node has just renamed its checkpoint.
        }
    }

    /** A missing lock file counts as changed, because the node creates a new one before it checks the folder. */
    private Optional<String> fileDifference(FolderLocation here, Fingerprint now) throws IOException {
        FolderLocation last = stored.lastUsed();
        boolean hasLock = Files.exists(lock());
        boolean lockChanged = hasLock ? last.lockChanged(here) : last.madeUs() != 0;
        if (stored.fingerprint() != null) {
            return stored.fingerprint().differenceTo(now, lockChanged);
        }
        if (!lockChanged) {
            return Optional.empty();
        }
        if (!now.hasCreationTimes() || !hasLock) {
            return Optional.of(FolderLocation.RESTORED_OR_TOUCHED);
        }
        // Format 1 has only the lock file's change time. The original files are no younger than that, and a copy is.
        long youngestUs = Math.max(now.directory().createdUs(), Fingerprint.createdUs(lock()));
        long modifiedUs = Files.getLastModifiedTime(lock()).to(TimeUnit.MICROSECONDS);
        boolean original = Math.max(youngestUs, modifiedUs) <= last.madeUs();
        return original ? Optional.empty() : Optional.of(FolderLocation.RESTORED);
    }
}
