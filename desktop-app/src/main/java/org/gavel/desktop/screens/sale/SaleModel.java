package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.PresentResults;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.text.PlainText;

/**
 * The state of one sale and of the user's bids in it. A single auction is a sale of one lot. It uses no controls and is
 * confined to one thread. An unchanged lot keeps its row object.
 */
public final class SaleModel {
    private final String me;
    private final String id;
    private final long group;
    private final boolean single;
    private final AuctionProgress progress = new AuctionProgress();
    private final BidArrivals arrivals;
    private final SaleEvents events;
    private final LotMarks marks = new LotMarks();
    private final SaleNotifier notifier = new SaleNotifier(this);

    private SaleInfo info;
    /** The answer to the user's latest bid, or null. */
    private BidResult answer;

    private OlderBids olderBids = OlderBids.NONE;
    private boolean hasBid;
    private long receivedMs;
    private List<LotRow> rows = List.of();
    private Map<Integer, String> guests = Map.of();
    private PresentResults corrections = PresentResults.UNCHANGED;
    private Ledger ledger = Ledger.EMPTY;
    private boolean clockStopped;
    private boolean outOfReach;
    private long version;

    /**
     * @param me the user's bidder ID, as 16 hex digits
     * @param listed the manager's report of the sale or single auction
     */
    public SaleModel(String me, AuctionInfo listed) {
        this(me, listed.auctionId(), listed.group(), !listed.isSale());
    }

    public SaleModel(String me, String id, long group, boolean single) {
        this.me = me;
        this.id = id;
        this.group = group;
        this.single = single;
        arrivals = new BidArrivals(me);
        events = new SaleEvents(me, single);
    }

    /** A single auction has no notifications here, because the board may learn of its end first. */
    public boolean isSingleAuction() {
        return single;
    }

    // ---------------------------------------------------------------- updates

    /**
     * Applies an update.
     *
     * @param events the events since the last update, in order
     * @param now the sale's state after these events, or null if it has not changed
     * @param nowMs the feed's clock
     */
    public void update(List<AuctionEvent> events, SaleInfo now, long nowMs) {
        for (AuctionEvent event : events) {
            progress.absorb(event, nowMs);
            if (event.kind() == EventKind.BID) {
                arrivals.add(event.seq(), event.outcome(), event.timeMs(), nowMs);
                hasBid |=
                        event.outcome().isAccepted() && (isUser(event.outcome().by()) || single && event.own());
            }
            this.events.add(event).ifPresent(marks::noteBid);
        }
        if (!events.isEmpty()) {
            arrivals.onClockRead(events.get(events.size() - 1).timeMs(), nowMs);
        }
        if (now != null) {
            update(now, nowMs);
        }
    }

    /** Reads a single auction's clock from the manager's report, unless a bid has moved its end since. */
    public void reported(AuctionInfo report, long atMs) {
        boolean comparable = single
                && info != null
                && info.position().seq() >= progress.lastSeq()
                && report.bidding().endsInMs() > 0
                && report.status() != AuctionStatus.BREAK
                && currentLot().lot().bids() == report.bidding().bids();
        if (comparable && progress.endsAtMs() != ReportedOutcome.ABSENT) {
            arrivals.onClockRead(progress.endsAtMs() - report.bidding().endsInMs(), atMs);
        }
    }

    /**
     * Shows the answer to the user's bid in a single auction until its state has caught up, which a failover may delay.
     */
    public void answered(BidResult result, long nowMs) {
        if (!single) {
            return;
        }
        if (result.seq() > 0 && result.outcome().isBid()) {
            progress.advance(result.seq(), result.outcome());
            arrivals.add(result.seq(), result.outcome(), ReportedOutcome.ABSENT, nowMs);
            hasBid |= result.accepted();
        }
        if (info != null
                && result.seq() > info.position().seq()
                && result.outcome().isBid()) {
            answer = result;
            update(info, receivedMs);
        }
    }

    private LotInfo withAnswer(LotInfo lot) {
        boolean newer = answer != null && answer.seq() > info.position().seq() && lot.isOpen();
        return newer ? after(lot, answer.outcome()) : lot;
    }

    private void update(SaleInfo now, long nowMs) {
        version++;
        boolean first = info == null;
        List<LotRow> before = rows;
        info = now;
        receivedMs = nowMs;
        refreshRows();
        if (!first && !single) {
            notifier.compareWith(before);
        }
    }

    private static LotInfo after(LotInfo lot, ReportedOutcome bid) {
        boolean led = bid.bids() > 0;
        return new LotInfo(
                lot.lot(),
                lot.texts(),
                lot.phase(),
                lot.reserveMet(),
                bid.priceCents(),
                bid.minimumCents(),
                bid.bids(),
                new LotInfo.HighBidder(
                        led ? bid.leader() : null,
                        led ? bid.leaderName() : null,
                        lot.highBidder().paddle()),
                lot.runnerUp(),
                new LotInfo.Timing(lot.timing().calls(), lot.timing().endsAtMs(), 0),
                new LotInfo.Amounts(lot.amounts().buyNowCents(), lot.amounts().maximumCents(), null),
                null,
                null);
    }

    private void refreshRows() {
        List<LotInfo> lots = isKnown() ? info.lots() : List.of();
        List<LotRow> next = new ArrayList<>(lots.size());
        for (int i = 0; i < lots.size(); i++) {
            next.add(row(corrections.applyTo(withAnswer(lots.get(i)), me), i < rows.size() ? rows.get(i) : null));
        }
        rows = List.copyOf(next);
    }

    private LotRow row(LotInfo lot, LotRow before) {
        LotRow now = new LotRow(lot, mine(lot), marks.isStarred(lot.lot()));
        return now.equals(before) ? before : now;
    }

    /** Returns the user's purchases of a lot with a fixed price. */
    public List<FixedPriceInfo.Purchase> purchases(LotInfo lot) {
        return lot.hasFixedPrice() ? lot.fixedPrice().purchasesOf(me) : List.of();
    }

    /**
     * A user who has bid and is not the high bidder counts as outbid, however many bids arrived between two updates.
     */
    private Mine mine(LotInfo lot) {
        if (lot.hasFixedPrice()) {
            return purchases(lot).isEmpty() ? Mine.NOTHING : Mine.BOUGHT;
        }
        boolean lead = me.equals(lot.highBidder().id());
        if (lead) {
            marks.noteBid(lot.lot());
        }
        if (!marks.hasBidOn(lot.lot()) || lot.phase() == LotPhase.WAITING) {
            return Mine.NOTHING;
        }
        if (!lot.isOpen() && !lot.isSold()) {
            return Mine.LOST;
        }
        if (!lead) {
            return info.shareABill(me, lot.highBidder().id()) ? Mine.PARTNER : lot.isOpen() ? Mine.OUTBID : Mine.LOST;
        }
        if (lot.isSold()) {
            return Mine.WON;
        }
        return Boolean.FALSE.equals(lot.reserveMet()) ? Mine.TOO_LOW : outOfReach ? Mine.UNKNOWN : Mine.LEADING;
    }

    /** @param stopped whether the sale's clock is stopped because no bid can be committed */
    public void clockStopped(boolean stopped) {
        version += stopped == clockStopped ? 0 : 1;
        clockStopped = stopped;
    }

    /** Sets whether the sale may be taking bids that the app does not learn of. */
    public void outOfReach(boolean now) {
        if (now != outOfReach) {
            version++;
            outOfReach = now;
            refreshRows();
        }
    }

    public boolean isOutOfReach() {
        return outOfReach;
    }

    /** Returns the lots that the user has bid on or starred, so that they can be restored after a restart. */
    public List<String> marks() {
        return marks.stored();
    }

    /** Restores the marks from an earlier run of the app. This causes no notifications. */
    public void restoreMarks(List<String> stored) {
        marks.restore(stored);
        refreshRows();
    }

    /** Returns and clears the notifications since the last call. */
    public List<SaleNotification> notifications() {
        return notifier.take();
    }

    // ---------------------------------------------------------------- queries

    /** Returns a number that changes whenever anything except the clock changes. */
    public long version() {
        return version;
    }

    public String id() {
        return id;
    }

    /** Returns the number of the sale's group. A cluster that was restarted may reuse an ID, but not a group. */
    public long group() {
        return group;
    }

    public AuctionProgress progress() {
        return progress;
    }

    public BidArrivals arrivals() {
        return arrivals;
    }

    /** Returns a value that changes with every entry of the log that the app learns of. */
    public Object historyState() {
        return List.of(
                progress.lastSeq(),
                progress.isClosed(),
                isKnown() ? info.position().seq() : 0,
                corrections);
    }

    public OlderBids olderBids() {
        return olderBids;
    }

    /** Returns whether the app knows of an accepted bid of the user. */
    public boolean hasBid() {
        return hasBid;
    }

    /** Restores what earlier runs of the app knew about the user's bids. */
    public void restoreBids(boolean hadBid, OlderBids older) {
        olderBids = older;
        hasBid |= hadBid || !older.bids().isEmpty();
    }

    /** Returns whether the sale's nodes have sent its state. Until then it has no lots, and no {@link #info}. */
    public boolean isKnown() {
        return info != null;
    }

    public SaleInfo info() {
        return info;
    }

    /** Returns the rows in list order, with the results that the desk has corrected. */
    public List<LotRow> rows() {
        return rows;
    }

    /** Returns the row of this lot, or null if there is none. */
    public LotRow row(String number) {
        return rows.stream()
                .filter(row -> SaleLot.key(row.lot().lot()).equals(SaleLot.key(number)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the current lot of a live or timed sale, or null if no lot has been opened. */
    public LotRow currentLot() {
        return info.position().front() == null ? null : row(info.position().front());
    }

    public boolean isOutbid(String number) {
        LotRow row = row(number);
        return row != null && row.mine() == Mine.OUTBID;
    }

    public void star(String number) {
        version++;
        marks.toggleStar(number);
        refreshRows();
    }

    public SaleEvents events() {
        return events;
    }

    /** Returns the lots that have not been opened yet, in order. */
    public List<LotRow> upcomingLots() {
        return rows.stream()
                .filter(row -> row.lot().phase() == LotPhase.WAITING)
                .toList();
    }

    /** Sets the names of the event's guests by paddle. A name may be empty. */
    public void guests(Map<Integer, String> names) {
        version += names.equals(guests) ? 0 : 1;
        guests = Map.copyOf(names);
    }

    /** Returns a clerk's command with what this window knows of the sale and the event. */
    public ClerkEntry entry(SaleWord command, String ambiguity) {
        return new ClerkEntry(command, ambiguity, info, guests, ledger);
    }

    /** Takes note of the event's ledger, and of the lots whose result it has changed. */
    public void ledger(Ledger read) {
        ledger = read;
        PresentResults now = PresentResults.of(ledger, info.saleId());
        if (!now.equals(corrections)) {
            version++;
            corrections = now;
            refreshRows();
        }
    }

    /** Returns a lot's result if it differs from the one at its close. */
    public Optional<ResultRow> correction(LotInfo lot) {
        return corrections.changed().containsKey(lot.lot())
                ? corrections.correctionOf(info.lot(lot.lot()))
                : Optional.empty();
    }

    /** Returns true if the desk is known to have changed one of the sale's results. */
    public boolean isCorrected() {
        return !corrections.changed().isEmpty();
    }

    /** Returns true if the desk has changed this lot's result, or one of its purchases. */
    public boolean isCorrected(LotInfo lot) {
        return lot.hasFixedPrice()
                ? corrections.isCorrected(lot)
                : correction(lot).isPresent();
    }

    /** Returns the names of the paddles that were handed out in the event, as far as they are known. */
    public Map<Integer, String> guestNames() {
        return guests;
    }

    /** Returns the user's paddle number, or 0 before the user's first bid. */
    public int myPaddle() {
        return user().map(BidderInfo::paddle).orElse(0);
    }

    public boolean isUser(String bidderId) {
        return me.equals(bidderId);
    }

    /** Returns the ID under which the user bids. */
    public String userId() {
        return me;
    }

    /** Returns the user's entry among the bidders, or nothing if the user has not joined or has left. */
    public Optional<BidderInfo> user() {
        return Stream.ofNullable(info)
                .flatMap(known -> known.bidders().stream())
                .filter(one -> one.uid().equals(me))
                .findFirst();
    }

    public boolean isClerk() {
        return isKnown() && info.desk().clerks().contains(me);
    }

    public boolean isOver() {
        return isKnown() && info.phase() == SalePhase.FINISHED;
    }

    /** Returns a lot's remaining time, or -1 if it has no closing time. */
    public long leftMs(LotInfo lot, long nowMs) {
        return !lot.isOpen() || lot.timing().endsAtMs() == 0 ? -1 : Math.max(0, info.leftMs(lot) - passedMs(nowMs));
    }

    /** Returns how far the sale's clock has run since its state arrived. */
    private long passedMs(long nowMs) {
        return isClockStopped() ? 0 : Math.max(0, nowMs - receivedMs);
    }

    /** Returns the sale with its clock at this time of the feed. */
    public SaleInfo infoAt(long nowMs) {
        return info.at(info.position().timeMs() + passedMs(nowMs));
    }

    public long toPay(LotInfo lot) {
        return lot.priceCents() + Amount.premiumCents(lot.priceCents(), info.premiumPermille(), info.currency());
    }

    /** Returns the user's totals in words, or an empty string. */
    public String ownSummary() {
        String summary = MyLots.of(this).summary(money(), isCorrected());
        return outOfReach && !summary.isEmpty() ? "At last contact: " + summary : summary;
    }

    public LotTotals totals() {
        return new LotTotals(info.withResults(corrections), isCorrected());
    }

    public BidderNames names() {
        return new BidderNames(me, info, guests);
    }

    /** Returns the format of this sale's amounts. */
    public MoneyFormat money() {
        return new MoneyFormat(info.currency());
    }

    public boolean isClockStopped() {
        return clockStopped || info.phase() != SalePhase.RUNNING;
    }

    /** Returns a bidder's name so that it differs from those of the other bidders. */
    public String nameOf(String id, String name) {
        return isKnown() ? names().distinct(id, name) : PlainText.line(name);
    }
}
