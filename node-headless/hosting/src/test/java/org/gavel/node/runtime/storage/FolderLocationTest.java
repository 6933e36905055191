package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ID of a machine whose system has none, as on Windows and macOS. */
class FolderLocationTest {
    private static final int NODES = 4;

    @TempDir
    Path home;

    @Test
    void shouldGiveNodesThatStartTogetherTheIdThatIsStored() throws Exception {
        ExecutorService nodes = Executors.newFixedThreadPool(NODES);
        try {
            for (int round = 0; round < 100; round++) {
                Path folder = home.resolve("round-" + round);
                CyclicBarrier together = new CyclicBarrier(NODES);
                Callable<String> start = () -> {
                    together.await();
                    return FolderLocation.storedId(folder, "");
                };
                for (Future<String> id : nodes.invokeAll(Collections.nCopies(NODES, start))) {
                    assertThat(id.get()).isNotEmpty().isEqualTo(FolderLocation.storedId(folder, ""));
                }
            }
        } finally {
            nodes.shutdown();
        }
    }

    @Test
    void shouldReplaceAFileThatAPowerCutLeftEmpty() throws IOException {
        Path file = Files.createFile(home.resolve(FolderLocation.MACHINE_FILE));

        String id = FolderLocation.storedId(home, "");

        assertThat(id).isNotEmpty().isEqualTo(Files.readString(file).strip());
    }

    @Test
    void shouldTellTwoMacsWithOneHomeApart() {
        String ofEarlierVersion = FolderLocation.storedId(home, "");

        assertThat(FolderLocation.storedId(home, "first")).isEqualTo(ofEarlierVersion);
        assertThat(FolderLocation.storedId(home, "second")).isNotEmpty().isNotEqualTo(ofEarlierVersion);
        assertThat(FolderLocation.storedId(home, "first")).isEqualTo(ofEarlierVersion);
    }
}
