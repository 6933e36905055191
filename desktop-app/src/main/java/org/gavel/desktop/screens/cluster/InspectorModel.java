package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.Replicas;

/** What the inspector says of a node, protocol by protocol. Knows no control. */
final class InspectorModel {
    private static final String NONE = "–";
    private static final int HEARD_MAX = 12;

    private final List<InspectorRow> rows = new ArrayList<>();
    private final NodeView node;
    private final NodeStatus status;
    private final ClusterView view;

    private InspectorModel(NodeView node, ClusterView view) {
        this.node = node;
        this.status = node.status();
        this.view = view;
    }

    static List<InspectorRow> rows(InspectorSection section, NodeView node, ClusterView view) {
        InspectorModel model = new InspectorModel(node, view);
        switch (section) {
            case DISCOVERY -> model.discovery();
            case LINK -> model.link();
            case HEARTBEAT -> model.heartbeat();
            case RING -> model.ring();
            case ELECTION -> model.election();
            case MULTICAST -> model.multicast();
            case REPLICATION -> model.replication();
        }
        return List.copyOf(model.rows);
    }

    private void row(String name, String value, String meaning) {
        rows.add(new InspectorRow(name, value == null || value.isEmpty() ? NONE : value, meaning));
    }

    private String name(String uid) {
        if (uid == null || uid.isEmpty()) {
            return NONE;
        }
        Uid parsed = Uid.parseHex(uid);
        return view.nameOf(parsed) + " (" + parsed.shortForm() + ")";
    }

    private void discovery() {
        row("node ID", node.uid().toString(), "Elections compare the whole ID. The ring shows its first four digits.");
        row("phase", status.phase().word(), status.phase() == NodePhase.BOUND
            ? "The node holds a replica of an auction, so it waits for that auction's ring and joins no other. "
                + "If that ring never returns, stop the node, delete its data folder if it has one, and restart it. This discards the replica."
            : "Searching, founding (bootstrapping a ring), joining, or member of a view.");
        row("address", status.address(), "Other nodes learn this address from the node's hello broadcast.");
        row("started", java.time.Instant.ofEpochMilli(status.incarnation()).atZone(java.time.ZoneId.systemDefault()).toLocalDateTime()
            .truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString().replace('T', ' '), "The node's incarnation: when its state was created. A restart with the same data folder keeps it.");
        row("manager", name(status.inm()), "The Idle Node Manager (INM), according to this node.");
        row("last report", NodeWords.time(node.seenMsAgo()) + " ago", "The age of the values on this page.");
        row("allows faults", status.details() == null ? NONE : status.details().allowFaults() ? "yes" : "no", "Whether it was started with --allow-faults.");
    }

    private void link() {
        row("datagrams sent", number(status.datagramsSent()), "Datagrams sent since the node started.");
        row("resent", number(status.datagramsResent()), "Retransmitted because no acknowledgement arrived.");
        if (status.details() == null || status.details().link() == null) {
            return;
        }
        NodeStatus.LinkReport link = status.details().link();
        row("received", number(link.received()), "Datagrams received, excluding the node's own broadcasts.");
        row("messages delivered", number(link.delivered()), "Delivered to the layer above, in order and exactly once.");
        row("duplicates", number(link.duplicates()), "Received twice. They are acknowledged again but not delivered again.");
        row("bare acknowledgements", number(link.acksAlone()), "Datagrams that carried only an acknowledgement.");
        row("malformed", number(link.malformed()), "Datagrams that were dropped because they could not be decoded.");
        row("window full", number(link.windowFull()), "Messages refused because the send window was full.");
        row("links", number(link.links()), "Peers to which the node has a reliable link.");
        row("round trip to successor", link.successorRoundTripMicros() == 0 ? NONE : String.format(Locale.ROOT, "%.2f ms", link.successorRoundTripMicros() / 1_000.0),
            "The smoothed value that the retransmission timer uses.");
    }

    private void heartbeat() {
        row("period", status.details() == null ? NONE : NodeWords.time(status.details().heartbeatMs()), "The interval between heartbeats to each monitored peer.");
        row("suspects", names(status.suspicions()), "Peers that are overdue or appear to have crashed.");
        if (status.details() != null && status.details().suspicionWhys() != null) {
            status.details().suspicionWhys().forEach(doubt -> row("reason", doubt.why(), "Why the node suspects " + name(doubt.uid()) + "."));
        }
        List<NodeStatus.Heard> heard = status.lastHeardMs() == null ? List.of() : status.lastHeardMs();
        heard.stream().limit(HEARD_MAX).forEach(h -> row("last seen: " + name(h.uid()), h.ageMs() < 0 ? NONE : h.ageMs() + " ms ago",
            "Any traffic counts as a heartbeat."));
        if (heard.size() > HEARD_MAX) {
            row("and", (heard.size() - HEARD_MAX) + " more", "Other monitored peers.");
        }
        if (heard.isEmpty()) {
            row("monitors", "nobody", "A single idle node has no peers to monitor.");
        }
    }

    private void ring() {
        row("view", status.view(), "The epoch of the manager that created the view, and the view's number.");
        row("epoch", number(status.epoch()), "The latest epoch of the ring that this node knows.");
        row("manager", name(status.inm()), "The Idle Node Manager (INM), according to this node.");
        row("successor", name(status.successor()), "The next member. It receives this node's election tokens.");
        row("predecessor", name(status.predecessor()), "The previous member.");
        row("read-only responder", status.caretaker() ? "yes" : "no", "In a network partition without a manager, one member answers queries but changes nothing.");
    }

    private void election() {
        List<NodeStatus.ElectionReport> elections = status.details() == null || status.details().elections() == null ? List.of() : status.details().elections();
        if (elections.isEmpty()) {
            row("state", status.election() == null ? "" : status.election().name().toLowerCase(Locale.ROOT), "The node's state in the ring's election.");
        }
        for (NodeStatus.ElectionReport e : elections) {
            String of = e.group() == 1 ? "ring" : node.auctionId().isEmpty() ? "auction" : node.auctionId();
            row(of + ": state", e.state(), "Idle, participant, outbid, relay (not a candidate, forwards every token), nominated or decided.");
            row("epoch", e.epoch() + " (view " + e.view() + ")", "The epoch for which the winner will request promises.");
            row("started because", e.because(), "Why the last election began.");
            row("own token", e.candidate() ? node.shortUid() : "none", "This node's ID, if it is a candidate.");
            row("highest seen", name(e.best()), "The candidate with the highest ID whose token reached this node.");
            row("forwarded / discarded", e.passed() + " / " + e.swallowed(), "Tokens with a higher ID are forwarded; those with a lower ID are discarded.");
            row("hops so far", number(e.hops()), "How far the highest token had travelled when it arrived.");
            row("next token goes to", name(e.successor()), "The next live successor.");
        }
    }

    private void multicast() {
        NodeStatus.LogStatus log = status.auction();
        if (log == null) {
            row("auction", "none", "Only an auction's group uses total-order multicast.");
            return;
        }
        row("sequenced by", node.role() == org.gavel.desktop.model.Role.ACTIVE ? "itself" : name(leader(status.details() == null ? null : status.details().auctionLog())),
            "The auctioneer assigns each command a sequence number.");
        row("delivered up to", number(log.commitIndex()), "Entries are delivered after they commit, without gaps.");
        row("waiting", number(Math.max(0, log.lastIndex() - log.commitIndex())), "Entries that are stored but not yet committed or delivered.");
        row("participants", status.details() == null || status.details().participants() < 0 ? NONE : number(status.details().participants()),
            "Clients that receive events from this node. Only an auctioneer has any.");
    }

    private static String leader(NodeStatus.LogReport report) {
        return report == null ? "" : report.leader();
    }

    private void replication() {
        log("ring log", status.ringLog(), status.details() == null ? null : status.details().ringLog());
        if (status.auction() != null) {
            log(node.auctionId(), status.auction(), status.details() == null ? null : status.details().auctionLog());
        }
    }

    private void replicas(Replicas table) {
        row("votes", table.present() + ", needs " + table.needed(), "The voters that could vote now, and how many make a quorum.");
        table.rows().stream().filter(replica -> replica.forgotten() || replica.state() != Replicas.Log.TRUSTED).forEach(replica ->
            row("log of " + name(replica.uid()), replica.forgotten() ? "forgotten" : replica.state().name().toLowerCase(Locale.ROOT), "The group cannot rely on this replica."));
    }

    private void log(String of, NodeStatus.LogStatus log, NodeStatus.LogReport report) {
        if (log == null) {
            row(of, "none", "The node has not joined a ring.");
            return;
        }
        row(of + ": role", log.role().word(), "Follower, candidate, or leader of the group.");
        row("epoch", number(log.epoch()), "The epoch of the current leader.");
        if (report != null) {
            row("promised", number(report.promisedEpoch()), "The node rejects lower epochs, which fences off former leaders.");
        }
        row("stored / committed", log.lastIndex() + " / " + log.commitIndex(), "The last entry in the node's log, and the last one known to be committed.");
        row("last entries", log.tail() == null ? NONE : String.join(" ", log.tail().subList(Math.max(0, log.tail().size() - 4), log.tail().size())),
            "Shown as epoch.index: + is committed, - is only stored.");
        if (report != null && report.holders() != null) {
            report.holders().forEach(h -> row((h.acceptor() ? "voter " : "learner ") + name(h.uid()),
                h.heldIndex() < 0 ? "unknown" : h.heldIndex() + (h.lag() > 0 ? ", " + h.lag() + " behind" : "") + (h.up() ? "" : ", down"),
                "The last entry that this peer has acknowledged."));
        }
        if (report != null && report.replicas() != null) {
            replicas(report.replicas());
        }
        if (log.notice() != null && !log.notice().isEmpty()) {
            row("notice", log.notice(), "Why the log cannot commit.");
        }
    }

    private String names(List<String> uids) {
        return uids == null || uids.isEmpty() ? "nobody" : uids.stream().map(this::name).collect(Collectors.joining(", "));
    }

    private static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number).replace(',', '\u2009');
    }
}
