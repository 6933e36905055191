package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.testing.Eventually;

/**
 * Creates virtual machines for a test as network namespaces on a bridge, with their own interfaces, addresses and
 * firewalls. No traffic enters or leaves this network.
 */
public final class VirtualLan implements AutoCloseable {

    private final String prefix = "gavel-" + Integer.toHexString(new SecureRandom().nextInt()) + "-";
    private final List<String> namespaces = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final Path home;

    /** The default of 15 s would race an overloaded machine. */
    private Map<String, String> timeout = Map.of("GAVEL_TIMEOUT", ProcessCluster.PATIENCE_MS + "ms");

    private VirtualLan(Path home) {
        this.home = home;
    }

    /** Skips the test, with the reason, if this system does not allow network namespaces. */
    public static VirtualLan orSkip(Path home) throws IOException, InterruptedException {
        VirtualLan lan = new VirtualLan(home);
        String refusal;
        try {
            refusal = lan.attempt(List.of("ip", "netns", "add", lan.prefix + "0"), "");
        } catch (IOException e) {
            refusal = e.getMessage();
        }
        assumeTrue(
                refusal.isEmpty(),
                "this needs network namespaces (Linux, root, iproute2), and here they cannot be had: "
                        + refusal.strip());
        lan.namespaces.add(lan.prefix + "0");
        lan.run("ip -n %s link add br0 type bridge", lan.bridge());
        lan.run("ip -n %s link set br0 up", lan.bridge());
        return lan;
    }

    /** Lets commands give up as soon as they do for a user, which a measurement needs. */
    void useDefaultTimeout() {
        timeout = Map.of();
    }

    private String bridge() {
        return prefix + "0";
    }

    private String name(int machine) {
        return prefix + machine;
    }

    /** Creates a machine that has only loopback. */
    void machine(int number) throws IOException, InterruptedException {
        namespaces.add(name(number));
        run("ip netns add %s", name(number));
        run("ip -n %s link set lo up", name(number));
    }

    /** Creates a machine with an interface on the bridge. */
    public void machine(int number, String address) throws IOException, InterruptedException {
        machine(number);
        cable(number, address);
    }

    /** Connects a machine to the bridge. */
    void cable(int number, String address) throws IOException, InterruptedException {
        run("ip link add eth0 netns %s type veth peer name v%d netns %s", name(number), number, bridge());
        plugIn(number, address);
    }

    /** Creates a machine whose frames take this long to and from the bridge. */
    void distantMachine(int number, String address, int delayMs) throws IOException, InterruptedException {
        machine(number);
        JvmLauncher line = new JvmLauncher(System.getProperty("java.class.path"), DelayLine.class.getName(), List.of());
        awaitOutput(
                start(
                        0,
                        line.command(JvmFlags.SMALL_FOOTPRINT, List.of("eth0", "v" + number, String.valueOf(delayMs)))),
                "ready");
        run("ip -n %s link set eth0 netns %s", bridge(), name(number));
        plugIn(number, address);
    }

    private void plugIn(int number, String address) throws IOException, InterruptedException {
        run("ip -n %s link set v%d master br0 up", bridge(), number);
        run("ip -n %s link set eth0 up", name(number));
        address(number, address);
    }

    /** Connects this process to the bridge. It must run in a new network namespace of its own. */
    void connectThisProcess(String address) throws IOException, InterruptedException {
        run("ip link set lo up");
        assertThat(NetworkInterface.networkInterfaces().map(NetworkInterface::getName))
                .containsExactly("lo");
        run("ip link add eth0 type veth peer name tester netns %s", bridge());
        run("ip -n %s link set tester master br0 up", bridge());
        run("ip addr add %s/24 brd + dev eth0", address);
        run("ip link set eth0 up");
    }

    /** Takes the link from a machine's cable, or gives it back. The machine keeps its address. */
    public void link(int number, boolean up) throws IOException, InterruptedException {
        run("ip -n %s link set v%d %s", bridge(), number, up ? "up" : "down");
    }

    /** Gives a machine the address 10.88.0.NUMBER and its default route on a network that it has to itself. */
    void wifi(int number) throws IOException, InterruptedException {
        ip(number, "link add wlan0 type veth peer name air");
        ip(number, "addr add 10.88.0." + number + "/24 brd + dev wlan0");
        ip(number, "link set wlan0 up");
        ip(number, "link set air up");
        ip(number, "route add default via 10.88.0.254");
    }

    /** Loads nftables rules on a machine. Skips the test without nftables. */
    void rules(int machine, String rules) throws IOException, InterruptedException {
        List<String> nft = with(on(machine), "nft");
        String refusal = attempt(with(nft, "list", "ruleset"), "");
        assumeTrue(refusal.isEmpty(), "this needs nftables, and here they cannot be had: " + refusal.strip());
        assertThat(attempt(with(nft, "-f", "-"), rules)).isEmpty();
    }

    /** Replaces the address of the machine's interface. */
    void address(int number, String address) throws IOException, InterruptedException {
        run("ip -n %s addr flush dev eth0", name(number));
        run("ip -n %s addr add %s/24 brd + dev eth0", name(number), address);
    }

    /** Runs an {@code ip} command on that machine. */
    void ip(int machine, String command) throws IOException, InterruptedException {
        run("ip -n %s %s", name(machine), command);
    }

    /**
     * Installs a firewall that admits replies and whatever these nftables rules allow. Skips the test without nftables.
     */
    void firewall(int machine, String alsoLetIn) throws IOException, InterruptedException {
        rules(
                machine,
                "table inet guard {\nchain incoming {\ntype filter hook input priority 0; policy drop;\niif lo accept\n"
                        + "ct state established,related accept\n" + alsoLetIn + "\n}\n}\n");
    }

    private static List<String> with(List<String> command, String... arguments) {
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of(arguments));
        return all;
    }

    void noFirewall(int machine) throws IOException, InterruptedException {
        run("ip netns exec %s nft flush ruleset", name(machine));
    }

    private void run(String command, Object... values) throws IOException, InterruptedException {
        String line = String.format(command, values);
        assertThat(attempt(List.of(line.split(" ")), "")).as(line).isEmpty();
    }

    /** Returns the command's output if it failed, and nothing otherwise. */
    private String attempt(List<String> command, String input) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : "'" + String.join(" ", command) + "' says: " + output;
    }

    /** Holds a process of the program, which may still be running, and its output so far. */
    public record Running(Process process, Path out, Path err) {
        String output() throws IOException {
            return Files.readString(out) + Files.readString(err);
        }

        ProcessCluster.Ended ended() throws IOException, InterruptedException {
            assertThat(process.waitFor(2 * ProcessCluster.PATIENCE_MS, TimeUnit.MILLISECONDS))
                    .as("it ends")
                    .isTrue();
            return new ProcessCluster.Ended(process.exitValue(), Files.readString(out), Files.readString(err));
        }
    }

    Running start(int machine, List<String> jvmFlags, String line) throws IOException {
        List<String> flags = new ArrayList<>(JvmFlags.SMALL_FOOTPRINT);
        flags.addAll(jvmFlags);
        return start(machine, ProcessCluster.program().command(flags, List.of(line.split(" "))));
    }

    /** Returns what precedes a command that is to run on a machine. */
    public List<String> on(int machine) {
        return List.of("ip", "netns", "exec", name(machine));
    }

    /** Starts any program on a machine. */
    public Running start(int machine, List<String> program) throws IOException {
        List<String> command = new ArrayList<>(on(machine));
        command.addAll(program);
        File out = Files.createTempFile(home, "out", ".txt").toFile();
        File err = Files.createTempFile(home, "err", ".txt").toFile();
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(out).redirectError(err);
        String state = home.resolve("machine-" + machine).toString();
        builder.environment().putAll(Map.of("XDG_CONFIG_HOME", home.toString(), "XDG_STATE_HOME", state));
        builder.environment().putAll(timeout);
        Process process = builder.start();
        processes.add(process);
        return new Running(process, out.toPath(), err.toPath());
    }

    ProcessCluster.Ended run(int machine, String line) throws IOException, InterruptedException {
        return start(machine, List.of(), line).ended();
    }

    List<ProcessHandle> programs(int machine) throws IOException {
        return programs(name(machine));
    }

    private static List<ProcessHandle> programs(String namespace) throws IOException {
        try (BufferedReader ids =
                new ProcessBuilder("ip", "netns", "pids", namespace).start().inputReader()) {
            return ids.lines()
                    .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
                    .toList();
        }
    }

    /** Sends a signal, such as STOP, to every program on a machine. */
    void signal(int machine, String signal) throws IOException, InterruptedException {
        for (ProcessHandle program : programs(machine)) {
            attempt(List.of("sh", "-c", "kill -" + signal + " " + program.pid()), "");
        }
    }

    /** An event's service and its nodes outlive the command that started them. */
    private static void endBackgroundProcesses(String namespace) throws IOException {
        List<ProcessHandle> left = programs(namespace);
        left.forEach(ProcessHandle::destroyForcibly);
        left.forEach(process -> process.onExit().join());
    }

    /** Waits until a process has printed a text. */
    public void awaitOutput(Running running, String text) {
        Eventually.USUALLY.sees("'" + text + "' is printed", running::output, output -> output.contains(text));
    }

    /** Repeats a command until what it prints satisfies a condition. */
    void awaitAnswer(int machine, String line, Predicate<String> condition) {
        Eventually.RARELY.sees(
                "the expected answer to '" + line + "'",
                () -> run(machine, line),
                ended -> condition.test(ended.out()));
    }

    void awaitRing(int machine, int members, String options) throws InterruptedException {
        awaitAnswer(machine, "status --json " + options, out -> out.split("\"incarnation\"", -1).length == members + 1);
    }

    @Override
    public void close() throws IOException {
        try {
            for (Process process : processes) {
                process.destroyForcibly().waitFor();
            }
            for (String namespace : namespaces) {
                endBackgroundProcesses(namespace);
                run("ip netns del %s", namespace);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
