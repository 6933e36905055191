package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.faults.DeposedLeader;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;

/**
 * What the slot above the ring says about the cluster.
 *
 * @param lines the sentences, the most important one first
 */
record News(Urgency urgency, List<String> lines) {
    /** A longer banner is broken into its sentences, so that the slot can leave some to the details. */
    private static final int LINE_CHARS_MAX = 140;

    /** Decides which other cards the news displaces. */
    enum Urgency {
        /** The guide and an election's result come first. */
        CALM,
        /** An election's result comes first. */
        WARNING,
        /** Only the steps of an election come first. */
        FAULT
    }

    /**
     * Words the present state.
     *
     * @param banners those that the user has not closed
     * @param result the outcome of the last election, or an empty string
     */
    static News of(ClusterView view, List<Banner> banners, String result) {
        InjectedFaults injected = InjectedFaults.of(view);
        List<String> lines = new ArrayList<>();
        List<GroupAccount> troubled = withoutQuorum(view);
        troubled.stream().filter(group -> !group.isOfRing()).forEach(auction -> explain(auction, lines));
        Optional<Split> sides = Split.of(view, injected.partition());
        Optional<DeposedLeader> deposed = sides.flatMap(any -> DeposedLeader.all(view).stream()
                .filter(leader -> leader.group().state() == GroupState.SERVING && view.responds(leader.node()))
                .findFirst());
        deposed.map(leader -> twoLeaders(leader, view)).ifPresent(lines::add);
        sides.map(Split::headline).ifPresent(lines::add);
        deposed.map(leader -> outlook(leader, view)).ifPresent(lines::add);
        boolean split = sides.isPresent();
        troubled.stream().filter(GroupAccount::isOfRing).forEach(ring -> explain(ring, lines));
        lines.addAll(sentences(banners, Banner.Kind.POWER_OFF));
        List<InjectedFaults.Line> faults = injected.lines();
        faults.stream().filter(fault -> !fault.isKeptDown()).forEach(fault -> lines.add(sentence(fault, split)));
        if (!split && !view.power().isCut() && !view.isStale() && !view.isCutOff()) {
            MachineView.several(view).stream()
                    .filter(machine -> machine.nodes().size() > 1 && !machine.isResponding())
                    .filter(machine -> machine.nodes().stream()
                            .anyMatch(node -> injected.note(node.uid()).isEmpty()))
                    .forEach(machine -> lines.add("Machine " + machine.tag() + " is not responding."));
        }
        if (!split) {
            lines.addAll(sentences(banners, Banner.Kind.SPLIT));
        }
        // A partition explains a missing quorum, but not why the app itself misses most nodes.
        if (troubled.isEmpty() && (!split || view.isCutOff())) {
            lines.addAll(sentences(banners, Banner.Kind.NO_QUORUM));
        }
        List<String> warnings = sentences(banners, Banner.Kind.WARNING);
        boolean fault = !lines.isEmpty() || view.isStale() || view.isCutOff();
        if (!lines.isEmpty() && !result.isEmpty() && troubled.isEmpty()) {
            lines.add(result);
        }
        // A node that is kept down has merely crashed, and the election that follows is the news.
        faults.stream().filter(InjectedFaults.Line::isKeptDown).forEach(down -> lines.add(sentence(down, split)));
        lines.addAll(view.isStale() ? 0 : lines.size(), warnings);
        lines.addAll(sentences(banners, Banner.Kind.NOTICE));
        Urgency urgency = fault ? Urgency.FAULT : lines.isEmpty() ? Urgency.CALM : Urgency.WARNING;
        if (lines.isEmpty()) {
            lines.add(health(view));
        }

        return new News(urgency, lines);
    }

    private static String twoLeaders(DeposedLeader leader, ClusterView view) {
        long count = DeposedLeader.of(leader.group(), view).size() + 1;
        return (count == 2 ? "Two" : count) + " nodes believe that they are the "
                + leader.office().word() + ". Only "
                + view.nameOf(leader.group().leader())
                + (leader.group().isOfRing() ? " can start auctions." : " can accept bids.");
    }

    private static String outlook(DeposedLeader leader, ClusterView view) {
        return leader.node().name() + " has not heard of epoch " + leader.groupEpoch()
                + leader.superseded().stream()
                        .map(LogCell::summary)
                        .filter(entry -> entry != null && entry.cents() != null)
                        .findFirst()
                        .map(bid -> ". Its entry of "
                                + MoneyFormat.of(view, leader.group().auctionId())
                                        .format(bid.cents())
                                + " will never be committed, so the bid counts only if it is sent again.")
                        .orElse(", and can commit nothing.");
    }

    /** Returns the groups whose lack of a quorum is news, the auctions first. */
    static List<GroupAccount> withoutQuorum(ClusterView view) {
        List<Long> announced = view.banners().stream()
                .filter(Banner::isAboutQuorum)
                .map(Banner::group)
                .toList();
        return view.accounts()
                .all()
                .filter(group -> group.lacksQuorum() && announced.contains(group.group()))
                .toList();
    }

    private static void explain(GroupAccount group, List<String> lines) {
        Stream.of(AccountWords.trouble(group), AccountWords.advice(group))
                .filter(line -> !line.isEmpty())
                .forEach(lines::add);
    }

    private static String sentence(InjectedFaults.Line fault, boolean split) {
        String left = Durations.clock(fault.leftMs() + 500);
        boolean inHeadline = split && fault.isPartition();
        return (inHeadline ? "The partition" : fault.text() + ". This fault") + " ends by itself in " + left + ".";
    }

    private static List<String> sentences(List<Banner> banners, Banner.Kind kind) {
        return banners.stream()
                .filter(banner -> banner.kind() == kind)
                .map(Banner::sentence)
                .flatMap(text -> Stream.of(text.split("(?<=\\.) ", text.length() > LINE_CHARS_MAX ? 0 : 1)))
                .toList();
    }

    private static String health(ClusterView view) {
        if (view.isStale() || view.isCutOff()) {
            return "Most nodes are out of this computer's reach.";
        }
        List<NodeView> absent =
                view.nodes().stream().filter(node -> !view.responds(node)).toList();
        return switch (absent.size()) {
            case 0 -> "Every node is responding.";
            case 1 -> absent.get(0).name() + " is not responding.";
            default -> absent.size() + " nodes are not responding.";
        };
    }
}
