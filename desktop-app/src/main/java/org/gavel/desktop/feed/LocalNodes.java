package org.gavel.desktop.feed;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;

/**
 * Node processes of this machine, started from the window. They end with it, also when it is killed: their standard input is a pipe from here.
 * All methods may be called from any thread.
 */
public final class LocalNodes implements AutoCloseable {
    /** What one person's machine can bear beside everything else, at about 50 MB each. */
    public static final int NODES_MAX = 32;
    private static final long READY_MS = 45_000;

    private final NodeProcesses processes;
    /** Is null for a cluster of the user's own on this computer, whose nodes use their default folders. */
    private final DemoFolders folders;
    private final FeedSettings settings;
    private final SecureRandom random = new SecureRandom();
    private final Map<Uid, LocalNode> nodes = new LinkedHashMap<>();
    /** Names by uid. */
    private final Map<Uid, String> planned = new LinkedHashMap<>();
    private final List<CompletableFuture<Uid>> plannedStarts = new CopyOnWriteArrayList<>();
    private final Set<Uid> webNodes = ConcurrentHashMap.newKeySet();
    private final ExecutorService waiting = Executors.newCachedThreadPool(AppClock.SYSTEM.background().named("local-node-ready"));
    /** Is 0 for the default. */
    private volatile long heartbeatMs;

    private LocalNodes(JvmLauncher launcher, FeedSettings settings, boolean isTemporary) {
        this.folders = isTemporary ? new DemoFolders(Path.of(System.getProperty("java.io.tmpdir"))) : null;
        this.processes = new NodeProcesses(launcher, settings.words());
        this.settings = settings;
    }

    /**
     * Returns the nodes that this app adds to a cluster. In a lab, their data is deleted when they are closed, and they never take the folder of
     * a lab's node that is down on this computer.
     */
    public static LocalNodes of(JvmLauncher launcher, FeedSettings settings) {
        return new LocalNodes(launcher, settings, !settings.bind().equals(FeedSettings.LOOPBACK));
    }

    /** Returns the nodes of a demo, whose data is deleted when they are closed. */
    public static LocalNodes ofDemo(JvmLauncher launcher, FeedSettings settings) {
        return new LocalNodes(launcher, settings, true);
    }

    /** Returns whether the nodes join a cluster on a network. */
    boolean isOnNetwork() {
        return !settings.bind().equals(FeedSettings.LOOPBACK);
    }

    /** Gives the nodes that are started from now on the cluster's time between heartbeats. */
    void useHeartbeat(long ms) {
        heartbeatMs = ms;
    }

    public Optional<String> whyNoStart() {
        synchronized (this) {
            long living = nodes.values().stream().filter(LocalNode::isAlive).count();
            return living >= NODES_MAX ? Optional.of(NODES_MAX + " nodes are already running on this machine") : Optional.empty();
        }
    }

    public Optional<String> whyNoRestart(Uid uid) {
        synchronized (this) {
            LocalNode node = nodes.get(uid);
            if (node == null) {
                return Optional.of("This node was not started from this app. Restart it on its own machine");
            }
            return node.isAlive() ? Optional.of("This node is still running (pid " + node.pid() + ")") : Optional.empty();
        }
    }

    /**
     * Starts one more node, and completes when it is listening. Outside a demo or a lab, the node is one that {@code gavel-node node} would start: it resumes
     * from the cluster's first free data folder that fits the wanted ID, which is {@link Uid#NOBODY} if any will do.
     */
    public synchronized CompletableFuture<Uid> startNode(Uid wanted) {
        if (nodes.containsKey(wanted) || planned.containsKey(wanted)) {
            return CompletableFuture.failedFuture(new NodeFailedException(ShortIds.takenSentence(wanted), null));
        }
        if (folders == null) {
            return startNode(wanted.isNobody() ? null : wanted, null);
        }
        Uid uid = wanted.isNobody() ? new Uid(random.nextLong() | 1) : wanted;
        return startNode(uid, NodeNames.of(uid));
    }

    public CompletableFuture<Uid> startNode(Uid uid, String name) {
        Optional<String> why = whyNoStart();
        if (why.isPresent()) {
            return CompletableFuture.failedFuture(new NodeFailedException(why.get(), null));
        }
        return start(launch(uid, name, options(uid)));
    }

    private NodeLaunch launch(Uid uid, String name, List<String> options) {
        return new NodeLaunch(List.of(), settings.bind(), settings.cluster(), settings.port(), uid, name, JvmFlags.DEMO_NODE, options);
    }

    private List<String> options(Uid uid) {
        List<String> options = new ArrayList<>(List.of("--allow-faults"));
        if (folders != null) {
            options.addAll(folders.options(uid));
        }
        if (heartbeatMs > 0) {
            options.addAll(List.of("--heartbeat", heartbeatMs + "ms"));
        }
        if (isOnNetwork()) {
            // A node that cannot reach the lab must not create a second cluster of its name.
            options.add("--no-bootstrap");
            settings.peers().forEach(peer -> options.addAll(List.of("--peer", peer.port() == 0 ? peer.host() : peer.toString())));
        }
        if (uid != null && webNodes.contains(uid)) {
            // The node takes any free port, also after a restart, when another program may have its former one.
            options.addAll(List.of("--web", "0"));
        }
        return options;
    }

    /** Makes this node serve the bidding page when it is started. */
    public void serveWeb(Uid uid) {
        webNodes.add(uid);
    }

    /** Remembers a node that {@link #startPlanned} starts. */
    public synchronized void plan(Uid uid, String name) {
        planned.put(uid, name);
    }

    /** Starts the first planned nodes ahead of the others. {@link #startPlanned} reports how they fared. */
    public void startAhead(int count) {
        List<Map.Entry<Uid, String>> due;
        synchronized (this) {
            due = List.copyOf(new LinkedHashMap<>(planned).entrySet());
        }
        due.stream().limit(count).forEach(node -> {
            plannedStarts.add(startNode(node.getKey(), node.getValue()));
            synchronized (this) {
                planned.remove(node.getKey());
            }
        });
    }

    /** Starts all that were planned, in that order and without waiting for one another; completes when all of them receive, and fails if one does not. */
    public CompletableFuture<Void> startPlanned() {
        startAhead(NODES_MAX);
        return CompletableFuture.allOf(plannedStarts.toArray(CompletableFuture[]::new));
    }

    /** Returns how many planned nodes have been started, including those that failed. */
    int plannedStarts() {
        return plannedStarts.size();
    }

    /** Those that live, and those that are planned. */
    public synchronized int count() {
        return (int) Stream.concat(planned.keySet().stream(), nodes.entrySet().stream().filter(node -> node.getValue().isAlive()).map(Map.Entry::getKey)).distinct().count();
    }

    public CompletableFuture<Void> restart(Uid uid) {
        Optional<String> why = whyNoRestart(uid);
        if (why.isPresent()) {
            return CompletableFuture.failedFuture(new NodeFailedException(why.get(), null));
        }
        synchronized (this) {
            NodeLaunch before = nodes.get(uid).launch();
            return start(launch(uid, before.name(), before.options())).thenApply(same -> null);
        }
    }

    /**
     * Kills all running nodes with SIGKILL.
     *
     * @param before receives each of them before the first is killed, so that no node is mistaken for a crashed one
     */
    public synchronized void cutPower(Consumer<Uid> before) {
        nodes.entrySet().stream().filter(node -> node.getValue().isAlive()).map(Map.Entry::getKey).forEach(before);
        nodes.values().forEach(LocalNode::kill);
    }

    /** Some of those started from here can be started again. */
    public synchronized boolean hasEnded() {
        return nodes.values().stream().anyMatch(node -> !node.isAlive());
    }

    /** The process of a living node that was started from here. */
    public synchronized OptionalLong pid(Uid uid) {
        LocalNode node = nodes.get(uid);
        return node == null || !node.isAlive() ? OptionalLong.empty() : OptionalLong.of(node.pid());
    }

    private CompletableFuture<Uid> start(NodeLaunch launch) {
        try {
            LocalNode started = processes.start(launch);
            if (launch.uid() != null) {
                remember(launch.uid(), started);
            }
            return CompletableFuture.supplyAsync(() -> remember(awaitReady(started), started), waiting);
        } catch (NodeFailedException e) {
            return CompletableFuture.failedFuture(e);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new NodeFailedException("the app is closing and cannot start another node", e));
        }
    }

    private synchronized Uid remember(Uid uid, LocalNode node) {
        nodes.put(uid, node);
        return uid;
    }

    private static Uid awaitReady(LocalNode node) {
        try {
            return node.awaitReady(READY_MS).uid();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /** Ends all processes and waits until they are gone. */
    @Override
    public void close() {
        waiting.shutdownNow();
        processes.close();
        if (folders != null) {
            folders.close();
        }
    }
}
