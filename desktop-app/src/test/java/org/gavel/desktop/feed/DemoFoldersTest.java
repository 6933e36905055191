package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoFoldersTest {
    private static final Uid BIRCH = new Uid(7);

    @TempDir
    Path temporary;

    private static Path folder(List<String> options) {
        assertThat(options.get(0)).isEqualTo("--data");
        return Path.of(options.get(1));
    }

    @Test
    void shouldGiveANodeTheSameFolderAtEachStartAndLeaveNothingBehind() throws IOException {
        DemoFolders folders = new DemoFolders(temporary);
        Path birch = folder(folders.options(BIRCH));
        Files.createDirectories(birch.resolve("log"));
        Files.writeString(birch.resolve("log").resolve("node.log"), "held");
        assertThat(folder(folders.options(BIRCH))).isEqualTo(birch);
        assertThat(folder(folders.options(new Uid(8)))).isNotEqualTo(birch);
        folders.close();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void shouldRemoveAnAbandonedFolderButNotOneInUse() throws IOException {
        Path left = Files.createDirectories(temporary.resolve("gavel-nodes-1").resolve("7"))
                .getParent();
        Files.createFile(left.resolve("lock"));
        Files.setLastModifiedTime(left, FileTime.fromMillis(0));
        DemoFolders inUse = new DemoFolders(temporary);
        Path kept = folder(inUse.options(BIRCH)).getParent();
        assertThat(left).doesNotExist();
        assertThat(kept).exists();
        inUse.close();
    }

    @Test
    void shouldRunNodesWithoutDataIfNoFolderCanBeCreated() {
        assertThat(new DemoFolders(temporary.resolve("missing")).options(BIRCH)).containsExactly("--no-data");
    }
}
