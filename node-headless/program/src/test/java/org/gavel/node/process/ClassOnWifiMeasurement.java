package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the manager from twelve processes in four ways that a class does, on a network that loses 10 % of the
 * datagrams, while one auction is open. In every row, a client runs {@code list} directly after the last fault. It
 * needs Linux, root, nftables and the jar that {@code -Dgavel.nodeJar} names. The build does not run this class.
 */
class ClassOnWifiMeasurement {
    private static final int NODES = 12;
    private static final int CLIENT_MACHINE = NODES + 1;
    private static final int LOSS_PERCENT = 10;
    private static final int BID_STEP = 100;
    private static final long SUCCESSOR_SERVES_MS = 3_000;
    private static final long KILL_AFTER_CLOSING_MS = 1_000;
    private static final long PATIENCE_MS = 60_000;

    /** A nominee begins to serve within tens of milliseconds, so its log must be read much more often than that. */
    private static final long NOMINEE_POLL_MS = 1;

    private static final long POLL_MS = 100;

    /**
     * The receiver drops a datagram, so that its sender gets no error and each copy of a broadcast has its own fate.
     */
    private static final String LOSS =
            """
            table inet wifi {
              chain incoming {
                type filter hook input priority 0;
                iifname "eth0" meta l4proto udp numgen random mod 100 < %d drop
              }
            }
            """
                    .formatted(LOSS_PERCENT);

    private static final String NOMINATED = "election nominated ring: .*";
    private static final Pattern MEMBER = Pattern.compile(
            "\"address\":\"" + Pattern.quote(LanRing.SUBNET) + "(\\d+):\\d+\"[^}]*?\"role\":\"(\\w+)\"");

    @TempDir
    Path folder;

    private VirtualLan lan;
    private LanRing ring;
    private final List<Integer> killed = new ArrayList<>();
    private final List<Integer> unplugged = new ArrayList<>();
    private int bids;

    /** Says since when the ring has had no manager, and what really happened. */
    private record Outage(LocalTime since, String note) {}

    private interface Fault {
        /** Gets the machines of the idle nodes, the highest ID first. */
        Outage inject(List<Integer> idle) throws Exception;
    }

    private record Row(String name, boolean hasManager, ProcessCluster.Ended list, ProcessCluster.Ended bid) {}

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldServeAgainAfterEachLossOfTheManager() throws Exception {
        List<Row> rows = new ArrayList<>();
        try (VirtualLan network = VirtualLan.orSkip(folder)) {
            network.useDefaultTimeout();
            lan = network;
            startClass();
            rows.add(measure("(a) The manager is killed, and then its nominee", idle -> killManagerAndNominee()));
            rows.add(measure("(b) The manager is killed, and its successor unplugged", idle -> unplugSuccessor()));
            rows.add(measure("(c) A third of the laptops close, and the manager is killed", this::closeAThird));
            rows.add(measure("(d) The three highest IDs close together", this::closeHighestThree));
        }

        assertThat(rows).allSatisfy(row -> {
            assertThat(row.hasManager())
                    .as("%s: a manager serves again", row.name())
                    .isTrue();
            assertThat(row.list().exitCode())
                    .as("%s: list succeeds", row.name())
                    .isZero();
            assertThat(row.bid().exitCode())
                    .as("%s: a bid is accepted", row.name())
                    .isZero();
        });
    }

    private void startClass() throws Exception {
        String jar = System.getProperty("gavel.nodeJar", "../target/gavel-node.jar");
        ring = new LanRing(lan, JvmLauncher.of(jar), folder, NODES);
        ring.start(1);
        ring.startAuction("lamp");
        lan.machine(CLIENT_MACHINE, LanRing.SUBNET + CLIENT_MACHINE);
        for (int machine = 1; machine <= CLIENT_MACHINE; machine++) {
            lan.rules(machine, LOSS);
        }
        System.out.printf("%s: %d nodes with %d %% loss%n", jar, NODES, LOSS_PERCENT);
    }

    private Row measure(String name, Fault fault) throws Exception {
        Outage outage = fault.inject(restore());
        long listStartedNs = System.nanoTime();
        ProcessCluster.Ended list = ring.run(CLIENT_MACHINE, "list").ended();
        long listMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - listStartedNs);
        Optional<RingLog.Event> serves = awaitEvent(outage.since(), RingLog.MANAGER_SERVES, POLL_MS);
        ProcessCluster.Ended bid = ring.run(CLIENT_MACHINE, "bid lamp-1 " + BID_STEP * ++bids + " --as guest" + bids)
                .ended();
        List<RingLog.Event> elections = ring.log().events(outage.since(), RingLog.ELECTION).stream()
                .filter(event -> !unplugged.contains(event.machine()))
                .toList();
        System.out.printf(
                "%s%n    without a manager: %s; elections: %d; list: exit code %d after %d ms; bid: exit code %d%n",
                name,
                serves.map(event -> millis(outage.since(), event.at()) + " ms").orElse("over " + PATIENCE_MS + " ms"),
                RingLog.countDistinct(elections, RingLog.ELECTION),
                list.exitCode(),
                listMs,
                bid.exitCode());
        System.out.print((outage.note() + "\n" + list.err() + bid.err()).indent(4));
        return new Row(name, serves.isPresent(), list, bid);
    }

    private Outage killManagerAndNominee() throws Exception {
        LocalTime since = kill(ring.manager());
        RingLog.Event nominated = awaitEvent(since, NOMINATED, NOMINEE_POLL_MS)
                .orElseThrow(() -> new AssertionError("No node was nominated."));
        LocalTime killedAt = kill(nominated.machine());
        boolean hasServed = ring.log().events(since, RingLog.MANAGER_SERVES).stream()
                .anyMatch(event -> event.machine() == nominated.machine());
        return new Outage(
                since,
                "The nominee was killed %d ms after its nomination, %s it began to serve."
                        .formatted(millis(nominated.at(), killedAt), hasServed ? "after" : "before"));
    }

    private Outage unplugSuccessor() throws Exception {
        LocalTime killedAt = kill(ring.manager());
        RingLog.Event serves = awaitEvent(killedAt, RingLog.MANAGER_SERVES, POLL_MS)
                .orElseThrow(() -> new AssertionError("No successor began to serve."));
        TimeUnit.MILLISECONDS.sleep(SUCCESSOR_SERVES_MS - millis(serves.at(), LocalTime.now()));
        LocalTime since = unplug(List.of(serves.machine()));
        return new Outage(
                since,
                "The successor took over in %d ms, and was unplugged %d ms later. The figures count from then."
                        .formatted(millis(killedAt, serves.at()), millis(serves.at(), since)));
    }

    /** The lowest idle IDs close, because row (d) covers the loss of the manager's successors. */
    private Outage closeAThird(List<Integer> idle) throws Exception {
        LocalTime closedAt = unplug(idle.subList(idle.size() - NODES / 3, idle.size()));
        TimeUnit.MILLISECONDS.sleep(KILL_AFTER_CLOSING_MS);
        LocalTime since = kill(ring.manager());
        return new Outage(
                since, "The manager was killed %d ms after the laptops closed.".formatted(millis(closedAt, since)));
    }

    private Outage closeHighestThree(List<Integer> idle) throws Exception {
        LocalTime since = unplug(List.of(ring.manager(), idle.get(0), idle.get(1)));
        return new Outage(since, "The laptops closed within %d ms.".formatted(millis(since, LocalTime.now())));
    }

    private LocalTime kill(int machine) {
        LocalTime at = LocalTime.now();
        ring.kill(machine);
        killed.add(machine);
        return at;
    }

    /** Returns when the first machine lost its link. The nodes keep running, and nothing answers in their place. */
    private LocalTime unplug(List<Integer> machines) throws IOException, InterruptedException {
        List<LocalTime> times = new ArrayList<>();
        for (int machine : machines) {
            lan.link(machine, false);
            times.add(LocalTime.now());
            unplugged.add(machine);
        }
        return times.get(0);
    }

    /**
     * Brings all nodes back, waits for a calm ring, and returns the machines of the idle nodes, the highest ID first.
     */
    private List<Integer> restore() throws Exception {
        for (int machine : unplugged) {
            lan.link(machine, true);
        }
        for (int machine : killed) {
            ring.startNode(machine);
        }
        unplugged.clear();
        killed.clear();
        Map<Integer, String> roles = new HashMap<>();
        Eventually.RARELY.holds("all nodes are members", () -> {
            ring.awaitCalm();
            roles.clear();
            Matcher member = MEMBER.matcher(
                    ring.run(CLIENT_MACHINE, "status --json").ended().out());
            while (member.find()) {
                roles.put(Integer.valueOf(member.group(1)), member.group(2));
            }
            return roles.size() == NODES && "inm".equals(roles.get(ring.manager()));
        });
        return roles.keySet().stream()
                .filter(machine -> roles.get(machine).equals("idle"))
                .sorted(Comparator.comparingLong(ring::id).reversed())
                .toList();
    }

    /** Waits for the first such event on a node that is neither killed nor unplugged. */
    private Optional<RingLog.Event> awaitEvent(LocalTime since, String pattern, long pollMs) throws Exception {
        while (true) {
            Optional<RingLog.Event> first = ring.log().events(since, pattern).stream()
                    .filter(event -> !killed.contains(event.machine()) && !unplugged.contains(event.machine()))
                    .findFirst();
            if (first.isPresent() || millis(since, LocalTime.now()) > PATIENCE_MS) {
                return first;
            }
            TimeUnit.MILLISECONDS.sleep(pollMs);
        }
    }

    private static long millis(LocalTime from, LocalTime to) {
        return Duration.between(from, to).toMillis();
    }
}
