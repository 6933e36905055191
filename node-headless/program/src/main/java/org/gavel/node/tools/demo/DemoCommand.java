package org.gavel.node.tools.demo;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.runtime.cache.CachedNodes;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}: see the package. */
@Command(name = "demo", description = {"Starts node processes on this machine, runs an auction, kills the auctioneer and then the Idle Node Manager (INM) with signal 9, and checks the result.",
    "Takes about half a minute. Exits with 0 only if no accepted bid was lost or duplicated. Stops every process that it starts."},
    footer = {"", "Examples:", "  gavel-node demo", "  gavel-node demo --nodes 12", "  gavel-node demo --json"})
public final class DemoCommand extends BoundedCommand {
    @Option(names = "--nodes", paramLabel = "N", defaultValue = "7", description = "number of server nodes, 5 to 20 (default: ${DEFAULT-VALUE}); with 7, two are spare")
    int nodes;

    @Option(names = "--json", description = "print one JSON object per line")
    boolean json;

    @Option(names = "--history", paramLabel = "FILE", description = "write the bidders' requests and responses to FILE, for 'check-history' (docs/reference/history-checker.md)")
    Path history;

    private final Consumer<String> out;
    private final boolean terminal;
    private final Map<String, String> environment;

    /**
     * @param out         where lines go
     * @param terminal    whether they go to a terminal
     * @param environment of the process
     */
    public DemoCommand(Consumer<String> out, boolean terminal, Map<String, String> environment) {
        this.out = out;
        this.terminal = terminal;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(nodes >= Cast.NODES_MIN && nodes <= Cast.NODES_MAX, "--nodes must be from " + Cast.NODES_MIN + " to " + Cast.NODES_MAX + ", not " + nodes
            + "; the demo needs a manager, an auctioneer and three followers");
        DemoReport report = json ? new JsonReport(out) : new TextReport(out, new Ink(terminal, environment, Computer.Platform.current()));
        try (HistoryRecorder recorder = new HistoryRecorder(history == null ? Writer.nullWriter() : Files.newBufferedWriter(history),
                () -> System.currentTimeMillis() * 1_000, "demo", false);
             CachedNodes cache = new CachedNodes(JvmLauncher.current());
             Demo demo = new Demo(cache.launcher(), nodes, report, recorder)) {
            return demo.run() ? 0 : 1;
        }
    }
}
