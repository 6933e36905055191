package org.gavel.node.verification.simulation.classroom;

import java.util.List;
import org.gavel.protocol.host.simulation.Faults;

/**
 * A column of the scoreboard: the size of the class, and what slows it down.
 *
 * @param isStarved whether all nodes share one core on a quiet network, instead of having a laptop each on Wi-Fi
 * @param hasPauses whether each laptop freezes for up to 200 ms about every ten seconds, as for a garbage collection
 */
record Conditions(int nodes, int lossPercent, boolean isStarved, boolean hasPauses) {
    static final List<Conditions> COLUMNS = List.of(
            onWifi(10, 0), onWifi(10, 5), onWifi(10, 20), onWifi(30, 0), onWifi(30, 5), onWifi(30, 20), starved(30));

    /** Thirty cold JVMs have spent 300 to 560 microseconds on each datagram, with compiling and class loading. */
    private static final long DATAGRAM_MICROS = 500;

    static Conditions onWifi(int nodes, int lossPercent) {
        return new Conditions(nodes, lossPercent, false, false);
    }

    static Conditions starved(int nodes) {
        return new Conditions(nodes, 0, true, false);
    }

    /** Reads a column's name, such as {@code 30/20}, {@code 30/20/pauses} or {@code 30/starved}. */
    static Conditions parse(String name) {
        String[] parts = name.split("/", -1);
        int nodes = Integer.parseInt(parts[0]);
        return parts[1].equals("starved")
                ? starved(nodes)
                : new Conditions(nodes, Integer.parseInt(parts[1]), false, parts.length > 2);
    }

    Faults network() {
        return isStarved ? Faults.NONE : Faults.NONE.withLoss(lossPercent).withDelayNs(2_000_000, 30_000_000);
    }

    /**
     * A bid costs a starved auctioneer a third of a second, so two a second would leave it no time for anything else.
     */
    long bidEveryMs() {
        return isStarved ? 2_000 : 500;
    }

    /** Returns how long each datagram keeps a node busy. */
    long datagramMicros() {
        return isStarved ? nodes * DATAGRAM_MICROS : 0;
    }

    @Override
    public String toString() {
        return nodes + "/" + (isStarved ? "starved" : lossPercent) + (hasPauses ? "/pauses" : "");
    }
}
