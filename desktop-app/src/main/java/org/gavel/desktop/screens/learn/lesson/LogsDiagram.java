package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;

/** Draws the bids in the log of each node that serves the auction when the diagram is opened. */
final class LogsDiagram implements DiagramSource {
    /** A node's part in the auction, and the sentence that reports a change to it. */
    private enum Role {
        AUCTIONEER("auctioneer", " takes over as auctioneer."),
        NOMINATED("nominated", " is nominated and collects promises."),
        VOTER("voter", " is a voter again."),
        FOLLOWER("follower", " is not a voter."),
        CUT_OFF("cut off", " is cut off."),
        CRASHED("crashed", " crashes.");

        private final String word;
        private final String sentence;

        Role(String word, String sentence) {
            this.word = word;
            this.sentence = sentence;
        }
    }

    private record Replica(Role role, List<LoggedBid> bids) {}

    private final LessonCluster cluster;
    private final Map<String, Replica> replicas = new LinkedHashMap<>();
    private final Set<LoggedBid> committed = new LinkedHashSet<>();
    private String caption = "Each row shows the bids in one node's log.";

    LogsDiagram(LessonCluster cluster) {
        this.cluster = cluster;
        List<SimulatedNode> nodes =
                new ArrayList<>(cluster.auctioneer().stream().toList());
        nodes.addAll(cluster.world().followers(cluster.auctionId()));
        nodes.forEach(node -> replicas.put(node.name(), new Replica(role(node), read(node))));
    }

    @Override
    public Diagram draw() {
        Set<LoggedBid> before = Set.copyOf(committed);
        List<String> news = new ArrayList<>();
        replicas.replaceAll((name, old) -> update(cluster.world().node(name), old, news));
        committed.stream()
                .filter(bid -> !before.contains(bid))
                .forEach(bid -> news.add("A majority of the voters has " + bid.phrase() + ", so it is committed."));
        if (!news.isEmpty()) {
            caption = String.join(" ", news);
        }
        List<Row> rows = new ArrayList<>();
        replicas.forEach((name, replica) -> rows.add(new Row(name, replica.role().word, cells(replica))));
        return new Diagram("Logs", caption, List.of(), List.of(), List.of(new Table("Bids in each log", rows)));
    }

    private Replica update(SimulatedNode node, Replica old, List<String> news) {
        Replica now = new Replica(role(node), node.isAlive() ? read(node) : old.bids());
        if (now.role() != old.role()) {
            boolean reconnected = old.role() == Role.CUT_OFF && now.role() != Role.CRASHED;
            news.add(node.name() + (reconnected ? " is connected again." : now.role().sentence));
            if (now.role() == Role.NOMINATED) {
                committed.stream()
                        .filter(bid -> !now.bids().contains(bid))
                        .forEach(bid -> news.add("Its own log lacks " + bid.phrase() + "."));
            }
        }
        for (LoggedBid bid : now.bids()) {
            if (!old.bids().contains(bid)) {
                news.add(
                        now.role() == Role.NOMINATED
                                ? node.name() + " copies " + bid.phrase() + " from a voter that has promised."
                                : node.name() + " adds " + bid.phrase() + " to its log.");
            }
        }
        return now;
    }

    private List<Cell> cells(Replica replica) {
        List<Cell> cells = new ArrayList<>();
        for (LoggedBid bid : replica.bids()) {
            cells.add(new Cell(
                    bid.bidder() + " " + MoneyFormat.PLAIN.format(bid.cents()),
                    committed.contains(bid) ? Tone.DONE : Tone.WAITING));
        }
        committed.stream()
                .filter(bid -> !replica.bids().contains(bid))
                .forEach(bid -> cells.add(new Cell("missing", Tone.MISSING)));
        return cells;
    }

    private Role role(SimulatedNode node) {
        if (!node.isAlive()) {
            return Role.CRASHED;
        }
        var group = node.facts().auctionGroup();
        if (cluster.isCutOff(node)) {
            return Role.CUT_OFF;
        }
        if (group == null || group.latestConfiguration() == null) {
            return Role.FOLLOWER;
        }
        return switch (group.status().role()) {
            case SERVING -> Role.AUCTIONEER;
            case CANDIDATE, LEADER -> Role.NOMINATED;
            default -> group.latestConfiguration().contains(node.uid()) ? Role.VOTER : Role.FOLLOWER;
        };
    }

    /** Returns the bids in the node's log, and notes those that it knows to be committed. */
    private List<LoggedBid> read(SimulatedNode node) {
        List<LoggedBid> bids = LoggedBid.in(cluster.world(), node);
        bids.stream()
                .filter(bid -> bid.index() <= node.facts().auctionGroup().committedIndex())
                .forEach(committed::add);
        return bids;
    }
}
