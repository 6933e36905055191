package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.wire.MalformedException;

/** Reads an event from this computer's own files, which needs no other computer. */
final class LocalCopy {
    private LocalCopy() {}

    private static Path logs(EventFolder folder) {
        return folder.nodeData().resolve(NodeDataDirectory.LOGS);
    }

    static StoredEvent current(EventFolder folder) throws IOException, MalformedException {
        return new StoredEvent(StoreContents.read(logs(folder)));
    }

    /** Reads the event as it was when this computer was removed. Its node may have set those logs aside since. */
    static StoredEvent beforeRemoval(EventFolder folder) throws IOException, MalformedException {
        boolean rejoined = folder.read().runsNodes() && !folder.notices().contains(LocalChecks.OLD_COPIES);
        Store inUse = StoreContents.read(logs(folder)).store();
        List<Path> chosen = new ArrayList<>(FileStore.files(logs(folder)));
        LeftoverFiles.setAside(logs(folder)).stream()
                .filter(file -> rejoined
                        || inUse.recover(FileStore.groupOf(file))
                                .map(Store.Recovered::snapshot)
                                .isEmpty())
                .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
                .forEach(chosen::add);
        Path gathered = folder.nodeData().resolve("old-copy");
        EventFolder.deleteTree(gathered); // A crash may have left it.
        Files.createDirectory(gathered).toFile().deleteOnExit();
        try {
            for (Path file : chosen) {
                // The facts describe the logs that are in use, and would make the others look damaged.
                if (FileStore.groupOf(file) != FileStore.FACTS && !StoreContents.isEmpty(file)) {
                    String name = file.getFileName().toString().replaceFirst("\\.log\\..*", ".log");
                    gathered.resolve(name).toFile().deleteOnExit();
                    Files.copy(file, gathered.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            return new StoredEvent(StoreContents.read(gathered));
        } finally {
            EventFolder.deleteTree(gathered);
        }
    }

    /** Returns the highest paddle that the copy has allotted or skipped, or 0 if it cannot be read. */
    static int lastPaddle(EventFolder folder) {
        try {
            return current(folder).lastPaddle();
        } catch (IOException | MalformedException e) {
            return 0;
        }
    }

    static Optional<StoredPicture> picture(EventFolder folder, String id) {
        try {
            return Optional.of(PictureStore.inDataFolder(folder.nodeData()).read(id))
                    .filter(picture -> picture.id().equals(id));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
