package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.text.Plurals;

/**
 * Says what the cluster will do once a node is killed. The rules for candidates are those of section 6 of
 * docs/internals/protocol.md.
 */
final class KillForecast {
    private final NodeView victim;
    private final ClusterView view;
    private final List<NodeView> survivors;
    private final List<NodeView> idle;
    private final List<NodeView> group;

    private KillForecast(NodeView victim, ClusterView view) {
        this.victim = victim;
        this.view = view;
        survivors = view.nodes().stream()
                .filter(node -> node.health().isLiving() && !node.uid().equals(victim.uid()))
                .toList();
        idle = survivors.stream()
                .filter(node -> node.role() == Role.IDLE && node.auctionId().isEmpty())
                .toList();
        group = survivors.stream()
                .filter(node -> node.auctionId().equals(victim.auctionId()))
                .toList();
    }

    /** Returns the forecast as paragraphs. A manager that also serves an auction gets one for each duty. */
    static String of(NodeView victim, ClusterView view) {
        return String.join("\n\n", new KillForecast(victim, view).paragraphs());
    }

    private List<String> paragraphs() {
        List<String> paragraphs = new ArrayList<>(List.of("The process stops immediately, as in a crash."));
        if (survivors.isEmpty()) {
            paragraphs.add("It is the last running node, so the cluster stops.");
            return paragraphs;
        }
        if (victim.role() == Role.INM) {
            paragraphs.add(manager());
        }
        if (!victim.auctionId().isEmpty()) {
            paragraphs.add(victim.leadsAuction() ? auctioneer() : follower());
        } else if (victim.role() != Role.INM) {
            paragraphs.add("It leads nothing, so there is no election. The ring bypasses it.");
        }
        return paragraphs;
    }

    private String manager() {
        GroupAccount ring = view.accounts().ring();
        if (ring.votesWithout(victim.uid()) < ring.needed()) {
            return "A new manager needs promises from a majority, and only " + ring.votesWithout(victim.uid()) + " of "
                    + ring.voters().size() + " nodes will be running. If they are too few, no auction can start until"
                    + " more nodes return.";
        }
        String election;
        if (idle.isEmpty()) {
            election = "No node is idle, so all remaining nodes are candidates. The highest ID becomes the manager.";
        } else if (idle.size() == 1) {
            election = ClusterPhrases.names(idle) + " is the only idle node, so it is the only candidate for manager.";
        } else {
            election =
                    "The idle nodes (" + ClusterPhrases.names(idle) + ") elect the one with the highest ID as manager.";
        }
        boolean busy = survivors.stream().anyMatch(node -> !node.auctionId().isEmpty());
        return election
                + (busy && !idle.isEmpty() ? " Nodes that serve an auction are not candidates, whatever their ID." : "")
                + (busy && victim.auctionId().isEmpty() ? " Bidding continues." : "");
    }

    private String auctioneer() {

        List<NodeView> candidates = group.stream()
                .filter(node -> account()
                        .map(one -> one.member(node.uid())
                                .filter(GroupMember::counts)
                                .isPresent())
                        .orElse(true))
                .toList();
        if (candidates.isEmpty()) {
            return "No follower can take over, so the auction stops until this node returns with its data.";
        }
        if (candidates.size() < 2 || losesQuorum()) {
            return "Only " + ClusterPhrases.names(candidates)
                    + " can take over, and a new auctioneer needs promises from a"
                    + " majority of the replicas. The auction may stay paused until a stopped node returns"
                    + " with its data.";
        }
        return "Its followers (" + ClusterPhrases.names(candidates)
                + ") elect the one with the highest ID. Other nodes are"
                + " not candidates. The auction's clock stops until the winner takes over, and accepted bids are kept.";
    }

    private Optional<GroupAccount> account() {
        return view.accounts().auction(victim.auctionId()).filter(GroupAccount::isCounted);
    }

    private boolean losesQuorum() {
        return account()
                .filter(one -> one.votesWithout(victim.uid()) < one.needed())
                .isPresent();
    }

    private String follower() {
        if (group.size() < 2 || losesQuorum()) {
            return "The auction is left with " + Plurals.count(group.size(), "node")
                    + ". Bids need a majority of its"
                    + " replicas, so it may stay paused until a stopped node returns with its data.";
        }
        return "A follower's crash causes no election, and bidding continues while a majority of the replicas"
                + " responds. "
                + (idle.isEmpty() ? "No idle node is left to replace it." : "An idle node replaces it.");
    }
}
