package org.gavel.node.verification.simulation.campaign;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * All that one run depends on.
 *
 * @param durationMs simulated, the last 30 s are without faults
 * @param auctions   of one item, at the same time
 * @param clients    who take part in these; and as many others in sales
 * @param faults     numbers of the plan's faults to inject; null: all
 * @param sales      of many lots, at the same time
 * @param nodesPerMachine if positive, machines have this many nodes and are lost as a whole; if 0, the seed places the nodes
 * @param catalogue whether the items are in an external catalogue that is slow and fails
 * @param guests whether guests bid through web nodes, and all bidders also use maxima and buy now
 * @param secured whether the cluster has a passphrase
 * @param shared whether a node may serve several auctions, as in a hosted event
 * @param wifiLossPercent if positive, the whole run is on a {@link Wifi} that loses this share of the datagrams
 */
public record RunSpec(long seed, long durationMs, int nodes, int auctions, int clients, List<Integer> faults, int sales, int nodesPerMachine,
                      boolean catalogue, boolean guests, Mode mode, boolean secured, boolean shared, int wifiLossPercent) {
    /** The quiet end of every run. */
    public static final long HEALING_MS = 30_000;

    public RunSpec {
        faults = faults == null ? null : List.copyOf(faults);
    }

    RunSpec withDurationMs(long ms) {
        return new RunSpec(seed, ms, nodes, auctions, clients, faults, sales, nodesPerMachine, catalogue, guests, mode, secured, shared, wifiLossPercent);
    }

    RunSpec withNodes(int count) {
        return new RunSpec(seed, durationMs, count, auctions, clients, faults, sales, nodesPerMachine, catalogue, guests, mode, secured, shared, wifiLossPercent);
    }

    RunSpec withAuctions(int count) {
        return new RunSpec(seed, durationMs, nodes, count, clients, faults, sales, nodesPerMachine, catalogue, guests, mode, secured, shared, wifiLossPercent);
    }

    RunSpec withClients(int count) {
        return new RunSpec(seed, durationMs, nodes, auctions, count, faults, sales, nodesPerMachine, catalogue, guests, mode, secured, shared, wifiLossPercent);
    }

    RunSpec withFaults(Collection<Integer> numbers) {
        return new RunSpec(seed, durationMs, nodes, auctions, clients, List.copyOf(numbers), sales, nodesPerMachine, catalogue, guests, mode, secured, shared, wifiLossPercent);
    }

    boolean disasters() {
        return mode == Mode.DISASTERS;
    }

    /** When the faults stop. */
    long quietFromMs() {
        return durationMs - HEALING_MS;
    }

    /** The command that runs exactly this. */
    public String command() {
        String only = faults == null ? "" : " --faults " + (faults.isEmpty() ? "none" : faults.stream().map(String::valueOf).collect(Collectors.joining(",")));
        String minutes = String.format(Locale.ROOT, "%.5f", durationMs / 60_000.0).replaceAll("\\.?0+$", "");
        String start = "java -jar gavel-node.jar simulate --seeds " + seed + " --minutes " + minutes;
        if (mode == Mode.EVENTS) {
            return start + " --mode " + mode + (secured ? " --secured" : "") + only;
        }
        return start + " --nodes " + nodes + " --auctions " + auctions + " --clients "
            + clients + (sales == 0 ? "" : " --sales " + sales) + (nodesPerMachine == 0 ? "" : " --nodes-per-machine " + nodesPerMachine)
            + (catalogue ? " --catalogue" : "") + (guests ? " --guests" : "") + (shared ? " --shared-nodes" : "") + (wifiLossPercent == 0 ? "" : " --wifi " + wifiLossPercent)
            + (mode == Mode.FAULTS ? "" : " --mode " + mode) + (secured ? " --secured" : "") + only;
    }
}
