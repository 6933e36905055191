package org.gavel.desktop.launch;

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
import org.gavel.desktop.feed.LockedFolder;
import org.gavel.node.client.identity.IdentityFile;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.web.Computer;

/**
 * A {@link PrivateCopy} that stays in the user's cache folder, because a {@link ClassArchives class archive} fits only
 * the very file that it was made from.
 *
 * <p>A copy belongs to one jar and one Java. Its index lists the size and time of each file that is safely on disk, and
 * a copy that differs from its index is never used. Nobody waits: processes that start together each make a copy, and a
 * later one removes those that are not in use.
 */
final class CachedCopy implements AutoCloseable {
    private static final String PREFIX = "copy-";
    private static final String INDEX = "index";
    private static final int BUFFER_BYTES = 1 << 16;
    /** Java or JavaFX cannot be given a path with one of these. The last stands for a character that Java has lost. */
    private static final List<String> UNFIT = List.of(File.pathSeparator, "!", "%p", "%t", "\ufffd");

    private final LockedFolder folder;
    private final Properties index = new Properties();

    private CachedCopy(LockedFolder folder) {
        this.folder = folder;
    }

    /**
     * Returns the app's cache folder. It is a subfolder because on Windows the program's folder also holds nodes' data.
     */
    static Path cacheFolder(Map<String, String> environment, Computer.Platform platform, String home) {
        if (platform == Computer.Platform.MACOS) {
            return SystemText.path(home).resolve("Library/Caches/gavel/app");
        }
        return IdentityFile.directory(environment, platform, home, "LOCALAPPDATA", "XDG_CACHE_HOME", ".cache")
                .resolve("app");
    }

    /**
     * Finds or makes the copy. A new one is found by others only after {@link #keep}.
     *
     * @param platform the platform, as named by {@link Natives#platform}
     * @return empty if the cache folder cannot be written or is not the user's own
     */
    static Optional<CachedCopy> open(Path jar, Path cache, String platform) {
        try {
            if (!cache.isAbsolute() || UNFIT.stream().anyMatch(cache.toString()::contains) || !prepare(cache)) {
                return Optional.empty();
            }
            String prefix = PREFIX + fingerprint(jar, platform) + "-";
            Optional<CachedCopy> found = find(cache, prefix);
            return found.isPresent() ? found : Optional.of(make(jar, LockedFolder.create(cache, prefix), platform));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Creates the cache folder, unless somebody else could put a program of theirs into it. */
    private static boolean prepare(Path cache) throws IOException {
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

    /** Identifies the jar by its content, and this Java by its version and the file of its classes. */
    private static String fingerprint(Path jar, String platform) throws IOException {
        CRC32 content = new CRC32();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(jar)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                content.update(buffer, 0, read);
            }
        }
        Path classes = Path.of(System.getProperty("java.home"), "lib", "modules");
        String java = platform + System.getProperty("java.vm.version") + classes + stamp(classes);
        return Long.toHexString(Files.size(jar) << Integer.SIZE | content.getValue()) + "-"
                + Integer.toHexString(java.hashCode());
    }

    private static String stamp(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.size() + " " + attributes.lastModifiedTime().toMillis();
    }

    private static Optional<CachedCopy> find(Path cache, String prefix) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(cache, prefix + "*")) {
            for (Path path : folders) {
                // The user's group may be able to write to the cache folder, but not to a copy that the user has made.
                Optional<CachedCopy> copy =
                        isOwn(path) ? LockedFolder.share(path).map(CachedCopy::new) : Optional.empty();
                if (copy.isPresent() && copy.get().readIndex()) {
                    return copy;
                }
                copy.ifPresent(CachedCopy::close);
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
            return has(PrivateCopy.JAR);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static CachedCopy make(Path jar, LockedFolder folder, String platform) throws IOException {
        try {
            if (!folder.allowsPrograms()) {
                throw new IOException("native libraries cannot be loaded from " + folder.path());
            }
            PrivateCopy.fill(folder.path(), jar, platform);
            return new CachedCopy(folder);
        } catch (IOException e) {
            folder.close();
            throw e;
        }
    }

    Path jar() {
        return file(PrivateCopy.JAR);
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
    void keep() throws IOException {
        folder.removeAbandonedSiblings(PREFIX);
        if (index.isEmpty()) {
            for (Path file : folder.files()) {
                list(file);
            }
            writeIndex();
        }
    }

    /** Moves a finished file into the copy. */
    void add(Path finished) throws IOException {
        list(Files.move(finished, file(finished.getFileName().toString()), StandardCopyOption.ATOMIC_MOVE));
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
