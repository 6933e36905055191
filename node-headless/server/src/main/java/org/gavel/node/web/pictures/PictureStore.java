package org.gavel.node.web.pictures;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.pictures.PictureSize;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.host.disk.FileNames;

/**
 * Keeps pictures as files, one for each size. The folder is created with the first picture, and files with other names
 * are left alone. Any thread may call it, and reading never waits for a write.
 */
public final class PictureStore {
    /** The name differs from "pictures", which the organiser may use in the same folder. */
    static final String FOLDER = "web-pictures";

    private static final Pattern STORED = Pattern.compile("([0-9a-f]+)\\.(?:small|large)\\.jpg");
    private static final String UNFINISHED_GLOB = ".gavel-*.new";
    private static final String TEMPORARY_PREFIX = "gavel-pictures-";
    private static final Pattern TEMPORARY = Pattern.compile(TEMPORARY_PREFIX + "(\\d{1,18})-.*");

    private final Path temporaryParent;
    private volatile Path folder;
    private boolean closed;

    private PictureStore(Path folder, Path temporaryParent) {
        this.folder = folder;
        this.temporaryParent = temporaryParent;
    }

    /** Returns a store that outlasts the process. */
    public static PictureStore inDataFolder(Path dataFolder) {
        return new PictureStore(dataFolder.resolve(FOLDER), null);
    }

    /** Returns a store in a new folder under this one, which is removed when the store is closed. */
    static PictureStore temporary(Path parent) {
        return new PictureStore(null, parent);
    }

    boolean has(String id) {
        return folder != null
                && Files.isRegularFile(file(id, PictureSize.SMALL))
                && Files.isRegularFile(file(id, PictureSize.LARGE));
    }

    /** Returns the file of a picture that the store {@link #has}. */
    Path file(String id, PictureSize size) {
        return folder.resolve(id + "." + size.word() + ".jpg");
    }

    /** Returns the IDs of which any file is stored. */
    Set<String> ids() throws IOException {
        return ids("*.jpg");
    }

    private Set<String> ids(String glob) throws IOException {
        Set<String> ids = new HashSet<>();
        for (Path file : list(folder, glob)) {
            Matcher name = STORED.matcher(file.getFileName().toString());
            if (name.matches() && StoredPicture.isId(name.group(1))) {
                ids.add(name.group(1));
            }
        }
        return ids;
    }

    /** Returns the IDs of the pictures that are stored in both sizes. */
    public Set<String> completeIds() throws IOException {
        Set<String> ids = ids("*.small.jpg");
        ids.retainAll(ids("*.large.jpg"));
        return ids;
    }

    /** Stores a picture, unless it is there already. */
    public synchronized void put(StoredPicture picture) throws IOException {
        if (closed) {
            throw new IOException("the node is shutting down");
        }
        if (has(picture.id())) {
            return;
        }
        if (temporaryParent == null) {
            Files.createDirectories(folder);
        } else if (folder == null || !Files.isDirectory(folder)) {
            folder = Files.createTempDirectory(
                    temporaryParent, TEMPORARY_PREFIX + ProcessHandle.current().pid() + "-");
        }
        for (PictureSize size : PictureSize.values()) {
            AtomicFile.writeDocument(file(picture.id(), size), picture.jpeg(size));
        }
    }

    synchronized void remove(String id) throws IOException {
        for (PictureSize size : PictureSize.values()) {
            FileNames.delete(file(id, size));
        }
    }

    /** Removes what a crash or a bad disk left behind: damaged pictures, unfinished files and temporary stores. */
    public void repair() throws IOException {
        removeUnfinished();
        for (String id : ids()) {
            removeIfDamaged(id);
        }
        for (Path other : list(temporaryParent, TEMPORARY_PREFIX + "*")) {
            if (isAbandoned(other)) {
                new PictureStore(other, temporaryParent).close();
            }
        }
    }

    private synchronized void removeUnfinished() throws IOException {
        for (Path file : list(folder, UNFINISHED_GLOB)) {
            FileNames.delete(file);
        }
    }

    private synchronized void removeIfDamaged(String id) throws IOException {
        if (!has(id) || !read(id).id().equals(id)) {
            remove(id);
        }
    }

    /** Reads a picture that the store has. */
    public StoredPicture read(String id) throws IOException {
        return StoredPicture.of(read(id, PictureSize.SMALL), read(id, PictureSize.LARGE));
    }

    private byte[] read(String id, PictureSize size) throws IOException {
        try (var in = Files.newInputStream(file(id, size))) {
            return in.readNBytes(StoredPicture.BYTES_MAX);
        }
    }

    /** Returns whether this is the temporary store of a process that was killed. Other users' are not writable. */
    private static boolean isAbandoned(Path other) {
        Matcher name = TEMPORARY.matcher(other.getFileName().toString());
        return name.matches()
                && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                && Files.isWritable(other)
                && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
    }

    /** Refuses further pictures, and removes a temporary store. */
    synchronized void close() throws IOException {
        closed = true;
        if (temporaryParent != null && folder != null) {
            removeUnfinished();
            for (String id : ids()) {
                remove(id);
            }
            FileNames.delete(folder);
        }
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        if (folder != null && Files.isDirectory(folder)) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, glob)) {
                all.forEach(files::add);
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        }
        return files;
    }
}
