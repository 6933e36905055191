package org.gavel.protocol.monitor;

import java.util.List;

/**
 * One node's table of a group's replicas (protocol.md section 7). The numbers are those of the configuration that is
 * closest to losing its quorum.
 *
 * @param needed how many acceptors make a quorum
 * @param present how many could vote now
 * @param margin how many more may fail
 * @param rows the acceptors, followed by a leader's learners
 * @param configurations the node IDs of each configuration's acceptors while they are being changed; otherwise null
 */
public record Replicas(int needed, int present, int margin, List<Row> rows, List<List<String>> configurations) {
    /** Returns the node IDs of each set of acceptors of which a quorum is needed. */
    public List<List<String>> voters() {
        return configurations != null
                ? configurations
                : List.of(rows.stream().filter(Row::acceptor).map(Row::uid).toList());
    }

    /**
     * One replica.
     *
     * @param uid the ID of its node
     * @param logId in hexadecimal; {@code 0} for a member that has not acknowledged anything yet
     * @param state {@code trusted}, {@code doubtful}, {@code moved} or {@code lost}, which includes a node that is
     *     confirmed dead
     * @param forgotten whether an operator has allowed the group to continue without it
     * @param up false if its node is presumed or confirmed dead
     * @param matchIndex the highest index that it has stored, or -1 if the reporting node does not know
     * @param inMemory whether the log ends with its process
     */
    public record Row(
            String uid,
            String logId,
            boolean acceptor,
            String state,
            boolean forgotten,
            boolean up,
            long matchIndex,
            boolean inMemory) {}
}
