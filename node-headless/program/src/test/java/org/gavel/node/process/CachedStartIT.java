package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.testing.DamagedFiles;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes and commands as users do, with a cache folder. Linux tells which files a process has mapped. */
@Tag("release")
@EnabledOnOs(OS.LINUX)
class CachedStartIT {
    private static final String JAR = System.getProperty("gavel.nodeJar");
    private static final String PORT = String.valueOf(NodeProcesses.freePort());
    private static final List<String> JAVA_OPTIONS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    @TempDir
    static Path home;

    private static Process nodes;

    @BeforeAll
    static void fillTheCache() throws Exception {
        nodes = gavel("node", "--nodes", "2", "--no-data", "--listen", "0", "--port", PORT)
                .start();
        assertThat(nodes.inputReader().readLine()).startsWith("ready ");
        assertThat(output(gavel("status", "--port", PORT, "--timeout", "2m"), 0))
                .contains("127.0.0.1");
        Eventually.SLOWLY.holds(
                "both archives are made",
                () -> copyWith(home.resolve("cache"), "node.jsa").isPresent()
                        && copyWith(home.resolve("cache"), "command.jsa").isPresent());
    }

    @AfterAll
    static void stopTheNodes() throws InterruptedException {
        nodes.destroy();
        nodes.waitFor();
    }

    private static ProcessBuilder gavel(String... arguments) {
        List<String> command = new ArrayList<>(List.of(JvmLauncher.java(), "-jar", JAR));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(JAVA_OPTIONS);
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("XDG_CACHE_HOME", home.resolve("cache").toString());
        return builder;
    }

    private static String output(ProcessBuilder command, int exitCode) throws Exception {
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    private static Optional<Path> copyWith(Path cache, String archive) throws IOException {
        try (Stream<Path> indexes = Files.find(cache, 5, (file, attributes) -> file.endsWith("index"))) {
            for (Path index : indexes.toList()) {
                if (Files.readString(index).contains(archive)) {
                    return Optional.of(index.getParent());
                }
            }
        } catch (UncheckedIOException e) {
            // A file was moved while the folder was being listed.
        }
        return Optional.empty();
    }

    private static ProcessBuilder withCache(Path cache, String... arguments) {
        ProcessBuilder builder = gavel(arguments);
        builder.command().addAll(List.of("--port", PORT, "--timeout", "2m"));
        builder.environment().put("XDG_CACHE_HOME", cache.toString());
        return builder;
    }

    /** Fills a cache that the test may spoil, and returns the folder of its copy. */
    private static Path fill(Path cache) throws Exception {
        output(withCache(cache, "status"), 0);
        Eventually.SLOWLY.holds(
                "the archive is made", () -> copyWith(cache, "command.jsa").isPresent());
        return copyWith(cache, "command.jsa").orElseThrow();
    }

    /** Waits until a child of this process has mapped the archive, and returns it. */
    private static ProcessHandle childThatUses(Process parent, String archive) {
        ProcessHandle[] found = new ProcessHandle[1];
        Eventually.USUALLY.holds("a child uses " + archive, () -> {
            for (ProcessHandle child : parent.children().toList()) {
                if (Files.readString(Path.of("/proc/" + child.pid() + "/maps")).contains(archive)) {
                    found[0] = child;
                }
            }
            return found[0] != null;
        });
        return found[0];
    }

    /** A process whose parent was killed may stay a zombie, which has no arguments. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().arguments().isPresent();
    }

    @Test
    void shouldEndACachedCommandWithTheProcessThatTheUserKills() throws Exception {
        String unused = String.valueOf(NodeProcesses.freePort());
        Process command = gavel("status", "--port", unused, "--timeout", "1h").start();
        ProcessHandle second = childThatUses(command, "command.jsa");
        try {
            command.destroyForcibly().waitFor();
            Eventually.USUALLY.holds("the second process has ended", () -> !isRunning(second));
        } finally {
            second.destroyForcibly();
        }
    }

    @Test
    void shouldPassASignalOnAndWaitForTheSecondProcess() throws Exception {
        String unused = String.valueOf(NodeProcesses.freePort());
        Process command = gavel("status", "--port", unused, "--timeout", "1h").start();
        ProcessHandle second = childThatUses(command, "command.jsa");

        command.destroy();

        assertThat(command.waitFor()).isEqualTo(143);
        assertThat(second.isAlive()).isFalse();
    }

    @Test
    void shouldKeepTheArgumentsTheOutputAndTheExitCode() throws Exception {
        String[] arguments = {"status", "--port", "50% \"of\" *+?"};
        ProcessBuilder uncached = gavel(arguments);
        uncached.command().add(1, "-Xshare:auto");

        assertThat(output(gavel(arguments), 2)).contains(arguments[2]).isEqualTo(output(uncached, 2));
    }

    @Test
    void shouldReadStandardInputAndOtherDescriptors() throws Exception {
        Path lots = Files.writeString(home.resolve("lots.csv"), "title,start price\nBrass lamp,10\n");
        assertThat(output(gavel("lots", "/dev/stdin").redirectInput(lots.toFile()), 0))
                .contains("Brass lamp");

        ProcessBuilder inShell = gavel("lots", "/dev/fd/7");
        inShell.command().addAll(0, List.of("sh", "-c", "exec \"$@\" 7<\"$0\"", lots.toString()));
        assertThat(output(inShell, 0)).contains("Brass lamp");
    }

    @Test
    void shouldReadADescriptorThatASettingNames(@TempDir Path settings) throws Exception {
        Path words = Files.writeString(settings.resolve("words"), "two words\n");
        Files.writeString(
                Files.createDirectory(settings.resolve("gavel")).resolve("config"), "passphrase-file = /dev/fd/7\n");
        ProcessBuilder status = gavel("status", "--port", PORT);
        status.environment().put("XDG_CONFIG_HOME", settings.toString());
        status.command().addAll(0, List.of("sh", "-c", "exec \"$@\" 7<\"$0\"", words.toString()));
        String cached = output(status, 2);

        status.command().add(status.command().indexOf("-jar"), "-Xshare:auto");
        assertThat(cached).isEqualTo(output(status, 2));
    }

    @Test
    void shouldIgnoreADamagedArchive() throws Exception {
        Path cache = home.resolve("damaged");
        DamagedFiles.damage(fill(cache).resolve("command.jsa"));
        assertThat(output(withCache(cache, "status", "--json").directory(home.toFile()), 0))
                .startsWith("{")
                .hasLineCount(1);
    }

    @Test
    void shouldRunTheCommandItselfIfTheSecondProcessFailsBeforeItBegins() throws Exception {
        Path cache = home.resolve("unfit");
        DamagedFiles.damageUnnoticed(fill(cache).resolve("command.jsa"));

        assertThat(output(withCache(cache, "status", "--json").directory(home.toFile()), 0)
                        .lines())
                .anyMatch(line -> line.contains("A fatal error"))
                .filteredOn(line -> line.startsWith("{"))
                .hasSize(1);
        assertThat(output(withCache(cache, "status", "--json"), 0))
                .startsWith("{")
                .hasLineCount(1);
    }

    @Test
    void shouldNotRepeatACommandThatFailed() throws Exception {
        assertThat(output(gavel("lots", home.resolve("missing.csv").toString()), 2))
                .hasLineCount(1);
        assertThat(copyWith(home.resolve("cache"), "command.jsa")).isPresent();
    }

    @Test
    void shouldKeepAShellOpenWhenTheCacheIsDeleted() throws Exception {
        Path cache = home.resolve("deleted");
        fill(cache);
        Path lots = Files.writeString(home.resolve("shell.csv"), "title,start price\nBrass lamp,\n");
        Process shell = withCache(cache, "client").start();
        try {
            childThatUses(shell, "command.jsa");
            shell.outputWriter().append("status\n").flush();
            assertThat(shell.inputReader().readLine()).startsWith("cluster ");
            Files.move(cache, home.resolve("bin"));

            shell.outputWriter()
                    .append("sell " + lots + " --way silent --each 1h\nlist\n")
                    .close();
            assertThat(shell.inputReader().lines())
                    .anyMatch(line -> line.contains("1 lot has no start price"))
                    .anyMatch(line -> line.startsWith("ITEM"))
                    .noneMatch(line -> line.contains("Exception"));
        } finally {
            shell.destroyForcibly();
        }
    }

    @Test
    void shouldWriteNothingWhereOthersCouldChangeIt() throws Exception {
        Path shared = Files.createDirectory(home.resolve("shared"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxrwxrwx"));
        ProcessBuilder status = gavel("status", "--json", "--port", PORT, "--timeout", "2m");
        status.environment().put("XDG_CACHE_HOME", shared.toString());

        assertThat(output(status, 0)).startsWith("{").hasLineCount(1);
        assertThat(shared).isEmptyDirectory();
    }

    @Test
    void shouldStartLaterNodesFromTheArchive() throws Exception {
        String port = String.valueOf(NodeProcesses.freePort());
        Process later = gavel("node", "--nodes", "2", "--no-data", "--listen", "0", "--port", port)
                .start();
        try {
            childThatUses(later, "node.jsa");
            assertThat(later.inputReader()
                            .lines()
                            .filter(line -> line.startsWith("ready "))
                            .limit(2))
                    .hasSize(2);
        } finally {
            later.destroy();
            later.waitFor();
        }
    }

    @Test
    void shouldReportAMistakeOnceAndOpenNoOtherNodesFolder() throws Exception {
        Path data = home.resolve("data");
        Path missing = home.resolve("missing.csv");

        String output =
                output(gavel("node", "--nodes", "3", "--items", missing.toString(), "--data", data.toString()), 2);

        assertThat(output).startsWith("node 1: ").hasLineCount(1);
        assertThat(data).doesNotExist();
    }
}
