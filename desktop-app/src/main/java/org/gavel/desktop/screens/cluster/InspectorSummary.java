package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.InjectedFault;

/** The view model of the inspector's summary: the status, a few rows, and one phrase for each section. */
record InspectorSummary(NodeView node, ClusterView view) {
    /** How a status is coloured. */
    enum Tone {
        GOOD,
        WARNING,
        BAD
    }

    /** Whether the node responds, and since when. */
    record Status(Tone tone, String word, String time) {}

    String duty(List<BoardLine> board) {
        String duty = ClusterPhrases.duty(node, board);
        if (!hasReported()) {
            return node.status().view().isEmpty() ? "Outside the ring" : "Member of the ring";
        }
        return node.health().isLiving() ? ClusterPhrases.capitalised(duty) : "Was " + duty;
    }

    Status status() {
        String seen = NodeWords.time(node.seenMsAgo()) + " ago";
        return switch (node.health()) {
            case DEAD -> stopped();
            case SUSPECTED -> new Status(Tone.WARNING, "Suspected", "seen " + seen);
            case LATE -> new Status(Tone.WARNING, "Late", "seen " + seen);
            case ALIVE ->
                ClusterModel.isOverdue(node.status(), node.seenMsAgo())
                        ? new Status(Tone.WARNING, "Late", "seen " + seen)
                        : new Status(Tone.GOOD, "Responding", seen);
        };
    }

    private Status stopped() {
        return switch (view.power().of(node.uid())) {
            case STARTING -> new Status(Tone.WARNING, "Starting", "");
            case OFF -> new Status(Tone.BAD, "Power off", "");
            case ABSENT -> new Status(Tone.BAD, node.has(InjectedFault.Kind.KEEP_DOWN) ? "Kept down" : "Off", "");
            case ON -> new Status(Tone.BAD, "Down", "for " + NodeWords.time(node.downMs()));
        };
    }

    /** Returns false for a machine that the app has never seen running, which has no values to show. */
    boolean hasReported() {
        return view.power().of(node.uid()) != NodePower.ABSENT;
    }

    /** Returns the rows, followed by the node's web address if it is alive and serves phones. */
    List<InspectorRow> rows(PhoneStatus phones) {
        List<InspectorRow> rows = rows();
        phones.addressOf(node.uid())
                .filter(url -> node.health().isLiving())
                .ifPresent(url -> rows.add(new InspectorRow("Web address", url, "The node serves phones here.")));
        return rows;
    }

    List<InspectorRow> rows() {
        List<InspectorRow> rows = new ArrayList<>();
        if (!hasReported()) {
            return rows;
        }
        if (!node.health().isLiving()) {
            rows.add(
                    new InspectorRow("Reason", ClusterPhrases.capitalised(node.why()), "Why the node counts as down."));
            rows.add(new InspectorRow(
                    "Values below", "From its last report", "A node that is down reports nothing new."));
            return rows;
        }
        if (node.role().leads()) {
            view.elections().all().stream()
                    .filter(election -> election.account().leader().equals(node.uid())
                            && election.account().isOfRing() == (node.role() == Role.INM))
                    .reduce((older, newer) -> newer)
                    .ifPresent(election -> rows.add(new InspectorRow(
                            "Elected",
                            NodeWords.time(Math.max(0, view.nowMs() - election.atMs())) + " ago",
                            "When the node began to lead.")));
        }
        if (node.role() == Role.ACTIVE || node.role() == Role.FORMER) {
            rows.add(followers());
        } else if (node.role() == Role.INM
                && node.uid().equals(view.accounts().ring().leader())) {
            rows.add(row(
                    "Idle nodes",
                    view.nodes().stream()
                            .filter(peer -> peer.health().isLiving() && peer.role() == Role.IDLE)
                            .map(NodeView::name)
                            .toList(),
                    "The manager assigns them to auctions."));
        }
        NodeStatus.LogStatus log = node.status().auction();
        if (log != null) {
            rows.add(new InspectorRow(
                    "Log entries",
                    log.commitIndex() + " of " + log.lastIndex() + " committed",
                    "The auction's log holds its bids and other commands."));
        }
        String next = node.status().successor();
        rows.add(new InspectorRow(
                "Next node",
                next == null || next.isEmpty() ? "None" : view.nameOf(Uid.parseHex(next)),
                "The node's successor in the ring."));
        return rows;
    }

    /** Returns the followers that the node itself counts on. */
    private InspectorRow followers() {
        List<String> names = Stream.ofNullable(node.status().details())
                .flatMap(details -> Stream.ofNullable(details.auctionLog()))
                .flatMap(log -> log.holders().stream())
                .filter(NodeStatus.Holder::up)
                .map(holder -> view.nameOf(Uid.parseHex(holder.uid())))
                .toList();
        return row("Followers", names, "They store the bids and can take over.");
    }

    private static InspectorRow row(String name, List<String> peers, String meaning) {
        return new InspectorRow(name, peers.isEmpty() ? "None" : ClusterPhrases.list(peers), meaning);
    }

    /** Returns the phrase beside a section's title. */
    String gist(InspectorSection section) {
        NodeStatus status = node.status();
        NodeStatus.LogStatus auction = status.auction();
        int suspects = status.suspicions() == null ? 0 : status.suspicions().size();
        return switch (section) {
            case ELECTION ->
                node.electing() ? "In progress" : "Epoch " + (auction == null ? status.epoch() : auction.epoch());
            case REPLICATION -> replication();
            case HEARTBEAT -> suspects == 0 ? "Suspects no peer" : "Suspects " + Plurals.count(suspects, "peer");
            case MULTICAST -> auction == null ? "Not in an auction" : "Delivered up to " + auction.commitIndex();
            case RING -> status.view() == null || status.view().isEmpty() ? "No view" : "View " + status.view();
            case DISCOVERY -> ClusterPhrases.capitalised(status.phase().word());
            case LINK -> status.address();
        };
    }

    private String replication() {
        NodeStatus status = node.status();
        boolean ofAuction = status.auction() != null;
        NodeStatus.LogStatus log = ofAuction ? status.auction() : status.ringLog();
        if (log == null) {
            return "No log";
        }
        NodeStatus.Details details = status.details();
        NodeStatus.LogReport report = details == null ? null : ofAuction ? details.auctionLog() : details.ringLog();
        if (report == null || report.holders() == null || report.holders().isEmpty()) {
            return "Stored up to " + log.lastIndex();
        }
        long current = report.holders().stream()
                .filter(holder -> holder.up() && holder.heldIndex() >= 0 && holder.lag() == 0)
                .count();
        return current + " of " + Plurals.count(report.holders().size(), "peer") + " up to date";
    }
}
