package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.storage.FolderTools;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@code node} command, on loopback, on data directories that somebody has touched. */
@Timeout(180)
class NodeStorageTest {
    private static final long WAIT_SECONDS = 30;

    @TempDir
    Path scratch;

    private Path data;
    private Path backup;

    @BeforeEach
    void nameFolders() {
        data = scratch.resolve("amber");
        backup = scratch.resolve("backup");
    }

    /** The command on a thread of its own. The constructor returns once the node is ready or has exited. */
    private final class Node {
        private final Program program = new Program();
        private final CompletableFuture<Integer> exit = new CompletableFuture<>();
        private final Thread thread;

        Node(String... options) throws Exception {
            Stream<String> command = Stream.of(
                    "node",
                    "--bind",
                    "loopback",
                    "--listen",
                    "0",
                    "--cluster",
                    "storage",
                    "--port",
                    String.valueOf(NodeProcesses.freePort()),
                    "--data",
                    data.toString());
            String[] arguments = Stream.concat(command, Stream.of(options)).toArray(String[]::new);
            CompletableFuture<Void> ready = new CompletableFuture<>();
            program.onError = () -> {
                if (!program.out.isEmpty()) {
                    ready.complete(null);
                }
            };
            thread = new Thread(() -> exit.complete(program.run(arguments)));
            thread.start();
            CompletableFuture.anyOf(ready, exit).get();
        }

        Program stop() throws InterruptedException {
            thread.interrupt();
            thread.join();
            return program;
        }
    }

    /** Starts and stops the node, and returns its uid. */
    private String runOnce(String... options) throws Exception {
        Program program = new Node(options).stop();
        assertThat(program.out).as("the ready line; errors: %s", program.err).hasSize(1);
        return program.out.get(0).split(" ")[1];
    }

    private void assertRefused(String... parts) throws Exception {
        Node node = new Node();
        Program program = node.stop();
        assertThat(program.out).isEmpty();
        assertThat(node.exit).isCompletedWithValue(ExitCode.USAGE);
        assertThat(program.err).singleElement().asString().contains(parts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chown -R", "chmod -R", "cp -al"})
    void shouldKeepItsDataWhenOnlyOwnerModeOrLinksChange(String command) throws Exception {
        FolderTools.assumeCreationTimes(scratch);
        String uid = runOnce();
        switch (command) {
            case "chown -R" -> FolderTools.chown(data);
            case "chmod -R" -> FolderTools.chmod(data);
            default -> FolderTools.link(data, backup);
        }
        assertThat(runOnce()).isEqualTo(uid);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"replaced", "overwritten", "mirrored", "replaced by links"})
    void shouldRefuseARestoredDirectory(String how) throws Exception {
        FolderTools.assumeCreationTimes(scratch);
        restoreAndExpectRefusal(data, how);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"replaced", "replaced by links"})
    void shouldRefuseRestoredLogs(String how) throws Exception {
        FolderTools.assumeCreationTimes(scratch);
        restoreAndExpectRefusal(data.resolve("log"), how);
    }

    /** Older logs that were copied over the present ones cannot be told from logs that have lost their end. */
    @Test
    void shouldStartWithADoubtOnOverwrittenLogs() throws Exception {
        runOnce();
        FolderTools.copy(data.resolve("log"), backup);
        runOnce();
        FolderTools.copy(backup, data.resolve("log"));

        Program program = new Node().stop();
        assertThat(program.out).hasSize(1);
        assertThat(program.err).anyMatch(line -> line.contains("node.log has lost its end"));
    }

    private void restoreAndExpectRefusal(Path folder, String how) throws Exception {
        String uid = runOnce();
        if (how.equals("replaced by links")) {
            FolderTools.link(folder, backup);
        } else {
            FolderTools.copy(folder, backup);
        }
        runOnce();
        switch (how) {
            case "overwritten" -> FolderTools.copy(backup, folder);
            case "mirrored" -> FolderTools.mirror(backup, folder);
            case "replaced" -> {
                FolderTools.delete(folder);
                FolderTools.copy(backup, folder);
            }
            default -> {
                FolderTools.delete(folder);
                Files.move(backup, folder);
            }
        }

        assertRefused(data.toString(), "backup", "--moved");
        assertRefused("--moved");
        assertThat(runOnce("--moved")).isEqualTo(uid);
        assertThat(runOnce()).isEqualTo(uid);
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    @Test
    void shouldTightenAFolderOfAnEarlierVersionWithoutDoubtingIt() throws Exception {
        String uid = runOnce();
        assertThat(modeOf(data)).isEqualTo("rwx------");
        for (Path folder : List.of(data, data.resolve("log"))) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        }

        assertThat(runOnce()).isEqualTo(uid);
        assertThat(List.of(modeOf(data), modeOf(data.resolve("log")))).containsOnly("rwx------");
        Program verify = new Program();
        assertThat(verify.run("log", "verify", data.toString(), "--json")).isZero();
        assertThat(verify.out).isNotEmpty().allMatch(line -> line.contains("\"folder\":\"trusted\""));
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    @Test
    void shouldTightenOnlyTheLogsInAFolderWithOtherFiles() throws Exception {
        Files.writeString(Files.createDirectory(data).resolve("menu.txt"), "Soup");
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));

        runOnce();

        assertThat(modeOf(data)).isEqualTo("rwxr-xr-x");
        assertThat(modeOf(data.resolve("log"))).isEqualTo("rwx------");
    }

    private static String modeOf(Path folder) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder));
    }

    @Test
    void shouldReportThatItsLogsAreGone() throws Exception {
        String uid = runOnce();
        FolderTools.delete(data.resolve("log"));
        assertThat(new Node().stop().err).anyMatch(line -> line.contains("node.log is missing"));
        assertThat(runOnce()).isEqualTo(uid);
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not move a directory that holds open files")
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"deleted", "replaced by a copy", "node.json deleted"})
    void shouldExitWhenItsDirectoryIsTakenAway(String how) throws Exception {
        Node node = new Node();
        try {
            if (how.equals("node.json deleted")) {
                Files.delete(data.resolve("node.json"));
            } else {
                Files.move(data, backup);
                if (how.equals("deleted")) {
                    FolderTools.delete(backup);
                } else {
                    FolderTools.copy(backup, data);
                }
            }
            assertThat(node.exit.get(WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(ExitCode.USAGE);
        } finally {
            node.stop();
        }
        assertThat(node.program.err).anyMatch(line -> line.contains(data.toString()) && line.contains("was running"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "log/diary.txt", "log/node.log"})
    void shouldRefuseAFolderWithSomebodyElsesLog(String name) throws Exception {
        Path own = data.resolve(name);
        Files.createDirectories(own.getParent());
        Files.writeString(own, "This text is longer than the header of a journal.");
        List<Path> before = FolderTools.tree(data);

        assertRefused(data.resolve("log").toString(), "--data");
        assertThat(FolderTools.tree(data)).isEqualTo(before);
        assertThat(own).hasContent("This text is longer than the header of a journal.");
    }

    @Test
    void shouldReportThatItSetsAsideTheLogsOfAFormerNode() throws Exception {
        String former = runOnce();
        Files.delete(data.resolve("node.json"));
        assertThat(new Node().stop().err).anyMatch(line -> line.contains("the earlier logs are set aside"));
        assertThat(runOnce()).isNotEqualTo(former);
    }

    @Test
    void shouldRefuseANodeFileOfALaterFormat() throws Exception {
        String later = "{\"format\":5,\"uid\":\"2a\",\"incarnation\":5}";
        Files.writeString(Files.createDirectories(data).resolve("node.json"), later);
        assertRefused("later version");
        assertThat(data.resolve("node.json")).hasContent(later);
    }

    @Test
    void shouldRefuseTheDataOfASecuredClusterWithoutAPassphrase() throws Exception {
        Path words = Files.writeString(scratch.resolve("words"), "amber kite lemon otter wire");
        String uid = runOnce("--passphrase-file", words.toString());

        assertRefused(data.toString(), "secured cluster", "--passphrase-file");

        Files.writeString(words, "kite amber lemon otter wire");
        assertThat(runOnce("--passphrase-file", words.toString()))
                .as("with a new passphrase")
                .isEqualTo(uid);
    }

    @Test
    void shouldOpenANodeFileOfFormat3AndNoteThePassphrase() throws Exception {
        String uid = runOnce();
        Path file = data.resolve("node.json");
        Files.writeString(
                file,
                Files.readString(file).replace("\"format\":4", "\"format\":3").replace(",\"secured\":false", ""));
        Path words = Files.writeString(scratch.resolve("words"), "amber kite lemon otter wire");

        assertThat(runOnce("--passphrase-file", words.toString(), "--moved")).isEqualTo(uid);

        assertThat(file).content().contains("\"format\":4", "\"secured\":true");
    }
}
