package org.gavel.node.runtime.cache;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.runtime.launcher.JarImage;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;

/**
 * A copy of the program's jar in the user's cache folder. A {@link ClassArchives class archive} fits only the very file
 * that it was made from, and a program that runs from the copy is not affected when the user replaces the original.
 *
 * <p>A copy belongs to one jar and one Java. Its index lists the size and time of each file that is safely on disk, and
 * a copy that differs from its index is never used. Nobody waits: processes that start together each make a copy, and a
 * later one removes those that are not in use.
 */
public final class CachedCopy implements AutoCloseable {
    /** Adds the files that a program needs beside its jar. */
    public interface Unpacker {
        void unpack(Path jar, LockedFolder folder) throws IOException;
    }

    private static final String JAR = "gavel.jar";
    private static final String PREFIX = "copy-";
    private static final String INDEX = "index";
    /** Java or JavaFX cannot be given a path with one of these. The last stands for a character that Java has lost. */
    private static final List<String> UNFIT = List.of(File.pathSeparator, "!", "%p", "%t", "\ufffd");

    private final LockedFolder folder;
    private final Properties index = new Properties();

    private CachedCopy(LockedFolder folder) {
        this.folder = folder;
    }

    /** Returns the single jar of this class path, or empty if the program runs from a developer's classes. */
    public static Optional<Path> ownJar(String classPath) {
        return classPath.contains(File.pathSeparator) || !classPath.endsWith(".jar")
                ? Optional.empty()
                : Optional.of(Path.of(classPath));
    }

    /** Returns this user's cache folder for one use of the program. */
    public static Path cacheFolder(String use) {
        return cacheFolder(SystemText.environment(), Computer.Platform.current(), SystemText.home(), use);
    }

    /** Each use has a subfolder, also because on Windows the program's folder holds nodes' data too. */
    static Path cacheFolder(Map<String, String> environment, Computer.Platform platform, String home, String use) {
        if (platform == Computer.Platform.MACOS) {
            return SystemText.path(home).resolve("Library/Caches/gavel").resolve(use);
        }
        return IdentityFile.directory(environment, platform, home, "LOCALAPPDATA", "XDG_CACHE_HOME", ".cache")
                .resolve(use);
    }

    /** Finds or makes a copy that has nothing but the jar. */
    static Optional<CachedCopy> open(Path jar, Path cache) {
        return open(jar, cache, (copy, folder) -> {});
    }

    /**
     * Finds or makes the copy. A new one is found by others only after {@link #keep}.
     *
     * @return empty if the cache folder cannot be written or is not the user's own
     */
    public static Optional<CachedCopy> open(Path jar, Path cache, Unpacker unpacker) {
        try {
            if (!prepare(cache)) {
                return Optional.empty();
            }
            String prefix = prefix(jar);
            Optional<CachedCopy> found = find(cache, prefix);
            return found.isPresent() ? found : Optional.of(make(jar, LockedFolder.create(cache, prefix), unpacker));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Finds the copy without writing anything. */
    static Optional<CachedCopy> find(Path jar, Path cache) {
        try {
            return isFit(cache) && isOwn(cache.getParent()) && isOwn(cache)
                    ? find(cache, prefix(jar))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether Java can be given this path. */
    private static boolean isFit(Path cache) {
        for (String unfit : UNFIT) {
            if (cache.toString().contains(unfit)) {
                return false;
            }
        }
        return cache.isAbsolute();
    }

    /** Creates the cache folder, unless somebody else could put a program of theirs into it. */
    static boolean prepare(Path cache) throws IOException {
        if (!isFit(cache)) {
            return false;
        }
        Path above = cache.getParent();
        while (above.getParent() != null && !Files.exists(above)) {
            above = above.getParent();
        }
        return isOwn(above) && isOwn(Files.createDirectories(cache));
    }

    private static boolean isOwn(Path folder) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        if (view == null) {
            return true; // Windows keeps other users out of the whole profile.
        }
        PosixFileAttributes attributes = view.readAttributes();
        return attributes.owner().getName().equals(System.getProperty("user.name"))
                && !attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    /**
     * Identifies the jar by its size and its directory, which has each entry's checksum. It identifies this Java by its
     * version and the file of its classes.
     */
    private static String prefix(Path jar) throws IOException {
        CRC32 content = new CRC32();
        content.update(JarImage.directory(jar));
        Path classes = Path.of(System.getProperty("java.home"), "lib", "modules");
        String java = System.getProperty("os.arch") + System.getProperty("java.vm.version") + classes + stamp(classes);
        return PREFIX + Long.toHexString(Files.size(jar) << Integer.SIZE | content.getValue()) + "-"
                + Integer.toHexString(java.hashCode()) + "-";
    }

    private static String stamp(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.size() + " " + attributes.lastModifiedTime().toMillis();
    }

    private static Optional<CachedCopy> find(Path cache, String prefix) throws IOException {
        // A command waits for this search, so it uses no pattern and no lambda, which are slow at their first use.
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(cache)) {
            for (Path path : folders) {
                // The user's group may be able to write to the cache folder, but not to a copy that the user has made.
                Optional<LockedFolder> folder = path.getFileName().toString().startsWith(prefix) && isOwn(path)
                        ? LockedFolder.share(path)
                        : Optional.empty();
                if (folder.isPresent()) {
                    CachedCopy copy = new CachedCopy(folder.get());
                    if (copy.readIndex()) {
                        return Optional.of(copy);
                    }
                    copy.close();
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether the index can be read, and all its files are unchanged. */
    private boolean readIndex() {
        try (InputStream in = Files.newInputStream(file(INDEX))) {
            index.load(in);
            for (String name : index.stringPropertyNames()) {
                if (!stamp(file(name)).equals(index.getProperty(name))) {
                    return false;
                }
            }
            return has(JAR);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static CachedCopy make(Path jar, LockedFolder folder, Unpacker unpacker) throws IOException {
        try {
            unpacker.unpack(Files.copy(jar, folder.path().resolve(JAR)), folder);
            return new CachedCopy(folder);
        } catch (IOException e) {
            folder.close();
            throw e;
        }
    }

    public Path jar() {
        return file(JAR);
    }

    Path file(String name) {
        return folder.path().resolve(name);
    }

    /** Returns whether the copy has a complete file of this name. */
    boolean has(String name) {
        return index.containsKey(name);
    }

    /** Creates a folder for unfinished files beside the copy, unless the disk is full or read-only. */
    Optional<LockedFolder> workFolder() {
        try {
            return Optional.of(LockedFolder.create(folder.path().getParent(), PREFIX + "work-"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Offers a new copy to later starts, and removes the other copies. This waits for the disk. */
    public void keep() throws IOException {
        folder.removeAbandonedSiblings(PREFIX);
        if (index.isEmpty()) {
            for (Path file : folder.files()) {
                list(file);
            }
            writeIndex();
        }
    }

    /** Moves a finished file into the copy. */
    void add(Path finished, String name) throws IOException {
        list(Files.move(finished, file(name), StandardCopyOption.ATOMIC_MOVE));
        writeIndex();
    }

    private void list(Path file) throws IOException {
        // Java writes archives read-only, and Windows neither flushes nor deletes such a file.
        if (!file.toFile().setWritable(true)) {
            throw new IOException(file + " cannot be made writable");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        index.setProperty(file.getFileName().toString(), stamp(file));
    }

    private void writeIndex() throws IOException {
        Path next = Files.createTempFile(folder.path(), INDEX, null);
        try (OutputStream out = Files.newOutputStream(next)) {
            index.store(out, null);
        }
        Files.move(next, file(INDEX), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Leaves the copy for the next start. */
    @Override
    public void close() {
        folder.release();
    }
}
