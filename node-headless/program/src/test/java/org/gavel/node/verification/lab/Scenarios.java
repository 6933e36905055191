package org.gavel.node.verification.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.gavel.node.verification.lab.LabNetwork.Machine;
import org.gavel.node.verification.lab.Round.Moment;
import org.gavel.node.verification.lab.Scenario.Nodes;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.NodeStatus;

/** All faults of the lab. */
final class Scenarios {
    private static final long KILL_AUCTION_MS = 12_000;
    private static final long PAUSE_MS = 10_000;
    private static final long TROUBLE_MS = 10_000;
    private static final long PARTITION_MS = 20_000;
    private static final long LINK_MS = 12_000;
    private static final long DISK_AUCTION_MS = 20_000;
    private static final long DISK_NOTICED_MS = 10_000;
    /** Exit code and words of a node that can store nothing any more (docs/reference/commands.md). */
    private static final int DISK_FAILED = 2;
    private static final String NO_ROOM = "(No space left on device)";
    private static final long OFF_MS_MAX = 10_000;
    private static final long ROLLING_AUCTION_MS = 60_000;
    /** Without hints nobody takes over before 5 s are over: a link counts as silent only then. */
    private static final long HINTED_MS_MAX = 3_000;
    private static final List<Duty> LOADED_ROLES = List.of(Duty.ACTIVE, Duty.INM, Duty.FOLLOWER);

    private Scenarios() { }

    static List<Scenario> all(CalmScenario calm) {
        List<Scenario> all = new ArrayList<>();
        for (Duty role : List.of(Duty.ACTIVE, Duty.INM, Duty.FOLLOWER, Duty.IDLE)) {
            all.add(scenario("kill-" + role, "kill -9 of the " + displayName(role) + ", then a restart or a replacement", KILL_AUCTION_MS, round -> kill(round, role)));
        }
        for (Duty role : LOADED_ROLES) {
            all.add(scenario("pause-" + role, "SIGSTOP of the " + displayName(role) + " for 10 s", 20_000, round -> pause(round, role)));
        }
        for (int percent : new int[] {1, 5, 20}) {
            all.add(scenario("loss-" + percent, percent + " % of all frames lost for 10 s", 15_000, round -> {
                round.network().lose(percent);
                round.pass(TROUBLE_MS);
                round.healNetwork();
            }));
        }
        all.add(scenario("duplicates", "20 % of all frames duplicated for 10 s", 15_000, round -> {
            round.network().duplicate(20);
            round.pass(TROUBLE_MS);
            round.healNetwork();
        }));
        all.add(scenario("slow", "traffic to one host limited to 512 kbit/s for 10 s", 18_000, Scenarios::slow));
        all.add(scenario("one-way", "nothing from one host reaches another, but the way back is open, for 10 s", 22_000, Scenarios::oneWay));
        all.add(scenario("partition-3-3", "a 20 s network partition into three and three nodes, each side with a client", 34_000, round -> partition(round, 3)));
        all.add(scenario("partition-4-2", "a 20 s network partition into four and two nodes, each side with a client", 34_000, round -> partition(round, 4)));
        all.add(scenario("link", "a node's network interface or bridge port down for 12 s", 24_000, Scenarios::link));
        all.add(scenario("rolling", "all six nodes killed one after the other, replacements started", ROLLING_AUCTION_MS, Scenarios::rolling));
        all.add(scenario("hints", "kill -9 of the auctioneer; 'port unreachable' across hosts makes the failover fast", KILL_AUCTION_MS, Scenarios::hints));
        all.add(scenario("no-hints", "kill -9 of the auctioneer while 'port unreachable' is blocked, as if its machine had failed", 20_000, Scenarios::noHints));
        all.add(new Scenario("peers", "broadcasts blocked: a ring forms with --peer alone, then the auctioneer is killed", KILL_AUCTION_MS, Nodes.BY_SEEDS,
            round -> kill(round, Duty.ACTIVE)));
        for (int machines : new int[] {6, 4, 3}) {
            all.add(new Scenario("power-" + machines, machines + " of six nodes with disks killed at once and restarted in any order within 10 s", KILL_AUCTION_MS, Nodes.WITH_DISKS,
                round -> powerCut(round, machines)));
        }
        all.add(new Scenario("disk-full", "the disk of the auctioneer, a follower or an idle node is full until the node exits and is restarted", DISK_AUCTION_MS, Nodes.WITH_SMALL_DISKS,
            Scenarios::diskFull));
        all.addAll(SilentFailures.all());
        all.add(calm.scenario());
        all.add(MachineLoss.scenario());
        all.add(MachineLoss.deafScenario());
        return all;
    }

    private static Scenario scenario(String name, String description, long auctionMs, Scenario.Fault fault) {
        return new Scenario(name, description, auctionMs, Nodes.IN_MEMORY, fault);
    }

    // ---------------------------------------------------------------- processes

    private static void kill(Round round, Duty role) throws InterruptedException {
        NodeStatus victim = round.holder(role);
        Machine machine = round.cluster().machineOf(victim);
        round.note("killed " + victim.name());
        Moment killed = Moment.now();
        round.cluster().kill(machine);
        if (leads(victim)) {
            round.mustTakeOver(role, victim, killed);
        }
        round.healed(killed);
        round.replace(machine);
    }

    private static boolean leads(NodeStatus status) {
        return status.role() == Duty.ACTIVE || status.role() == Duty.INM;
    }

    private static void pause(Round round, Duty role) throws InterruptedException {
        NodeStatus victim = round.holder(role);
        Machine machine = round.cluster().machineOf(victim);
        round.note("stopped " + victim.name());
        Moment stopped = Moment.now();
        round.cluster().signal(machine, "STOP");
        if (leads(victim)) {
            round.takeOver(role, victim, stopped, PAUSE_MS);
        }
        round.pass(Math.max(0, PAUSE_MS - stopped.sinceMs()));
        round.cluster().signal(machine, "CONT");
        round.healed(Moment.now());
    }

    private static void rolling(Round round) throws InterruptedException {
        for (Machine machine : LabNetwork.SERVERS) {
            if (!round.isSound()) {
                return;
            }
            NodeStatus victim = round.cluster().watched().status(round.cluster().node(machine).launch().uid().toString()).orElse(null);
            round.note("killed " + machine.name() + (victim == null ? "" : ", " + victim.role()));
            Moment killed = Moment.now();
            round.cluster().kill(machine);
            round.cluster().startNode(machine, round.cluster().newUid());
            if (victim != null && leads(victim)) {
                round.mustTakeOver(victim.role(), victim, killed);
            }
            round.cluster().node(machine).awaitReady(LabCluster.READY_MS);
            round.healed(killed);
        }
    }

    /** All kills are sent before any is waited for, as machines on one fuse go off together. */
    private static void powerCut(Round round, int count) throws InterruptedException {
        List<Machine> machines = new ArrayList<>(LabNetwork.SERVERS);
        Collections.shuffle(machines, round.random());
        List<Machine> off = machines.subList(0, count);
        round.note("off: " + names(off) + "; " + round.cluster().describe());
        round.cluster().kill(off);
        for (Machine machine : off) {
            round.pass(round.random().nextInt((int) OFF_MS_MAX / count));
            round.cluster().startNode(machine, round.cluster().node(machine).launch().uid());
        }
        for (Machine machine : off) {
            round.cluster().node(machine).awaitReady(LabCluster.READY_MS);
        }
        round.healed(Moment.now());
    }

    /** The nodes of the auction notice at its next bids; an idle one when it has to begin a log, in the place of a follower that is killed. */
    private static void diskFull(Round round) throws IOException, InterruptedException {
        LabCluster cluster = round.cluster();
        Duty role = List.of(Duty.ACTIVE, Duty.FOLLOWER, Duty.IDLE).get(round.number() % 3);
        NodeStatus victim = round.holder(role);
        Machine machine = cluster.machineOf(victim);
        List<Machine> off = new ArrayList<>(List.of(machine));
        round.note("disk full: " + victim.name() + ", " + role);
        cluster.signal(machine, "STOP");
        cluster.smallDisk(machine).freePreallocatedSpace();
        cluster.smallDisk(machine).fill();
        cluster.signal(machine, "CONT");
        Moment full = Moment.now();
        if (role == Duty.IDLE) {
            off.add(cluster.machineOf(round.holder(Duty.FOLLOWER)));
            cluster.kill(off.get(1));
        }
        if (!cluster.node(machine).awaitEnd(DISK_NOTICED_MS)) {
            round.complain(victim.name() + " keeps running although its disk is full");
            return;
        }
        if (cluster.node(machine).exitCode() != DISK_FAILED || !cluster.lastWords(machine).contains(NO_ROOM)) {
            round.complain(victim.name() + " exited with " + cluster.node(machine).exitCode() + ": " + cluster.lastWords(machine));
        }
        if (leads(victim)) {
            round.mustTakeOver(role, victim, full);
        }
        round.healed(full);
        cluster.smallDisk(machine).free();
        for (Machine ended : off) {
            cluster.startNode(ended, cluster.node(ended).launch().uid()).awaitReady(LabCluster.READY_MS);
        }
        round.healed(Moment.now());
        if (cluster.watched().status(victim.uid()).filter(now -> now.incarnation() == victim.incarnation()).isEmpty()) {
            round.complain(victim.name() + " rejoined as a new node; it did not read its disk");
        }
    }

    private static void hints(Round round) throws InterruptedException {
        NodeStatus victim = round.holder(Duty.ACTIVE);
        Machine machine = round.cluster().machineOf(victim);
        Moment killed = Moment.now();
        round.cluster().kill(machine);
        long ms = round.mustTakeOver(Duty.ACTIVE, victim, killed);
        if (ms > HINTED_MS_MAX) {
            round.complain("the failover took " + ms + " ms: no crash hint came across hosts");
        }
        round.healed(killed);
        round.replace(machine);
    }

    private static void noHints(Round round) throws InterruptedException {
        round.network().blockCrashHints();
        NodeStatus victim = round.holder(Duty.ACTIVE);
        Machine machine = round.cluster().machineOf(victim);
        Moment killed = Moment.now();
        round.cluster().kill(machine);
        round.mustTakeOver(Duty.ACTIVE, victim, killed);
        round.healed(killed);
        round.network().heal();
        round.replace(machine);
    }

    // ---------------------------------------------------------------- the network

    private static void slow(Round round) throws InterruptedException {
        NodeStatus victim = round.holder(roleOf(round));
        round.note("slow: " + victim.name() + ", " + victim.role());
        round.network().slow(round.cluster().machineOf(victim));
        round.pass(TROUBLE_MS);
        round.healNetwork();
    }

    private static void oneWay(Round round) throws InterruptedException {
        NodeStatus one = round.holder(roleOf(round));
        Machine from = round.cluster().machineOf(one);
        List<Machine> others = everybody();
        others.remove(from);
        Machine to = others.get(round.random().nextInt(others.size()));
        boolean away = round.random().nextBoolean();
        round.note("nothing " + (away ? "from " : "to ") + from.name() + " (" + one.role() + ") " + (away ? "to " : "from ") + to.name());
        round.network().cut(away ? from : to, away ? to : from);
        round.pass(TROUBLE_MS);
        round.healNetwork();
    }

    private static void partition(Round round, int firstSide) throws InterruptedException {
        List<Machine> nodes = new ArrayList<>(LabNetwork.SERVERS);
        Collections.shuffle(nodes, round.random());
        List<Machine> one = new ArrayList<>(nodes.subList(0, firstSide));
        List<Machine> other = new ArrayList<>(nodes.subList(firstSide, nodes.size()));
        round.note(names(one) + " | " + names(other) + "; " + round.cluster().describe());
        one.add(LabNetwork.CLIENTS.get(0));
        other.add(LabNetwork.CLIENTS.get(1));
        round.network().part(one, other);
        round.pass(PARTITION_MS);
        round.healNetwork();
    }

    private static void link(Round round) throws InterruptedException {
        NodeStatus victim = round.holder(roleOf(round));
        Machine machine = round.cluster().machineOf(victim);
        boolean card = round.random().nextBoolean();
        round.note((card ? "interface" : "port") + " of " + victim.name() + " down, " + victim.role());
        Moment down = Moment.now();
        if (card) {
            round.network().cardDown(machine);
        } else {
            round.network().portDown(machine);
        }
        if (leads(victim)) {
            round.takeOver(victim.role(), victim, down, LINK_MS);
        }
        round.pass(Math.max(0, LINK_MS - down.sinceMs()));
        round.healNetwork();
    }

    /** Another one each round. */
    private static Duty roleOf(Round round) {
        return LOADED_ROLES.get(round.number() % LOADED_ROLES.size());
    }

    private static List<Machine> everybody() {
        List<Machine> all = new ArrayList<>(LabNetwork.SERVERS);
        all.addAll(LabNetwork.CLIENTS);
        return all;
    }

    private static List<String> names(List<Machine> machines) {
        return machines.stream().map(Machine::name).toList();
    }

    private static String displayName(Duty role) {
        return switch (role) {
            case ACTIVE -> "auctioneer";
            case INM -> "manager";
            default -> role.word();
        };
    }
}
