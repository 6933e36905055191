package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Keeps other accounts out of the folders that hold logs. It changes only folders and never the files in them, so a
 * {@link Fingerprint} stays the same. On Windows, a folder has the permissions of its parent.
 */
public final class FolderPrivacy {
    /** The names that nodes create in a data folder, and the one that a disk of its own has. */
    private static final Pattern OWN_NAME = Pattern.compile(
            "node\\.(json|lock|running).*|checkpoint-.*|doubt|log|log\\.former-\\d+|web-pictures|node-\\d+|lost\\+found");

    private FolderPrivacy() {}

    /** Creates the folder unless it exists, and makes it its owner's alone. */
    public static void create(Path folder) throws IOException {
        Files.createDirectories(folder);
        PosixFileAttributeView permissions = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        try {
            if (permissions != null) {
                permissions.setPermissions(PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            // It is on a memory stick, which has no permissions, or its owner has shared it with this account.
            LoggerFactory.getLogger(FolderPrivacy.class).debug("{} keeps its permissions", folder, e);
        }
    }

    /** Does the same for a data folder. If the user keeps other things there, only its logs become private. */
    static void createDataFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> entries = Files.list(folder)) {
            if (entries.allMatch(
                    entry -> OWN_NAME.matcher(entry.getFileName().toString()).matches())) {
                create(folder);
            }
        }
        Path logs = folder.resolve(NodeDataDirectory.LOGS);
        if (Files.isDirectory(logs)) {
            create(logs);
        }
    }
}
