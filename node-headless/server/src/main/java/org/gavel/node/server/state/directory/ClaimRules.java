package org.gavel.node.server.state.directory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemState;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.node.server.state.items.ItemStock;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;

/** Who may be assigned to what: reads the ring's state, changes nothing, and names why not. */
final class ClaimRules {
    /** One active and three followers (protocol.md section 9). */
    static final int GROUP_NODES_MAX = 4;

    private final DirectoryState directory;
    private final ItemState items;
    private final Supplier<RingView> view;

    ClaimRules(DirectoryState directory, ItemState items, Supplier<RingView> view) {
        this.directory = directory;
        this.items = items;
        this.view = view;
    }

    /** Why this claim is refused; null if it holds. */
    String refusal(DirectoryCommand.Claim claim) {
        String item = itemRefusal(claim.start());
        return item != null || directory.duties().isUnited() ? item : nodesRefusal(claim);
    }

    /** Why this item cannot be claimed, whoever would serve it; null if it can. */
    String itemRefusal(DirectoryCommand.Start start) {
        if (directory.duties().sharesNodes() && directory.auctionsRunning().size() >= DirectoryState.SHARED_AUCTIONS_MAX) {
            return "an event can have " + DirectoryState.SHARED_AUCTIONS_MAX + " unfinished sales at a time; end or cancel one first";
        }
        CatalogueItem item = items.item(start.itemId()).orElse(null);
        if (item == null && start.sale() != null) {
            return termsRefusal(start, start.sale());
        }
        if (item == null && start.row() != null) {
            return rowRefusal(start);
        }
        if (item == null) {
            return ItemStock.unknownItem(start.itemId());
        }
        if (item.status() == ItemStatus.SOLD) {
            return "item '" + start.itemId() + "' was sold in " + item.auctionId() + "; 'list' shows what is left";
        }
        if (item.status() == ItemStatus.CLAIMED) {
            boolean cancelled = directory.auction(item.auctionId()).map(e -> e.stage().isOver()).orElse(true);
            if (start.sale() != null && !cancelled) {
                return "a sale '" + start.itemId() + "' already exists (" + item.auctionId() + "); give this one another name, or wait until it ends";
            }
            return "item '" + start.itemId() + "' belongs to auction " + item.auctionId()
                    + (cancelled ? ", which was cancelled; an operator can release it" : "; join that one");
        }
        return start.sale() != null || start.row() != null ? "an item '" + start.itemId() + "' already exists; give the sale another name" : termsRefusal(start, item.item());
    }

    private String rowRefusal(DirectoryCommand.Start start) {
        if (!start.row().id().equals(start.itemId()) || start.row().sale() != null) {
            return ItemStock.unknownItem(start.itemId());
        }
        String refusal = items.external().claimRefusal();
        return refusal != null ? refusal : termsRefusal(start, start.row());
    }

    private static String termsRefusal(DirectoryCommand.Start start, Item item) {
        long longestMs = start.sale() == null ? AuctionTerms.DURATION_MS_MAX : AuctionTerms.SALE_MS_MAX;
        if (start.durationMs() < 1 || start.durationMs() > longestMs) {
            return "the duration must be between 1 ms and " + TimeUnit.MILLISECONDS.toDays(longestMs)
                    + " days, but is " + start.durationMs() + " ms";
        }
        Item priced = item.withPrices(start.startPriceCents(), start.reserveCents());
        Optional<String> complaint = priced.complaint();
        return complaint.isPresent() ? complaint.get() : Participant.nameComplaint(start.sellerName()).orElse(null);
    }

    private String nodesRefusal(DirectoryCommand.Claim claim) {
        if (claim.members().isEmpty() || claim.members().size() > GROUP_NODES_MAX || claim.acceptors().isEmpty()) {
            return "an auction needs 1 to " + GROUP_NODES_MAX + " nodes with at least one acceptor among them";
        }
        Set<Uid> seen = new HashSet<>();
        for (NodeRef node : claim.members()) {
            String refusal = seen.add(node.uid()) ? nodeRefusal(node, null) : node + " is named twice";
            if (refusal != null) {
                return refusal;
            }
        }
        for (Acceptor acceptor : claim.acceptors()) {
            if (!claim.members().stream().anyMatch(n -> n.sameStart(acceptor.node()))) {
                return "acceptor " + acceptor.node() + " is not one of the auction's nodes";
            }
        }
        return null;
    }

    /** Why this node cannot serve {@code auction} (null: a new one); null if it can, or serves it already. */
    private String nodeRefusal(NodeRef node, DirectoryEntry auction) {
        Optional<DirectoryEntry> other = directory.duties().busyElsewhere(node, auction);
        if (other.isPresent()) {
            return "node " + node + " is not idle; it serves " + other.get().auctionId();
        }
        if (auction != null && !directory.duties().mayJoin(node, auction)) {
            return null;
        }
        if (!view.get().contains(node.peer())) {
            return "node " + node + " is not a member of the ring";
        }
        // A node of a running auction may have been elected INM while the ring took it for idle; it is named like any other, and yields as soon as an idle node exists.
        return auction == null && node.uid().equals(view.get().inm()) ? "node " + node + " is the manager and is not idle" : null;
    }

    /** Why this report of an active is refused; null if it holds. */
    String activationRefusal(DirectoryEntry entry, DirectoryCommand.Activated report) {
        if (entry.stage().isOver()) {
            return entry.auctionId() + " is " + entry.stage().word();
        }
        DirectoryEntry.Group group = entry.group();
        if (report.epoch() < group.epoch() || report.epoch() == group.epoch() && !report.active().equals(group.active())) {
            return "epoch " + report.epoch() + " of " + entry.auctionId() + " is over; " + group.active().shortForm() + " leads epoch "
                    + group.epoch();
        }
        // A later epoch may be led by one that was to be replaced and was not yet: the group elects among those that it counts itself.
        if (!group.contains(report.active()) && !report.members().contains(report.active())) {
            return report.active().shortForm() + " is not a member of " + entry.auctionId();
        }
        for (Uid uid : report.members()) {
            NodeRef node = resolve(group, uid);
            String refusal = node == null ? uid.shortForm() + " is unknown to the ring" : group.contains(uid) ? null : nodeRefusal(node, entry);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /**
     * The group as its active reports it. Members that were reserved and not yet reported stay: the report may have been written before
     * the active heard of them, and a node on its way in must not be given to another auction. There are no more than four: an active counts those whom the
     * ring has replaced until the others are there, and named again they would stay for ever.
     */
    DirectoryEntry.Group reportedGroup(DirectoryEntry.Group group, DirectoryCommand.Activated report) {
        List<Uid> reserved = new ArrayList<>(group.reserved());
        reserved.removeAll(report.members());
        Set<Uid> reported = new HashSet<>(report.members());
        reported.add(report.active());
        List<NodeRef> members = new ArrayList<>(group.members());
        members.removeIf(known -> !report.members().isEmpty() && !reported.contains(known.uid()) && !reserved.contains(known.uid()));
        if (!group.contains(report.active())) {
            // It leads, though its place was given away: whoever is only to come makes room.
            members.sort(Comparator.comparing(known -> reserved.contains(known.uid())));
            members.subList(Math.min(members.size(), GROUP_NODES_MAX - 1), members.size()).clear();
            members.add(resolve(group, report.active()));
        }
        for (Uid uid : report.members()) {
            if (members.size() < GROUP_NODES_MAX && members.stream().noneMatch(m -> m.uid().equals(uid))) {
                members.add(resolve(group, uid));
            }
        }
        reserved.removeIf(uid -> members.stream().noneMatch(m -> m.uid().equals(uid)));
        return new DirectoryEntry.Group(List.copyOf(members), group.acceptors(), List.copyOf(reserved), group.formerBeside(members), report.active(), report.epoch());
    }

    private NodeRef resolve(DirectoryEntry.Group group, Uid uid) {
        NodeRef known = group.node(uid);
        return known != null ? known : view.get().member(uid).map(Member::node).orElse(null);
    }

    /** Why an auction cannot have these members; null if it can. */
    String membersRefusal(DirectoryEntry entry, List<NodeRef> members) {
        if (entry.stage().isOver()) {
            return entry.auctionId() + " is " + entry.stage().word();
        }
        if (members.isEmpty()) {
            return "an auction needs at least one node";
        }
        Set<Uid> seen = new HashSet<>();
        for (NodeRef node : members) {
            NodeRef known = entry.group().node(node.uid());
            String refusal = !seen.add(node.uid()) ? node + " is named twice"
                    : known != null && known.sameStart(node) ? null : nodeRefusal(node, entry);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /** The group with exactly these members; whoever is new is reserved until the active reports it. */
    DirectoryEntry.Group changedGroup(DirectoryEntry.Group group, List<NodeRef> members) {
        List<Uid> reserved = new ArrayList<>();
        for (NodeRef node : members) {
            NodeRef known = group.node(node.uid());
            if (known == null || !known.sameStart(node) || group.reserved().contains(node.uid())) {
                reserved.add(node.uid());
            }
        }
        return new DirectoryEntry.Group(members, group.acceptors(), List.copyOf(reserved), group.formerBeside(members), group.active(), group.epoch());
    }
}
