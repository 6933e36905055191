package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.pictures.TestPictures;
import org.gavel.node.web.WebCluster;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends a photo from a real disk to a real page server. */
@Tag("ci")
class LocalDevicesTest {
    @Test
    void shouldUploadAnIntactPhotoWhichTheServerThenLists(@TempDir Path folder) throws Exception {
        StoredPicture lamp = TestPictures.opaque("lamp");
        StoredPicture vase = TestPictures.opaque("vase");
        PictureStore store = PictureStore.inDataFolder(folder);
        store.put(lamp);
        store.put(vase);
        Files.writeString(folder.resolve("web-pictures/" + vase.id() + ".large.jpg"), "damaged");
        LocalDevices devices = new LocalDevices("fair", EventNetwork.DEFAULT, store);
        assertThat(devices.pictureIds().join()).containsExactly(lamp.id());

        try (WebCluster cluster = new WebCluster(3, 1)) {
            String item =
                    WebCluster.await(cluster.clerk().list()).items().get(0).id();
            WebCluster.await(cluster.clerk().setPictures(item, Map.of("1", lamp.id())));
            String url = cluster.node(0).url();

            WebCluster.await(devices.upload(lamp.id(), url));

            Eventually.USUALLY.holds("the server lists the photo", () -> WebCluster.await(
                            cluster.clerk().currentWebDirectory().thenCompose(WebAddresses::storedPictures))
                    .equals(Map.of(url, Set.of(lamp.id()))));
        }
    }
}
