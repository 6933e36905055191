package org.gavel.protocol.replication;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;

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

    /** Describes the nodes of a group, of which it is only known how many vote, which are up, and which have no log. */
    public static Replicas unheard(
            List<NodeRef> nodes, int voters, Predicate<NodeRef> isUp, Predicate<NodeRef> hasNoLog) {
        List<Row> rows = nodes.stream()
                .map(node -> new Row(
                        node.uid().toString(),
                        "0",
                        true,
                        hasNoLog.test(node) ? Log.LOST : Log.TRUSTED,
                        false,
                        isUp.test(node),
                        -1,
                        !node.process().isLasting(),
                        Owner.of(node, false)))
                .toList();
        return new Replicas(Quorum.majorityOf(voters), 0, 0, rows, null);
    }

    /** Returns false for a table of {@link #unheard} nodes, any of which may be a voter. */
    public boolean namesVoters() {
        return rows.stream().anyMatch(row -> !"0".equals(row.logId()));
    }

    /** The state of a replica's log. */
    public enum Log {
        @SerializedName("trusted")
        TRUSTED,
        @SerializedName("doubtful")
        DOUBTFUL,
        /** It is doubtful, but a user has accepted it. */
        @SerializedName("moved")
        MOVED,
        /** This includes a node that is confirmed dead. */
        @SerializedName("lost")
        LOST
    }

    /**
     * A replica's node, for a reader who has never heard from it.
     *
     * @param crashed whether it is held to be dead on more evidence than silence
     */
    public record Owner(String name, String address, long incarnation, boolean crashed) {
        public static Owner of(NodeRef node, boolean crashed) {
            return new Owner(node.name(), node.address().toString(), node.incarnation(), crashed);
        }
    }

    /**
     * One replica.
     *
     * @param uid the ID of its node
     * @param logId in hexadecimal; {@code 0} for a member that has not acknowledged anything yet
     * @param forgotten whether an operator has allowed the group to continue without it
     * @param up false if its node is presumed or confirmed dead
     * @param matchIndex the highest index that it has stored, or -1 if the reporting node does not know
     * @param inMemory whether the log ends with its process
     * @param owner null in a recording from before version 0.7
     */
    public record Row(
            String uid,
            String logId,
            boolean acceptor,
            Log state,
            boolean forgotten,
            boolean up,
            long matchIndex,
            boolean inMemory,
            Owner owner) {
        public Uid id() {
            return Uid.parseHex(uid);
        }

        public boolean hasCrashed() {
            return owner != null && owner.crashed();
        }

        /** Returns its node. The row must have an owner. */
        public NodeRef node() {
            return new NodeRef(
                    id(), owner.incarnation(), Address.parse(owner.address()), owner.name(), ProcessIdentity.UNKNOWN);
        }
    }
}
