package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.testing.Eventually;

/**
 * Runs the nodes of one jar on a {@link VirtualLan}, each with a data folder and namespaces of its own. The jar may
 * speak another protocol, so this class uses only the jar's own commands and its {@code --verbose} log.
 */
final class LanRing {
    /** A machine's address is this prefix and its number. */
    static final String SUBNET = "10.77.0.";

    /** By default the nodes have Java's own settings, as with the {@code java -jar} of the teacher's guide. */
    private static final List<String> JVM_FLAGS =
            Boolean.getBoolean("gavel.smallFootprint") ? JvmFlags.SMALL_FOOTPRINT : List.of();

    private static final String CLUSTER = " --bind lan --cluster class";
    private static final long POLL_MS = 1_000;

    /** A node that could see the manager's process would know of its end without a probe. */
    private static final List<String> OWN_PROCESSES =
            List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");

    /** A manager hands its role to a higher ID after three heartbeats, so a ring is calm only after four. */
    private static final long CALM_MS = 8_000;

    private static final String UNREST = "(election|heartbeat dead|ring view|replication serving) .*";

    private final VirtualLan lan;
    private final JvmLauncher program;
    private final Path home;
    private final int size;
    private final RingLog log = new RingLog();
    private final Map<Integer, Long> ids = new HashMap<>();
    private final Map<Integer, ProcessHandle> running = new HashMap<>();
    private VirtualLan.Running newest;

    LanRing(VirtualLan lan, JvmLauncher program, Path home, int size) {
        this.lan = lan;
        this.program = program;
        this.home = home;
        this.size = size;
    }

    /**
     * Starts the nodes on the machines 1 to {@code size}. The IDs are shuffled, so that LCR has its average cost. The
     * highest comes first and stays the manager.
     */
    void start(int lowestId) throws Exception {
        List<Integer> others =
                IntStream.range(lowestId, lowestId + size - 1).boxed().collect(Collectors.toList());
        Collections.shuffle(others, new Random(1));
        addNode(lowestId + size);
        for (int id : others) {
            addNode(id);
        }
        awaitAllMembers();
    }

    /** Starts a new node on a new machine. */
    void addNode(long id) throws IOException, InterruptedException {
        int machine = ids.size() + 1;
        lan.machine(machine, SUBNET + machine);
        ids.put(machine, id);
        startNode(machine);
    }

    /** Starts a machine's node with its ID and its data folder. */
    void startNode(int machine) throws IOException, InterruptedException {
        String options =
                " --machines " + size + " --uid " + (id(machine) << 55) + " --data " + home.resolve("d" + machine);
        newest = run(machine, "node --verbose --allow-faults" + options);
        log.follow(machine, newest.err());
        lan.awaitOutput(newest, "ready uid=");
        running.put(machine, newest.process().children().findFirst().orElseThrow());
    }

    void kill(int machine) {
        running.remove(machine).destroyForcibly();
    }

    /** Opens an auction that outlasts any measurement. */
    void startAuction(String item) throws IOException, InterruptedException {
        ProcessCluster.Ended start =
                run(1, "start " + item + " --duration 2h --timeout 60s").ended();
        assertThat(start.exitCode()).as(start.err()).isZero();
    }

    /** Starts one of the jar's commands on a machine. */
    VirtualLan.Running run(int machine, String line) throws IOException {
        List<String> command = new ArrayList<>(OWN_PROCESSES);
        command.addAll(program.command(JVM_FLAGS, List.of((line + CLUSTER).split(" "))));
        return lan.start(machine, command);
    }

    RingLog log() {
        return log;
    }

    long id(int machine) {
        return ids.get(machine);
    }

    List<ProcessHandle> processesExcept(int machine) {
        return running.values().stream()
                .filter(node -> !node.equals(running.get(machine)))
                .toList();
    }

    /** Returns the machine of the node that last began to serve as the manager. */
    int manager() throws IOException {
        List<RingLog.Event> managers = log.events(LocalTime.MIN, RingLog.MANAGER_SERVES);
        return managers.get(managers.size() - 1).machine();
    }

    /** Waits until the node that started last has seen a complete ring. */
    void awaitAllMembers() throws Exception {
        Eventually.RARELY.holds("all nodes are members", () -> newest.output().contains(size + " members"));
    }

    /** Replicas warm up after an auction's start, so this also waits for half of the cores to be free. */
    void awaitCalm() throws Exception {
        Eventually.RARELY.holds("the ring is calm", () -> {
            long beforeMs = processorMs(running.values());
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            return processorMs(running.values()) - beforeMs
                            < POLL_MS * Runtime.getRuntime().availableProcessors() / 2
                    && log.events(LocalTime.now().minus(Duration.ofMillis(CALM_MS)), UNREST)
                            .isEmpty();
        });
    }

    static long processorMs(Collection<ProcessHandle> nodes) {
        return nodes.stream()
                .map(node -> node.info().totalCpuDuration())
                .flatMap(Optional::stream)
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
