package org.gavel.desktop.model;

/** Finds the followers that store an auction's log without being acceptors. They have no vote. */
public final class Spares {
    private Spares() {}

    /** Returns whether the account of the node's auction names its voters, and the node neither votes nor leads. */
    public static boolean includes(NodeView node, ClusterView view) {
        Served auction = Served.by(node.status());
        return view.accounts().auctions().stream()
                .filter(account -> new Served(account.auctionId(), account.group()).equals(auction))
                .filter(account -> account.isCounted() && !account.leader().equals(node.uid()))
                .anyMatch(account ->
                        account.member(node.uid()).filter(GroupMember::isVoter).isEmpty());
    }
}
