package org.gavel.node.cli.admin;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.catalogue.postgres.PostgresConnector;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.options.DatabaseOptions;
import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.cli.options.MetricsConverter;
import org.gavel.node.cli.options.NameConverter;
import org.gavel.node.cli.options.UidConverter;
import org.gavel.node.cli.options.WebConverter;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.LogSetup;
import org.gavel.node.runtime.NodeConfig;
import org.gavel.node.runtime.NodeOutput;
import org.gavel.node.runtime.NodeProcess;
import org.gavel.node.runtime.NodeStartException;
import org.gavel.node.runtime.launcher.SmallHeap;
import org.gavel.node.runtime.supervisor.Downtime;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.runtime.supervisor.NodeSupervisor;
import org.gavel.node.runtime.supervisor.RepeatedCommand;
import org.gavel.node.runtime.supervisor.RestartPolicy;
import org.gavel.node.runtime.supervisor.WaitingNodes;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.Wsl;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.wire.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(name = "node", description = "Runs a server node, or several, until it is stopped. Each prints the line 'ready uid=.. address=..' once it is listening.",
        footer = {"", "Examples:", "  gavel-node node", "  gavel-node node --name amber --uid 0x2a --data /var/lib/gavel/amber",
            "  gavel-node node --nodes 2 --bind lan --cluster hall --passphrase-file passphrase.txt --items items.json",
            "  gavel-node node --bind lan --open --web 8080", "  gavel-node node --bind 192.168.1.7 --open --peer 192.168.2.9:45454"})
public final class NodeCommand extends BoundedCommand {
    static final long HEARTBEAT_MS_MIN = 50;
    static final long HEARTBEAT_MS_MAX = 60_000;
    static final int FOUNDERS_MAX = 100;
    static final int MACHINES_MAX = 100;
    /** A client that names a machine with --peer asks this many of its ports. */
    static final int NODES_MAX = 16;
    static final int PORT_MAX = 65_535;
    static final long EXTEND_WINDOW_MS_MAX = 3_600_000;

    @Mixin
    ClusterOptions cluster;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "1",
            description = "number of nodes to run on this machine, each in its own process; the second one gets the name NAME-2, the folder DIR/node-2, "
                    + "the next ports and an ID of its own (default: ${DEFAULT-VALUE})")
    int nodes;

    @Option(names = "--machines", paramLabel = "N",
            description = "number of machines that run this command; the first auction waits until more than half of their nodes have joined, "
                    + "so that a split network cannot form two clusters (default: 3, or 1 with --bind loopback)")
    Integer machines;

    @Option(names = RepeatedCommand.NUMBER_OPTION, hidden = true, description = "run only this one of the machine's nodes, and exit when standard input closes")
    Integer nodeNumber;

    @Option(names = RepeatedCommand.UNATTENDED_OPTION, hidden = true, description = "no person has started this node, so an edited file of items does not stop it")
    boolean unattended;

    @Option(names = RepeatedCommand.TURN_OPTION, hidden = true, description = "wait for a line on standard input before opening any folder or port")
    boolean awaitsTurn;

    @Option(names = RepeatedCommand.INPUT_OPTION, hidden = true, description = "take the passphrase from the supervisor, on standard input")
    boolean takesOverPassphrase;

    @Option(names = "--open", description = "run on a network without a passphrase: anybody there can then bid under any name, read the guests' "
            + "contact details and change bills")
    boolean open;

    @Option(names = "--name", paramLabel = "NAME", converter = NameConverter.class, description = "the node's display name (default: a word derived from the node ID)")
    public String name;

    @Option(names = "--uid", paramLabel = "UID", converter = UidConverter.class,
            description = "the node ID: 64 bits, decimal or 0x hex, not 0; the highest ID wins an election (default: the ID stored in the data folder, else a random one)")
    Uid uid;

    @Option(names = "--data", paramLabel = "DIR", description = "the data folder, where the node stores its state and resumes from after a restart (default: a folder in your home, named after the cluster and "
            + "the node)")
    Path data;

    @Option(names = "--no-data", description = "store nothing on disk; the node loses its state when it exits")
    boolean noData;

    @Option(names = "--moved", description = "accept a data folder that was moved here whole, or restored from a "
            + "backup on purpose; no other node may use the original")
    boolean moved;

    @Option(names = "--listen", paramLabel = "PORT",
            description = "this node's own UDP port, which a firewall must allow in addition to --port (default: the first free port from 45455; 0: any free port)")
    Integer listen;

    @Option(names = "--heartbeat", paramLabel = "TIME", converter = DurationConverter.class, preprocessor = DurationConverter.class, defaultValue = "2s",
            description = "time between heartbeats, 50ms to 60s; use the same value on all nodes (default: ${DEFAULT-VALUE})")
    long heartbeatMs;

    @Option(names = "--items", paramLabel = "FILE", description = "the items of a new cluster: a list of lots (.csv, .tsv or .xlsx; preview it with 'gavel-node lots FILE'), or a JSON array of "
            + "{id, title, description?, startPriceCents, incrementCents, reserveCents?, buyNowCents?} (default: a dozen samples)")
    Path items;

    @Option(names = "--catalogue", paramLabel = "URL", description = "sell the items in a PostgreSQL database and write the results back, such as "
            + "jdbc:postgresql://HOST:5432/DATABASE?user=NAME; use it on all nodes (default: the built-in catalogue)")
    String catalogue;

    @Mixin
    DatabaseOptions databaseOptions;

    @Option(names = "--min-followers", paramLabel = "N", defaultValue = "2", description = "minimum number of followers (nodes that replicate an auction) needed to start one, 2 or 3 (default: ${DEFAULT-VALUE})")
    int minFollowers;

    @Option(names = "--founders", paramLabel = "N",
            description = "number of nodes that must have joined before auctions can start (default: derived from --machines and --nodes, and at least 3)")
    Integer founders;

    @Option(names = "--no-bootstrap", description = "never create a cluster, and only join one that other nodes have created")
    boolean noBootstrap;

    @Option(names = "--event-title", hidden = true, description = "list the cluster on the network as an event with this title")
    String eventTitle;

    @Option(names = "--event-computer", hidden = true, description = "the ID of this computer in that event")
    String eventComputer;

    @Option(names = "--extend-window", paramLabel = "TIME", converter = DurationConverter.OrZero.class, preprocessor = DurationConverter.OrZero.class, defaultValue = "0s",
            description = "soft close: a bid accepted within this time of the end extends the auction; 0s turns this off (default: ${DEFAULT-VALUE})")
    long extendWindowMs;

    @Option(names = "--allow-faults", negatable = true, description = "accept faults, such as kill, pause and partition; without a passphrase, this implies --open (default: only with --bind loopback)")
    Boolean allowFaults;

    @Option(names = "--no-crash-hints", description = "detect crashes by silence only, and ignore reports that a peer's port is unreachable")
    boolean noCrashHints;

    @Option(names = "--metrics", paramLabel = "[ADDRESS:]PORT", converter = MetricsConverter.class,
            description = "serve Prometheus metrics at http://127.0.0.1:PORT/metrics, with /healthz and /readyz (default: off)")
    InetSocketAddress metrics;

    @Option(names = "--web", paramLabel = "[ADDRESS:]PORT", converter = WebConverter.class,
            description = "serve the bidding page for phones on this TCP port, such as 8080, at the node's own address; 0: any free port (default: off)")
    NodeConfig.Web web;

    @Option(names = "--exit-with-parent", hidden = true, description = "exit when standard input closes, so that the node does not outlive the program that started it")
    boolean exitWithParent;

    @Option(names = "--verbose", description = "log the node's activity to standard error, not only its errors")
    boolean verbose;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() throws InterruptedException, IOException {
        validate();
        // This comes before any child starts, so that a URL with a password is not repeated on its command line.
        PostgresConnector database = catalogue == null ? null : databaseOptions.database(catalogue, context.environment());
        if (nodes > 1 && nodeNumber == null) {
            return superviseNodes();
        }
        if (takesOverPassphrase) {
            cluster.takeOver(context.in());
        }
        if (verbose) {
            // The log is not set up before its first use.
            System.setProperty(LogSetup.LEVEL, "INFO");
        }
        if (web != null || nodeNumber == null) {
            SmallHeap.keep();
        }
        try {
            NodeProcess process = new NodeProcess(config(database), new Printer(context.lines(), eventTitle != null, nodeNumber != null));
            if (awaitsTurn && context.in().read() < 0) {
                return ExitCode.DONE;
            }
            return switch (process.run()) {
                case STOPPED -> ExitCode.DONE;
                case REFUSED, OTHER_ITEMS -> ExitCode.REFUSED;
                case STORAGE_FAILED -> ExitCode.USAGE;
                case FAILED -> ExitCode.UNEXPECTED;
            };
        } catch (NodeStartException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    private int superviseNodes() throws InterruptedException {
        List<String> typed = spec.root().commandLine().getParseResult().originalArgs();
        String passphrase = cluster.handOver(context.in());
        try (WaitingNodes starter = new WaitingNodes(new RepeatedCommand(typed.subList(1, typed.size()), passphrase, isUnattended()), nodes)) {
            NodeSupervisor supervisor = new NodeSupervisor(starter, RestartPolicy.AFTER_CRASH, (number, line) -> context.lines().out(line), context.lines()::err);
            supervisor.listenForRestarts(new RestartListener(cluster));
            Runtime.getRuntime().addShutdownHook(new Thread(supervisor::stop, "stop-nodes"));
            if (exitWithParent) {
                supervisor.stopAtEndOf(context.in());
            }
            return supervisor.run(nodes);
        }
    }

    private void validate() {
        require(!noData || data == null || !spec.commandLine().getParseResult().hasMatchedOption("--data"), "--no-data and --data cannot be combined");
        data = noData ? null : data; // a kept setting gives way
        require(catalogue == null || items == null, "--items and --catalogue cannot be combined; put the file's items into the database with 'item import'");
        require(heartbeatMs >= HEARTBEAT_MS_MIN && heartbeatMs <= HEARTBEAT_MS_MAX, "--heartbeat must be 50ms to 60s, not " + heartbeatMs + "ms");
        require(listen == null || listen >= 0 && listen <= PORT_MAX, "--listen must be 1 to 65535, or 0 for any free port, not " + listen);
        require(listen == null || listen != cluster.port(), "--listen must differ from --port, which all nodes share");
        require(minFollowers == 2 || minFollowers == 3, "--min-followers must be 2 or 3, not " + minFollowers);
        require(founders == null || founders >= 1 && founders <= FOUNDERS_MAX, "--founders must be 1 to " + FOUNDERS_MAX + ", not " + founders);
        require(extendWindowMs <= EXTEND_WINDOW_MS_MAX, "--extend-window must be at most 1h");
        require(machines == null || machines >= 1 && machines <= MACHINES_MAX, "--machines must be 1 to " + MACHINES_MAX + ", not " + machines);
        require(nodes >= 1 && nodes <= NODES_MAX, "--nodes must be 1 to " + NODES_MAX + ", not " + nodes);
        if (nodes > 1) {
            validateLastNode(new MachinePlan(nodes));
        }
        require(!cluster.hasPassphrase() || !spec.commandLine().getParseResult().hasMatchedOption("--open"),
                "--open and --passphrase-file cannot be combined; 'config' shows whether a setting names a passphrase file");
        if (!cluster.hasPassphrase() && !open && !Boolean.TRUE.equals(allowFaults) && !isOnLoopback()) {
            throw CliException.usage("without a passphrase, anybody on this network could read the guests' contact details, bid under any name and change bills. "
                    + "For a real sale, run 'gavel-node phrase > passphrase.txt' once, and give every node --passphrase-file passphrase.txt. "
                    + "If you trust everybody on the network, add --open, or --allow-faults for a lab in which they may also kill nodes");
        }
    }

    /** Sends nothing, unlike the search for the network on which the cluster answers. */
    private boolean isOnLoopback() {
        try {
            return BindAddress.resolve(cluster.bind).isLoopback();
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    /** Systemd names the process that it has started for a service. That process's children inherit the variable, and do not count. */
    private boolean isUnattended() {
        return unattended || String.valueOf(ProcessHandle.current().pid()).equals(context.environment().get("SYSTEMD_EXEC_PID"));
    }

    private void validateLastNode(MachinePlan last) {
        String lastName = last.name(name);
        require(name == null || lastName.codePointCount(0, lastName.length()) <= Names.CHARS_MAX,
                "--name is too long for " + nodes + " nodes: '" + lastName + "' has more than " + Names.CHARS_MAX + " characters");
        require(listen == null || last.listen(listen) <= PORT_MAX && (cluster.port() < listen || cluster.port() > last.listen(listen)),
                nodes + " nodes use the ports " + listen + " to " + last.listen(listen) + ", which must not include --port or exceed " + PORT_MAX + "; choose another --listen");
        require(metrics == null || metrics.getPort() + nodes - 1 <= PORT_MAX, nodes + " nodes need " + nodes + " consecutive ports; choose a lower port for --metrics");
        require(web == null || last.web(web).port() <= PORT_MAX, nodes + " nodes need " + nodes + " consecutive ports; choose a lower port for --web");
    }

    private int founders(BindAddress bind) {
        int usualMachines = bind.isLoopback() ? 1 : MachinePlan.USUAL_MACHINES;
        return founders != null ? founders : MachinePlan.founders(machines == null ? usualMachines : machines, nodes);
    }

    private NodeConfig config(PostgresConnector database) {
        BindAddress bind = Surroundings.bind(cluster);
        if (!bind.choice().isEmpty()) {
            context.lines().err(bind.choice());
        }
        if (!bind.isLoopback() && Wsl.isCutOff()) {
            context.lines().err(Wsl.NAT.advice());
        }
        // A person or a service's log reads the status lines. A program that starts nodes queries them instead.
        boolean status = context.interactive() || !exitWithParent;
        MachinePlan plan = new MachinePlan(nodeNumber == null ? 1 : nodeNumber);
        return new NodeConfig(cluster.cluster(), plan.name(name), plan.uid(uid), new NodeConfig.Items(items, isUnattended()), database,
                new NodeConfig.Network(bind, cluster.port(), plan.listen(listen), cluster.peers(), cluster.admission(context.in())),
                new NodeConfig.Storage(plan.data(data), plan.firstFolder(name), noData, moved, context.environment()),
                new NodeConfig.Protocol(heartbeatMs, minFollowers, founders(bind), extendWindowMs,
                        allowFaults == null ? bind.isLoopback() : allowFaults, !noCrashHints, !noBootstrap, eventTitle,
                        eventComputer == null ? Uid.NOBODY : Uid.parseHex(eventComputer)),
                new NodeConfig.Reporting(status, verbose, plan.metrics(metrics), Release.number()), plan.web(web),
                exitWithParent || nodeNumber != null ? context.in() : null);
    }

    /** Only an event's service reads the codes of problems. */
    private record Printer(Lines lines, boolean printsCodes, boolean isSupervised) implements NodeOutput {
        @Override
        public void onKeptDown(Uid uid, String name, long forMs) {
            lines.out(new Downtime(uid, name, forMs).line());
        }

        @Override
        public void onProblem(NodeProblem problem) {
            if (printsCodes) {
                lines.out("problem code=" + problem.word());
            }
        }

        @Override
        public void onReady(Uid uid, Address address) {
            lines.out("ready uid=" + uid + " address=" + address);
        }

        @Override
        public void onWebAddress(String url) {
            lines.out("web url=" + url);
        }

        @Override
        public void onNotice(String message) {
            lines.err(message);
        }
    }
}
