package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.runtime.launcher.JvmFlags;

/** Runs the jar with Java for Windows, in a Wine of its own whose code page is Windows-1252. */
final class Wine implements AutoCloseable {
    private static final Path WINE = Path.of("/usr/bin/wine");
    private static final Path JAVA = Path.of("../../target/tools/windows-jdk/Library/lib/jvm/bin/java.exe")
            .toAbsolutePath()
            .normalize();

    private final Path prefix;

    /** Skips the test unless the programs are installed. */
    Wine(Path prefix) throws IOException, InterruptedException {
        assumeTrue(
                Files.isExecutable(WINE) && Files.exists(JAVA),
                WINE + " or " + JAVA + " is missing; .ci/install adds them");
        this.prefix = prefix;
        // The server would otherwise stop and start between programs, which takes seconds.
        run("wineserver", "--persistent");
        run(WINE.toString(), "wineboot", "--init");
        Files.copy(Path.of(ProcessCluster.program().classPath()), drive().resolve("gavel.jar"));
    }

    /** Returns drive C:. Programs run there, because on drive Z: they would find Linux's {@code /proc}. */
    Path drive() {
        return prefix.resolve("drive_c");
    }

    /** Returns a builder for {@code gavel-node} with arguments that are quoted as in a shell. */
    ProcessBuilder gavel(String arguments) throws IOException {
        // A script carries the arguments, because this JVM cannot pass other letters than ASCII without a locale.
        Path script = Files.writeString(
                Files.createTempFile(prefix, "command", ".sh"),
                "exec \"$@\" " + String.join(" ", JvmFlags.SMALL_FOOTPRINT) + " -jar C:/gavel.jar " + arguments);
        return inWine(List.of("sh", script.toString(), WINE.toString(), JAVA.toString()))
                .directory(drive().toFile());
    }

    private ProcessBuilder inWine(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME", prefix.toString(),
                        "WINEPREFIX", prefix.toString(),
                        "WINEDEBUG", "-all",
                        // This keeps Wine from adding menu entries, and from downloading .NET and a browser.
                        "WINEDLLOVERRIDES", "winemenubuilder.exe,mscoree,mshtml=",
                        "LC_ALL", "C.UTF-8"));
        return builder;
    }

    private void run(String... command) throws IOException, InterruptedException {
        Process process = inWine(List.of(command))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }

    /** Ends every program in this Wine. */
    @Override
    public void close() throws IOException {
        try {
            run("wineserver", "--kill");
            run("wineserver", "--wait");
            // These links lead to the root folder and to devices, so they are not left to whatever deletes the prefix.
            try (Stream<Path> links = Files.list(prefix.resolve("dosdevices"))) {
                for (Path link : links.toList()) {
                    Files.delete(link);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
