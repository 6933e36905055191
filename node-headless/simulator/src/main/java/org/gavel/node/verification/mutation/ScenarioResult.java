package org.gavel.node.verification.mutation;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * The result of one {@link Scenario}.
 *
 * @param wrong a sentence that describes the failure, or null if there was none
 * @param bid the accepted bid that was lost, or null
 * @param atMs the time of the failure since the scenario began
 * @param steps the steps of the scenario
 * @param bids the numbers of the bids that were placed until then
 * @param logs the replicas' logs after every change; empty unless a recording was requested
 * @param cuts the changes of the network partition, oldest first
 * @param recording the lines of a recording for the desktop app's replay; empty unless requested
 */
public record ScenarioResult(
        String wrong,
        Bid bid,
        long atMs,
        List<Line> steps,
        List<Integer> bids,
        List<LogFrame> logs,
        List<Cut> cuts,
        List<String> recording) {
    /**
     * One bid.
     *
     * @param index the log position that its bidder was told
     */
    public record Bid(String bidder, long amountCents, String auctionId, long index) {}

    /** From this time on, these nodes are cut off from all others. Without nodes, the partition ends. */
    public record Cut(long atMs, List<Uid> nodes) {}

    /** Returns the nodes that are cut off from all others at this time since the scenario began. */
    public Set<Uid> cutOffAt(long timeMs) {
        return cuts.stream()
                .filter(cut -> cut.atMs() <= timeMs)
                .reduce((earlier, later) -> later)
                .map(cut -> Set.copyOf(cut.nodes()))
                .orElse(Set.of());
    }

    /** One step. */
    public record Line(long atMs, String text) {
        /** Returns text such as '0.64 s delta crashes'. */
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.2f s  %s", atMs / 1_000.0, text);
        }
    }

    public boolean isWrong() {
        return wrong != null;
    }

    /** Returns the outcome as one sentence. */
    public String end() {
        return isWrong() ? wrong : "Nothing was lost or sold twice.";
    }
}
