package org.gavel.node.runtime.supervisor;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.gavel.node.runtime.cache.CachedNodes;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;

/**
 * Starts the processes of a machine's nodes together, and lets each continue when the supervisor asks for it. Java's
 * start is most of a node's, and has no effect outside the process, so only the rest must happen in order.
 */
public final class WaitingNodes implements NodeSupervisor.Starter, AutoCloseable {
    private final RepeatedCommand command;
    private final int nodes;
    private final CachedNodes cache = new CachedNodes(JvmLauncher.current().withFlags(JvmFlags.typed()));
    private final Map<Integer, Process> waiting = new HashMap<>();

    public WaitingNodes(RepeatedCommand command, int nodes) {
        this.command = command;
        this.nodes = nodes;
    }

    @Override
    public synchronized Process start(int number, boolean restart) throws IOException {
        if (number == 1 && !restart) {
            JvmLauncher launcher = cache.launcher();
            for (int each = 1; each <= nodes; each++) {
                waiting.put(each, command.start(launcher, each, false));
            }
        }
        Process process = restart ? command.start(cache.launcher(), number, true) : waiting.remove(number);
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (IOException e) {
            // The process has already exited, and the supervisor reads its reason.
        }
        return process;
    }

    /** Ends the processes whose turn never came. */
    @Override
    public synchronized void close() {
        waiting.values().forEach(Process::destroyForcibly);
        waiting.values().forEach(process -> process.onExit().join());
        cache.close();
    }
}
