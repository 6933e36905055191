package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Repeats the tests of data folders with the creation times that Java reports on macOS. */
class WholeSecondFoldersTest extends NodeFoldersTest {
    @Override
    Path onTestedFileSystem(Path folder) throws IOException {
        FolderTools.assumeCreationTimes(folder);
        return WholeSecondFileSystem.wrap(folder);
    }

    @Test
    void shouldSeeCreationTimesInWholeSeconds() throws IOException {
        long createdUs = Fingerprint.createdUs(Files.createFile(home.resolve("new")));
        assertThat(createdUs % TimeUnit.SECONDS.toMicros(1)).isZero();
    }
}
