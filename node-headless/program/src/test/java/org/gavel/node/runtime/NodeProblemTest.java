package org.gavel.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the codes from which an event tells its organiser why a computer does not work. */
class NodeProblemTest {
    @TempDir
    Path folder;

    private static NodeProblem ofOpening(Path data) {
        NodeDataDirectory.Start start = new NodeDataDirectory.Start(null, new Uid(1), 1, "machine", false, false);
        return NodeProblem.of(
                catchThrowable(() -> NodeDataDirectory.open(data, start).close()));
    }

    @Test
    void shouldTellANewerFolderFromAnUnusableOne() throws IOException {
        Path file = Files.writeString(folder.resolve("node.json"), "{\"format\": 99}");

        assertThat(ofOpening(folder)).isEqualTo(NodeProblem.NEWER_DATA);
        assertThat(ofOpening(file)).isEqualTo(NodeProblem.DISK);
    }

    @Test
    void shouldTellABusyPortFromAFailingDisk() {
        assertThat(NodeProblem.of(new NodeStartException(new IOException(new BindException()))))
                .isEqualTo(NodeProblem.PORT);
        assertThat(NodeProblem.of(new NodeStartException(new IOException()))).isEqualTo(NodeProblem.DISK);
    }
}
