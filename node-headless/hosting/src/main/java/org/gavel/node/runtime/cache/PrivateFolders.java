package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * Makes sure that no other account can put a program into a cache folder. That folder and its parent, {@code gavel},
 * are the user's alone and are no links. The folders above them may be links of the user's choice, so they are resolved
 * once, and nobody else may be able to rename anything on the resulting path. Windows keeps others out of the whole
 * profile.
 */
final class PrivateFolders {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");
    /** With this bit, as on {@code /tmp}, each account can rename only its own entries. */
    private static final int STICKY = 1 << 9;

    private PrivateFolders() {}

    /** Returns the cache folder's path without links, if it is private. */
    static Optional<Path> find(Path cache) throws IOException {
        if (!hasPermissions(cache)) {
            return Optional.of(cache);
        }
        Path above = cache.getParent().getParent().toRealPath();
        Path real = above.resolve(cache.getParent().getFileName()).resolve(cache.getFileName());
        return isGuarded(above) && isPrivate(real.getParent()) && isPrivate(real)
                ? Optional.of(real)
                : Optional.empty();
    }

    /** Creates the cache folder, or closes one that an earlier version left open, and then finds it. */
    static Optional<Path> create(Path cache) throws IOException {
        if (!hasPermissions(cache)) {
            return Optional.of(Files.createDirectories(cache));
        }
        Path above = cache.getParent().getParent();
        Path existing = above;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        boolean isCreated = isGuarded(existing.toRealPath())
                && (existing.equals(above) || makePrivateWithParents(above))
                && makePrivate(cache.getParent())
                && makePrivate(cache);
        return isCreated ? find(cache) : Optional.empty();
    }

    private static boolean makePrivate(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return makePrivateWithParents(folder);
        }
        return isOwnFolder(attributes(folder)) && isPrivate(Files.setPosixFilePermissions(folder, PRIVATE));
    }

    private static boolean makePrivateWithParents(Path folder) throws IOException {
        return isPrivate(Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PRIVATE)));
    }

    /** Returns whether this is a folder, and no link, that only the user can enter. */
    static boolean isPrivate(Path folder) throws IOException {
        if (!hasPermissions(folder)) {
            return true;
        }
        PosixFileAttributes attributes = attributes(folder);
        return isOwnFolder(attributes) && PRIVATE.containsAll(attributes.permissions());
    }

    private static boolean isOwnFolder(PosixFileAttributes attributes) {
        return attributes.isDirectory() && attributes.owner().getName().equals(System.getProperty("user.name"));
    }

    /** Returns whether only the user and root can rename the entries of this folder, and of those above it. */
    private static boolean isGuarded(Path real) throws IOException {
        for (Path folder = real; folder != null; folder = folder.getParent()) {
            PosixFileAttributes attributes = attributes(folder);
            String owner = attributes.owner().getName();
            // Systems with umask 002 give each user a group of the same name, without other members.
            boolean isShared = attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE)
                    || attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                            && !attributes.group().getName().equals(owner);
            if (!isOwnFolder(attributes) && !owner.equals("root")
                    || isShared && ((int) Files.getAttribute(folder, "unix:mode") & STICKY) == 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasPermissions(Path folder) {
        return folder.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static PosixFileAttributes attributes(Path folder) throws IOException {
        return Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }
}
