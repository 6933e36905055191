package org.gavel.node.verification.lab;

import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.verification.lab.LabNetwork.Machine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;

/** A node on each host and two clients, seen from the bridge. */
final class LabCluster {
    static final long READY_MS = 60_000;
    private static final long STATUS_MS = 2_000;
    private static final int FOUNDERS = 4;
    private static final int FOLLOWERS = 3;
    /** The active may be the third. */
    private static final int ACCEPTORS_BESIDE_ACTIVE = 2;

    /**
     * How a cluster is made.
     *
     * @param cluster   its name
     * @param nodes     of which kind; broadcasts must be blocked by then if they find each other by seeds
     * @param everyMs   between two bids of a client
     * @param files     directory with the items, and the nodes' disks if they have some
     * @param logs      where nodes say what they do, or null: they keep quiet
     */
    record Settings(String cluster, int port, Scenario.Nodes nodes, long everyMs, Path files, Path logs) {
        /** Returns how the paths of the rounds' histories begin. They are kept if the logs are. */
        String histories() {
            return (logs == null ? files : logs).resolve(cluster).toAbsolutePath().toString();
        }

        Path items() {
            return files.resolve("items.json");
        }

        Path disk(Uid uid) {
            return files.resolve(cluster).resolve(uid.toString());
        }
    }

    private final Settings settings;
    private final LabNetwork network;
    private final Random random;
    private final NodeProcesses processes = new NodeProcesses(LabMain.nodeProgram());
    private final Map<Machine, LocalNode> nodes = new LinkedHashMap<>();
    private final Map<Machine, SmallDisk> smallDisks = new LinkedHashMap<>();
    private final List<LabClient> clients = new ArrayList<>();
    /** The nodes that responded at the start. On three machines they draw their own IDs, and none is ever killed. */
    private final Set<String> firstUids = new HashSet<>();
    private final WatchedCluster watched;
    private final GavelClient house;
    /** Asks often and waits shortly. */
    private final GavelClient eye;
    private int auctions;

    LabCluster(Settings settings, LabNetwork network, Random random) throws IOException {
        this.settings = settings;
        this.network = network;
        this.random = random;
        BindAddress bind = BindAddress.resolve(LabNetwork.BRIDGE);
        watched = WatchedCluster.open(bind, settings.port(), List.of(), settings.cluster());
        house = GavelClient.open(bind, settings.port(), List.of(), ClientSettings.defaults(settings.cluster(), newUid(), "house"));
        eye = GavelClient.open(bind, settings.port(), List.of(),
            ClientSettings.defaults(settings.cluster(), newUid(), "eye").withTimeoutMs(STATUS_MS));
    }

    WatchedCluster watched() {
        return watched;
    }

    GavelClient house() {
        return house;
    }

    Path history(String auctionId) {
        return LabHistory.file(settings.histories(), auctionId);
    }

    List<LabClient> clients() {
        return clients;
    }

    /** Starts everything and waits for one ring. */
    void start() throws IOException, InterruptedException {
        for (Machine machine : isOnThreeMachines() ? MachineLoss.MACHINES : LabNetwork.SERVERS) {
            if (isOnThreeMachines()) {
                startMachine(machine);
                continue;
            }
            Uid uid = newUid();
            if (settings.nodes() == Scenario.Nodes.WITH_SMALL_DISKS) {
                smallDisks.put(machine, new SmallDisk(settings.disk(uid)));
            }
            startNode(machine, uid);
        }
        for (Machine machine : LabNetwork.CLIENTS) {
            Uid uid = newUid();
            List<String> command = new ArrayList<>(network.on(machine));
            command.addAll(LabMain.clientProgram().command(JvmFlags.SMALL_FOOTPRINT, LabClient.arguments(settings, uid, seeds(), settings.everyMs())));
            clients.add(new LabClient(machine, uid, command));
        }
        for (LocalNode node : nodes.values()) {
            node.awaitReady(READY_MS);
        }
        for (LabClient client : clients) {
            client.awaitReady(READY_MS);
        }
        int expected = nodes.size() * MachineLoss.NODES_PER_MACHINE;
        if (isOnThreeMachines() && !watched.await(cluster -> cluster.isSettled(expected), READY_MS)) {
            throw new LabException("the machines did not form a ring of " + expected + " nodes: " + describe());
        }
        watched.statuses().forEach(status -> firstUids.add(status.uid()));
    }

    private boolean isOnThreeMachines() {
        return settings.nodes() == Scenario.Nodes.ON_THREE_MACHINES;
    }

    /** Starts a machine's nodes as an organiser does: with one command, and without node IDs or {@code --founders}. */
    private void startMachine(Machine machine) {
        Path data = settings.files().resolve(settings.cluster()).resolve(machine.name());
        launch(machine, null, List.of("--nodes", String.valueOf(MachineLoss.NODES_PER_MACHINE), "--data", data.toString(),
            "--items", settings.items().toString(), "--extend-window", MachineLoss.EXTEND_WINDOW_MS + "ms"));
    }

    /** Counts one more auction of this cluster and returns its number, from 1. */
    int countAuction() {
        return ++auctions;
    }

    Uid newUid() {
        return new Uid(random.nextLong() | 1);
    }

    private List<String> seeds() {
        return settings.nodes() == Scenario.Nodes.BY_SEEDS
            ? LabNetwork.SERVERS.subList(0, 2).stream().map(machine -> network.address(machine) + ":" + settings.port()).toList() : List.of();
    }

    /** Returns at once. */
    LocalNode startNode(Machine machine, Uid uid) {
        List<String> options = new ArrayList<>(List.of("--founders", String.valueOf(FOUNDERS), "--items", settings.items().toString()));
        seeds().forEach(seed -> options.addAll(List.of("--peer", seed)));
        if (settings.nodes() == Scenario.Nodes.WITH_DISKS || settings.nodes() == Scenario.Nodes.WITH_SMALL_DISKS) {
            options.addAll(List.of("--data", settings.disk(uid).toString()));
        }
        return launch(machine, uid, options);
    }

    private LocalNode launch(Machine machine, Uid uid, List<String> given) {
        List<String> options = new ArrayList<>(given);
        options.add("--allow-faults"); // Unlike --open, the jars of earlier releases know this option too.
        if (!given.contains("--data")) {
            options.add("--no-data");
        }
        List<String> runner = new ArrayList<>();
        if (settings.logs() != null) {
            options.add("--verbose");
            // The shell becomes the runner: what the node says on standard error goes behind what its predecessors on that host said.
            runner.addAll(List.of("sh", "-c", "exec \"$@\" 2>>\"$0\"", logOf(machine).toString()));
        }
        runner.addAll(network.onWithOwnProcesses(machine));
        LocalNode node = processes.start(new NodeLaunch(runner, bindOf(machine), settings.cluster(), settings.port(), uid, machine.name(),
            JvmFlags.SMALL_FOOTPRINT, options));
        nodes.put(machine, node);
        return node;
    }

    private Path logOf(Machine machine) {
        return settings.logs().resolve(settings.cluster() + "-" + machine.name() + ".log");
    }

    /** All three ways to name a card are in use at the same time. */
    private String bindOf(Machine machine) {
        return List.of("lan", LabNetwork.CARD, network.address(machine)).get(machine.number() % 3);
    }

    // ---------------------------------------------------------------- processes

    Machine machineOf(NodeStatus status) {
        return nodes.keySet().stream().filter(machine -> status.address().startsWith(network.address(machine) + ":"))
            .findFirst().orElseThrow(() -> new LabException("no host of this lab has the address " + status.address()));
    }

    LocalNode node(Machine machine) {
        return nodes.get(machine);
    }

    SmallDisk smallDisk(Machine machine) {
        return smallDisks.get(machine);
    }

    List<Machine> living() {
        return nodes.entrySet().stream().filter(entry -> entry.getValue().isAlive()).map(Map.Entry::getKey).toList();
    }

    void kill(Machine machine) throws InterruptedException {
        kill(List.of(machine));
    }

    /** Kill -9 of the nodes themselves, which are children of the commands that gave them hosts of their own: of all before any is waited for. */
    void kill(List<Machine> machines) throws InterruptedException {
        machines.forEach(machine -> nodes.get(machine).handle().descendants().forEach(ProcessHandle::destroyForcibly));
        for (Machine machine : machines) {
            if (!nodes.get(machine).awaitEnd(READY_MS)) {
                throw new LabException("the node on " + machine.name() + " did not exit");
            }
        }
    }

    /** What the node on that host, which has ended, said on standard error. */
    String lastWords(Machine machine) throws IOException, InterruptedException {
        return settings.logs() == null ? nodes.get(machine).awaitErrors() : Files.readString(logOf(machine));
    }

    void signal(Machine machine, String signal) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
        nodes.get(machine).handle().descendants().forEach(process -> command.add(String.valueOf(process.pid())));
        LabNetwork.runInSystem(command, "");
    }

    /** The node on that host if it ended by itself, with its last words. */
    Optional<String> unexpectedEnd() {
        return nodes.entrySet().stream().filter(entry -> !entry.getValue().isAlive()).findFirst()
            .map(entry -> "the node on " + entry.getKey().name() + " exited unexpectedly: " + entry.getValue().errorTail());
    }

    // ---------------------------------------------------------------- state

    /** Who has that role now, one by lot if there are several; null if nobody has it. */
    NodeStatus byRole(Duty role) {
        Set<String> uids = livingUids();
        List<NodeStatus> holders = watched.statuses().stream().filter(s -> s.role() == role && uids.contains(s.uid())).toList();
        return holders.isEmpty() ? null : holders.get(random.nextInt(holders.size()));
    }

    private Set<String> livingUids() {
        if (isOnThreeMachines()) {
            return firstUids;
        }
        return living().stream().map(machine -> nodes.get(machine).launch().uid().toString()).collect(Collectors.toCollection(HashSet::new));
    }

    /** What is not whole yet, as a sentence; null if all living nodes are one ring and the auction, while it runs, is 1 + 3. */
    String brokenness(String auctionId) {
        Set<String> uids = livingUids();
        List<NodeStatus> statuses = watched.statuses().stream().filter(s -> uids.contains(s.uid())).toList();
        if (statuses.size() < uids.size()) {
            return "only " + statuses.size() + " of " + uids.size() + " live nodes are responding";
        }
        NodeStatus first = statuses.get(0);
        if (!statuses.stream().allMatch(s -> s.phase() == NodePhase.MEMBER && s.view().equals(first.view()) && s.inm().equals(first.inm()))
            || statuses.stream().noneMatch(s -> s.uid().equals(first.inm()) && s.role() == Duty.INM && !s.caretaker())) {
            return "the nodes have not formed a ring: " + describe();
        }
        ClusterStatus status = status();
        Set<String> members = status.nodes().stream().map(NodeInfo::uid).collect(Collectors.toCollection(HashSet::new));
        if (!members.equals(uids) || status.notice() != null) {
            return "the ring's view has " + members.size() + " members, but " + uids.size() + " nodes are alive" + (status.notice() == null ? "" : ", " + status.notice());
        }
        AuctionInfo auction = status.auctions().stream().filter(a -> a.auctionId().equals(auctionId)).findFirst().orElse(null);
        int followers = Math.min(FOLLOWERS, uids.size() - 2);
        boolean open = auction != null && !auction.status().word().equals("finished");
        if (open && (auction.nodes().active() == null || auction.nodes().followers().size() != followers || !uids.containsAll(auction.nodes().followers()))) {
            return "the auctioneer does not have " + followers + " followers: " + auction;
        }
        return open ? missingCopies(auction.nodes().active(), uids) : null;
    }

    /**
     * The ring names a node for an auction before that node has a copy of its log. Only once the acceptors are nodes that live may the next one be killed: two of the
     * three at once is more than a group survives.
     */
    private String missingCopies(String active, Set<String> living) {
        NodeStatus.Details details = watched.status(active).map(NodeStatus::details).orElse(null);
        if (details == null || details.auctionLog() == null) {
            return "the auctioneer has not reported its acceptors";
        }
        List<String> acceptors = details.auctionLog().holders().stream().filter(NodeStatus.Holder::acceptor).map(NodeStatus.Holder::uid).toList();
        return acceptors.size() >= ACCEPTORS_BESIDE_ACTIVE && living.containsAll(acceptors) ? null : "acceptors are missing or dead: " + acceptors;
    }

    /** All of them members of one ring, and free. */
    String notIdle() {
        String broken = brokenness("");
        boolean busy = watched.statuses().stream().anyMatch(s -> !s.auctionId().isEmpty() || s.role() != Duty.IDLE && s.role() != Duty.INM);
        return broken != null ? broken : busy ? "not all nodes are idle: " + describe() : null;
    }

    /** With an empty ring if nobody answers. */
    ClusterStatus status() {
        try {
            return eye.status().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof ClientException) {
                return aStatus(settings.cluster()).viewId("").notice("no answer: " + e.getCause().getMessage()).build();
            }
            throw e;
        }
    }

    String describe() {
        return watched.statuses().stream().map(s -> s.name() + " " + s.uid().substring(0, 4) + " " + s.phase().word() + " " + s.role() + " " + s.auctionId() + " view "
            + s.view() + " inm " + (s.inm().isEmpty() ? "-" : s.inm().substring(0, 4)) + (s.caretaker() ? " caretaker" : "")).toList().toString();
    }

    void close() throws InterruptedException {
        clients.forEach(LabClient::close);
        house.close();
        eye.close();
        watched.close();
        processes.close();
        for (SmallDisk disk : smallDisks.values()) {
            disk.unmount();
        }
    }
}
