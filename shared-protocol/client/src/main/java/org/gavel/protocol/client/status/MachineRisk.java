package org.gavel.protocol.client.status;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.text.PlainText;

/**
 * A machine whose loss would stop the ring or an auction.
 *
 * @param machine the machine's IP address
 * @param nodes the names of its reachable nodes
 * @param stopsRing whether the ring would lose its quorum
 * @param stopsAuctions the IDs of the auctions that would lose their quorum
 * @param warning a sentence that names the machine and what its loss would stop
 * @param remedy a sentence that says what removes the risk
 */
public record MachineRisk(
        String machine,
        List<String> nodes,
        boolean stopsRing,
        List<String> stopsAuctions,
        String warning,
        String remedy) {
    public MachineRisk {
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        stopsAuctions = stopsAuctions == null ? List.of() : List.copyOf(stopsAuctions);
    }

    /** Returns the warnings, followed by each different remedy once, with nothing that could act on a terminal. */
    public static List<String> sentences(List<MachineRisk> risks) {
        return Stream.concat(
                        risks.stream().map(MachineRisk::warning),
                        risks.stream().map(MachineRisk::remedy).distinct())
                .map(PlainText::line)
                .toList();
    }
}
