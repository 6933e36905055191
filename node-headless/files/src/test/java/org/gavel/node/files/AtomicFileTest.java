package org.gavel.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.disk.Fsync;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AtomicFileTest {
    @TempDir
    Path folder;

    private final List<String> events = new ArrayList<>();

    /** Returns a disk that cannot fsync a directory, and on which a scanner makes the first renames fail. */
    private Fsync windowsDisk(int failures) {
        return new Fsync() {
            private int attempts;

            @Override
            public void force(Path path, FileChannel channel, boolean withLength) {
                events.add("force " + path.getFileName());
            }

            @Override
            public void move(Path from, Path to) throws IOException {
                if (attempts++ < failures) {
                    throw new AccessDeniedException(to.toString());
                }
                Fsync.super.move(from, to);
                events.add("move " + to.getFileName());
            }

            @Override
            public boolean canForce(Path directory) {
                return false;
            }
        };
    }

    @Test
    void shouldRetryARenameAndForceTheFileAfterwards() throws IOException {
        Path file = Files.writeString(folder.resolve("node.json"), "old");
        AtomicFile.write(file, "new", windowsDisk(3));
        assertThat(file).hasContent("new");
        assertThat(events).endsWith("move node.json", "force node.json");
    }

    @Test
    void shouldGiveUpAndKeepTheOldTextIfTheFileStaysLocked() throws IOException {
        Path file = Files.writeString(folder.resolve("node.json"), "old");
        assertThatThrownBy(() -> AtomicFile.write(file, "new", windowsDisk(Integer.MAX_VALUE)))
                .isInstanceOf(FileSystemException.class);
        assertThat(file).hasContent("old");
        assertThat(folder.toFile().list()).containsExactly("node.json");
    }
}
