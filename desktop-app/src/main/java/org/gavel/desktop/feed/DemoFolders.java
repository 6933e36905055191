package org.gavel.desktop.feed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.runtime.cache.LockedFolder;
import org.gavel.protocol.identity.Uid;

/** The data folders of the demo's nodes. They share one parent folder, which is deleted when the app closes. */
final class DemoFolders implements AutoCloseable {
    private static final String PREFIX = "gavel-nodes-";

    private final Path temporary;
    private LockedFolder folder;
    private boolean closed;

    DemoFolders(Path temporary) {
        this.temporary = temporary;
    }

    /** Returns the storage options for a node: its data folder, or {@code --no-data} if no folder can be created. */
    synchronized List<String> options(Uid node) {
        try {
            if (folder == null && !closed) {
                folder = LockedFolder.create(temporary, PREFIX);
            }
            return closed
                    ? List.of("--no-data")
                    : List.of("--data", folder.path().resolve(node.toString()).toString());
        } catch (IOException e) {
            return List.of("--no-data"); // A full disk should not prevent the demo.
        }
    }

    /** Deletes the folders. Call it after the nodes have exited. */
    @Override
    public synchronized void close() {
        closed = true;
        if (folder != null) {
            folder.close();
        }
    }
}
