package org.gavel.node.tools.bench;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.tools.BoundedCommand;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench}: see the package. */
@Command(name = "bench", description = {"Measures bids per second, bid latency, CPU time per bid and failover time after kill -9.",
    "Starts an Idle Node Manager (INM), an auctioneer and three followers on this machine. Keep the machine otherwise idle while it runs."},
    footer = {"", "Examples:", "  gavel-node bench", "  gavel-node bench --kills 20 --seconds 20", "  gavel-node bench --outstanding 16 --kills 0 --json",
        "  gavel-node bench --data /var/tmp --kills 0", "  gavel-node bench idle", "  gavel-node bench sale"})
public final class BenchCommand extends BoundedCommand {
    private static final int DEPTH_MAX = 1_024;
    private static final long SECONDS_MAX = 3_600;
    private static final int REPEATS_MAX = 1_000;
    private static final int KILLS_MAX = 1_000;

    private static final String LOAD = "load";
    private static final String IDLE = "idle";
    private static final String SALE = "sale";

    /** Text, not an enum: picocli would name a wrong value here before an unknown option in front of it. */
    @Parameters(arity = "0..1", paramLabel = "MODE", defaultValue = LOAD, description = "load (default): throughput and failover; idle: memory, CPU and start-up time of an idle node; sale: a sale with many lots")
    String mode;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "15", description = "seconds to measure for each value of --outstanding (default: ${DEFAULT-VALUE})")
    long seconds;

    @Option(names = "--repeat", paramLabel = "N", defaultValue = "1", description = "measure this many times in a row under unchanged load, to see whether throughput is steady (default: ${DEFAULT-VALUE})")
    int repeats;

    @Option(names = "--warmup", paramLabel = "N", defaultValue = "25", description = "seconds of load before measuring starts (default: ${DEFAULT-VALUE})")
    long warmupSeconds;

    @Option(names = "--outstanding", paramLabel = "N", split = ",", defaultValue = "1,16,128", description = "number of bids in flight at the same time (default: ${DEFAULT-VALUE})")
    List<Integer> depths;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "5", description = "how many times to kill the auctioneer under load (default: ${DEFAULT-VALUE})")
    int kills;

    @Option(names = "--freeze", description = "freeze the auctioneer, and kill it only after its successor has taken over")
    boolean freeze;

    @Option(names = "--no-crash-hints", description = "detect failures by silence only, as when a whole machine fails rather than a process")
    boolean noCrashHints;

    @Option(names = "--node-flags", paramLabel = "FLAGS", description = "JVM flags for the nodes, as one argument; they replace the default flags")
    String nodeFlags;

    @Option(names = "--data", paramLabel = "DIR", description = "store the replicas on disk, in a temporary folder under DIR (default: in memory)")
    Path data;

    @Option(names = "--sealed", description = "measure a secured cluster, in which every datagram is encrypted and authenticated")
    boolean sealed;

    @Option(names = "--json", description = "print one JSON object per line")
    boolean json;

    @Option(names = "--history", paramLabel = "FILE", description = "write the bidder's requests and responses to FILE, for 'check-history' (docs/reference/history-checker.md)")
    Path history;

    private final Consumer<String> out;

    /** @param out where lines go */
    public BenchCommand(Consumer<String> out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(List.of(LOAD, IDLE, SALE).contains(mode), "unknown mode '" + mode + "'; use load, idle or sale");
        require(seconds >= 1 && seconds <= SECONDS_MAX, "--seconds must be from 1 to " + SECONDS_MAX + ", not " + seconds);
        require(warmupSeconds >= 0 && warmupSeconds <= SECONDS_MAX, "--warmup must be from 0 to " + SECONDS_MAX + ", not " + warmupSeconds);
        require(repeats >= 1 && repeats <= REPEATS_MAX, "--repeat must be from 1 to " + REPEATS_MAX + ", not " + repeats);
        require(data == null || Files.isDirectory(data), "--data must be a folder that exists; create it, or name another");
        require(kills >= 0 && kills <= KILLS_MAX, "--kills must be from 0 to " + KILLS_MAX + ", not " + kills);
        require(depths.stream().allMatch(depth -> depth >= 1 && depth <= DEPTH_MAX), "each value of --outstanding must be from 1 to " + DEPTH_MAX);
        BenchReport report = new BenchReport(out, json);
        if (mode.equals(SALE)) {
            new SaleBench(report, seconds * 1_000, flags(JvmFlags.SMALL_FOOTPRINT)).run(JvmLauncher.current());
        } else if (mode.equals(IDLE)) {
            new IdleBench(report, seconds * 1_000).run(JvmLauncher.current());
        } else {
            List<String> flags = flags(JvmFlags.NODE);
            try (HistoryRecorder recorder = new HistoryRecorder(history == null ? Writer.nullWriter() : Files.newBufferedWriter(history),
                    () -> System.currentTimeMillis() * 1_000, "bench", false)) {
                new Bench(new BenchSettings(warmupSeconds * 1_000, seconds * 1_000, repeats, depths, kills, freeze, !noCrashHints, flags, data, sealed), report,
                    history == null ? null : recorder).run(JvmLauncher.current());
            }
        }
        return 0;
    }

    private List<String> flags(List<String> usual) {
        return nodeFlags == null ? usual : List.of(nodeFlags.strip().split("\\s+"));
    }
}
