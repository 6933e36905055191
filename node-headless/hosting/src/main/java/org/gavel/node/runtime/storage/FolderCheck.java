package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.LogReport;
import org.gavel.protocol.host.disk.StoreCheck;
import org.gavel.protocol.wire.Trust;

/**
 * Says whether a data folder is trusted or doubtful, and why. A trusted folder has everything that its node has
 * promised and acknowledged. The check changes no file that a node reads, and the node may be running.
 *
 * <p>Each checkpoint records the length of every log and the checksum of its last record in {@code node.log}, as the
 * fact {@code length-GROUP}.
 */
public final class FolderCheck {
    /** A reason for doubt. */
    public enum Kind {
        /** The folder was moved, copied or restored. A node uses it only with {@code --moved}. */
        COPY,
        /** A log has lost its end. */
        CUT_SHORT,
        /** A log is an earlier generation of its file. */
        OUTDATED,
        /** A file is gone. */
        MISSING,
        /** A file is empty or garbled. */
        UNREADABLE,
        /** A log belongs to a {@code node.log} that is lost. */
        LEFT_BEHIND,
        /** An earlier start found the folder doubtful, and ended before it had stored that in {@code node.log}. */
        INTERRUPTED,
        /** An earlier start stored a doubt, which has not been lifted yet. */
        STORED_DOUBT
    }

    /**
     * One reason why the folder is doubtful.
     *
     * @param file the file concerned, or the folder itself
     * @param sentence names the file and what is wrong with it, without a full stop
     */
    public record Finding(Kind kind, Path file, String sentence) {}

    private final Path folder;
    private final StoreCheck store;
    private final boolean hasSenselessFacts;
    private final List<Finding> findings = new ArrayList<>();
    private boolean conclusive = true;

    private FolderCheck(Path folder, StoreCheck store) {
        this.folder = folder;
        this.store = store;
        hasSenselessFacts = !StoredAuctions.isReadable(store.facts());
        if (hasSenselessFacts) {
            store.rejectFacts();
        }
    }

    /**
     * Checks a folder, which need not exist.
     *
     * @param machine see {@link FolderLocation#machine}; it is empty if it is unknown
     * @throws org.gavel.protocol.host.disk.NewerFormatException if a later version wrote a log
     * @throws NodeDataDirectory.RefusedException if a later version wrote {@code node.json}
     * @throws IOException if the system does not let a file be read
     */
    public static FolderCheck of(Path dataFolder, String machine) throws IOException {
        Optional<NodeFile> stored = NodeFile.read(dataFolder);
        FolderCheck check = new FolderCheck(dataFolder, StoreCheck.of(dataFolder.resolve(NodeDataDirectory.LOGS)));
        DoubtMarker marker = DoubtMarker.in(dataFolder);
        boolean interrupted = marker.read() != Trust.TRUSTED;
        if (stored.isPresent()) {
            check.checkOrigin(stored.get(), machine, interrupted);
        } else {
            check.checkLostIdentity();
        }
        check.logs().forEach(check::checkLog);
        if (interrupted) {
            check.add(Kind.INTERRUPTED, marker.file(), "shows that the last start found doubtful data");
        }
        if (new StoredDoubt(check.store.facts()).trust() != Trust.TRUSTED) {
            check.add(
                    Kind.STORED_DOUBT,
                    dataFolder.resolve(NodeDataDirectory.LOGS).resolve(FileStore.FACTS_FILE),
                    "records that this node's data was found doubtful, and that the node has not caught up since");
        }
        return check;
    }

    private void checkOrigin(NodeFile stored, String machine, boolean interrupted) throws IOException {
        Optional<Path> checkpoint = Checkpoint.find(folder);
        // An interrupted start may have created a checkpoint that node.json does not know yet.
        CopyCheck.Result origin =
                new CopyCheck(folder, stored).compare(machine, interrupted ? null : checkpoint.orElse(null));
        conclusive = origin.conclusive();
        Optional<String> difference = origin.difference();
        if (difference.isEmpty() && store.checkpoint() == Checkpoint.Relation.CONTRADICTS) {
            difference = Optional.of(
                    "its logs are not the ones that this node wrote last; they may have been restored from a backup");
        }
        difference.ifPresent(reason -> findings.add(copy(folder, reason)));
        if (checkpoint.isEmpty() && stored.format() > 1 && !logs().isEmpty()) {
            findings.add(new Finding(
                    Kind.MISSING,
                    folder.resolve("checkpoint"),
                    "the checkpoint file in " + SystemText.name(folder) + " is missing"));
        }
    }

    static Finding copy(Path folder, String reason) {
        return new Finding(
                Kind.COPY, folder, "the data folder " + SystemText.name(folder) + " may be a copy (" + reason + ")");
    }

    private void checkLostIdentity() {
        Path file = folder.resolve(NodeFile.NAME);
        if (Files.exists(file)) {
            add(Kind.UNREADABLE, file, "is empty or damaged");
        } else if (!logs().isEmpty()) {
            add(Kind.MISSING, file, "is missing");
        }
    }

    private void checkLog(LogReport log) {
        Optional<Kind> kind =
                switch (log.verdict()) {
                    case WHOLE, TORN -> Optional.empty();
                    case DAMAGED -> Optional.of(Kind.UNREADABLE);
                    case LEFT_BEHIND -> Optional.of(Kind.LEFT_BEHIND);
                    case CUT_SHORT -> Optional.of(Kind.CUT_SHORT);
                    case OUTDATED -> Optional.of(Kind.OUTDATED);
                    case MISSING -> Optional.of(Kind.MISSING);
                };
        kind.ifPresent(found -> add(found, log.file(), log.description()));
    }

    private void add(Kind kind, Path file, String description) {
        findings.add(new Finding(kind, file, SystemText.name(file) + " " + description));
    }

    /** Returns every reason for doubt. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Returns the verdict on each log, including those that are intact. */
    public List<LogReport> logs() {
        return store.logs();
    }

    /**
     * Returns true if the checksums of {@code node.log} are right, so that the store itself would open it, but its
     * facts are not.
     */
    boolean hasSenselessFacts() {
        return hasSenselessFacts;
    }

    /** Returns whether there is no reason for doubt. See also {@link #cannotTell}. */
    public boolean isTrusted() {
        return findings.isEmpty();
    }

    /**
     * Returns true if there is no reason for doubt, but a restored copy would have given none either. A node votes with
     * such a folder, because it could otherwise never restart on this file system.
     */
    public boolean cannotTell() {
        return isTrusted() && !conclusive;
    }

    /** Returns whether a node refuses the folder without {@code --moved}. */
    public boolean needsConfirmation() {
        return findings.stream().anyMatch(finding -> finding.kind == Kind.COPY);
    }
}
