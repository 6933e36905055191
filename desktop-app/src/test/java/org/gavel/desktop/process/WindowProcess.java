package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.protocol.web.Computer;
import org.gavel.testing.Eventually;

/** One run of gavel-desktop.jar. Its output is read on a thread; what is left of it ends with {@link #close}. */
final class WindowProcess implements AutoCloseable {
    /** For whatever takes a few seconds on a machine that has nothing else to do. */
    static final long PATIENCE_S = 60;

    /** A display's name; it is not asked, since the toolkit draws into memory. */
    private static final String IN_MEMORY = ":0";
    /** What some machines tell every Java: a collector other than ours, a first heap above our last, another family of addresses. */
    private static final String SURROUNDINGS = "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xms300m -Djava.net.preferIPv6Addresses=true";

    private final Process process;
    private final List<String> lines = new ArrayList<>();
    private final Thread reader;
    private List<ProcessHandle> children = List.of();

    private WindowProcess(Process process) {
        this.process = process;
        reader = new Thread(this::read, "window-output");
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * @param home    where it keeps preferences, identities and what it needs for a while
     * @param display a display is named, and drawn on in memory; else there is none
     */
    static WindowProcess start(Path home, boolean display, String... arguments) throws IOException {
        return start(List.of(), builtJar(), home, display ? IN_MEMORY : "", arguments);
    }

    /** From another jar, without a display. */
    static WindowProcess startFrom(Path jar, Path home, String... arguments) throws IOException {
        return start(List.of(), jar, home, "", arguments);
    }

    /** With a display that is named, whether it is there or not. */
    static WindowProcess startAt(String display, Path home, String... arguments) throws IOException {
        return start(List.of(), builtJar(), home, display, arguments);
    }

    /** Starts a command that the caller has prepared. */
    static WindowProcess start(ProcessBuilder builder) throws IOException {
        return new WindowProcess(builder.redirectErrorStream(true).start());
    }

    /** Returns the folder that stands for the user's cache folder. It is also HOME, where macOS keeps caches. */
    static Path cache(Path home) {
        return home.resolve("cache");
    }

    /** Returns the folder in which the app looks for its settings on this system. */
    static Path settingsFolder(Path home) {
        return IdentityFile.directory(settingsVariables(home), Computer.Platform.current(), cache(home).toString());
    }

    private static Map<String, String> settingsVariables(Path home) {
        return Map.of("XDG_CONFIG_HOME", home.toString(), "APPDATA", home.toString());
    }

    static Path builtJar() {
        String jar = System.getProperty("gavel.desktopJar");
        assertThat(jar).as("system property gavel.desktopJar: the shaded jar").isNotNull();
        return Path.of(jar);
    }

    /** As the child of a shell that never looks after its children: what is left of them stays in the system's table. */
    static WindowProcess startUncollected(Path home, String... arguments) throws IOException {
        return start(List.of("sh", "-c", "\"$@\" & exec sleep 600", "sh"), builtJar(), home, IN_MEMORY, arguments);
    }

    private static WindowProcess start(List<String> runner, Path jar, Path home, String display, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(runner);
        command.add(OwnProcess.java());
        if (display.equals(IN_MEMORY)) {
            command.addAll(OwnProcess.DRAWS_INTO_MEMORY);
        }
        command.addAll(List.of("-Djava.io.tmpdir=" + home, "-jar", jar.toString()));
        command.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(settingsVariables(home));
        List.of("XDG_CACHE_HOME", "XDG_STATE_HOME", "LOCALAPPDATA", "HOME").forEach(variable -> builder.environment().put(variable, cache(home).toString()));
        if (!Files.exists(settingsFolder(home).resolve("config"))) {
            // Without a network in the settings, the start screen would search the real one.
            builder.environment().put("GAVEL_BIND", "loopback");
        }
        builder.environment().remove("WAYLAND_DISPLAY");
        builder.environment().put("DISPLAY", display);
        builder.environment().put("JAVA_TOOL_OPTIONS", SURROUNDINGS);
        return new WindowProcess(builder.start());
    }

    private void read() {
        try (BufferedReader out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                synchronized (lines) {
                    lines.add(line);
                }
            }
        } catch (IOException e) {
            synchronized (lines) {
                lines.add("(its output cannot be read any more: " + e.getMessage() + ")");
            }
        }
    }

    String output() {
        synchronized (lines) {
            return String.join("\n", lines);
        }
    }

    void awaitOutput(String words) {
        await("'" + words + "' in its output", () -> output().contains(words));
    }

    void await(String what, BooleanSupplier condition) {
        Eventually.USUALLY.holds(() -> what + "; it said: " + output(), condition::getAsBoolean);
    }

    /** Waits for so many living processes under it, and keeps their handles: whose parent is gone can be found no other way. */
    List<ProcessHandle> awaitChildren(int count) {
        await(count + " processes under it", () -> {
            children = process.descendants().filter(ProcessHandle::isAlive).collect(Collectors.toList());
            return children.size() == count;
        });
        return children;
    }

    /** Signal 9: nothing of the program runs any more. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /** Signal 15, as a system that shuts down sends it. */
    void terminate() {
        process.toHandle().destroy();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    void awaitEnd(ProcessHandle one) {
        children = List.of(one);
        awaitChildrenGone();
    }

    void awaitChildrenGone() {
        try {
            CompletableFuture.allOf(children.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new)).get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("they outlive the window: " + children.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::info).toList(), e);
        } catch (InterruptedException | java.util.concurrent.ExecutionException e) {
            throw new AssertionError("cannot wait for the end of processes", e);
        }
    }

    int awaitExit() throws InterruptedException {
        assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).as("it ends by itself; it said: " + output()).isTrue();
        reader.join(TimeUnit.SECONDS.toMillis(PATIENCE_S));
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
