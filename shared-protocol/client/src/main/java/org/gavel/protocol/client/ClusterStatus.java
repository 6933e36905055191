package org.gavel.protocol.client;

import java.util.List;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;

/**
 * Answer to {@code status}.
 *
 * @param viewId   epoch and number of the installed view
 * @param inm      uid of the INM (16 hex digits), or null
 * @param nodes    in ring order
 * @param notice   what a person should know, such as 'read-only: 2 of 6 members here'; or null
 * @param switchOn which machines to switch on so that a ring without a majority goes on, such as 'cedar or delta'; else null
 * @param words    what operators have said last, the newest at the end; null in a cluster without such
 * @param warning  says that two clusters have this name, and which one answered; else null
 * @param machineRisks the machines whose loss would stop the ring or an auction; empty without a manager, or on a single machine
 * @param catalogue the state of an external catalogue; null if the catalogue is built in
 * @param quorums  the state of the ring and of the auctions' groups, for programs
 * @param doubt    the warning of a node that has answered without a quorum; else null
 * @param founders the number of nodes that a new cluster waits for before its first auction; null once it has had them
 * @param limitWarning says that the cluster holds nine tenths of the results that it can, and how to continue; else null
 */
public record ClusterStatus(String cluster, String viewId, String inm, List<NodeInfo> nodes, List<AuctionInfo> auctions, String notice, String switchOn,
                            List<Word> words, String warning, List<MachineRisk> machineRisks, CatalogueStatus catalogue, Quorums quorums, String doubt, Integer founders,
                            String limitWarning) {
    /**
     * An operator's word.
     *
     * @param operator who said it
     * @param said     such as 'kill birch(0600)'
     */
    public record Word(long atMs, String operator, String said) { }

    /** Of a ring that needs no machine, as far as is known. */
    public static ClusterStatus of(String cluster, String viewId, String inm, List<NodeInfo> nodes, List<AuctionInfo> auctions, String notice) {
        return new ClusterStatus(cluster, viewId, inm, nodes, auctions, notice, null, null, null, null, null, null, null, null, null);
    }

    public ClusterStatus {
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        auctions = auctions == null ? List.of() : List.copyOf(auctions);
        machineRisks = machineRisks == null ? List.of() : List.copyOf(machineRisks);
        quorums = quorums == null ? Quorums.UNKNOWN : quorums;
    }

    ClusterStatus withWarning(String sentence) {
        return new ClusterStatus(cluster, viewId, inm, nodes, auctions, notice, switchOn, words, sentence, machineRisks, catalogue, quorums, doubt, founders, limitWarning);
    }

    /**
     * The node that a person means by its name, its uid as it is shown, a prefix of that one's hex digits, or its address.
     *
     * @throws RefusedException if none or several fit
     */
    public NodeInfo resolve(String node) {
        String wanted = node.toLowerCase(java.util.Locale.ROOT);
        String hex = wanted.startsWith("0x") ? wanted.substring(2) : wanted;
        List<NodeInfo> exact = nodes.stream().filter(n -> isCalled(n, node) || n.address().equals(node)).toList();
        List<NodeInfo> fitting = exact.isEmpty() ? nodes.stream().filter(n -> !hex.isEmpty() && (n.uid().startsWith(hex) || Uid.parseHex(n.uid()).shortForm().equals(hex))).toList() : exact;
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        if (fitting.isEmpty()) {
            throw new RefusedException("no node in this cluster is called '" + node + "'; 'status' shows names, node IDs and addresses");
        }
        List<String> choices = fitting.stream().map(n -> NodeNames.withId(n.name(), Uid.parseHex(n.uid()))).toList();
        throw new RefusedException("'" + node + "' matches " + fitting.size() + " nodes; "
            + (exact.isEmpty() ? "give more digits of the node ID, or the address" : "choose " + String.join(" or ", choices)));
    }

    /** A name counts with and without the short ID, because a namesake may have come or gone since the user read it. */
    private static boolean isCalled(NodeInfo node, String name) {
        Uid uid = Uid.parseHex(node.uid());
        return Names.isStoredAlike(NodeNames.withoutId(node.name(), uid), name) || Names.isStoredAlike(NodeNames.withId(node.name(), uid), name);
    }
}
