package org.gavel.node.web.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.gavel.node.pictures.TestPictures.opaque;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.pictures.PictureSize;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PictureStoreTest {
    private final StoredPicture vase = opaque("vase");
    private final StoredPicture lamp = opaque("lamp");

    @TempDir
    Path folder;

    @Test
    void shouldKeepPicturesInADataFolderThatStillOpens() throws IOException {
        var start = new NodeDataDirectory.Start(null, Uid.parseHex("00000000000000a1"), 1_000, "machine", false, false);
        try (NodeDataDirectory data = NodeDataDirectory.open(folder, start)) {
            PictureStore store = PictureStore.inDataFolder(data.path());
            store.put(vase);
            store.close();
        }
        try (NodeDataDirectory data = NodeDataDirectory.open(folder, start)) {
            assertThat(data.notices()).isEmpty();
            assertThat(PictureStore.inDataFolder(data.path()).file(vase.id(), PictureSize.LARGE))
                    .hasContent("large vase");
        }
    }

    @Test
    void shouldRemoveDamagedAndUnfinishedFilesButNoOthers() throws IOException {
        PictureStore store = PictureStore.inDataFolder(folder);
        StoredPicture chair = opaque("chair");
        for (StoredPicture picture : new StoredPicture[] {vase, lamp, chair}) {
            store.put(picture);
        }
        Files.writeString(store.file(lamp.id(), PictureSize.LARGE), "large lamb");
        Files.delete(store.file(chair.id(), PictureSize.SMALL));
        Path unfinished = Files.createFile(folder.resolve(PictureStore.FOLDER).resolve(".gavel-1.new"));
        Path foreign = Files.createFile(unfinished.resolveSibling("12.small.jpg"));

        store.repair();

        assertThat(store.ids()).containsExactly(vase.id());
        assertThat(unfinished).doesNotExist();
        assertThat(foreign).exists();
    }

    @Test
    void shouldLeaveNothingOfATemporaryStore() throws IOException {
        PictureStore store = PictureStore.temporary(folder);
        assertThat(store.has(vase.id())).isFalse();
        assertThat(folder).isEmptyDirectory();
        store.put(vase);
        assertThat(store.has(vase.id())).isTrue();

        store.close();

        assertThatIOException().isThrownBy(() -> store.put(lamp));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldRemoveTheTemporaryStoreOfAKilledNodeOnly() throws IOException {
        PictureStore running = PictureStore.temporary(folder);
        running.put(vase);
        Path abandoned = Files.createDirectory(folder.resolve("gavel-pictures-" + (Integer.MAX_VALUE - 3) + "-1"));
        Files.createFile(abandoned.resolve(lamp.id() + ".small.jpg"));

        PictureStore.temporary(folder).repair();

        assertThat(abandoned).doesNotExist();
        assertThat(running.has(vase.id())).isTrue();
    }
}
