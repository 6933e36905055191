package org.gavel.desktop.model.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;

/**
 * The sides of a partition, and what each can do by its own nodes' reports.
 *
 * @param sides the largest side first
 * @param unheard of a one-way partition, the side whose datagrams are dropped
 */
public record Split(List<Side> sides, Optional<Side> unheard, String headline) {
    private static final int NAMES_MAX = 3;

    /** A longer auction ID would not fit into a small side's heading. */
    private static final int ID_CHARS_MAX = 12;

    /**
     * One side.
     *
     * @param nodes its nodes in ring order, including dead ones
     */
    public record Side(List<Uid> nodes, String title, boolean majority) {
        /** Returns whether enough of the group's voters respond on this side. */
        public boolean hasQuorum(GroupAccount group) {
            return group.votesAmong(nodes) >= group.needed();
        }

        /** Says how many of the group's votes this side has, and what follows from that. */
        public String ability(GroupAccount group) {
            String owner = group.isOfRing()
                    ? "the ring"
                    : group.auctionId().length() > ID_CHARS_MAX ? "this auction" : group.auctionId();
            String votes = group.votesAmong(nodes) + " of " + owner + "'s "
                    + group.voters().size() + " votes: ";
            String what;
            if (group.servesAmong(nodes)) {
                what = group.isOfRing() ? "starts auctions" : "takes bids";
            } else if (group.state() == GroupState.UNKNOWN) {
                what = "state unknown";
            } else if (hasQuorum(group)) {
                what = group.isOfRing() ? "needs a manager" : "needs an auctioneer";
            } else {
                what = group.isOfRing() ? "starts no auctions" : "takes no bids";
            }
            return (group.isCounted() ? votes : "This side: ") + what;
        }
    }

    /** Returns the partition that a lesson or a user has made, or else one that the nodes' reports show. */
    public static Optional<Split> of(ClusterView view, Partition ofLesson) {
        InjectedFaults injected = InjectedFaults.of(view);
        Partition known = ofLesson == Partition.NONE ? injected.partition() : ofLesson;
        List<List<NodeView>> groups = groups(view, known == Partition.NONE ? Partition.between(view.sides()) : known);
        if (groups.size() < 2) {
            return Optional.empty();
        }
        List<Side> sides = groups.stream().map(group -> side(group, view)).toList();
        Optional<Side> unheard = sides.stream()
                .filter(side -> sides.size() == 2 && injected.isMuted(side.nodes()))
                .findFirst();
        int subject = unheard.map(sides::indexOf).orElse(1);
        String fault = sides.size() > 2
                ? "The network is split into " + sides.size() + " sides."
                : fault(groups.get(subject), groups.get(1 - subject), unheard.isPresent(), view);
        return Optional.of(new Split(sides, unheard, (fault + " " + auctions(groups, view)).strip()));
    }

    /**
     * A node that is separated from nobody, such as a new one, stands with the largest side that still reports the
     * partition.
     */
    private static List<List<NodeView>> groups(ClusterView view, Partition partition) {
        List<List<NodeView>> groups = new ArrayList<>();
        List<NodeView> neutral = new ArrayList<>();
        for (NodeView node : partition == Partition.NONE ? List.<NodeView>of() : view.nodes()) {
            Predicate<NodeView> isApart = other -> partition.separates(node.uid(), other.uid());
            if (view.nodes().stream().noneMatch(isApart)) {
                neutral.add(node);
            } else if (node.health().isLiving()) {
                place(node, groups, isApart);
            }
        }
        // Two dead nodes do not report that they are apart, so the living ones have founded the sides.
        view.nodes().stream()
                .filter(node -> !groups.isEmpty() && !node.health().isLiving() && !neutral.contains(node))
                .forEach(node -> place(node, groups, other -> partition.separates(node.uid(), other.uid())));
        groups.sort(Comparator.comparingInt(group -> -group.size()));
        groups.stream()
                .min(Comparator.comparing(group -> group.stream().noneMatch(Split::reportsPartition)))
                .ifPresent(group -> group.addAll(neutral));
        groups.sort(Comparator.comparingInt(group -> -group.size()));
        groups.forEach(group -> group.sort(Comparator.comparingInt(view.nodes()::indexOf)));
        return groups;
    }

    private static boolean reportsPartition(NodeView node) {
        return node.status().faultsAfter(node.seenMsAgo()).stream()
                .anyMatch(fault -> fault.kind().separates());
    }

    private static void place(NodeView node, List<List<NodeView>> groups, Predicate<NodeView> isApart) {
        groups.stream()
                .filter(group -> group.stream().noneMatch(isApart))
                .findFirst()
                .ifPresentOrElse(group -> group.add(node), () -> groups.add(new ArrayList<>(List.of(node))));
    }

    private static Side side(List<NodeView> group, ClusterView view) {
        List<String> machines = machines(group, view);
        String count = group.size() + " of " + view.nodes().size() + " nodes";
        GroupAccount ring = view.accounts().ring();
        return new Side(
                uids(group),
                machines.isEmpty() ? count : AccountWords.list(machines) + ": " + count,
                ring.votesAmong(uids(group)) >= ring.needed());
    }

    private static List<Uid> uids(List<NodeView> group) {
        return group.stream().map(NodeView::uid).toList();
    }

    /** Counts the auctions that take bids among these nodes. */
    private static long served(List<NodeView> group, ClusterView view) {
        return view.accounts().auctions().stream()
                .filter(auction -> auction.servesAmong(uids(group)))
                .count();
    }

    private static String fault(List<NodeView> subject, List<NodeView> others, boolean oneWay, ClusterView view) {
        List<String> names = names(subject, view);
        String who = names.isEmpty() ? subject.size() + " nodes" : AccountWords.list(names);
        String rest = names(others, view).isEmpty()
                ? "the other " + others.size() + " nodes"
                : AccountWords.list(names(others, view));
        return who + (oneWay ? " cannot send to " : names.size() == 1 ? " is cut off from " : " are cut off from ")
                + rest + ".";
    }

    private static String auctions(List<List<NodeView>> groups, ClusterView view) {
        List<GroupAccount> auctions = view.accounts().auctions();
        long all = auctions.size();
        long running = groups.stream().mapToLong(group -> served(group, view)).sum();
        if (all == 0 || view.isCutOff() || auctions.stream().anyMatch(one -> one.state() == GroupState.UNKNOWN)) {
            return "";
        } else if (running == 0) {
            return "No auction is taking bids.";
        } else if (running < all) {
            return running + " of " + all + (running == 1 ? " auctions is" : " auctions are") + " taking bids.";
        }
        long onFirst = served(groups.get(0), view);
        String where =
                groups.size() > 2 || groups.get(0).size() == groups.get(1).size()
                        ? ""
                        : onFirst == running
                                ? " on the larger side"
                                : onFirst == 0 ? " on the smaller side" : ", on different sides";
        return (all == 1 ? "The auction continues" : all == 2 ? "Both auctions continue" : "All auctions continue")
                + where + ".";
    }

    /** Returns the names of a few whole machines or of a few nodes, and otherwise nothing. */
    private static List<String> names(List<NodeView> group, ClusterView view) {
        List<String> machines = machines(group, view);
        return machines.isEmpty() && group.size() <= NAMES_MAX
                ? group.stream().map(NodeView::name).sorted().toList()
                : machines;
    }

    private static List<String> machines(List<NodeView> group, ClusterView view) {
        List<MachineView> whole = MachineView.several(view).stream()
                .filter(machine -> group.containsAll(machine.nodes()))
                .toList();
        int nodes = whole.stream().mapToInt(machine -> machine.nodes().size()).sum();
        return nodes == group.size() && whole.size() < nodes && whole.size() <= NAMES_MAX
                ? whole.stream().map(MachineView::tag).toList()
                : List.of();
    }
}
