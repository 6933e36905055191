package org.gavel.node.web.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.pictures.PictureReport;
import org.gavel.node.pictures.TestPictures;
import org.gavel.node.web.WebCluster;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole nodes, to show that they copy pictures without being asked. */
@Tag("ci")
class LateWebNodeTest {
    @Test
    void shouldServeAPictureAfterTheOnlyNodeThatReceivedItHasStopped(@TempDir Path folder) throws Exception {
        try (WebCluster cluster = new WebCluster(3, 1)) {
            String item =
                    WebCluster.await(cluster.clerk().list()).items().get(0).id();
            PictureReport report = new PicturePublisher(cluster.clerk())
                    .publishFile(item, null, TestPictures.photo(folder.resolve("any.jpg"), 41));
            String id = report.pictures().get("1");

            String late = cluster.add(true).url();
            Eventually.USUALLY.holds(
                    "the late node has the picture",
                    () -> new PictureClient().download(late, id).isPresent());
            cluster.node(0).stop();

            assertThat(new PictureClient().download(late, id)).isPresent();
        }
    }
}
