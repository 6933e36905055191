package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the manager of thirty processes five times, while four auctions are open. Each process has a data folder and
 * namespaces of its own. It needs Linux, root and the packaged jar. The build does not run this class.
 *
 * <p>{@code -Dgavel.baseJar=FILE} measures another release's jar too. That may speak another protocol, so this class
 * uses only the jar's own commands and its {@code --verbose} log.
 */
class ManagerFailoverMeasurement {
    private static final int NODES = Integer.getInteger("gavel.nodes", 30);
    private static final int AUCTIONS = Integer.getInteger("gavel.auctions", 4);
    private static final int KILLS = Integer.getInteger("gavel.kills", 5);
    /** By default the nodes have Java's own settings, as with the {@code java -jar} of the teacher's guide. */
    private static final List<String> JVM_FLAGS =
            Boolean.getBoolean("gavel.smallFootprint") ? JvmFlags.SMALL_FOOTPRINT : List.of();

    private static final int SPEED_UP_MIN = 5;
    private static final String CLUSTER = " --bind lan --cluster class";
    private static final long PATIENCE_MS = 300_000;
    private static final long POLL_MS = 1_000;

    /** A node that could see the manager's process would know of its end without a probe. */
    private static final List<String> OWN_PROCESSES =
            List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");

    /** A manager hands its role to a higher ID after three heartbeats, so a ring is calm only after four. */
    private static final long CALM_MS = 8_000;

    private static final Pattern EVENT = Pattern.compile("(\\S+) INFO +trace: (.*)");
    private static final Pattern UDP_COUNTERS = Pattern.compile("Udp: (\\d+) \\d+ \\d+ (\\d+)");
    private static final String MANAGER_SERVES = "replication serving ring: .*";
    private static final String ELECTION = "election started ring: election for epoch (\\d+) .*";
    private static final String AUCTIONEER_SERVES = "replication serving auction (\\w+): .*";
    private static final String UNREST = "(election|heartbeat dead|ring view|replication serving) .*";

    @TempDir
    Path folder;

    private record Event(LocalTime at, int machine, String text) {}

    /** A datagram counts once when it is sent and once when it is received, until just after the failover. */
    private record Kill(long ms, long elections, long auctionsFailedOver, long datagrams, long microsEach) {}

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldReplaceTheManagerInOneElection() throws Exception {
        List<Kill> kills = measure(System.getProperty("gavel.nodeJar", "target/gavel-node.jar"));
        String baseJar = System.getProperty("gavel.baseJar");
        if (baseJar != null) {
            assertThat(medianMs(kills)).isLessThanOrEqualTo(medianMs(measure(baseJar)) / SPEED_UP_MIN);
        }

        assertThat(kills).allMatch(kill -> kill.elections() == 1 && kill.auctionsFailedOver() == 0);
    }

    private List<Kill> measure(String jar) throws Exception {
        Path home = Files.createTempDirectory(folder, "ring");
        List<Kill> kills = new ArrayList<>();
        try (VirtualLan lan = VirtualLan.orSkip(home)) {
            Ring ring = new Ring(lan, JvmLauncher.of(jar), home);
            ring.start();
            for (int i = 1; i <= KILLS; i++) {
                Kill kill = ring.killManager();
                System.out.printf(
                        "kill %d: the next manager served after %d ms; elections: %d; auctions that failed over: %d;"
                                + " datagrams sent or received: %d, at %d microseconds of processor time each%n",
                        i, kill.ms(), kill.elections(), kill.auctionsFailedOver(), kill.datagrams(), kill.microsEach());
                kills.add(kill);
                if (i < KILLS) {
                    ring.startNode(i);
                    ring.awaitAllMembers();
                }
            }
        }
        System.out.printf("%s: the median of %d kills among %d nodes is %d ms%n", jar, KILLS, NODES, medianMs(kills));
        return kills;
    }

    private static long medianMs(List<Kill> kills) {
        return kills.stream().map(Kill::ms).sorted().toList().get(kills.size() / 2);
    }

    /** The nodes of one jar. A killed node is replaced by a new one with a low ID, which causes no election. */
    private static final class Ring {
        private final VirtualLan lan;
        private final JvmLauncher program;
        private final Path home;
        private final Map<Integer, VirtualLan.Running> nodes = new LinkedHashMap<>();
        private final List<ProcessHandle> running = new ArrayList<>();

        Ring(VirtualLan lan, JvmLauncher program, Path home) {
            this.lan = lan;
            this.program = program;
            this.home = home;
        }

        /** The IDs are shuffled, so that LCR has its average cost. The highest comes first and stays the manager. */
        void start() throws Exception {
            List<Integer> ids =
                    IntStream.range(KILLS, KILLS + NODES - 1).boxed().collect(Collectors.toList());
            Collections.shuffle(ids, new Random(1));
            startNode(KILLS + NODES);
            for (int id : ids) {
                startNode(id);
            }
            awaitAllMembers();
            for (int i = 0; i < AUCTIONS; i++) {
                String item = ItemCatalogue.samples().items().get(i).id();
                ProcessCluster.Ended start =
                        run(1, "start " + item + " --duration 2h --timeout 60s").ended();
                assertThat(start.exitCode()).as(start.err()).isZero();
            }
        }

        void startNode(long id) throws IOException, InterruptedException {
            int machine = nodes.size() + 1;
            lan.machine(machine, "10.77.0." + machine);
            String options = " --machines " + NODES + " --uid " + (id << 55) + " --data " + home.resolve("d" + machine);
            nodes.put(machine, run(machine, "node --verbose" + options));
            lan.awaitOutput(nodes.get(machine), "ready uid=");
            nodes.get(machine).process().children().forEach(running::add);
        }

        private VirtualLan.Running run(int machine, String line) throws IOException {
            List<String> command = new ArrayList<>(OWN_PROCESSES);
            command.addAll(program.command(JVM_FLAGS, List.of((line + CLUSTER).split(" "))));
            return lan.start(machine, command);
        }

        void awaitAllMembers() throws Exception {
            VirtualLan.Running newest = nodes.get(nodes.size());
            await("all nodes are members", () -> newest.output().contains(NODES + " members"));
        }

        Kill killManager() throws Exception {
            awaitCalm();
            List<Event> managers = events(LocalTime.MIN, MANAGER_SERVES);
            VirtualLan.Running manager =
                    nodes.get(managers.get(managers.size() - 1).machine());
            ProcessHandle victim = manager.process().children().findFirst().orElseThrow();
            running.remove(victim);
            long processorBeforeMs = processorMs();
            long datagramsBefore = datagrams();
            LocalTime killedAt = LocalTime.now();
            victim.destroyForcibly();
            await("another manager serves", () -> !events(killedAt, MANAGER_SERVES)
                    .isEmpty());
            long datagrams = datagrams() - datagramsBefore;
            long microsEach = (processorMs() - processorBeforeMs) * 1_000 / datagrams;
            awaitCalm();
            LocalTime servedAt = events(killedAt, MANAGER_SERVES).get(0).at();
            return new Kill(
                    Duration.between(killedAt, servedAt).toMillis(),
                    countDistinct(killedAt, ELECTION),
                    countDistinct(killedAt, AUCTIONEER_SERVES),
                    datagrams,
                    microsEach);
        }

        /** Replicas warm up after an auction's start, so this also waits for half of the cores to be free. */
        private void awaitCalm() throws Exception {
            await("the ring is calm", () -> {
                long beforeMs = processorMs();
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
                return processorMs() - beforeMs < POLL_MS * Runtime.getRuntime().availableProcessors() / 2
                        && events(LocalTime.now().minus(Duration.ofMillis(CALM_MS)), UNREST)
                                .isEmpty();
            });
        }

        private long processorMs() {
            return running.stream()
                    .map(node -> node.info().totalCpuDuration())
                    .flatMap(Optional::stream)
                    .mapToLong(Duration::toMillis)
                    .sum();
        }

        /** Reads InDatagrams and OutDatagrams, which are the first and the fourth of a namespace's UDP counters. */
        private long datagrams() throws IOException {
            long sum = 0;
            for (ProcessHandle node : running) {
                Matcher udp = UDP_COUNTERS.matcher(Files.readString(Path.of("/proc/" + node.pid() + "/net/snmp")));
                assertThat(udp.find()).isTrue();
                sum += Long.parseLong(udp.group(1)) + Long.parseLong(udp.group(2));
            }
            return sum;
        }

        /** Counts the different values of the pattern's group. */
        private long countDistinct(LocalTime since, String pattern) throws IOException {
            return events(since, pattern).stream()
                    .map(event -> event.text().replaceAll(pattern, "$1"))
                    .distinct()
                    .count();
        }

        /** The log has no dates, so a run must not cross midnight. */
        private List<Event> events(LocalTime since, String pattern) throws IOException {
            Pattern wanted = Pattern.compile(pattern);
            List<Event> events = new ArrayList<>();
            for (Map.Entry<Integer, VirtualLan.Running> node : nodes.entrySet()) {
                Files.readAllLines(node.getValue().err()).stream()
                        .map(EVENT::matcher)
                        .filter(Matcher::matches)
                        .filter(line -> wanted.matcher(line.group(2)).matches())
                        .map(line -> new Event(LocalTime.parse(line.group(1)), node.getKey(), line.group(2)))
                        .filter(event -> event.at().isAfter(since))
                        .forEach(events::add);
            }
            events.sort(Comparator.comparing(Event::at));
            return events;
        }

        /** Reading the logs takes processor time from the nodes, so it is done rarely. */
        private static void await(String what, Callable<Boolean> condition) throws Exception {
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS);
            do {
                assertThat(System.nanoTime()).as(what).isLessThan(deadlineNs);
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            } while (!condition.call());
        }
    }
}
