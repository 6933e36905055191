package org.gavel.node.runtime.supervisor;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;

/** The node processes that this program started. None outlives it. */
public final class NodeProcesses implements AutoCloseable {
    /** Started at the same time and alive: what one machine can bear. */
    public static final int PROCESSES_MAX = 128;
    /** Where the nodes are. What Java calls the loopback address is another one where it prefers IPv6. */
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    private final JvmLauncher launcher;
    private final Phrase words;
    private final List<LocalNode> nodes = new ArrayList<>();
    private final Thread atShutdown = new Thread(this::end, "end-node-processes");
    private boolean closed;

    public NodeProcesses(JvmLauncher launcher) {
        this(launcher, null);
    }

    /** @param words of the closed cluster to which all nodes belong that are started here; null: it is open */
    public NodeProcesses(JvmLauncher launcher, Phrase words) {
        this.launcher = launcher;
        this.words = words;
        Runtime.getRuntime().addShutdownHook(atShutdown);
    }

    /**
     * Starts a process and returns at once; {@link LocalNode#awaitReady} waits.
     *
     * @throws NodeFailedException if the operating system refuses
     */
    public synchronized LocalNode start(NodeLaunch launch) {
        if (closed) {
            throw new NodeFailedException("cannot start a node while this program is shutting down", null);
        }
        nodes.removeIf(node -> !node.isAlive());
        if (nodes.size() >= PROCESSES_MAX) {
            throw new NodeFailedException(PROCESSES_MAX + " node processes are already running", null);
        }
        try {
            List<String> arguments = launch.arguments();
            if (words != null) {
                arguments.addAll(List.of("--passphrase-file", "-"));
            }
            ProcessBuilder builder = launcher.process(launch.jvmFlags(), arguments);
            builder.command().addAll(0, launch.runner());
            // All that it needs is in its command; a person's own settings are for nodes that they start themselves.
            builder.environment().keySet().removeIf(variable -> variable.startsWith("GAVEL_"));
            builder.environment().put("GAVEL_CONFIG", "none");
            LocalNode node = new LocalNode(launch, JvmLauncher.start(builder, words == null ? null : words.toString()));
            nodes.add(node);
            return node;
        } catch (IOException e) {
            throw new NodeFailedException("cannot start a node process: " + e.getMessage(), e);
        }
    }

    /** The living ones, in the order of their start. */
    public synchronized List<LocalNode> living() {
        return nodes.stream().filter(LocalNode::isAlive).toList();
    }

    /** The living process with this uid, if it was started with one. */
    public Optional<LocalNode> byUid(Uid uid) {
        return living().stream().filter(node -> uid.equals(node.launch().uid())).findFirst();
    }

    /** Stops all nodes gracefully, and waits until they have exited. */
    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException e) {
            // The program shuts down already: the hook runs, or has run, and finds nothing left to do.
            assert closed;
        }
    }

    private void end() {
        List<LocalNode> ending;
        synchronized (this) {
            closed = true;
            ending = List.copyOf(nodes);
        }
        Pipes.stop(ending.stream().map(LocalNode::process).toList());
    }

    /**
     * A UDP port that is free now, for a cluster of one's own.
     *
     * @throws NodeFailedException if the system has none
     */
    public static int freePort() {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), 0))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new NodeFailedException("no free UDP port: " + e.getMessage(), e);
        }
    }
}
