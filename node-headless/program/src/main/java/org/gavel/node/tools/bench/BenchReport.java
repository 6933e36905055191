package org.gavel.node.tools.bench;

import com.google.gson.Gson;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.gavel.protocol.wire.Json;

/** The figures, as a table for people or one JSON object a line. */
final class BenchReport {
    private static final Gson GSON = new Gson();
    private static final double NS_PER_MS = 1e6;

    private final Consumer<String> out;
    private final boolean json;

    BenchReport(Consumer<String> out, boolean json) {
        this.out = out;
        this.json = json;
    }

    void begin(String what, Machine machine, List<String> jvmFlags) {
        String flags = String.join(" ", jvmFlags);
        tell(what, "begin", "what", what, "machine", machine.toString(), "nodeFlags", flags);
        if (!json) {
            out.accept("machine: " + machine);
            out.accept("nodes:   java " + flags);
            out.accept("");
        }
    }

    void loadHead() {
        if (!json) {
            out.accept(String.format(Locale.ROOT, "%11s  %9s  %8s  %8s  %8s  %15s", "outstanding", "bids/s", "p50 ms", "p99 ms", "max ms", "CPU us per bid"));
        }
    }

    /** @param cpuNs of all processes */
    void load(int depth, Load.Result result, long cpuNs) {
        Histogram latency = result.latencyNs();
        double cpuMicros = cpuNs / 1e3 / Math.max(1, result.bids());
        double p50 = latency.getValueAtPercentile(50) / NS_PER_MS;
        double p99 = latency.getValueAtPercentile(99) / NS_PER_MS;
        double max = latency.getMaxValue() / NS_PER_MS;
        tell(String.format(Locale.ROOT, "%11d  %9d  %8.2f  %8.2f  %8.1f  %15.1f%s", depth, Math.round(result.bidsPerSecond()), p50, p99, max,
            cpuMicros, result.rejected() == 0 ? "" : "  (" + result.rejected() + " rejected!)"),
            "load", "outstanding", depth, "bidsPerSecond", Math.round(result.bidsPerSecond()), "p50Ms", rounded(p50), "p99Ms", rounded(p99), "maxMs",
            rounded(max), "cpuMicrosPerBid", rounded(cpuMicros), "bids", result.bids(), "rejected", result.rejected());
    }

    /** @param phases null if the nodes' events do not show them */
    void kill(int number, long ms, FailoverPhases phases) {
        String parts = phases == null ? "" : String.format(Locale.ROOT, " (detection %d, election %d, recovery %d, reconnection %d)",
            phases.detectionMs(), phases.electionMs(), phases.recoveryMs(), phases.reconnectionMs());
        tell(String.format(Locale.ROOT, "kill %2d of the auctioneer under load: next accepted bid after %d ms%s", number, ms, parts),
            "kill", "number", number, "takeOverMs", ms, "phases", phases == null ? null : GSON.toJsonTree(phases));
    }

    void kills(long[] takeOversMs) {
        long[] sorted = takeOversMs.clone();
        Arrays.sort(sorted);
        long median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        long max = sorted[sorted.length - 1];
        tell(String.format(Locale.ROOT, "%d kills: median %d ms, from %d to %d ms", sorted.length, median, sorted[0], max),
            "kills", "count", sorted.length, "medianMs", median, "minMs", sorted[0], "maxMs", max);
    }

    void idle(String name, long readyMs, long firstDatagramMs, long rssKb, double cpuShare) {
        tell(String.format(Locale.ROOT, "%-8s  ready after %5d ms, first datagram after %5d ms, %6.1f MB RSS, %5.2f %% of a core",
            name, readyMs, firstDatagramMs, rssKb / 1024.0, cpuShare * 100),
            "idle", "node", name, "readyMs", readyMs, "firstDatagramMs", firstDatagramMs, "rssMb", rounded(rssKb / 1024.0), "cpuPercent", rounded(cpuShare * 100));
    }

    /** @param unit as in JSON: ms, us, mb, bidsPerSecond */
    void figure(String what, double value, String unit) {
        tell(String.format(Locale.ROOT, "%10.2f %-14s %s", value, unit, what),
            "figure", "what", what, unit, rounded(value));
    }

    void note(String sentence) {
        tell(sentence, "note", "sentence", sentence);
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    private void tell(String text, String event, Object... fields) {
        out.accept(json ? GSON.toJson(Json.add(Json.object("event", event), fields)) : text);
    }
}
