package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.desktop.testing.OwnProcess;

/**
 * The computers of a reader's network. Each is a network namespace on a common bridge, with a user name, a home and a
 * working folder of its own. No traffic leaves them.
 *
 * <p>A namespace has no name. It is held by a process that waits for the end of its standard input, so it disappears
 * with the test.
 */
final class Machines implements AutoCloseable {
    static final int COUNT = 8;

    private static final long COMMAND_MINUTES_MAX = 5;
    private static final String SUBNET = "192.168.1.";
    private static final String HOLDING = "holding";
    /** Debian keeps 'ip' where an ordinary user's PATH may not look. */
    private static final String SYSTEM_PATH = System.getenv("PATH") + ":/usr/sbin:/sbin";

    private final Path root;
    /** The holder of the bridge comes first, so that a machine's number is its index. */
    private final List<Process> holders = new ArrayList<>();

    private final List<Terminal> terminals = new ArrayList<>();
    private boolean inUserNamespace;

    /** @param root an empty scratch folder */
    Machines(Path root) {
        this.root = root;
    }

    /** Creates the machines, or skips the test if this system does not allow that. */
    void switchOn() throws IOException, InterruptedException {
        String bridge = "ip link add br0 type bridge && ip link set br0 up";
        String refusal = hold(List.of("unshare", "--net"), bridge);
        if (!refusal.isEmpty()) {
            inUserNamespace = true;
            refusal = hold(List.of("unshare", "--user", "--map-root-user", "--net"), bridge);
        }
        assumeTrue(
                refusal.isEmpty(),
                "The manual's commands need network namespaces (Linux with iproute2 and "
                        + "util-linux, and root or user namespaces), which are unavailable here: " + refusal);
        for (int machine = 1; machine <= COUNT; machine++) {
            connect(machine);
            furnish(machine);
        }
        writeLaunchers();
    }

    private void connect(int machine) throws IOException, InterruptedException {
        String script =
                """
            set -e
            ip link set lo up
            ip link add eth0 type veth peer name port%1$d netns %2$d
            ip addr add %3$s%1$d/24 brd + dev eth0
            ip link set eth0 up
            nsenter --target %2$d --net ip link set port%1$d master br0 up
            """
                        .formatted(machine, holders.get(0).pid(), SUBNET);
        assertThat(hold(inside(0, "unshare", "--net"), script.strip()))
                .as("creating machine " + machine)
                .isEmpty();
    }

    /** Runs a script in a new namespace and keeps the namespace. Returns the reason if that fails, else "". */
    private String hold(List<String> unshare, String script) throws InterruptedException {
        List<String> command = new ArrayList<>(unshare);
        command.addAll(List.of("sh", "-c", script + " && echo " + HOLDING + " && exec cat >/dev/null 2>&1"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PATH", SYSTEM_PATH);
        try {
            Process holder = builder.start();
            String output = new String(holder.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (output.endsWith(HOLDING)) {
                holders.add(holder);
                return "";
            }
            return output + " (exit code " + holder.waitFor() + ")";
        } catch (IOException e) {
            return e.toString();
        }
    }

    private List<String> inside(int holder, String... command) {
        List<String> line = new ArrayList<>(
                List.of("nsenter", "--target", "" + holders.get(holder).pid(), "--net"));
        if (inUserNamespace) {
            line.addAll(List.of("--user", "--preserve-credentials"));
        }
        line.addAll(List.of(command));
        return line;
    }

    /** Puts the jars both where the build leaves them and where a reader copies them. */
    private void furnish(int machine) throws IOException {
        Path folder = folder(machine);
        for (String place : List.of("gavel-node.jar", "node-headless/target/gavel-node.jar")) {
            link(folder.resolve(place), jar("gavel.nodeJar"));
        }
        for (String place : List.of("gavel-desktop.jar", "desktop-app/target/gavel-desktop.jar")) {
            link(folder.resolve(place), jar("gavel.desktopJar"));
        }
        Path examples = Page.PROJECT.resolve("docs/examples");
        Files.createDirectories(folder.resolve("docs"));
        try (Stream<Path> files = Files.walk(examples)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(Page.PROJECT.relativize(file)));
            }
        }
        Files.createDirectories(home(machine).resolve("tmp"));
    }

    private static void link(Path link, Path target) throws IOException {
        Files.createDirectories(link.getParent());
        Files.createLink(link, target);
    }

    /** Returns a copy of a built jar in the scratch folder, where no command can harm the original. */
    private Path jar(String property) throws IOException {
        assertThat(System.getProperty(property))
                .as("system property " + property)
                .isNotNull();
        Path built = Path.of(System.getProperty(property));
        Path copy = root.resolve(built.getFileName());
        return Files.exists(copy) ? copy : Files.copy(built, copy);
    }

    /** Java takes the user from the account and not from the environment, so its launcher passes the user on. */
    private void writeLaunchers() throws IOException {
        launcher(
                "java",
                "'" + OwnProcess.java() + "' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData"
                        + " -Duser.name=\"$USER\" -Duser.home=\"$HOME\" -Djava.io.tmpdir=\"$TMPDIR\" "
                        + String.join(" ", OwnProcess.DRAWS_INTO_MEMORY));
        launcher("ssh", remoteShell());
        launcher("gavel-node", "java -jar '" + jar("gavel.nodeJar") + "'");
        launcher("gavel", "java -jar '" + jar("gavel.desktopJar") + "'");
    }

    /** Stands in for ssh: it runs a command as the user of the machine with that address, in the working folder. */
    private String remoteShell() throws IOException {
        StringBuilder script = new StringBuilder("case $1 in\n");
        for (int machine = 1; machine <= COUNT; machine++) {
            script.append("%1$s%2$d) cd '%3$s'; export USER=user%2$d HOME='%4$s' TMPDIR='%4$s/tmp'; holder=%5$d;;\n"
                    .formatted(
                            SUBNET,
                            machine,
                            folder(machine),
                            home(machine),
                            holders.get(machine).pid()));
        }
        script.append("esac\nexec nsenter --target $holder --net sh -c \"$2\"\n");
        return "sh '" + Files.writeString(root.resolve("remote-shell"), script) + "'";
    }

    private void launcher(String name, String command) throws IOException {
        Path file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        assertThat(file.toFile().setExecutable(true))
                .as(file + " is executable")
                .isTrue();
    }

    Path home(int machine) {
        return root.resolve("user" + machine);
    }

    /** The folder in which a machine's commands run. */
    Path folder(int machine) {
        return home(machine).resolve("work");
    }

    /** Gives one command to a new shell on a machine. */
    Terminal type(int machine, String command) throws IOException {
        Path output = root.resolve("output-" + terminals.size() + ".txt");
        ProcessBuilder builder = new ProcessBuilder(inside(machine, "sh", "-c", command))
                .directory(folder(machine).toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        root.resolve("bin") + ":" + SYSTEM_PATH,
                        "USER",
                        "user" + machine,
                        "HOME",
                        home(machine).toString(),
                        "TMPDIR",
                        home(machine).resolve("tmp").toString(),
                        "LANG",
                        "C.UTF-8",
                        // The app only checks that a display is named. It draws into memory.
                        "DISPLAY",
                        ":0",
                        // The default of 15 s would race an overloaded machine.
                        "GAVEL_TIMEOUT",
                        "90s"));
        Terminal terminal = new Terminal(machine, command, builder.start(), output);
        terminals.add(terminal);
        return terminal;
    }

    /** Runs a command to its end. */
    Terminal run(int machine, String command) throws IOException, InterruptedException {
        Terminal terminal = type(machine, command);
        assertThat(terminal.shell().waitFor(COMMAND_MINUTES_MAX, TimeUnit.MINUTES))
                .as("it ends: %s", terminal)
                .isTrue();
        return terminal;
    }

    /** Pulls out a machine's network cable, or plugs it in again. */
    void plug(int machine, boolean in) throws IOException, InterruptedException {
        assertThat(run(
                                machine,
                                "nsenter --target " + holders.get(0).pid() + " --net ip link set port" + machine
                                        + (in ? " up" : " down"))
                        .output())
                .isEmpty();
    }

    /** Kills every program on a machine, including those in the background. */
    void cutPower(int machine) {
        for (List<ProcessHandle> left = programs(machine); !left.isEmpty(); left = programs(machine)) {
            left.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Returns the processes in a machine's namespace, except the one that holds it. */
    List<ProcessHandle> programs(int machine) {
        ProcessHandle holder = holders.get(machine).toHandle();
        Optional<Path> own = namespace(holder);
        return ProcessHandle.allProcesses()
                .filter(process -> own.isPresent()
                        && !process.equals(holder)
                        && namespace(process).equals(own))
                .toList();
    }

    private static Optional<Path> namespace(ProcessHandle process) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/ns/net")));
        } catch (IOException e) {
            return Optional.empty(); // The process has exited, or belongs to another user.
        }
    }

    @Override
    public void close() {
        terminals.forEach(Terminal::kill);
        IntStream.range(1, holders.size()).forEach(this::cutPower);
        holders.forEach(holder -> holder.destroyForcibly().onExit().join());
    }
}
