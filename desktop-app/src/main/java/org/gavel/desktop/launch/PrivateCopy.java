package org.gavel.desktop.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.runtime.cache.LockedFolder;

/**
 * A copy of the program's jar in a temporary folder, with this machine's native libraries beside it.
 *
 * <p>The app and the nodes that it starts run from the copy, so replacing the original jar does not affect them. It
 * also keeps JavaFX from parsing the original folder's name, which fails if the name ends in an exclamation mark.
 */
final class PrivateCopy implements AutoCloseable {
    private static final String JAR = "gavel-desktop.jar";
    private static final String PREFIX = "gavel-window-";

    private final LockedFolder folder;

    private PrivateCopy(LockedFolder folder) {
        this.folder = folder;
    }

    /**
     * Makes the copy.
     *
     * @param temporary the folder in which the copy's folder is created
     * @param platform the platform, as named by {@link Natives#platform}
     * @throws IOException if the copy cannot be written
     */
    static PrivateCopy of(Path jar, Path temporary, String platform) throws IOException {
        PrivateCopy copy = new PrivateCopy(LockedFolder.create(temporary, PREFIX));
        try {
            Natives.unpack(Files.copy(jar, copy.jar()), platform, copy.folder.path());
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    Path jar() {
        return folder.path().resolve(JAR);
    }

    @Override
    public void close() {
        folder.close();
    }

    /**
     * Deletes the copy that contains this jar. The second process calls it when the launcher that made the copy is
     * gone.
     */
    static void removeCopyContaining(Path jar) {
        Path folder = jar.toAbsolutePath().getParent();
        try {
            if (folder.getFileName().toString().startsWith(PREFIX)) {
                LockedFolder.remove(folder);
            }
        } catch (IOException e) {
            // Windows cannot delete files that are in use. The next run removes them.
        }
    }
}
