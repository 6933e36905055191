package org.gavel.node.event;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.gavel.protocol.host.disk.FileNames;

/**
 * The folder of an event while it is being restored. It is no event until its own file is written, and closing it
 * before then deletes it. If the process is killed instead, a mark stays, by which the next restore or deletion removes
 * it.
 */
final class UnfinishedFolder implements AutoCloseable {
    private static final String MARK = "restore.lock";

    private final EventFolder folder;
    private final FileChannel mark;

    private UnfinishedFolder(EventFolder folder) throws IOException {
        this.folder = folder;
        mark = FileChannel.open(folder.path().resolve(MARK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    static UnfinishedFolder create(EventFolder folder) throws IOException {
        deleteAbandoned(folder.siblings());
        folder.createDirectory();
        UnfinishedFolder created = new UnfinishedFolder(folder);
        created.lock();
        return created;
    }

    static void deleteAbandoned(SavedEvents events) throws IOException {
        List<EventFolder> marked = events.folders(message -> {}).stream()
                .filter(folder -> Files.exists(folder.path().resolve(MARK)) && !folder.isOfAnotherComputer())
                .toList();
        for (EventFolder folder : marked) {
            UnfinishedFolder other = new UnfinishedFolder(folder);
            if (other.lock()) {
                other.close();
            } else {
                other.mark.close();
            }
        }
    }

    /** Returns false if another restore is at work here. */
    private boolean lock() throws IOException {
        try {
            return mark.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    EventFolder folder() {
        return folder;
    }

    /** A deletion removes the nodes' data before the mark, so that an interrupted one is repeated. */
    @Override
    public void close() throws IOException {
        mark.close();
        if (folder.exists()) {
            FileNames.delete(folder.path().resolve(MARK));
        } else {
            folder.delete();
        }
    }
}
