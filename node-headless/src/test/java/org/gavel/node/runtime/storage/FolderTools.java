package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Does to a folder what the usual commands of an administrator do. */
public final class FolderTools {
    private FolderTools() {}

    /** Lists the folder and everything in it, parents first. */
    public static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    /** Acts like {@code cp -a from/. to}: an existing file is overwritten in place, and other files stay. */
    public static void copy(Path from, Path to) throws IOException {
        for (Path source : tree(from)) {
            Path target = to.resolve(from.relativize(source));
            if (Files.isDirectory(source)) {
                Files.createDirectories(target);
            } else {
                Files.write(target, Files.readAllBytes(source));
                Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
            }
        }
    }

    /** Acts like {@code rsync -a --inplace --delete from/ to}. */
    public static void mirror(Path from, Path to) throws IOException {
        for (Path file : tree(to)) {
            if (Files.isRegularFile(file) && !Files.exists(from.resolve(to.relativize(file)))) {
                Files.delete(file);
            }
        }
        copy(from, to);
    }

    /** Acts like {@code cp -al from to}. */
    public static void link(Path from, Path to) throws IOException {
        for (Path source : tree(from)) {
            Path target = to.resolve(from.relativize(source));
            if (Files.isDirectory(source)) {
                Files.createDirectories(target);
            } else {
                Files.createLink(target, source);
            }
        }
    }

    /** Acts like {@code chown -R} with the present owner, which needs no privilege and still sets the change time. */
    public static void chown(Path folder) throws IOException {
        for (Path file : tree(folder)) {
            Files.setOwner(file, Files.getOwner(file));
        }
    }

    /** Acts like {@code chmod -R} that toggles the group's permission to write. */
    public static void chmod(Path folder) throws IOException {
        for (Path file : tree(folder)) {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!mode.remove(PosixFilePermission.GROUP_WRITE)) {
                mode.add(PosixFilePermission.GROUP_WRITE);
            }
            Files.setPosixFilePermissions(file, mode);
        }
    }

    /** Acts like {@code rm -r}. */
    public static void delete(Path folder) throws IOException {
        for (Path file : tree(folder).stream().sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
        }
    }

    /**
     * Waits until a new file counts as younger than the last change of this one. That can take a second on macOS, where
     * Java reports creation times in whole seconds.
     */
    public static void awaitYoungerFiles(Path file, Path scratch) throws IOException {
        long changedUs = ((FileTime) Files.getAttribute(file, "unix:ctime")).to(TimeUnit.MICROSECONDS);
        long createdUs;
        do {
            Path probe = Files.createTempFile(scratch, "probe", null);
            createdUs = Fingerprint.createdUs(probe);
            Files.delete(probe);
        } while (createdUs <= changedUs);
    }

    /** Skips the test unless Java reports inodes and creation times for this folder. */
    public static void assumeCreationTimes(Path folder) throws IOException {
        assumeThat(Evidence.at(folder) == Evidence.INODES && Fingerprint.reportsCreationTimes(folder))
                .as("Java reports inodes and creation times on this system")
                .isTrue();
    }
}
