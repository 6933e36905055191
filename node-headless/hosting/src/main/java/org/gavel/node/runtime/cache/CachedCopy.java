package org.gavel.node.runtime.cache;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.runtime.launcher.JarImage;
import org.gavel.node.system.NativePaths;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;

/**
 * A copy of the program's jar in the user's cache folder. A {@link ClassArchives class archive} fits only the very file
 * that it was made from, and a program that runs from the copy is not affected when the user replaces the original.
 *
 * <p>A copy belongs to one jar and one Java. Its index lists the size, time and checksum of each file that is safely on
 * disk, and a copy that differs from its index is never used. Nobody waits: processes that start together each make a
 * copy, and a later one removes those that are not in use.
 */
public final class CachedCopy implements AutoCloseable {
    /** Adds the files that a program needs beside its jar. */
    public interface Unpacker {
        void unpack(Path jar, LockedFolder folder) throws IOException;
    }

    private static final String JAR = "gavel.jar";
    private static final String PREFIX = "copy-";
    private static final String INDEX = "index";
    /** Java or JavaFX cannot be given a path with one of these. */
    private static final List<String> UNFIT = List.of(File.pathSeparator, "!", "%p", "%t");

    private static final int BUFFER_BYTES = 1 << 17;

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
     * @return empty if the cache folder cannot be written, is not private, or does not suit this Java
     */
    public static Optional<CachedCopy> open(Path jar, Path cache, Unpacker unpacker) {
        try {
            Optional<Path> real = prepare(cache);
            if (real.isEmpty()) {
                return Optional.empty();
            }
            String prefix = prefix(jar);
            Optional<CachedCopy> found = find(real.get(), prefix);
            return found.isPresent()
                    ? found
                    : Optional.of(make(jar, LockedFolder.create(real.get(), prefix), unpacker));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Finds the copy without writing anything. */
    static Optional<CachedCopy> find(Path jar, Path cache) {
        try {
            Optional<Path> real = isFit(cache) ? PrivateFolders.find(cache) : Optional.empty();
            return real.isPresent() && isFit(real.get()) ? find(real.get(), prefix(jar)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether this Java can be given this path, and the options of a class archive. */
    private static boolean isFit(Path cache) {
        for (String unfit : UNFIT) {
            if (cache.toString().contains(unfit)) {
                return false;
            }
        }
        // Only HotSpot has these names. OpenJ9 shares classes in its own way, and rejects the options.
        String machine = System.getProperty("java.vm.name", "");
        return (machine.endsWith(" Server VM") || machine.endsWith(" Client VM"))
                && cache.isAbsolute()
                && NativePaths.isUsable(cache.toString());
    }

    /** Creates the cache folder and returns its path without links, unless it must not be used. */
    static Optional<Path> prepare(Path cache) throws IOException {
        return isFit(cache) ? PrivateFolders.create(cache).filter(CachedCopy::isFit) : Optional.empty();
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

    /** Java trusts an archive blindly, and a damaged one may crash it at any time, so every byte is checked. */
    private static String describe(Path file) throws IOException {
        CRC32 content = new CRC32();
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            while (channel.read(buffer.clear()) >= 0) {
                content.update(buffer.flip());
            }
        }
        return stamp(file) + " " + content.getValue();
    }

    private static Optional<CachedCopy> find(Path cache, String prefix) throws IOException {
        // A command waits for this search, so it uses no pattern and no lambda, which are slow at their first use.
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(cache)) {
            for (Path path : folders) {
                // Earlier versions let the user's group write to the cache folder.
                Optional<LockedFolder> folder =
                        path.getFileName().toString().startsWith(prefix) && PrivateFolders.isPrivate(path)
                                ? LockedFolder.share(path)
                                : Optional.empty();
                if (folder.isPresent()) {
                    CachedCopy copy = new CachedCopy(folder.get());
                    if (copy.readIndex() && copy.isIntact()) {
                        return Optional.of(copy);
                    }
                    copy.close();
                }
            }
        }
        return Optional.empty();
    }

    private boolean readIndex() {
        try (InputStream in = Files.newInputStream(file(INDEX))) {
            index.load(in);
            return has(JAR);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns whether the jar is still there, and all the files of the index are unchanged. */
    boolean isIntact() {
        try {
            for (String name : index.stringPropertyNames()) {
                if (!describe(file(name)).equals(index.getProperty(name))) {
                    return false;
                }
            }
            return Files.isRegularFile(jar());
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Keeps later starts from using this copy. One of them removes it. */
    void discard() {
        try {
            Files.deleteIfExists(file(INDEX));
        } catch (IOException e) {
            // The next start that fails tries again.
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

    Path cache() {
        return folder.path().getParent();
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
            return Optional.of(LockedFolder.create(cache(), PREFIX + "work-"));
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
        index.setProperty(file.getFileName().toString(), describe(file));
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
