package org.gavel.node.server.state.directory;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;

/** Says which member serves which auction, and who is free for another one. */
public final class Duties {
    private final AuctionDirectory directory;
    private final Supplier<RingView> view;
    private boolean sharesNodes;
    private boolean united;

    Duties(AuctionDirectory directory, Supplier<RingView> view) {
        this.directory = directory;
        this.view = view;
    }

    /** Returns true if every member serves every auction. */
    public boolean isUnited() {
        return united;
    }

    /** Returns true if a node may serve several auctions at once. */
    public boolean sharesNodes() {
        return sharesNodes;
    }

    /** Returns the auctions that this incarnation of a node serves, the oldest first. */
    public List<DirectoryEntry> auctionsOf(NodeRef node) {
        return directory.byNode(node);
    }

    /** Returns the auction that gives this incarnation of a node its role: one that it leads, or else its oldest. */
    public Optional<DirectoryEntry> auctionOf(NodeRef node) {
        List<DirectoryEntry> served = directory.byNode(node);
        for (DirectoryEntry entry : served) {
            if (entry.group().active().equals(node.uid())) {
                return Optional.of(entry);
            }
        }
        return served.isEmpty() ? Optional.empty() : Optional.of(served.get(0));
    }

    /** Does the same for a member of the view. */
    public Optional<DirectoryEntry> auctionOf(Uid uid) {
        return view.get().member(uid).map(Member::node).flatMap(this::auctionOf);
    }

    /** Returns another auction that keeps a node from serving the given one, which is null for a new auction. */
    public Optional<DirectoryEntry> busyElsewhere(NodeRef node, DirectoryEntry wanted) {
        return sharesNodes
                ? Optional.empty()
                : auctionOf(node)
                        .filter(other -> wanted == null || !other.auctionId().equals(wanted.auctionId()));
    }

    /** Returns true if the node does not serve the auction, and nothing keeps it from doing so. */
    public boolean mayJoin(NodeRef node, DirectoryEntry auction) {
        return auction.group().members().stream().noneMatch(node::sameStart)
                && busyElsewhere(node, auction).isEmpty();
    }

    /** Returns the members that can take one more auction, in ring order. The manager is never one of them. */
    public List<NodeRef> availableNodes() {
        return view.get().nodes().stream()
                .filter(n -> !n.uid().equals(view.get().inm())
                        && busyElsewhere(n, null).isEmpty())
                .toList();
    }

    RingOutcome share(DirectoryCommand.Share command) {
        sharesNodes = true;
        return RingOutcome.accepted(command.type());
    }

    /**
     * The first acceptors of an older sale may have been replaced long ago, so none of them may begin its log again.
     */
    RingOutcome unite(DirectoryCommand.Unite command) {
        if (!united) {
            directory.all().stream()
                    .filter(e -> e.stage() == AuctionStage.RUNNING)
                    .forEach(e -> directory.put(e.servedBy(view.get().nodes(), List.of())));
        }
        united = true;
        sharesNodes = true;
        return RingOutcome.accepted(command.type());
    }

    void assignAllMembers() {
        if (united) {
            directory.all().stream()
                    .filter(DirectoryEntry::isBusy)
                    .forEach(e -> directory.put(
                            e.servedBy(view.get().nodes(), e.group().acceptors())));
        }
    }

    void restore(boolean isSharing, boolean isUnited) {
        sharesNodes = isSharing;
        united = isUnited;
    }
}
