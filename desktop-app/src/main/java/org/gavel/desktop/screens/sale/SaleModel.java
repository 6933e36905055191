package org.gavel.desktop.screens.sale;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/**
 * The state of one sale and of the user's bids in it. A single auction is a sale of one lot. It uses no controls and is
 * confined to one thread. An unchanged lot keeps its row object.
 */
public final class SaleModel {
    /** The user is notified when this many lots remain before a starred lot. */
    static final int SOON_LOTS = 2;
    /** The number of events kept, which is enough to look up the bids on the current lot. */
    static final int EVENTS_MAX = 60;

    private final String me;
    private final String id;
    private final long group;
    private final boolean single;
    private final AuctionProgress progress = new AuctionProgress();
    private final BidArrivals arrivals;
    private final Set<String> starred = new HashSet<>();
    private final Set<String> announced = new HashSet<>();
    /** The user's latest bids, accepted or not, newest first, from the sale's ordered events. */
    private final Deque<AuctionEvent> ownEvents = new ArrayDeque<>();
    /** The lots on which a bid of the user was accepted. */
    private final Set<String> bidOn = new HashSet<>();

    private final List<SaleNotification> notifications = new ArrayList<>();
    /** The accepted events, newest first. */
    private final Deque<AuctionEvent> events = new ArrayDeque<>();

    private SaleInfo info;
    /** The answer to the user's latest bid, or null. */
    private BidResult answer;

    private OlderBids olderBids = OlderBids.NONE;
    private boolean hasBid;
    private long receivedMs;
    private List<LotRow> rows = List.of();
    private Map<Integer, String> guests = Map.of();
    private Map<String, ResultRow> corrections = Map.of();
    private boolean clockStopped;
    private boolean outOfReach;
    private long version;

    /**
     * The user's totals across all lots. Each purchase at a fixed price counts as won. Partners counts the lots that
     * another paddle of the user's bill leads or has won.
     */
    public record MyLots(
            int leading, long leadingCents, int outbid, int partners, int won, long wonCents, long toPayCents) {
        /** Returns a summary such as "Winning 2 for 45.00 · outbid on 1", or an empty string. */
        String summary(MoneyFormat money) {
            List<String> parts = new ArrayList<>();
            if (leading > 0) {
                parts.add("winning " + leading + " for " + money.format(leadingCents));
            }
            if (outbid > 0) {
                parts.add("outbid on " + outbid);
            }
            if (won > 0) {
                parts.add("won " + won + ", to pay " + money.format(toPayCents) + " before any correction");
            }
            return LotText.capitalised(String.join(" · ", parts));
        }
    }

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
            update(event);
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
                && info.seq() >= progress.lastSeq()
                && report.endsInMs() > 0
                && report.status() != AuctionStatus.BREAK
                && currentLot().lot().bids() == report.bids();
        if (comparable && progress.endsAtMs() != Outcome.ABSENT) {
            arrivals.onClockRead(progress.endsAtMs() - report.endsInMs(), atMs);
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
            arrivals.add(result.seq(), result.outcome(), Outcome.ABSENT, nowMs);
            hasBid |= result.accepted();
        }
        if (info != null && result.seq() > info.seq() && result.outcome().isBid()) {
            answer = result;
            update(info, receivedMs);
        }
    }

    private LotInfo withAnswer(LotInfo lot) {
        boolean newer = answer != null && answer.seq() > info.seq() && lot.isOpen();
        return newer ? after(lot, answer.outcome()) : lot;
    }

    private void update(SaleInfo now, long nowMs) {
        version++;
        boolean first = info == null;
        List<LotRow> before = rows;
        info = now;
        receivedMs = nowMs;
        List<LotRow> next = new ArrayList<>(now.lots().size());
        for (int i = 0; i < now.lots().size(); i++) {
            next.add(row(withAnswer(now.lots().get(i)), i < before.size() ? before.get(i) : null));
        }
        rows = List.copyOf(next);
        if (!first && !single) {
            addNotifications(before);
        }
    }

    private static LotInfo after(LotInfo lot, Outcome bid) {
        boolean led = bid.bids() > 0;
        return new LotInfo(
                lot.lot(),
                lot.texts(),
                lot.state(),
                lot.reserveMet(),
                bid.priceCents(),
                bid.minimumCents(),
                bid.bids(),
                led ? bid.leader() : null,
                led ? bid.leaderName() : null,
                lot.paddle(),
                lot.calls(),
                lot.endsAtMs(),
                lot.runnerUp(),
                0,
                lot.buyNowCents(),
                lot.maximumCents());
    }

    private LotRow row(LotInfo lot, LotRow before) {
        LotRow now = new LotRow(lot, mine(lot), starred.contains(key(lot)));
        return now.equals(before) ? before : now;
    }

    private static String key(LotInfo lot) {
        return SaleLot.key(lot.lot());
    }

    private static String key(Outcome outcome) {
        return SaleLot.key(outcome.lot().isEmpty() ? AuctionRelay.ONLY_LOT : outcome.lot());
    }

    /** Returns the user's purchases of a lot with a fixed price. */
    public List<FixedPriceInfo.Purchase> purchases(LotInfo lot) {
        return lot.hasFixedPrice() ? lot.fixedPrice().purchasesOf(me) : List.of();
    }

    private Mine mine(LotInfo lot) {
        if (lot.hasFixedPrice()) {
            return purchases(lot).isEmpty() ? Mine.NOTHING : Mine.BOUGHT;
        }
        boolean lead = me.equals(lot.leader());
        if (lead) {
            bidOn.add(key(lot));
        }
        boolean bid = bidOn.contains(key(lot));
        if (!bid || lot.phase() == LotPhase.WAITING) {
            return Mine.NOTHING;
        }
        if (!lot.isOpen() && !lot.isSold()) {
            return Mine.LOST;
        }
        if (!lead) {
            return info.shareABill(me, lot.leader()) ? Mine.PARTNER : lot.isOpen() ? Mine.OUTBID : Mine.LOST;
        }
        if (lot.isSold()) {
            return Mine.WON;
        }
        return Boolean.FALSE.equals(lot.reserveMet()) ? Mine.TOO_LOW : outOfReach ? Mine.UNKNOWN : Mine.LEADING;
    }

    /**
     * Records an event. A user who has bid and is not the high bidder counts as outbid, however many bids arrived
     * between two updates.
     */
    private void update(AuctionEvent event) {
        if (event.outcome().isAccepted() && event.kind() != EventKind.SNAPSHOT) {
            events.addFirst(event);
            if (events.size() > EVENTS_MAX) {
                events.removeLast();
            }
        }
        if (event.kind() == EventKind.BID
                && event.outcome().by().equals(me)
                && (single || !event.outcome().lot().isEmpty())) {
            ownEvents.addFirst(event);
            if (ownEvents.size() > EVENTS_MAX) {
                ownEvents.removeLast();
            }
            if (event.outcome().isAccepted()) {
                bidOn.add(key(event.outcome()));
            }
        }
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
            rows = rows.stream().map(row -> row(row.lot(), row)).toList();
        }
    }

    public boolean isOutOfReach() {
        return outOfReach;
    }

    /**
     * Returns the lots that the user has bid on (*12) or starred (+14), so that they can be restored after a restart.
     */
    public List<String> marks() {
        return Stream.concat(
                        bidOn.stream().sorted().map(lot -> "*" + lot),
                        starred.stream().sorted().map(lot -> "+" + lot))
                .toList();
    }

    /** Restores the marks from an earlier run of the app. This causes no notifications. */
    public void restoreMarks(List<String> marks) {
        marks.stream().filter(mark -> mark.length() > 1).forEach(mark -> (mark.charAt(0) == '*' ? bidOn : starred)
                .add(mark.substring(1)));
        rows = rows.stream().map(row -> row(row.lot(), row)).toList();
    }

    // ---------------------------------------------------------------- notifications

    private void addNotifications(List<LotRow> before) {
        Map<String, LotRow> former = new HashMap<>();
        before.forEach(row -> former.put(row.number(), row));
        Map<Mine, List<LotRow>> changed = new EnumMap<>(Mine.class);
        for (LotRow row : rows) {
            LotRow was = former.get(row.number());
            if (was == row || was == null) {
                continue;
            }
            if (purchases(row.lot()).size() < purchases(was.lot()).size()) {
                notifications.add(new SaleNotification(
                        id,
                        row.number(),
                        "Your purchase was undone: " + row.name(),
                        "A clerk has taken it off your bill.",
                        false));
            } else if (was.mine() == Mine.WON
                    || was.mine().isHighBidder()
                            && row.lot().isOpen()
                            && row.lot().priceCents() < was.lot().priceCents()) {
                notifyUndone(row, was);
            } else if (was.mine() == Mine.OUTBID
                    && row.mine().isHighBidder()
                    && row.lot().priceCents() <= was.lot().priceCents()) {
                notifyLeading("You are the high bidder again: ", row);
            } else if (row.mine() != was.mine()) {
                changed.computeIfAbsent(row.mine(), mine -> new ArrayList<>()).add(row);
            }
            if (row.starred()
                    && row.lot().isOpen()
                    && was.lot().phase() == LotPhase.WAITING
                    && !row.mine().isHighBidder()) {
                notifications.add(new SaleNotification(
                        id,
                        row.number(),
                        "Lot " + row.number() + " is open",
                        row.lot().title() + ", from " + money().format(row.lot().minimumCents()),
                        false));
            }
        }
        addNotifications(
                changed.get(Mine.WON),
                "You won ",
                row -> "Sold to you for " + money().format(row.lot().priceCents())
                        + (info.premiumPermille() == 0
                                ? ""
                                : " (" + money().format(toPay(row.lot())) + " with the premium)"),
                false);
        addNotifications(
                changed.get(Mine.OUTBID),
                "Outbid on ",
                row -> highBidder(row.lot()) + " bid "
                        + money().format(row.lot().priceCents()) + ". Min bid is now "
                        + money().format(row.lot().minimumCents()),
                true);
        addNotifications(
                changed.get(Mine.LOST),
                "You did not win ",
                row -> row.lot().isSold()
                        ? "Sold to " + highBidder(row.lot()) + " for "
                                + money().format(row.lot().priceCents())
                        : "The lot was " + row.lot().state(),
                false);
        notifyUpcoming();
    }

    private void notifyLeading(String what, LotRow row) {
        notifications.add(new SaleNotification(
                id,
                row.number(),
                what + row.name(),
                "A clerk has taken back other bids. Yours stands at "
                        + money().format(row.lot().priceCents()),
                false));
    }

    /** Notifies the user that a win or a high bid was undone, or that the bids which had driven it up are gone. */
    private void notifyUndone(LotRow row, LotRow was) {
        Optional<AuctionEvent> cause = events.stream()
                .filter(event ->
                        event.action() == SaleAction.REMOVE_BIDS && was.lot().isOpen()
                                || event.action() == SaleAction.UNDO
                                        && SaleLot.key(event.outcome().lot()).equals(key(row.lot())))
                .findFirst();
        if (row.mine().isHighBidder()
                && cause.filter(event -> event.action() == SaleAction.REMOVE_BIDS)
                        .isPresent()) {
            notifyLeading("The price has fallen: ", row);
            return;
        }
        String why = cause.map(event -> event.outcome().reason()).orElse(null);
        notifications.add(new SaleNotification(
                id,
                row.number(),
                (was.mine() == Mine.WON ? "Reopened: " : "Your bid was undone: ") + row.name(),
                (why == null ? "" : "Reason: " + why + ". ")
                        + (row.lot().bids() == 0
                                ? ""
                                : row.mine().isHighBidder()
                                        ? "You are the high bidder. "
                                        : "The high bidder is " + highBidder(row.lot()) + ". ")
                        + "Min bid is " + money().format(row.lot().minimumCents()),
                true));
    }

    /** Adds one notification for all these lots, because many lots can end at the same moment. */
    private void addNotifications(List<LotRow> which, String what, Function<LotRow, String> sentence, boolean outbid) {
        if (which == null) {
            return;
        }
        if (which.size() == 1) {
            notifications.add(new SaleNotification(
                    id, which.get(0).number(), what + which.get(0).name(), sentence.apply(which.get(0)), outbid));
        } else {
            notifications.add(new SaleNotification(
                    id,
                    "",
                    what + which.size() + " lots",
                    String.join(", ", which.stream().map(LotRow::number).toList()),
                    outbid));
        }
    }

    private void notifyUpcoming() {
        if (info.front() == null || info.saleWay() == SaleWay.SILENT) {
            return;
        }
        rows.stream()
                .filter(row -> row.lot().phase() == LotPhase.WAITING)
                .limit(SOON_LOTS + 1L)
                .skip(SOON_LOTS)
                .filter(LotRow::starred)
                .filter(row -> announced.add(row.number()))
                .forEach(row -> notifications.add(new SaleNotification(
                        id, row.number(), "Coming up: " + row.name(), SOON_LOTS + " lots come before it", false)));
    }

    /** Returns and clears the notifications since the last call. */
    public List<SaleNotification> notifications() {
        List<SaleNotification> all = List.copyOf(notifications);
        notifications.clear();
        return all;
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
        return List.of(progress.lastSeq(), progress.isClosed(), isKnown() ? info.seq() : 0, corrections);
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

    /** Returns the rows in list order. */
    public List<LotRow> rows() {
        return rows;
    }

    /** Returns the row of this lot, or null if there is none. */
    public LotRow row(String number) {
        return rows.stream()
                .filter(row -> key(row.lot()).equals(SaleLot.key(number)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the current lot of a live or timed sale, or null if no lot has been opened. */
    public LotRow currentLot() {
        return info.front() == null ? null : row(info.front());
    }

    public boolean isOutbid(String number) {
        LotRow row = row(number);
        return row != null && row.mine() == Mine.OUTBID;
    }

    public void star(String number) {
        version++;
        if (!starred.remove(SaleLot.key(number))) {
            starred.add(SaleLot.key(number));
        }
        rows = rows.stream().map(row -> row(row.lot(), row)).toList();
    }

    /** Returns the events of the user's latest bids on a lot, newest first. */
    Stream<AuctionEvent> ownBidEvents(String number) {
        return ownEvents.stream().filter(event -> key(event.outcome()).equals(SaleLot.key(number)));
    }

    /** Returns the accepted events, newest first. */
    public List<AuctionEvent> events() {
        return List.copyOf(events);
    }

    /** Returns the lots that have not been opened yet, in order. */
    public List<LotRow> upcomingLots() {
        return rows.stream()
                .filter(row -> row.lot().phase() == LotPhase.WAITING)
                .toList();
    }

    /** Returns the bidder with this paddle, or null. */
    BidderInfo paddle(int number) {
        return info.bidders().stream()
                .filter(one -> one.paddle() == number)
                .findFirst()
                .orElse(null);
    }

    /** Sets the names of the event's guests by paddle. A name may be empty. */
    public void guests(Map<Integer, String> names) {
        version += names.equals(guests) ? 0 : 1;
        guests = Map.copyOf(names);
    }

    /** Takes note of the lots whose result the ledger has changed. */
    public void corrections(Ledger ledger) {
        Map<String, ResultRow> changed = ledger.rows().stream()
                .filter(row -> row.saleId().equals(info.saleId()))
                .filter(ResultRow::isChangedSinceClose)
                .collect(Collectors.toMap(ResultRow::lot, row -> row, (one, other) -> other));
        version += changed.equals(corrections) ? 0 : 1;
        corrections = changed;
    }

    /** Returns a lot's result if it differs from the one at its close. */
    public Optional<ResultRow> correction(LotInfo lot) {
        return lot.phase().isOver() ? Optional.ofNullable(corrections.get(lot.lot())) : Optional.empty();
    }

    /** Returns the names of the paddles that were handed out in the event, as far as they are known. */
    public Map<Integer, String> guestNames() {
        return guests;
    }

    /** Returns the name that a paddle has in this sale, or else in the event, or an empty string. */
    public String nameOf(int paddle) {
        BidderInfo holder = paddle(paddle);
        return PlainText.line(
                holder == null || holder.name().isBlank() ? guests.getOrDefault(paddle, "") : holder.name());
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

    /** Returns the names of all bidders in alphabetical order, with "you" for the user. */
    public List<String> bidderNames() {
        return info.bidders().stream()
                .map(one -> isUser(one.uid()) ? "you" : PlainText.line(one.name()))
                .sorted()
                .toList();
    }

    /** Returns the user's entry among the bidders, or nothing if the user has not joined or has left. */
    public Optional<BidderInfo> user() {
        return Stream.ofNullable(info)
                .flatMap(known -> known.bidders().stream())
                .filter(one -> one.uid().equals(me))
                .findFirst();
    }

    public boolean isClerk() {
        return isKnown() && info.clerks().contains(me);
    }

    public boolean isOver() {
        return isKnown() && info.phase() == SalePhase.FINISHED;
    }

    /** Returns a lot's remaining time, or -1 if it has no closing time. */
    public long leftMs(LotInfo lot, long nowMs) {
        return !lot.isOpen() || lot.endsAtMs() == 0 ? -1 : Math.max(0, info.leftMs(lot) - passedMs(nowMs));
    }

    /** Returns how far the sale's clock has run since its state arrived. */
    private long passedMs(long nowMs) {
        return isClockStopped() ? 0 : Math.max(0, nowMs - receivedMs);
    }

    /** Returns the sale with its clock at this time of the feed. */
    public SaleInfo infoAt(long nowMs) {
        return info.at(info.timeMs() + passedMs(nowMs));
    }

    public long toPay(LotInfo lot) {
        return lot.priceCents() + Amount.premiumCents(lot.priceCents(), info.premiumPermille(), info.currency());
    }

    public MyLots mine() {
        List<LotRow> leading =
                rows.stream().filter(row -> row.mine().isHighBidder()).toList();
        List<LotRow> won = rows.stream().filter(row -> row.mine() == Mine.WON).toList();
        List<FixedPriceInfo.Purchase> bought =
                rows.stream().flatMap(row -> purchases(row.lot()).stream()).toList();
        long boughtCents =
                bought.stream().mapToLong(FixedPriceInfo.Purchase::priceCents).sum();
        return new MyLots(
                leading.size(),
                leading.stream().mapToLong(row -> row.lot().priceCents()).sum(),
                (int) rows.stream().filter(row -> row.mine() == Mine.OUTBID).count(),
                (int) rows.stream().filter(row -> row.mine() == Mine.PARTNER).count(),
                won.size() + bought.size(),
                won.stream().mapToLong(row -> row.lot().priceCents()).sum() + boughtCents,
                won.stream().mapToLong(row -> toPay(row.lot())).sum() + boughtCents);
    }

    /** Returns the user's totals in words, or an empty string. */
    public String ownSummary() {
        String summary = mine().summary(money());
        return outOfReach && !summary.isEmpty() ? "At last contact: " + summary : summary;
    }

    /** Returns a summary such as "12 of 48 lots sold for 560.00 at the hammer", which leaves out corrections. */
    public String soldSummary() {
        long sold = info.lots().stream()
                .filter(lot -> lot.isSold() || lot.soldCents() > 0)
                .count();
        return sold + " of " + Plurals.count(info.lots().size(), "lot") + " sold"
                + (sold == 0 ? "" : " for " + money().format(soldCents()) + " at the hammer");
    }

    /** Returns the format of this sale's amounts. */
    public MoneyFormat money() {
        return new MoneyFormat(info.currency());
    }

    public boolean isClockStopped() {
        return clockStopped || info.phase() != SalePhase.RUNNING;
    }

    /** Returns the number of purchases, and of bids on lots that are open or sold. */
    public long bids() {
        return info.lots().stream()
                .mapToLong(lot ->
                        lot.hasFixedPrice() ? lot.fixedPrice().sold() : lot.isOpen() || lot.isSold() ? lot.bids() : 0)
                .sum();
    }

    /**
     * Returns the total of the purchases and the high bids on open and sold lots. Without any, it returns the lowest
     * start price of the remaining lots, or -1 if none has one.
     */
    public long boardPriceCents() {
        if (bids() > 0) {
            return info.lots().stream()
                    .mapToLong(lot -> lot.bids() > 0 && lot.isOpen() ? lot.priceCents() : lot.soldCents())
                    .sum();
        }
        return info.lots().stream()
                .filter(lot -> lot.isOpen() || lot.phase() == LotPhase.WAITING)
                .mapToLong(LotInfo::priceCents)
                .filter(cents -> cents > 0)
                .min()
                .orElse(-1);
    }

    /** Returns the total price of all sold lots and purchases, without premiums. */
    public long soldCents() {
        return info.lots().stream().mapToLong(LotInfo::soldCents).sum();
    }

    /** Returns the high bidder's name, or "paddle 17" for a bidder without a name. */
    public String highBidder(LotInfo lot) {
        if (lot.leader() == null || me.equals(lot.leader())) {
            return lot.leader() == null ? "" : "you";
        }
        boolean named = lot.leaderName() != null && !lot.leaderName().isBlank();
        String name = named ? PlainText.line(lot.leaderName()) : PlainText.line(guests.getOrDefault(lot.paddle(), ""));
        return name.isEmpty() ? "paddle " + lot.paddle() : name;
    }

    /**
     * Returns the high bidder's name and paddle, as the clerk calls them out. A bidder in the room may have only a
     * paddle.
     */
    public String highBidderWithPaddle(LotInfo lot) {
        String leader = highBidder(lot);
        String paddle = "paddle " + lot.paddle();
        return leader.equals(paddle) ? leader : leader + " · " + paddle;
    }
}
