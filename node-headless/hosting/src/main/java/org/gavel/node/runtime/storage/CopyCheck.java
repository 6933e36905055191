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
     * The result of the comparison.
     *
     * @param difference why the folder may be a copy, if anything suggests that
     * @param conclusive whether a copy in the folder's place would have shown a difference
     */
    record Result(Optional<String> difference, boolean conclusive) {}

    /**
     * Compares the folder with its record.
     *
     * @param checkpoint the checkpoint file, or null if it is not to be compared
     */
    Result compare(String machine, Path checkpoint) throws IOException {
        FolderLocation last = stored.lastUsed();
        if (last == null) {
            return new Result(Optional.empty(), false);
        }
        if (last.isOnAnotherMachineThan(machine)) {
            return new Result(Optional.of(OTHER_MACHINE), true);
        }
        FolderLocation here = FolderLocation.of(folder, lock(), machine);
        // A missing lock file counts as changed, because the node creates a new one before it checks the folder.
        boolean lockChanged = Files.exists(lock()) ? last.lockChanged(here) : last.madeUs() != 0;
        Fingerprint now = fingerprint(checkpoint);
        Fingerprint before = stored.fingerprint();
        if (before == null) {
            boolean comparable = last.madeUs() != 0 && now.evidence() == Evidence.INODES;
            Optional<String> files = comparable && lockChanged ? explainChangedLock(now) : Optional.empty();
            return new Result(
                    last.pathDifferenceTo(here, comparable && files.isEmpty()).or(() -> files), false);
        }
        Optional<String> files = before.differenceTo(now, lockChanged);
        return new Result(
                last.pathDifferenceTo(here, files.isEmpty() && before.matches(now))
                        .or(() -> files),
                before.canTell(now, lockChanged));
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

    private Optional<String> explainChangedLock(Fingerprint now) throws IOException {
        if (!now.hasCreationTimes() || !Files.exists(lock())) {
            return Optional.of(FolderLocation.RESTORED_OR_TOUCHED);
        }
        // Format 1 has only the lock file's change time. The original files are no younger than that, and a copy is.
        long youngestUs = Math.max(now.directory().createdUs(), Fingerprint.createdUs(lock()));
        long modifiedUs = Files.getLastModifiedTime(lock()).to(TimeUnit.MICROSECONDS);
        boolean original = Math.max(youngestUs, modifiedUs) <= stored.lastUsed().madeUs();
        return original ? Optional.empty() : Optional.of(FolderLocation.RESTORED);
    }
}
