package org.gavel.node.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Creates files that only their owner can read, for whatever holds contacts, codes, maxima or bills. On Windows, a file
 * has the permissions of its folder, and a user's own folders are private.
 */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private PrivateFiles() {}

    /** Creates an empty file. It is private from the start, or a user who opened it earlier could keep reading it. */
    public static Path create(Path file) throws IOException {
        return hasPermissions(file)
                ? Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                : Files.createFile(file);
    }

    /** Creates a file that is to be appended to, or makes the existing one private. A device or pipe stays as it is. */
    public static Path createOrRestrict(Path file) throws IOException {
        try {
            return create(file);
        } catch (FileAlreadyExistsException exists) {
            restrict(file);
            return file;
        }
    }

    /** Makes the file private to which the shell has redirected standard output, if there is one. */
    public static void restrictStandardOutput() {
        restrict(Path.of("/dev/stdout"));
    }

    private static void restrict(Path file) {
        try {
            if (hasPermissions(file) && Files.isRegularFile(file)) {
                Files.setPosixFilePermissions(file, OWNER_ONLY);
            }
        } catch (IOException e) {
            // The file is on a memory stick, which has no permissions, or its owner has shared it with this account.
            LoggerFactory.getLogger(PrivateFiles.class).debug("{} keeps its permissions", file, e);
        }
    }

    private static boolean hasPermissions(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
