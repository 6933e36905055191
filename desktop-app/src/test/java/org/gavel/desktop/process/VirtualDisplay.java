package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.testing.Eventually;

/** An X server (Xvfb) with a window manager (Openbox) and a keyboard (xdotool). */
final class VirtualDisplay implements AutoCloseable {
    /** The window manager's key for maximising the active window. */
    static final String MAXIMISE = "super+Up";

    private static final String OPENBOX_SETTINGS =
            """
        <openbox_config xmlns="http://openbox.org/3.4/rc">
          <keyboard><keybind key="W-Up"><action name="Maximize"/></keybind></keyboard>
        </openbox_config>
        """;

    private final Path folder;
    private final Deque<Process> servers = new ArrayDeque<>();
    private String name = "";

    private VirtualDisplay(Path folder) {
        this.folder = folder;
    }

    /** Starts the display, or skips the test if a program that it needs is not installed. */
    static VirtualDisplay start(Path folder) throws IOException {
        List<String> missing = Stream.of("Xvfb", "openbox", "xdotool")
                .filter(tool -> !isInstalled(tool))
                .toList();
        assumeTrue(missing.isEmpty(), "These programs are not installed: " + String.join(", ", missing));
        VirtualDisplay display = new VirtualDisplay(folder);
        try {
            // Xvfb picks a free display number and listens on an abstract socket only, which leaves no file behind.
            display.name = ":"
                    + display.startServer(
                            "Xvfb",
                            "-displayfd",
                            "1",
                            "-screen",
                            "0",
                            "1100x760x24",
                            "-nolisten",
                            "tcp",
                            "-nolisten",
                            "unix",
                            "-noreset");
            Path settings = Files.writeString(folder.resolve("openbox.xml"), OPENBOX_SETTINGS);
            display.startServer(
                    "openbox", "--sm-disable", "--config-file", settings.toString(), "--startup", "echo ready");
            return display;
        } catch (IOException | AssertionError e) {
            display.close();
            throw e;
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> new File(directory, program).canExecute());
    }

    /** Prepares a program that uses this display and keeps all its settings and data in the test's folder. */
    ProcessBuilder program(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment()
                .keySet()
                .removeIf(variable -> variable.startsWith("XDG_")
                        || variable.startsWith("GAVEL_")
                        || variable.equals("WAYLAND_DISPLAY"));
        builder.environment().put("DISPLAY", name);
        Stream.of("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "XDG_CACHE_HOME")
                .forEach(variable -> builder.environment().put(variable, folder.toString()));
        return builder;
    }

    /** Returns the first line that the server prints, which says that it is ready. */
    private String startServer(String... command) throws IOException {
        Path output = folder.resolve(command[0] + ".out");
        Path errors = folder.resolve(command[0] + ".err");
        Process server = program(List.of(command))
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        servers.push(server);
        Eventually.USUALLY.sees(
                command[0] + " is ready",
                () -> List.of(Files.readString(output), Files.readString(errors)),
                said -> said.get(0).contains("\n") || !server.isAlive());
        assertThat(server.isAlive())
                .as("%s runs; it said: %s", command[0], Files.readString(errors))
                .isTrue();
        return Files.readString(output).strip();
    }

    /** Presses and releases each key or combination, such as {@code Return} or {@code ctrl+a}. */
    void press(String... keys) throws IOException, InterruptedException {
        xdotool("key", keys);
    }

    void type(String text) throws IOException, InterruptedException {
        xdotool("type", text);
    }

    private void xdotool(String action, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("xdotool", action));
        command.addAll(List.of(arguments));
        Process process = program(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        try {
            assertThat(process.waitFor(WindowProcess.PATIENCE_S, TimeUnit.SECONDS))
                    .as("%s ends", command)
                    .isTrue();
            assertThat(process.exitValue()).as("exit code of %s", command).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() {
        servers.forEach(Process::destroyForcibly);
    }
}
