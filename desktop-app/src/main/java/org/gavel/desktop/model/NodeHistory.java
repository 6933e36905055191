package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Keeps what is known about each node's failures. Statuses, events and the nodes' memories arrive in any order, so it
 * sorts them by time, and reads a node's episodes again when there is a new sign of it.
 */
final class NodeHistory {
    /** This holds several failures of a node that 100 members suspect and probe. The oldest signs are dropped. */
    private static final int SIGNS_MAX = 1_500;

    private static final class Evidence {
        private final List<NodeSign> signs = new ArrayList<>();
        private NodeReport report;
        private boolean hasMoved;
        /** This is null while it must be read again. */
        private List<NodeEpisode> episodes = List.of();
    }

    private final Map<Uid, Evidence> nodes = BoundedCollections.map(FeedBuffer.NODES_MAX);
    private List<Election> elections = List.of();
    private List<NodeEpisode> all = List.of();

    /** Takes in a node's latest report. One that the app has made up for an absent node says nothing about times. */
    void add(NodeReport report, String name) {
        Uid uid = Uid.parseHex(report.status().uid());
        Evidence node = evidence(uid);
        NodeReport known = node.report;
        if (report.power() == NodePower.ABSENT || report == known) {
            return;
        }
        node.report = report;
        node.hasMoved |= known != null
                && !Objects.equals(known.status().address(), report.status().address());
        if (known == null || known.heardMs() != report.heardMs() || !report.isLost()) {
            add(uid, new NodeSign.Heard(report.heardMs(), name, NodeSituation.of(report.status())));
        }
        if (report.isLost()) {
            add(uid, new NodeSign.Down(report.lostMs(), report.lostCause()));
        }
    }

    void add(TraceEvent event, long nowMs) {
        long atMs = Math.min(nowMs, event.atMs());
        TraceKind kind = event.type();
        switch (kind) {
            case SUSPECTED, PROBED, PROBE_REQUESTED, CLEARED, DEAD ->
                add(event.subject(), new NodeSign.Doubted(atMs, kind, event.node(), event.finding()));
            case START, JOINED, FOLLOWS, SERVING -> add(event.node(), new NodeSign.Ran(atMs, kind == TraceKind.START));
            default -> {}
        }
    }

    /** Takes in the finished elections, which say who led, and how a leader ended. */
    void add(List<Election> finished) {
        for (Election election : finished.equals(elections) ? List.<Election>of() : finished) {
            ElectionAccount account = election.account();
            outdate(evidence(account.leader()));
            if (account.cause() == ElectionAccount.Cause.ENDED) {
                DownCause cause = account.shutDown() ? DownCause.SHUT_DOWN : DownCause.CRASHED;
                add(account.former(), new NodeSign.Succeeded(account.sinceMs(), cause, account.group()));
            }
        }
        elections = finished;
    }

    /** Inserts a sign after the others of its time, unless it is known already. */
    void add(Uid uid, NodeSign sign) {
        if (uid.isNobody()) {
            return;
        }
        Evidence node = evidence(uid);
        List<NodeSign> signs = node.signs;
        int place = signs.size();
        while (place > 0 && isBefore(sign, signs.get(place - 1))) {
            place--;
        }
        boolean isStatus = sign instanceof NodeSign.Heard;
        for (int i = place - 1; i >= 0 && signs.get(i).atMs() == sign.atMs() && !isStatus; i--) {
            if (signs.get(i).equals(sign)) {
                return;
            } else if (signs.get(i) instanceof NodeSign.Heard) {
                break;
            }
        }
        // A status that repeats the one before it matters only until the next one arrives.
        if (isStatus
                && place >= 2
                && signs.get(place - 2) instanceof NodeSign.Heard first
                && signs.get(place - 1) instanceof NodeSign.Heard second
                && first.situation().equals(second.situation())) {
            signs.remove(--place);
        }
        signs.add(place, sign);
        signs.subList(0, Math.max(0, signs.size() - SIGNS_MAX)).clear();
        outdate(node);
    }

    /** A process may start and send its first status within one millisecond. */
    private static boolean isBefore(NodeSign sign, NodeSign other) {
        return sign.atMs() == other.atMs()
                ? sign instanceof NodeSign.Ran && other instanceof NodeSign.Heard
                : sign.atMs() < other.atMs();
    }

    private void outdate(Evidence node) {
        node.episodes = null;
        all = null;
    }

    private Evidence evidence(Uid node) {
        return nodes.computeIfAbsent(node, any -> new Evidence());
    }

    private List<NodeEpisode> of(Uid uid, Evidence node) {
        if (node.episodes == null) {
            node.episodes = EpisodeReader.read(uid, node.signs, elections);
        }
        return node.episodes;
    }

    /** Returns the node's open episode, or {@link NodeEpisode#NONE}. */
    NodeEpisode open(Uid node) {
        List<NodeEpisode> episodes = of(node, evidence(node));
        return episodes.isEmpty() || !episodes.get(episodes.size() - 1).isOpen()
                ? NodeEpisode.NONE
                : episodes.get(episodes.size() - 1);
    }

    /** Returns the last episode in which the node was down. It has ended if the node is starting but not yet heard. */
    NodeEpisode lastDown(Uid node) {
        return of(node, evidence(node)).stream()
                .filter(NodeEpisode::isDown)
                .reduce(NodeEpisode.NONE, (first, second) -> second);
    }

    /** Returns whether the node has changed its address. Members that have missed that find its old port closed. */
    boolean hasMoved(Uid node) {
        return evidence(node).hasMoved;
    }

    /** Returns the episodes in which nodes were down, oldest first. */
    List<NodeEpisode> all() {
        if (all == null) {
            all = nodes.entrySet().stream()
                    .flatMap(node -> of(node.getKey(), node.getValue()).stream())
                    .filter(NodeEpisode::isDown)
                    .sorted(Comparator.comparingLong(NodeEpisode::fromMs))
                    .toList();
        }
        return all;
    }
}
