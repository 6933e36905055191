package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.correction.BidCorrections;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.identity.Uid;

/**
 * The part of {@code AuctionState} that exists only in a sale of many lots. It hands each command to the part that
 * decides it, together with the rules that apply, and makes one snapshot of all parts. A command returns either the lot
 * that it changed or the reason for a rejection.
 */
public final class Sale {
    private final SaleTerms terms;
    private final Bidders bidders;
    private final LineRecorder recorder;

    // Each part uses only parts that stand above it.
    private final SaleList lots = new SaleList();
    private final SaleTotals totals = new SaleTotals();
    private final NewsStore news = new NewsStore();
    private final SaleDesk desk;
    private final SalePaddles paddles;
    private final SaleClock clock;
    private final SaleRostrum rostrum;
    private final SaleEditor editor;
    private final SaleBidding bidding;
    private final SaleCorrections corrections;
    private final SaleCorrections olderCorrections;

    private RuleSet rules;

    /** @param lastsUntilMs the auction time at which the sale reaches its maximum duration */
    public Sale(
            AuctionTerms auction,
            Bidders bidders,
            RuleSet rules,
            long lastsUntilMs,
            LineRecorder recorder,
            BidCorrections prices) {
        this.bidders = bidders;
        this.rules = rules;
        this.recorder = recorder;
        terms = auction.item().sale();
        desk = new SaleDesk(auction.seller(), bidders);
        paddles = new SalePaddles(bidders, lots, recorder);
        clock = new SaleClock(auction, lastsUntilMs, lots, recorder);
        rostrum = new SaleRostrum(terms, lots, clock, totals, recorder);
        editor = new SaleEditor(auction, lots, clock, rostrum, totals);
        bidding = new SaleBidding(auction.auctionId(), lots, clock, rostrum, paddles, totals, recorder);
        corrections = new SaleCorrections(lots, clock, rostrum, paddles, totals, recorder, prices);
        olderCorrections = new OlderSaleCorrections(lots, clock, rostrum, paddles, totals, recorder, prices);
    }

    // ---------------------------------------------------------------- Commands of clerks and bidders

    /** Applies a command at the given auction time. */
    public CommandResult apply(CommandId id, SaleWord word, long timeMs) {
        begin();
        CommandResult result = decide(id, word, timeMs);
        if (result.accepted()) {
            makeNews(lot -> lot.onCommand(word, result));
            recorder.onCommand(word, result);
        } else if (word.bidKind() != null && result.lot() != null) {
            recorder.onRefused(result.lot().lot().number(), word, result.bidder(), result.reason());
        }
        return result;
    }

    private CommandResult decide(CommandId id, SaleWord word, long timeMs) {
        SaleAction action = word.action();
        if (word.isClerks() && action != SaleAction.CLERK && !isClerk(id.client())) {
            return word.bidKind() == null
                    ? CommandResult.rejected(ReasonCode.CLERKS_ONLY, word.type())
                    : CommandResult.rejected(word, null, null, ReasonCode.PADDLE_BID_NEEDS_CLERK.with());
        }
        return switch (action) {
            case BID, MAXIMUM, BUY_NOW -> bidding.bid(id, word, timeMs, context());
            case PADDLE -> paddles.name(word.paddle(), word.text());
            case CLERK -> desk.volunteer(id.client());
            case ADMIT -> desk.admit(word.text());
            case CLOSE_DESK -> desk.setClosed(id.client(), true);
            case OPEN_DESK -> desk.setClosed(id.client(), false);
            case LOTS -> editor.list(word.lots(), timeMs);
            case EDIT -> editor.edit(word.lots(), timeMs);
            case REMOVE -> editor.remove(word.lot(), word.lots());
            case TITLE -> editor.setTitle(word.text());
            case CURRENCY -> editor.setCurrency(word.text());
            case BEGIN -> rostrum.begin(word.sentAtMs(), timeMs);
            case NEXT -> rostrum.next(word.lot(), timeMs);
            case CALL -> rostrum.call();
            case SOLD, PASSED -> rostrum.hammer(word.lot(), action == SaleAction.SOLD, timeMs, rules);
            case ACCEPT -> rostrum.accept(word.lot(), word.amountCents(), timeMs, rules);
            case WITHDRAW -> rostrum.withdraw(word.lot()).withRemark(Reason.ofText(word.text()));
            case REOFFER -> rostrum.reoffer(word.lot(), timeMs).withRemark(Reason.ofText(word.text()));
            case RESTORE -> rostrum.restoreLot(word.lot(), timeMs, rules);
            case END -> rostrum.endSale();
            case UNDO -> corrections().undo(word.lot(), word.paddle(), Reason.ofText(word.text()), context());
            case REMOVE_BIDS -> corrections().removeBids(word.paddle(), Reason.ofText(word.text()), timeMs, context());
            case CLOSE_LOTS -> clock.closeLots(word.lot(), timeMs, rules);
            case MOVE_END -> clock.moveEnd(word.lot(), word.byMs(), timeMs);
            case CLOSES -> clock.setClosingTime(word.atMs(), word.sentAtMs(), timeMs);
            case PAUSE -> clock.pause(timeMs);
            case RESUME -> clock.resume(timeMs);
            case UNKNOWN -> CommandResult.rejected(ReasonCode.UNKNOWN_SALE_COMMAND);
        };
    }

    private void begin() {
        lots.begin();
        news.begin();
    }

    /** Earlier rules make no news, because replicas that began at different snapshots would not agree on it. */
    private void makeNews(Consumer<NewsRules> step) {
        if (rules.includes(RuleSet.FORMAT_22)) {
            lots.forEachChange(
                    (before, after) -> step.accept(new NewsRules(news, bidders, paddles.bills(), before, after)));
            news.end();
        }
    }

    /** Takes a step that no command to the sale has asked for. */
    private CommandResult step(Supplier<CommandResult> step) {
        begin();
        CommandResult result = step.get();
        makeNews(NewsRules::onStep);
        return result;
    }

    private SaleContext context() {
        return new SaleContext(terms, bidders, paddles.bills(), rules);
    }

    // ---------------------------------------------------------------- Other entries of the log

    /** Continues after an outage, under the rules that the auctioneer names if they are newer. */
    public void goOn(RuleSet named, long timeMs) {
        rules = named.includes(rules) ? named : rules;
        clock.extendAfterOutage(timeMs);
    }

    public void rename(Participant bidder) {
        paddles.rename(bidder);
    }

    public void endMaximums(Uid bidder) {
        step(() -> {
            bidding.endMaximums(bidder, rules);
            return CommandResult.done(null);
        });
    }

    public void amend(Amendments amendments) {
        paddles.setBills(amendments.bills());
        corrections().amend(amendments);
        news.setHolders(corrections().holdersOfSoldLots(amendments));
    }

    /** Ends one lot whose time is up, or else opens the next lot. Returns null if neither is due. */
    public CommandResult tick(long timeMs) {
        return step(() -> rostrum.tick(timeMs, rules));
    }

    /** Ends one open lot, because the sale has reached its maximum duration. Returns null if no lot is open. */
    public CommandResult closeOne(long timeMs) {
        return step(() -> rostrum.closeOne(timeMs, rules));
    }

    // ---------------------------------------------------------------- Queries

    public AuctionTerms auctionTerms() {
        return editor.auctionTerms();
    }

    public boolean predatesHistory() {
        return !rules.includes(RuleSet.FORMAT_18);
    }

    public boolean isClerk(Uid client) {
        return desk.isClerk(client);
    }

    public List<Uid> clerks() {
        return desk.clerks();
    }

    /** Returns the lot with this number, or null. */
    public LotState lot(String number) {
        return lots.lot(number);
    }

    public long maximumOf(Uid bidder, String number) {
        LotState lot = lots.lot(number);
        return lot == null ? 0 : lot.maximumOf(bidder);
    }

    public List<Uid> maximumHolders() {
        return bidding.maximumHolders(rules);
    }

    public boolean lacks(Amendments amendments) {
        return !paddles.bills().equals(amendments.bills())
                || corrections().lacks(amendments)
                || !news.holders().equals(corrections().holdersOfSoldLots(amendments));
    }

    public RemovalPreview previewRemoval(int paddle, long timeMs) {
        return corrections().previewRemoval(paddle, timeMs, context());
    }

    public RemovalPreview previewUndo(String number, int paddle) {
        return corrections().previewUndo(number, paddle, context());
    }

    /** Passes the present news of each guest whose news the last step has changed. */
    public void forChangedNews(BiConsumer<Uid, List<SaleNews.Item>> action) {
        news.changed().forEach(guest -> action.accept(guest, news.of(guest)));
    }

    public long lotTime(long timeMs) {
        return clock.lotTime(timeMs);
    }

    public long dueAtMs() {
        return clock.dueAtMs();
    }

    public boolean isDone() {
        return rostrum.isDone();
    }

    /** Returns the totals of all lots: the amount sold and the number of bids so far. */
    public Standing standing(long endsAtMs) {
        return new Standing(totals.soldCents(), Uid.NOBODY, "", 0, totals.bids(), endsAtMs);
    }

    public Reason summary() {
        return ReasonCode.LOTS_SOLD.with(
                lots.in(LotPhase.SOLD).count(), lots.all().size());
    }

    // ---------------------------------------------------------------- Snapshots

    public SaleSnapshot snapshot() {
        return new SaleSnapshot(
                clock.hasBegun(),
                clock.pausedAtMs(),
                rostrum.front(),
                totals.bids(),
                totals.soldCents(),
                desk.clerks(),
                desk.isClosed(),
                lots.all(),
                rules,
                clock.closing(),
                clock.closesAtMs(),
                paddles.bills(),
                rostrum.claims(),
                news.snapshot());
    }

    public void restore(SaleSnapshot snapshot) {
        rules = snapshot.rules();
        lots.replaceAll(snapshot.lots());
        totals.restore(snapshot);
        desk.restore(snapshot);
        paddles.setBills(snapshot.bills());
        clock.restore(snapshot);
        rostrum.restore(snapshot);
        news.restore(snapshot.news());
    }

    private SaleCorrections corrections() {
        return rules.includes(RuleSet.FORMAT_19) ? corrections : olderCorrections;
    }
}
