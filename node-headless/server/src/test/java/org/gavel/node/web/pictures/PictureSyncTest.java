package org.gavel.node.web.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.pictures.TestPictures.opaque;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PictureSyncTest {
    private static final String OWN = "http://192.168.1.1:8080";
    private static final String SILENT = "http://192.168.1.2:8080";
    private static final String OTHER = "http://192.168.1.3:8080";

    private final StoredPicture vase = opaque("vase");
    private final StoredPicture lamp = opaque("lamp");
    private final List<StoredPicture> elsewhere = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private WebDirectory directory = WebDirectory.EMPTY;
    private long nowMs;
    private PictureStore store;
    private PictureSync sync;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = PictureStore.inDataFolder(folder);
        sync = new PictureSync(store, this::download, () -> directory, () -> OWN, () -> nowMs);
    }

    private Optional<StoredPicture> download(String server, String id) throws IOException {
        asked.add(server);
        if (server.equals(SILENT)) {
            throw new IOException("timed out");
        }
        return elsewhere.stream().filter(picture -> picture.id().equals(id)).findFirst();
    }

    private void name(StoredPicture... pictures) {
        directory = WebDirectories.of(
                "",
                List.of(),
                Arrays.stream(pictures)
                        .map(picture -> new LotPicture("sale-1", picture.id(), picture.id()))
                        .toList(),
                Stream.of(OWN, SILENT, OTHER)
                        .map(url -> new WebAddress(Uid.parseHex("00000000000000a1"), 1, url))
                        .toList());
    }

    private void tickAfter(long ms) throws IOException {
        nowMs += ms;
        sync.tick();
    }

    @Test
    void shouldFetchWhatIsMissingAndAskASilentNodeOnce() throws IOException {
        elsewhere.addAll(List.of(vase, lamp));
        name(vase, lamp);
        tickAfter(0);
        assertThat(store.ids()).containsExactlyInAnyOrder(vase.id(), lamp.id());

        tickAfter(PictureSync.PASS_INTERVAL_MS);
        assertThat(asked).containsExactly(SILENT, OTHER, OTHER);
    }

    @Test
    void shouldAskAgainLaterForAPictureThatNobodyHad() throws IOException {
        name(vase);
        tickAfter(0);
        elsewhere.add(vase);
        tickAfter(PictureSync.PASS_INTERVAL_MS - 1);
        assertThat(store.ids()).isEmpty();

        tickAfter(1);
        assertThat(store.ids()).containsExactly(vase.id());
        assertThat(asked).containsExactly(SILENT, OTHER, SILENT, OTHER);
    }

    @Test
    void shouldRemoveAPictureOnlyAfterItWasUnusedWithoutABreak() throws IOException {
        store.put(vase);
        store.put(lamp);
        name(vase);
        tickAfter(0);
        name(vase, lamp);
        tickAfter(1);
        name(vase);
        tickAfter(PictureSync.UNUSED_KEPT_MS);
        assertThat(store.has(lamp.id())).isTrue();

        tickAfter(PictureSync.UNUSED_KEPT_MS);
        assertThat(store.ids()).containsExactly(vase.id());
    }

    @Test
    void shouldKeepEverythingWhileTheClusterHasNeverAnswered() throws IOException {
        store.put(vase);
        tickAfter(0);
        tickAfter(2 * PictureSync.UNUSED_KEPT_MS);
        assertThat(store.ids()).containsExactly(vase.id());
    }
}
