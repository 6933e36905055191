package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the deletion of an older event's extra nodes, also after an interruption. */
class ExtraNodeFoldersTest {
    @TempDir
    Path first;

    private ExtraNodeFolders extras;

    @BeforeEach
    void createFourNodes() throws IOException {
        extras = new ExtraNodeFolders(first);
        for (String node : List.of("", "node-2/", "node-3/", "node-4/")) {
            write(node + "node.json");
            write(node + "log/group-1.log");
        }
    }

    /** Each file contains its original name. */
    private void write(String name) throws IOException {
        Files.createDirectories(first.resolve(name).getParent());
        Files.writeString(first.resolve(name), name);
    }

    private List<String> setAsideByFirstNode() throws IOException {
        List<String> contents = new ArrayList<>();
        for (Path log : LeftoverFiles.setAside(first.resolve("log"))) {
            contents.add(Files.readString(log));
        }
        return contents;
    }

    @Test
    void shouldFinishAnInterruptedDeletionAndSpareTheFirstNode() throws IOException {
        for (int number : List.of(1, 2, 3, 3)) {
            extras.retire(number);
        }
        EventFolder.deleteTree(first.resolve("node-2.retired/log"));
        assertThat(extras.numbers()).containsExactly(4);

        extras.deleteRetired();

        assertThat(first.toFile().list()).containsExactlyInAnyOrder("node.json", "log", "node-4");
        assertThat(first.resolve("log").toFile().list()).containsExactly("group-1.log");
    }

    @Test
    void shouldKeepEveryLogThatWasSetAsideWhereAnErasureFindsIt() throws IOException {
        List<String> logs = List.of(
                "log/group-1.log.replaced-ab-7",
                "node-2/log/group-1.log.replaced-ab-7",
                "node-2/log/node.log.damaged-5",
                "node-3/log/group-1.log.replaced-ab-7",
                "node-3/log.former-9/group-1.log");
        for (String log : logs) {
            write(log);
        }

        extras.retire(2);
        extras.retire(3);
        extras.deleteRetired();

        assertThat(setAsideByFirstNode()).containsExactlyInAnyOrderElementsOf(logs);
    }

    @Test
    void shouldDeleteNothingUntilSuchALogCanBeKept() throws IOException {
        write("node-2/log/group-1.log.damaged-5");
        EventFolder.deleteTree(first.resolve("log"));
        extras.retire(2);
        assertThatIOException().isThrownBy(extras::deleteRetired);

        Files.createDirectory(first.resolve("log"));
        extras.deleteRetired();

        assertThat(setAsideByFirstNode()).containsExactly("node-2/log/group-1.log.damaged-5");
    }

    @Test
    void shouldKeepTheLogsOfARemovedComputersExtraNodes() throws IOException {
        extras.retireWithLogs();
        extras.deleteRetired();

        assertThat(extras.numbers()).isEmpty();
        assertThat(setAsideByFirstNode())
                .containsExactlyInAnyOrder(
                        "node-2/log/group-1.log", "node-3/log/group-1.log", "node-4/log/group-1.log");
    }
}
