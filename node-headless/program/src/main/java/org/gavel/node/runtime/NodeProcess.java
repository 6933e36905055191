package org.gavel.node.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.gavel.node.catalogue.postgres.PostgresStore;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.identity.HostName;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.metrics.NodeMetrics;
import org.gavel.node.runtime.storage.DataFolderException;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.runtime.storage.NodeFolders;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.runtime.warmup.WarmUp;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.auction.AuctioneerExit;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.disk.StoreReplacedException;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.InjectedFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one server node as a process: opens its data folder and sockets, reports its status, and shuts it down. */
public final class NodeProcess {
    /** Limits a graceful shutdown, so that the process exits within 1 s of SIGTERM unless an auctioneer stays. */
    private static final long SHUTDOWN_TIMEOUT_MS = 500;
    /** The exit code that a shell reports after SIGKILL, so that an injected kill looks like any other. */
    private static final int KILLED = 137;

    private static final long STATUS_PERIOD_MS = 1_000;

    /** Says why a node stopped running. */
    public enum Exit {
        /** The node was interrupted or shut down by a user, or its parent process stopped it or exited. */
        STOPPED,
        /** The cluster did not admit the node. */
        REFUSED,
        /** The cluster that the node has joined sells other items than it was given. */
        OTHER_ITEMS,
        /** The data folder could not be written any more. */
        STORAGE_FAILED,
        /** An invariant was violated, or something else went wrong unexpectedly. */
        FAILED
    }

    private final NodeConfig config;
    private final NodeOutput output;
    private final ClusterSecurity security;
    private final boolean warmsUpFirst = JvmFlags.optimises();
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** Is confined to the host's thread. */
    private final NodeStatusPrinter status = new NodeStatusPrinter();

    private volatile Exit exit = Exit.STOPPED;
    /** Is null if the node stores nothing. */
    private Path dataFolder;

    public NodeProcess(NodeConfig config, NodeOutput output) {
        this.config = config;
        this.output = output;
        security = new ClusterSecurity(config.cluster(), config.network().admission(), output);
    }

    /**
     * Runs the node until it is refused, fails or is stopped.
     *
     * @throws NodeStartException if its items, data folder or ports cannot be used
     */
    public Exit run() {
        try {
            return openAndRun();
        } catch (NodeStartException e) {
            output.onProblem(NodeProblem.of(e));
            throw e;
        }
    }

    private Exit openAndRun() {
        security.warnIfOpen(config.network().bind());
        StartingItems items = StartingItems.read(config, output::onNotice);
        Uid randomUid = NodeIdentity.randomUid();
        long nowMs = System.currentTimeMillis();
        try (NodeDataDirectory directory = openDataFolder(randomUid, nowMs)) {
            if (directory == null) {
                return run(items, NodeIdentity.temporary(config.uid(), randomUid, nowMs), null);
            }
            dataFolder = directory.path();
            directory.notices().forEach(output::onNotice);
            items.checkAgainst(dataFolder);
            return run(items, directory.identity(), directory);
        } catch (DataFolderException e) {
            throw new NodeStartException(e);
        } catch (IOException e) {
            output.onNotice("the data folder cannot be closed (" + e.getMessage() + ")");
            return Exit.FAILED;
        }
    }

    /** Returns null if the node stores nothing. */
    private NodeDataDirectory openDataFolder(Uid randomUid, long nowMs) {
        NodeConfig.Storage storage = config.storage();
        if (storage.disabled()) {
            return null;
        }
        Computer.Platform platform = Computer.Platform.current();
        NodeFolders own = NodeFolders.ofPerson(storage.environment(), platform, SystemText.home());
        NodeFolders accounts = NodeFolders.ofPerson(storage.environment(), platform, SystemText.accountHome());
        String machine = NodeFolders.machine(storage.environment(), platform, SystemText.home());
        boolean secured = security.admission().isSealed();
        NodeDataDirectory.Start start =
                new NodeDataDirectory.Start(config.uid(), randomUid, nowMs, machine, storage.moved(), secured);
        if (storage.folder() != null) {
            return NodeDataDirectory.open(storage.folder(), start);
        }
        NodeFolders folders = own.orAccounts(accounts, NodeFolders.firstName(config.cluster(), config.name()));
        BindAddress bind = config.network().bind();
        // A machine that is still waiting for its network has the same address as every other such machine.
        IntFunction<NodeDataDirectory.Start> numbered = number -> bind.isLoopback()
                ? start
                : new NodeDataDirectory.Start(
                        config.uid(),
                        NodeIdentity.randomUid(bind.ipv4(), number),
                        nowMs,
                        machine,
                        storage.moved(),
                        secured);
        return folders.open(config.cluster(), config.name(), storage.firstNumber(), numbered, output::onNotice);
    }

    /** The directory is null if the node stores nothing. */
    private Exit run(StartingItems items, NodeIdentity identity, NodeDataDirectory directory) {
        try (UdpHost host = openHost(directory);
                NodeMetrics metrics = openMetrics();
                StoreWorkers database = openDatabase(host);
                WebServerLink web = config.web() == null ? null : WebServerLink.open(config, host, output)) {
            long incarnation = PersistentState.incarnation(host.store(), identity.incarnation());
            NodeSettings settings =
                    config.settings(identity.uid(), incarnation, host.process().at(identity.folderId()));
            boolean resumes = new PersistentState(host.store()).ring().isPresent();
            Control control = new Control(host, metrics, web, items);
            ServerNode node = new ServerNode(settings, host, items.list(), control, database);
            if (metrics != null) {
                metrics.start(host, node, settings.cluster(), config.reporting().version());
            }
            control.attach(node);
            security.attach(node, control);
            host.start(node.receiver());
            host.execute(node::start);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDownGracefully(host, node), "node-shutdown"));
            if (config.parent() != null) {
                stopWithParent();
            }
            output.onReady(identity.uid(), host.address());
            host.execute(() -> watchSending(host, false));
            if (warmsUpFirst) {
                warmUp(host, node, output.isSupervised() ? WarmUp::playAfterOtherStarts : WarmUp::playNow);
            }
            if (config.reporting().status()) {
                reportStart(settings.name(), host.address(), metrics, resumes);
            }
            if (web != null) {
                web.start(identity.uid(), dataFolder);
            }
            awaitStop(host, node);
            if (exit == Exit.STOPPED || exit == Exit.OTHER_ITEMS) {
                shutDownGracefully(host, node);
            }
            return exit;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Exit.STOPPED;
        }
    }

    private static void warmUp(UdpHost host, ServerNode node, Runnable play) {
        Runnable playAndReport = () -> {
            play.run();
            try {
                host.execute(node::onWarmedUp);
            } catch (RejectedExecutionException e) {
                LoggerFactory.getLogger(NodeProcess.class).debug("the node has stopped during its warm-up");
            }
        };
        Thread thread = new Thread(playAndReport, "node-warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    private void watchSending(UdpHost host, boolean couldNotSend) {
        boolean cannotSend = host.cannotSend();
        if (cannotSend != couldNotSend) {
            output.onProblem(cannotSend ? NodeProblem.CANNOT_SEND : NodeProblem.NONE);
        }
        host.schedule(STATUS_PERIOD_MS, () -> watchSending(host, cannotSend));
    }

    private void reportStart(String name, Address address, NodeMetrics metrics, boolean resumes) {
        if (resumes) {
            output.onNotice("this node resumes its earlier auctions from " + SystemText.name(dataFolder)
                    + "; to start afresh, stop all nodes and give them "
                    + (config.storage().folder() == null ? "a new --cluster name" : "new --data folders"));
        } else if (dataFolder != null) {
            output.onNotice("this node stores its state in " + SystemText.name(dataFolder)
                    + " and resumes from there after a restart; --no-data stores nothing");
        }
        boolean loopback = config.network().bind().isLoopback();
        output.onNotice(NodeStatusPrinter.listening(name, config.cluster(), address.toString(), loopback)
                + (metrics == null ? "" : "; metrics are at " + metrics.url()));
    }

    /** Reports the status from this thread and not from the host's, because a terminal may block for hours. */
    private void awaitStop(UdpHost host, ServerNode node) throws InterruptedException {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        while (config.reporting().status()) {
            host.execute(() -> collectStatus(host, node, lines));
            if (stopped.await(STATUS_PERIOD_MS, TimeUnit.MILLISECONDS)) {
                return;
            }
            for (String line = lines.poll(); line != null; line = lines.poll()) {
                output.onNotice(line);
            }
        }
        stopped.await();
    }

    private void collectStatus(UdpHost host, ServerNode node, Queue<String> lines) {
        node.addNamesTo(status.names());
        lines.addAll(status.elections(host.wallClockMs()));
        status.line(node.summary()).ifPresent(lines::add);
        lines.addAll(status.catalogue(node.catalogueMismatch().orElse("")));
    }

    private UdpHost openHost(NodeDataDirectory directory) {
        NodeConfig.Network network = config.network();
        UdpHostSettings defaults = UdpHostSettings.of(network.bind(), network.discoveryPort());
        UdpHostSettings settings = network.listenPort() == null
                ? defaults.withListenPort()
                : defaults.withUnicastPort(network.listenPort());
        try {
            return UdpHost.open(
                    settings.withPeers(network.peers())
                            .withCrashHints(config.protocol().crashHints())
                            .withNews(output::onNotice)
                            .withOnFailure(this::onFailure)
                            .withAdmission(security.admission()),
                    directory == null ? null : directory.lasting(output::onNotice, this::onDiskFailure));
        } catch (IOException e) {
            throw new NodeStartException(e);
        }
    }

    /** Returns null for the built-in catalogue. Nothing connects until this node is the manager. */
    private StoreWorkers openDatabase(UdpHost host) {
        if (config.database() == null) {
            return null;
        }
        PostgresStore store = new PostgresStore(config.database());
        return new StoreWorkers(store, config.database().url().location(), store::close, host);
    }

    /** Returns null unless metrics were requested. Nothing is measured then, and no port is opened. */
    private NodeMetrics openMetrics() {
        try {
            return config.reporting().metrics() == null
                    ? null
                    : NodeMetrics.open(config.reporting().metrics());
        } catch (IOException e) {
            throw new NodeStartException(e);
        }
    }

    /** The stream ends when the parent closes it to stop the node, or exits, or is killed. */
    private void stopWithParent() {
        Thread thread = new Thread(
                () -> {
                    try {
                        config.parent().transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        LoggerFactory.getLogger(NodeProcess.class).debug("standard input was closed", e);
                    }
                    stop(Exit.STOPPED);
                },
                "node-parent");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Stops the node. It has acknowledged nothing that was not stored, but it cannot retry the write, because the
     * operating system may have dropped the page that failed.
     */
    private void onDiskFailure(IOException failure) {
        if (failure instanceof StoreReplacedException) {
            output.onNotice("the data folder " + SystemText.name(dataFolder) + " was deleted, moved or replaced while "
                    + "this node was running (" + failure.getMessage() + "), so the node exits. If you moved it, move "
                    + "it back and start the node again; otherwise move what is left away, and the restarted node "
                    + "catches up from the other nodes that still have their data");
        } else {
            output.onNotice("the data folder " + SystemText.name(dataFolder) + " cannot be written ("
                    + FileTrouble.reason(failure) + "), so the node exits; free some space or repair the disk, and "
                    + "start the node again to resume");
        }
        output.onProblem(NodeProblem.of(failure));
        stop(Exit.STORAGE_FAILED);
    }

    /** Stops the node, because a node that has violated an invariant must not go on answering. */
    private void onFailure(Throwable failure) {
        LoggerFactory.getLogger(NodeProcess.class).error("the node exits because an invariant is violated", failure);
        stop(Exit.FAILED);
    }

    private void stop(Exit reason) {
        exit = reason;
        stopped.countDown();
    }

    private static void log(Logger log, TraceEvent event) {
        log.info("{} {} {}: {}", event.protocol(), event.kind(), event.groupName("auction"), event.sentence());
    }

    private static void shutDownGracefully(UdpHost host, ServerNode node) {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch sent = new CountDownLatch(1);
        try {
            host.execute(() -> {
                begun.countDown();
                node.shutDown(() -> host.afterFlush(sent::countDown));
            });
            // A paused node does not even begin.
            if (begun.await(SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                sent.await(AuctioneerExit.STAY_MS_MAX + SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException e) {
            LoggerFactory.getLogger(NodeProcess.class).debug("the host is closed, so no shutdown notice is sent");
        }
    }

    /** Lets the node act on its process. Injected faults are real: the process exits, freezes or is cut off. */
    private final class Control implements NodeControl {
        private final String hostName = HostName.read();
        private final UdpHost host;
        /** Is null if nothing is measured. */
        private final NodeMetrics metrics;
        /** Is null if no page is served. */
        private final WebServerLink web;

        private final StartingItems items;
        private ServerNode node;
        private boolean warmUpStarted;

        Control(UdpHost host, NodeMetrics metrics, WebServerLink web, StartingItems items) {
            this.items = items;
            this.host = host;
            this.metrics = metrics;
            this.web = web;
        }

        void attach(ServerNode serverNode) {
            node = serverNode;
            onMonitored(false);
        }

        @Override
        public void onRingChanged() {
            if (web != null) {
                web.onRingChanged();
            }
            if (items.areChosen()
                    && !node.ringState()
                            .map(ring -> items.mayServe(ring, host.store()))
                            .orElse(true)) {
                stop(Exit.OTHER_ITEMS);
            }
        }

        /** Rare events are always traced. Single messages are costly, and are traced only while a monitor watches. */
        @Override
        public void onMonitored(boolean byAnyone) {
            Consumer<TraceEvent> sink = node::onTrace;
            if (config.reporting().status()) {
                sink = sink.andThen(status::onTraceEvent);
            }
            if (metrics != null) {
                sink = sink.andThen(metrics::onTrace);
            }
            if (config.reporting().verbose()) {
                Logger log = LoggerFactory.getLogger("gavel.trace");
                sink = sink.andThen(event -> log(log, event));
            }
            host.traceTo(sink, byAnyone || config.reporting().verbose());
        }

        @Override
        public void kill() {
            Runtime.getRuntime().halt(KILLED);
        }

        @Override
        public void terminate() {
            stop(Exit.STOPPED);
        }

        @Override
        public void pause(long ms) {
            host.pauseFor(ms);
            if (web != null) {
                web.pauseFor(ms);
            }
        }

        @Override
        public String hostName() {
            return hostName;
        }

        @Override
        public boolean isSupervised() {
            return output.isSupervised();
        }

        @Override
        public void keepDown(long ms) {
            output.onKeptDown(node.self().uid(), node.self().name(), ms);
        }

        @Override
        public void onIsolated(boolean isolated) {
            if (web != null) {
                web.isolateFor(isolated ? InjectedFault.DURATION_MS_MAX : 0);
            }
        }

        @Override
        public boolean servesPhones() {
            return web != null && web.isForPhones();
        }

        /** Warms up the failover code. Nobody can bid during a failover, and Java runs cold code many times slower. */
        @Override
        public void onReplicaAssigned() {
            if (!warmsUpFirst && !warmUpStarted) {
                warmUpStarted = true;
                warmUp(host, node, WarmUp::playWhenIdle);
            }
        }

        @Override
        public void onIncompatibleVersion(String message) {
            output.onNotice(message);
        }

        @Override
        public Uid computer() {
            return config.protocol().computer();
        }

        @Override
        public void restart(String reason) {
            output.onNotice(reason + ". The node exits, and continues when it is started again");
            stop(Exit.FAILED);
        }

        @Override
        public void onTwoHistories(RuntimeException contradiction) {
            output.onNotice("another node contradicts this node's log, so some data folder was rolled back or cloned;"
                    + " this node gives up its copy, and catches up from the others");
        }

        @Override
        public void onTwin(String message) {
            output.onNotice(message);
            output.onProblem(NodeProblem.TWIN);
            stop(Exit.REFUSED);
        }

        @Override
        public void onRefused(String message) {
            output.onNotice(message);
            output.onProblem(NodeProblem.REFUSED);
            stop(Exit.REFUSED);
        }
    }
}
