package org.gavel.desktop.screens.power;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.text.PlainText;

/** Measures one power cut: how long it lasted, and which bids the auctions have before and after it. */
final class PowerCut {
    /** An auction counts as lost if a manager has served for this long without knowing it. */
    static final long MISSING_MS = 5_000;

    private static final long NOT_YET = -1;

    /**
     * What became of one auction.
     *
     * @param sentence tells how it resumed
     */
    record Outcome(long kept, String sentence) {}

    private final long cutMs;
    private final Map<String, BidCount> before = new LinkedHashMap<>();
    private final Map<String, Outcome> after = new LinkedHashMap<>();
    /** The time left that each auction showed while the power was off. */
    private final Map<String, String> stoppedClocks = new LinkedHashMap<>();
    /** The last answer from before the cut. The market keeps it until a node answers again. */
    private ClusterStatus oldAnswer;

    private long restoredMs = NOT_YET;
    private long managedMs = NOT_YET;
    private long recoveredMs = NOT_YET;

    PowerCut(ClusterView view, List<BoardLine> board) {
        cutMs = view.nowMs();
        countBefore(view, board);
    }

    /** Takes over the counts of a cut that this one interrupted, whose auctions may not have been listed again. */
    void continueFrom(PowerCut unfinished) {
        unfinished.before.values().forEach(this::keepLarger);
    }

    void update(ClusterView view, List<BoardLine> board) {
        if (restoredMs == NOT_YET && view.alive() == 0) {
            countBefore(view, board); // An answer may have been in flight when the power went.
        }
        if (restoredMs == NOT_YET && (view.power().isStarting() || !view.power().isCut())) {
            restoredMs = view.nowMs();
        }
        if (restoredMs == NOT_YET || !hasManager(view)) {
            return;
        }
        managedMs = managedMs == NOT_YET ? view.nowMs() : managedMs;
        if (view.market().status() != null && view.market().status() != oldAnswer) {
            before.forEach((id, count) -> outcome(count, view).ifPresent(found -> after.putIfAbsent(id, found)));
        }
        if (recoveredMs == NOT_YET && before.keySet().stream().allMatch(id -> isBack(id, view))) {
            recoveredMs = view.nowMs();
        }
    }

    private void countBefore(ClusterView view, List<BoardLine> board) {
        Market market = view.market();
        oldAnswer = market.status();
        if (market.list() != null) {
            for (AuctionInfo info : market.list().auctions()) {
                // The manager's list is a heartbeat old, while the board has each bid as soon as it is accepted.
                long seen = line(board, info).map(BoardLine::bidCount).orElse(0L);
                keepLarger(new BidCount(info, Math.max(info.bidding().bids(), seen)));
                line(board, info)
                        .filter(BoardLine::paused)
                        .flatMap(BoardLine::clock)
                        .ifPresent(left -> stoppedClocks.put(info.auctionId(), left));
            }
        }
    }

    private void keepLarger(BidCount count) {
        before.merge(count.listed().auctionId(), count, (known, next) -> next.bids() >= known.bids() ? next : known);
    }

    private boolean isBack(String auctionId, ClusterView view) {
        return after.containsKey(auctionId)
                || view.group(auctionId).filter(group -> !group.electing()).isPresent();
    }

    private Optional<Outcome> outcome(BidCount count, ClusterView view) {
        String title = PlainText.line(count.listed().title());
        AuctionInfo info = count.in(view.market()).orElse(null);
        if (info == null) {
            boolean gone = view.nowMs() - managedMs >= MISSING_MS;
            return gone ? Optional.of(new Outcome(0, title + " did not come back.")) : Optional.empty();
        }
        return switch (info.status()) {
            case FINISHED -> Optional.of(new Outcome(count.keptIn(info), title + " has ended."));
            case CANCELLED -> Optional.of(new Outcome(count.keptIn(info), title + " was cancelled."));
            case RUNNING, BREAK ->
                info.isReported()
                        ? Optional.of(new Outcome(count.keptIn(info), title + " resumed" + terms(info, view)))
                        : Optional.empty();
            case PENDING, ELECTING, PAUSED, CLOSED, LAPSED, PREPARED, UNKNOWN -> Optional.empty();
        };
    }

    private String terms(AuctionInfo info, ClusterView view) {
        if (info.isSale()) {
            return ".";
        }
        String price =
                MoneyFormat.of(view, info.auctionId()).format(info.bidding().priceCents());
        String clock = stoppedClocks.get(info.auctionId());
        return " at " + price + (clock == null ? "." : " with " + clock + " left.");
    }

    private static Optional<BoardLine> line(List<BoardLine> board, AuctionInfo info) {
        return board.stream()
                .filter(line -> line.auctionId().equals(info.auctionId()))
                .findFirst();
    }

    private static boolean hasManager(ClusterView view) {
        return view.nodes().stream()
                .anyMatch(node -> node.role() == Role.INM && node.health().isLiving());
    }

    /** Returns whether the ring has a manager again and every auction has been compared. */
    boolean isMeasured() {
        return recoveredMs != NOT_YET && after.size() == before.size();
    }

    long bidsBefore() {
        return before.values().stream().mapToLong(BidCount::bids).sum();
    }

    int auctions() {
        return before.size();
    }

    List<Outcome> outcomes() {
        return new ArrayList<>(after.values());
    }

    /** Returns how long it took until the first node was started again, or until now. */
    long offMs(long nowMs) {
        return (restoredMs == NOT_YET ? nowMs : restoredMs) - cutMs;
    }

    /** Returns the time from the first start until the ring and every auction had a leader. */
    long recoveryMs() {
        return recoveredMs - restoredMs;
    }
}
