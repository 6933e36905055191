package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.testing.Eventually;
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
    private static final int SPEED_UP_MIN = 5;

    private static final Pattern UDP_COUNTERS = Pattern.compile("Udp: (\\d+) \\d+ \\d+ (\\d+)");
    private static final String AUCTIONEER_SERVES = "replication serving auction (\\w+): .*";

    @TempDir
    Path folder;

    /** A datagram counts once when it is sent and once when it is received, until just after the failover. */
    private record Kill(long ms, long elections, long auctionsFailedOver, long datagrams, long microsEach) {}

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldReplaceTheManagerInOneElection() throws Exception {
        List<Kill> kills = measure(System.getProperty("gavel.nodeJar", "../target/gavel-node.jar"));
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
            lan.useDefaultTimeout();
            LanRing ring = new LanRing(lan, JvmLauncher.of(jar), home, NODES);
            ring.start(KILLS);
            for (int i = 0; i < AUCTIONS; i++) {
                ring.startAuction(ItemCatalogue.samples().items().get(i).id());
            }
            for (int i = 1; i <= KILLS; i++) {
                Kill kill = killManager(ring);
                System.out.printf(
                        "kill %d: the next manager served after %d ms; elections: %d; auctions that failed over: %d;"
                                + " datagrams sent or received: %d, at %d microseconds of processor time each%n",
                        i, kill.ms(), kill.elections(), kill.auctionsFailedOver(), kill.datagrams(), kill.microsEach());
                kills.add(kill);
                if (i < KILLS) {
                    // The replacement has a low ID, which causes no election.
                    ring.addNode(i);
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

    private static Kill killManager(LanRing ring) throws Exception {
        ring.awaitCalm();
        RingLog log = ring.log();
        int manager = ring.manager();
        List<ProcessHandle> survivors = ring.processesExcept(manager);
        long processorBeforeMs = LanRing.processorMs(survivors);
        long datagramsBefore = datagrams(survivors);
        LocalTime killedAt = LocalTime.now();
        ring.kill(manager);
        Eventually.RARELY.holds("another manager serves", () -> !log.events(killedAt, RingLog.MANAGER_SERVES)
                .isEmpty());
        long datagrams = datagrams(survivors) - datagramsBefore;
        long microsEach = (LanRing.processorMs(survivors) - processorBeforeMs) * 1_000 / datagrams;
        ring.awaitCalm();
        LocalTime servedAt = log.events(killedAt, RingLog.MANAGER_SERVES).get(0).at();
        return new Kill(
                Duration.between(killedAt, servedAt).toMillis(),
                RingLog.countDistinct(log.events(killedAt, RingLog.ELECTION), RingLog.ELECTION),
                RingLog.countDistinct(log.events(killedAt, AUCTIONEER_SERVES), AUCTIONEER_SERVES),
                datagrams,
                microsEach);
    }

    /** Reads InDatagrams and OutDatagrams, which are the first and the fourth of a namespace's UDP counters. */
    private static long datagrams(List<ProcessHandle> nodes) throws IOException {
        long sum = 0;
        for (ProcessHandle node : nodes) {
            Matcher udp = UDP_COUNTERS.matcher(Files.readString(Path.of("/proc/" + node.pid() + "/net/snmp")));
            assertThat(udp.find()).isTrue();
            sum += Long.parseLong(udp.group(1)) + Long.parseLong(udp.group(2));
        }
        return sum;
    }
}
