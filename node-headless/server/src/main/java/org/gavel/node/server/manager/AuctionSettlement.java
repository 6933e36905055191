package org.gavel.node.server.manager;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.auction.Auctioneer;
import org.gavel.node.server.context.Strays;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.StepTrace;

/** Ends auctions in the ring's log: it records their results, frees their nodes, and releases their items. */
public final class AuctionSettlement {
    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final AuctioneerReports reports;
    private final StartAuctionService starts;
    private final Answers answers;
    private final Strays strays;

    /** For each auction that is over: when its auctioneer last reported, or when this manager first saw it. */
    private final Map<String, Long> lingeringSinceMs = new LinkedHashMap<>();

    AuctionSettlement(
            NodeContext context,
            RingGroup<RingState> ring,
            AuctioneerReports reports,
            StartAuctionService starts,
            Answers answers,
            Strays strays) {
        this.context = context;
        this.ring = ring;
        this.reports = reports;
        this.starts = starts;
        this.answers = answers;
        this.strays = strays;
    }

    void stop() {
        lingeringSinceMs.clear();
    }

    /** Notes that the auctioneer still answers for its auction. */
    void onReport(String auctionId) {
        lingeringSinceMs.remove(auctionId);
    }

    /** Records a result. Without an auctioneer, any of the auction's nodes may report it, because it is committed. */
    public void onFinished(NodeRef from, AuctionMessage.Finished finished) {
        DirectoryEntry auction =
                ring.state().directory().auction(finished.auctionId()).orElse(null);
        if (auction == null || auction.stage().isOver()) {
            return;
        }
        // After a recovery, a former member may have the result of a replica that was overruled.
        List<NodeRef> trusted = EpochGeneration.of(auction.group().epoch()) == 0
                ? auction.group().everNamed()
                : auction.group().members();
        if (reports.isAuctioneer(from, auction)
                || !reports.isLed(auction) && trusted.stream().anyMatch(m -> m.sameStart(from))) {
            context.trace(() -> StepTrace.of(
                    AuctionTraceSource.AUCTION,
                    AuctionTraceKind.RESULT_ACCEPTED,
                    auction.assignment().group(),
                    from,
                    "records the result of " + auction.auctionId()));
            ring.group()
                    .propose(
                            new DirectoryCommand.Settle(auction.auctionId(), finished.result(), finished.history())
                                    .toBytes(),
                            0);
        } else {
            strays.drop(from, auction.assignment().group(), finished, "the sender is not the auctioneer");
        }
    }

    /** Releases an item at an operator's request, unless an auction may still be selling it. */
    public void onRelease(NodeRef client, long requestId, String itemId) {
        if (answers.giveDecided(client, requestId)) {
            return;
        }
        String name = Answers.name(requestId);
        String refusal = releaseRefusal(itemId);
        answers.decide(
                client,
                requestId,
                refusal == null
                        ? new DirectoryCommand.Release(itemId, name)
                        : ClusterCommand.Refuse.because(name, refusal));
    }

    /**
     * Returns why the item cannot be released, or null. Accepted bids would be void, although their bidders might still
     * win.
     */
    private String releaseRefusal(String itemId) {
        String auctionId =
                ring.state().items().item(itemId).map(CatalogueItem::auctionId).orElse("");
        AuctionMessage.ActiveReport report = reports.newest(auctionId);
        DirectoryEntry auction = ring.state()
                .directory()
                .auction(auctionId)
                .filter(a -> !a.stage().isOver())
                .orElse(null);
        if (auction == null) {
            return null;
        }
        if (reports.isSelling(auctionId)) {
            return "item '" + itemId + "' is being auctioned: " + auctionId + " is running on " + report.active()
                    + "; wait until it ends, or stop its nodes first";
        }
        boolean mayBeSold = reports.mayBeLed(auction) || report == null && starts.mayBegin(auction);
        return mayBeSold
                ? "item '" + itemId + "' may still be on sale: " + auctionId
                        + " may have an auctioneer that has not reported to this manager yet; try again in a moment"
                : null;
    }

    /**
     * Ends the auctions that have no nodes left, and frees the nodes of those that are over. An auction is cancelled
     * only once all its nodes are known to have ended, because those that are merely cut off may still be selling.
     */
    void beat() {
        RingView view = ring.view();
        for (DirectoryEntry auction : ring.state().directory().auctions()) {
            boolean orphaned = auction.group().members().stream().noneMatch(m -> view.contains(m.peer()));
            if (!auction.stage().isOver() && haveAllEnded(auction)) {
                ring.group()
                        .propose(
                                callOff(auction, "all its nodes are confirmed dead")
                                        .toBytes(),
                                0);
            } else if (!auction.freed()
                    && (orphaned && auction.stage().isOver()
                            || auction.stage() == AuctionStage.CANCELLED
                            || hasLingered(auction))) {
                ring.group().propose(new DirectoryCommand.Freed(auction.auctionId()).toBytes(), 0);
            }
        }
        lingeringSinceMs.keySet().removeIf(reports::isForgotten);
    }

    /** This includes the nodes that were replaced, because they may have gone on selling without their replacements. */
    private boolean haveAllEnded(DirectoryEntry auction) {
        return auction.group().everNamed().stream().allMatch(ring::isKnownEnded);
    }

    /** An auction whose nodes were never told to elect was not opened, so its item is available again. */
    private static RingCommand callOff(DirectoryEntry auction, String reason) {
        return auction.stage() == AuctionStage.ASSIGNED
                ? new DirectoryCommand.Lapse(auction.auctionId(), reason)
                : new DirectoryCommand.Settle(auction.auctionId(), DirectoryEntry.cancelled(reason), "");
    }

    /** The auctioneer may have failed after the end, and the remaining nodes may be too few to elect another. */
    private boolean hasLingered(DirectoryEntry auction) {
        long nowMs = context.host().nowMs();
        return auction.stage().isOver()
                && nowMs - lingeringSinceMs.computeIfAbsent(auction.auctionId(), id -> nowMs) > Auctioneer.LINGER_MS;
    }
}
