package org.gavel.protocol.auction;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;

/**
 * The part of {@link AuctionState} that exists only in a sale of many lots. Each operation handles one command from a
 * clerk, a bidder or the clock. It returns either the lot that it changed or the reason for a rejection.
 */
final class Sale {
    /** After a pause or an outage, an open lot has at least this much time left, so that bidders can reconnect. */
    static final long LEFT_MS_MIN = 30_000;

    private final SaleTerms terms;
    /** The auction time at which the sale reaches its maximum duration. */
    private final long lastsUntilMs;

    private final Bidders bidders;
    private final SaleDesk desk;
    private final LineRecorder recorder;
    private final BidCorrections corrections;
    private final SaleList lots = new SaleList();
    /** The keys of the lots that a clerk has closed and that the clock has yet to sell or pass. */
    private final Set<String> closing = new LinkedHashSet<>();

    /** Holds the title and the currency, which a clerk can change. */
    private AuctionTerms auction;

    private RuleSet rules;
    private boolean begun;
    /** The auction time at which the sale was paused, or -1. */
    private long pausedAtMs = -1;
    /** The key of the lot that was opened last, or empty. */
    private String front = "";

    /** The closing time that a clerk last set, in ms since 1970; or 0. */
    private long closesAtMs;

    /** See {@link Amendments#bills}. */
    private Map<Integer, Integer> bills = Map.of();

    private long bids;
    private long soldCents;
    /** The earliest end of any open lot, or -1 if it must be recomputed. */
    private long nextEndMs = -1;

    Sale(
            AuctionTerms auction,
            Bidders bidders,
            RuleSet rules,
            long lastsUntilMs,
            LineRecorder recorder,
            BidCorrections corrections) {
        this.recorder = recorder;
        this.corrections = corrections;
        terms = auction.item().sale();
        this.auction = auction;
        this.lastsUntilMs = lastsUntilMs;
        desk = new SaleDesk(auction.seller(), bidders);
        this.bidders = bidders;
        this.rules = rules;
    }

    AuctionTerms auctionTerms() {
        return auction;
    }

    /** Applies newer rules from now on. */
    void adopt(RuleSet named) {
        rules = named.includes(rules) ? named : rules;
    }

    boolean predatesHistory() {
        return !rules.includes(RuleSet.FORMAT_18);
    }

    private boolean isClosing(LotState lot) {
        return closing.contains(lot.lot().key());
    }

    boolean isClerk(Uid client) {
        return desk.isClerk(client);
    }

    List<Uid> clerks() {
        return desk.clerks();
    }

    long maximumOf(Uid bidder, String number) {
        LotState lot = lots.lot(number);
        return lot == null ? 0 : lot.maximumOf(bidder);
    }

    List<Uid> maximumHolders() {
        return lots.all().stream()
                .flatMap(lot -> lot.phase() == LotPhase.SOLD
                        ? lot.maximumHolders()
                        : Stream.concat(lot.maximumHolders(), recorder.maximumSetters(lot)))
                .distinct()
                .toList();
    }

    void endMaximums(Uid bidder) {
        lots.all().stream()
                .filter(lot -> lot.phase() != LotPhase.SOLD)
                .forEach(lot -> recorder.onMaximumEnded(lot.lot().number(), bidder));
        lots.change(lot -> lot.maximumHolders().anyMatch(bidder::equals) ? lot.withoutMaximums(bidder::equals) : lot);
    }

    boolean lacks(Amendments amendments) {
        return !bills.equals(amendments.bills())
                || lots.all().stream().anyMatch(lot -> amended(lot, amendments) != lot.purchases());
    }

    void amend(Amendments amendments) {
        bills = amendments.bills();
        for (LotState lot : lots.all()) {
            Purchases now = amended(lot, amendments);
            if (now != lot.purchases()) {
                soldCents += now.totalCents() - lot.purchases().totalCents();
                lots.put(lot.withPurchases(now));
            }
        }
    }

    private static Purchases amended(LotState lot, Amendments amendments) {
        return lot.purchases()
                .correctedBy(amendments.holders().getOrDefault(lot.lot().number(), Map.of()));
    }

    /** Returns the lot with this number, or null. */
    LotState lot(String number) {
        return lots.lot(number);
    }

    /** Applies a command at the given auction time. */
    CommandResult apply(CommandId id, SaleWord word, long timeMs) {
        CommandResult result = decide(id, word, timeMs);
        if (result.accepted()) {
            recorder.onCommand(word, result);
        } else if (word.bidKind() != null && result.lot() != null) {
            recorder.onRefused(result.lot().lot().number(), word, result.bidder(), result.reason());
        }
        return result;
    }

    private CommandResult decide(CommandId id, SaleWord word, long timeMs) {
        SaleAction action = word.action();
        if (word.bidKind() == null && action != SaleAction.CLERK && !isClerk(id.client())) {
            return CommandResult.rejected(ReasonCode.CLERKS_ONLY, word.type());
        }
        return switch (action) {
            case BID, MAXIMUM, BUY_NOW -> bid(id, word, timeMs);
            case CLERK -> desk.volunteer(id.client());
            case LOTS -> list(word.lots(), timeMs);
            case EDIT -> edit(word.lots(), timeMs);
            case REMOVE -> remove(word.lot(), word.lots());
            case BEGIN -> begin(word.sentAtMs(), timeMs);
            case NEXT -> next(word.lot(), timeMs);
            case CALL -> call();
            case SOLD, PASSED -> hammer(word.lot(), action == SaleAction.SOLD, timeMs);
            case UNDO -> undo(word.lot(), word.paddle(), Reason.ofText(word.text()));
            case REMOVE_BIDS -> removeBids(word.paddle(), Reason.ofText(word.text()), timeMs);
            case WITHDRAW -> withdraw(word.lot()).withRemark(Reason.ofText(word.text()));
            case CLOSE_LOTS -> closeLots(word.lot(), timeMs);
            case ACCEPT -> accept(word.lot(), word.amountCents(), timeMs);
            case REOFFER -> reoffer(word.lot(), timeMs).withRemark(Reason.ofText(word.text()));
            case RESTORE -> restoreLot(word.lot(), timeMs);
            case MOVE_END -> moveEnd(word.lot(), word.byMs(), timeMs);
            case CLOSES -> setClosingTime(word.atMs(), word.sentAtMs(), timeMs);
            case TITLE -> describe(action, word.text(), auction.item().sale().currency());
            case CURRENCY -> describe(action, auction.item().title(), word.text());
            case ADMIT -> desk.admit(word.text());
            case CLOSE_DESK -> desk.setClosed(id.client(), true);
            case OPEN_DESK -> desk.setClosed(id.client(), false);
            case PAUSE -> pause(timeMs);
            case RESUME -> resume(timeMs);
            case PADDLE -> paddle(word);
            case END ->
                lots.first(LotPhase.OPEN) == null
                        ? CommandResult.announce(SaleAction.END, null)
                        : stillOpen(lots.first(LotPhase.OPEN));
            case UNKNOWN -> CommandResult.rejected(ReasonCode.UNKNOWN_SALE_COMMAND);
        };
    }

    /** Rejects a command that needs this lot to have ended, and names the command that ends it in this kind of sale. */
    private CommandResult stillOpen(LotState lot) {
        ReasonCode code = terms.way() == SaleWay.LIVE ? ReasonCode.LOT_STILL_OPEN : ReasonCode.LOT_STILL_RUNNING;
        return CommandResult.rejected(code, lot.lot().number());
    }

    // ---------------------------------------------------------------- Commands of a clerk

    private CommandResult list(List<SaleLot> given, long timeMs) {
        Optional<Reason> rejection = lots.merge(given);
        if (rejection.isEmpty() && begun && terms.way() == SaleWay.SILENT) {
            // A late lot gets as much time as the first ones had, unless that would overrun a closing time.
            openAll(closesAtMs == 0 ? fullTimeFrom(timeMs) : endOfSingleLot(timeMs));
        }
        return rejection.isEmpty() ? CommandResult.done(null) : CommandResult.rejected(rejection.get());
    }

    /** @param given the wanted lot, followed by the one that the clerk saw unless the lot is new */
    private CommandResult edit(List<SaleLot> given, long timeMs) {
        if (given.isEmpty()) {
            return CommandResult.rejected(ReasonCode.EMPTY_LIST);
        }
        Optional<Reason> rejection = lots.checkEdit(given.get(0), given.size() > 1 ? given.get(1) : null);
        CommandResult result =
                rejection.map(CommandResult::rejected).orElseGet(() -> list(given.subList(0, 1), timeMs));
        return result.accepted() ? CommandResult.announce(SaleAction.LOTS, null) : result;
    }

    /** Only a lot that has never been open can go without a trace, because no bid or bill refers to it. */
    private CommandResult remove(String number, List<SaleLot> seen) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return CommandResult.rejected(unknown(number));
        }
        if (begun) {
            return CommandResult.rejected(ReasonCode.ALREADY_BEGUN);
        }
        if (lot.phase() != LotPhase.WAITING) {
            return CommandResult.rejected(alreadyOver(lot));
        }
        if (!seen.equals(List.of(lot.lot()))) {
            return CommandResult.rejected(ReasonCode.LOT_CHANGED, lot.lot().number());
        }
        lots.remove(lot);
        return CommandResult.announce(SaleAction.LOTS, null);
    }

    private CommandResult describe(SaleAction action, String title, String currency) {
        if (bids > 0) {
            return CommandResult.rejected(ReasonCode.BIDDING_HAS_BEGUN, action.word());
        }
        if (!SaleTerms.isCurrency(currency)) {
            return CommandResult.rejected(ReasonCode.INVALID_CURRENCY);
        }
        AuctionTerms described = auction.describedAs(title, currency);
        if (described.complaint().isPresent()) {
            return CommandResult.rejected(ReasonCode.INVALID_TITLE, Item.TITLE_CHARS_MAX);
        }
        auction = described;
        return CommandResult.done(null).withRemark(Reason.ofText(action == SaleAction.TITLE ? title : currency));
    }

    /** Sets the closing time. In a sale that has begun, it replaces the end of every lot that is still running. */
    private CommandResult setClosingTime(long atMs, long sentAtMs, long timeMs) {
        if (terms.way() != SaleWay.SILENT) {
            return CommandResult.rejected(ReasonCode.SILENT_SALES_ONLY);
        }
        Optional<Reason> rejection = checkCountdown(atMs - sentAtMs, timeMs);
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        List<LotState> running = running("", timeMs);
        if (begun && running.isEmpty()) {
            return CommandResult.rejected(ReasonCode.NO_OPEN_LOT);
        }
        closesAtMs = atMs;
        nextEndMs = -1;
        long endsAtMs = lotTime(timeMs) + (atMs - sentAtMs);
        for (LotState lot : running) {
            lots.put(moved(lot, endsAtMs - lot.standing().endsAtMs(), timeMs));
            endsAtMs += terms.staggerMs();
        }
        return CommandResult.done(null);
    }

    private Optional<Reason> checkCountdown(long leftMs, long timeMs) {
        if (leftMs <= 0) {
            return Optional.of(ReasonCode.CLOSING_TIME_PASSED.with());
        }
        return leftMs > lastsUntilMs - timeMs ? Optional.of(ReasonCode.CLOSING_TIME_TOO_LATE.with()) : Optional.empty();
    }

    private CommandResult begin(long sentAtMs, long timeMs) {
        if (begun) {
            return CommandResult.rejected(ReasonCode.ALREADY_BEGUN);
        }
        if (lots.first(LotPhase.WAITING) == null) {
            return CommandResult.rejected(lots.isEmpty() ? ReasonCode.NO_LOTS : ReasonCode.NO_LOT_TO_BEGIN_WITH);
        }
        Optional<Reason> rejection = closesAtMs == 0 ? Optional.empty() : checkCountdown(closesAtMs - sentAtMs, timeMs);
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        begun = true;
        if (terms.way() == SaleWay.SILENT) {
            openAll(closesAtMs == 0 ? fullTimeFrom(timeMs) : lotTime(timeMs) + (closesAtMs - sentAtMs));
            return CommandResult.done(null);
        }
        return CommandResult.done(open(lots.first(LotPhase.WAITING), timeMs));
    }

    /**
     * Returns the end time of a lot that opens now. During a pause, the time counts from the start of the pause,
     * because resuming moves the end of every lot by the length of the pause.
     */
    private long fullTimeFrom(long timeMs) {
        return lotTime(timeMs) + terms.eachMs();
    }

    /** Returns the time on the lots' clock, which stops during a pause. */
    long lotTime(long timeMs) {
        return pausedAtMs < 0 ? timeMs : pausedAtMs;
    }

    /** Returns the earliest end that still gives bidders time to react. */
    private long earliestEnd(long timeMs) {
        return lotTime(timeMs) + Math.min(LEFT_MS_MIN, terms.eachMs());
    }

    /** Opens all waiting lots. */
    private void openAll(long firstEndMs) {
        long endsAtMs = firstEndMs;
        for (LotState lot : lots.in(LotPhase.WAITING).toList()) {
            lots.put(lot.opened(endsAtMs));
            endsAtMs += terms.staggerMs();
        }
        nextEndMs = -1;
    }

    private LotState open(LotState lot, long timeMs) {
        LotState before = lots.lot(front);
        if (before != null) {
            lots.put(before.settled());
        }
        front = lot.lot().key();
        recorder.onNewOffer(lot);
        nextEndMs = -1;
        return lots.put(lot.opened(endOfSingleLot(timeMs)));
    }

    /**
     * Returns the end of a lot that opens on its own. In a silent sale it ends with the last open lot, so that a lot
     * that comes back does not prolong the evening.
     */
    private long endOfSingleLot(long timeMs) {
        return switch (terms.way()) {
            case LIVE -> AuctionTerms.DURATION_MS_MAX;
            case TIMED -> fullTimeFrom(timeMs);
            case SILENT ->
                lots.in(LotPhase.OPEN)
                        .mapToLong(one -> one.standing().endsAtMs())
                        .reduce(earliestEnd(timeMs), Math::max);
        };
    }

    private CommandResult next(String number, long timeMs) {
        if (!begun) {
            return CommandResult.rejected(ReasonCode.NOT_BEGUN);
        }
        if (terms.way() == SaleWay.SILENT) {
            return CommandResult.rejected(ReasonCode.ALL_LOTS_OPEN);
        }
        LotState current = lots.lot(front);
        if (current != null && current.phase() == LotPhase.OPEN) {
            return stillOpen(current);
        }
        LotState next = number.isEmpty() ? lots.first(LotPhase.WAITING) : lots.lot(number);
        if (next == null) {
            return CommandResult.rejected(number.isEmpty() ? ReasonCode.NO_LOT_LEFT.with() : unknown(number));
        }
        if (next.phase() == LotPhase.SOLD) {
            return CommandResult.rejected(alreadyOver(next));
        }
        return CommandResult.done(open(next, timeMs));
    }

    private static Reason unknown(String number) {
        return ReasonCode.UNKNOWN_LOT.with(number);
    }

    private static Reason alreadyOver(LotState lot) {
        return ReasonCode.LOT_OVER.with(lot.lot().number(), lot.phase().word());
    }

    /** Returns the named lot, or the current lot if the number is empty. Returns null if that lot is not open. */
    private LotState openLot(String number) {
        LotState lot = lots.lot(number.isEmpty() ? front : number);
        return lot == null || lot.phase() != LotPhase.OPEN ? null : lot;
    }

    private static CommandResult noneOpen(String number) {
        return CommandResult.rejected(
                number.isEmpty() ? ReasonCode.NO_CURRENT_LOT.with() : ReasonCode.LOT_NOT_OPEN.with(number));
    }

    private CommandResult call() {
        LotState lot = openLot("");
        int calls = lot == null ? 0 : Math.min(lot.calls() + 1, LotState.CALLS_MAX);
        return lot == null
                ? noneOpen("")
                : CommandResult.done(lots.put(lot.withCalls(calls)))
                        .withRemark((calls == 1 ? ReasonCode.GOING_ONCE : ReasonCode.GOING_TWICE).with());
    }

    private CommandResult hammer(String number, boolean sold, long timeMs) {
        if (terms.way() != SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_CLOCK, terms.way().word());
        }
        LotState lot = openLot(number);
        if (lot == null) {
            return noneOpen(number);
        }
        if (!sold && !lot.purchases().isEmpty()) {
            return CommandResult.rejected(
                    ReasonCode.LOT_HAS_PURCHASES,
                    lot.lot().number(),
                    lot.purchases().sold());
        }
        if (sold && !lot.canBeSold()) {
            return CommandResult.rejected(
                    lot.standing().bids() == 0 ? ReasonCode.LOT_HAS_NO_BIDS : ReasonCode.LOT_BELOW_RESERVE,
                    lot.lot().number());
        }
        return end(lot.withEnd(timeMs), sold, true);
    }

    private CommandResult end(LotState lot, boolean sold, boolean byClerk) {
        recorder.onHammer(lot.lot().number(), sold, lot.standing().leader(), lot.hammerCents(), byClerk);
        nextEndMs = -1;
        soldCents += sold ? lot.hammerCents() : 0;
        closing.remove(lot.lot().key());
        LotState ended = lot.withPhase(sold ? LotPhase.SOLD : LotPhase.PASSED).withoutMaximums();
        if (!sold && rules.includes(RuleSet.FORMAT_8)) {
            ended = ended.withMaximum(lot.maximumCents()); // A clerk may still accept it.
        }
        return CommandResult.announce(
                sold ? SaleAction.SOLD : SaleAction.PASSED,
                lots.put(terms.way() == SaleWay.SILENT ? ended.settled() : ended));
    }

    private CommandResult undo(String number, int paddle, Reason remark) {
        LotState lot = lots.lot(number.isEmpty() ? front : number);
        if (lot == null) {
            return CommandResult.rejected(number.isEmpty() ? ReasonCode.NOTHING_TO_UNDO.with() : unknown(number));
        }
        if (lot.lot().hasFixedPrice() && (paddle != 0 || lot.phase() == LotPhase.OPEN)) {
            return undoPurchase(lot, paddle, remark);
        }
        boolean isCurrent = lot.lot().key().equals(front);
        if (isClosing(lot)) {
            return CommandResult.rejected(ReasonCode.LOT_TIME_OVER, lot.lot().number());
        }
        boolean isForGuest = paddle != 0 && rules.includes(RuleSet.FORMAT_19);
        if (isForGuest && lot.phase() != LotPhase.SOLD) {
            return undoCommand(lot, paddle, remark);
        }
        if (lot.phase() == LotPhase.OPEN && !lot.earlier().isEmpty() && !rules.includes(RuleSet.FORMAT_19)) {
            return undone(lot.lastEntered(bidders), putCountingBids(lot, lot.withoutLastBid()), remark);
        }
        if (lot.phase() == LotPhase.OPEN && lot.standing().bids() > 0 && rules.includes(RuleSet.FORMAT_18)) {
            return undoCommand(lot, 0, remark);
        }
        if (terms.way() == SaleWay.LIVE
                && isCurrent
                && (!isForGuest || paddle == paddleOfLeader(lot))
                && (lot.phase() == LotPhase.SOLD || lot.phase() == LotPhase.PASSED)) {
            soldCents -= lot.phase() == LotPhase.SOLD ? lot.hammerCents() : 0;
            Undone hammer = lot.phase() == LotPhase.SOLD
                    ? Undone.of(Undone.Kind.SOLD, bidders.of(lot.standing().leader()), lot.hammerCents())
                    : Undone.of(Undone.Kind.PASSED, null, 0);
            // The start price may have changed while the lot was passed.
            LotState reopened = lot.standing().bids() == 0 && rules.includes(RuleSet.FORMAT_19)
                    ? lot.opened(AuctionTerms.DURATION_MS_MAX)
                    : lot.withPhase(LotPhase.OPEN).withEnd(AuctionTerms.DURATION_MS_MAX);
            return undone(hammer, lots.put(reopened), remark);
        }
        return CommandResult.rejected(
                lot.phase() == LotPhase.OPEN
                        ? ReasonCode.NO_BID_TO_UNDO.with(lot.lot().number())
                        : ReasonCode.TOO_LATE_TO_UNDO.with(
                                lot.lot().number(), lot.phase().word()));
    }

    /** Takes back the last unit that a paddle holds, or that anybody holds if the paddle is 0. */
    private CommandResult undoPurchase(LotState lot, int paddle, Reason remark) {
        Purchases before = lot.purchases();
        Purchases.Order unit = before.lastUnit(paddle, bidders::of).orElse(null);
        if (unit == null) {
            ReasonCode code = paddle == 0 ? ReasonCode.NO_BID_TO_UNDO : ReasonCode.NO_PURCHASE_TO_UNDO;
            return CommandResult.rejected(code, lot.lot().number(), paddle);
        }
        Purchases.Order taken = rules.includes(RuleSet.FORMAT_11) ? unit : before.orderOf(unit);
        LotState now = lot.withPurchases(before.without(taken));
        bids += now.purchases().orders().size() - before.orders().size();
        soldCents -= taken.totalCents();
        boolean unsold = now.phase() == LotPhase.SOLD && !now.canBeSold();
        return undone(
                Undone.of(
                        Undone.Kind.PURCHASE, before.holderOf(unit, bidders::of).orElseThrow(), taken.totalCents()),
                lots.put(unsold ? now.withPhase(LotPhase.PASSED) : now),
                remark);
    }

    /** Takes back the last command of a paddle, or the lot's last step if the paddle is 0. */
    private CommandResult undoCommand(LotState lot, int paddle, Reason remark) {
        if (paddle != 0 && bidders.isShared(paddle)) {
            return CommandResult.rejected(ReasonCode.PADDLE_SHARED, paddle);
        }
        Recomputed undo = corrections.undo(lot, paddle, context());
        String number = lot.lot().number();
        if (adopt(undo) && undo.undone() != null) {
            return announceUndo(undo.undone(), lots.lot(number), remark);
        }
        return paddle == 0
                ? CommandResult.rejected(ReasonCode.UNDO_BEYOND_HISTORY, number)
                : CommandResult.rejected(ReasonCode.NO_COMMAND_TO_UNDO, number, paddle);
    }

    private CommandResult removeBids(int paddle, Reason remark, long timeMs) {
        if (!rules.includes(RuleSet.FORMAT_18)) {
            return CommandResult.rejected(ReasonCode.UNKNOWN_SALE_COMMAND);
        }
        if (bidders.isShared(paddle)) {
            return CommandResult.rejected(ReasonCode.PADDLE_SHARED, paddle);
        }
        Participant guest = bidders.ofPaddle(paddle);
        return guest != null && adopt(corrections.remove(coveredByRemoval(timeMs), guest, remark, context()))
                ? CommandResult.doneFor(guest).withRemark(remark)
                : CommandResult.rejected(ReasonCode.NO_BIDS_TO_REMOVE, paddle);
    }

    private List<LotState> coveredByRemoval(long timeMs) {
        return rules.includes(RuleSet.FORMAT_19)
                ? lots.all().stream().filter(this::canLoseBids).toList()
                : running("", timeMs);
    }

    /** A clerk's close is final, so a lot that it will sell counts as sold. */
    private boolean canLoseBids(LotState lot) {
        return lot.phase() != LotPhase.SOLD
                && !(isClosing(lot) && lot.canBeSold())
                && !lot.lot().hasFixedPrice();
    }

    RemovalPreview previewRemoval(int paddle, long timeMs) {
        return corrections.previewRemoval(coveredByRemoval(timeMs), paddle, context());
    }

    RemovalPreview previewUndo(String number, int paddle) {
        return corrections.previewUndo(
                Stream.ofNullable(lots.lot(number))
                        .filter(lot -> canLoseBids(lot) && !isClosing(lot))
                        .toList(),
                paddle,
                context());
    }

    private SaleContext context() {
        return new SaleContext(terms, bidders, bills, rules);
    }

    /** Stores the new prices, and returns false if there are none. */
    private boolean adopt(Recomputed recomputed) {
        for (LotState now : recomputed.lots()) {
            Optional.ofNullable(lots.lot(now.lot().number()))
                    .ifPresent(before -> putCountingBids(before, now.withLot(before.lot())));
        }
        return !recomputed.lots().isEmpty();
    }

    private CommandResult undone(Undone what, LotState lot, Reason remark) {
        recorder.rewrite(lot, lines -> Strikes.ofUndo(lines, what.kind(), lot));
        return announceUndo(what, lot, remark);
    }

    private CommandResult announceUndo(Undone what, LotState lot, Reason remark) {
        recorder.onUndone(lot, what, remark);
        CommandResult result = CommandResult.done(lot).withRemark(remark);
        return rules.includes(RuleSet.FORMAT_8) ? result.withUndone(what) : result;
    }

    /** Takes a lot out of the sale. Its purchases stay on the bills. */
    private CommandResult withdraw(String number) {
        LotState lot = lots.lot(number.isEmpty() ? front : number);
        if (lot == null || lot.phase() == LotPhase.SOLD) {
            return CommandResult.rejected(lot == null ? unknown(number) : alreadyOver(lot));
        }
        if (isClosing(lot) && lot.canBeSold()) {
            return CommandResult.rejected(alreadyOver(lot.withPhase(LotPhase.SOLD)));
        }
        nextEndMs = -1;
        closing.remove(lot.lot().key());
        LotState kept = lot.phase() == LotPhase.PASSED ? lot.withoutMaximums() : lot;
        return CommandResult.done(lots.put(kept.withPhase(LotPhase.WITHDRAWN).settled()));
    }

    /** Sells a lot to its high bidder, whatever its reserve. An expected price of 0 allows any price. */
    private CommandResult accept(String number, long expectedCents, long timeMs) {
        LotState lot = lots.lot(number.isEmpty() ? front : number);
        if (lot == null) {
            return number.isEmpty() ? noneOpen("") : CommandResult.rejected(unknown(number));
        }
        if (lot.phase() == LotPhase.SOLD || lot.phase() == LotPhase.WITHDRAWN) {
            return CommandResult.rejected(alreadyOver(lot));
        }
        if (lot.standing().bids() == 0) {
            return CommandResult.rejected(ReasonCode.NO_BID_TO_ACCEPT, lot.lot().number());
        }
        if (!rules.includes(RuleSet.FORMAT_8)) {
            return end(lot.withEnd(timeMs), true, true);
        }
        if (expectedCents != 0 && expectedCents != lot.acceptCents()) {
            return CommandResult.rejected(
                    ReasonCode.ACCEPT_PRICE_CHANGED, lot.lot().number());
        }
        Standing lifted = PriceRules.of(lot.lot(), terms).liftedTo(lot.standing(), lot.acceptCents());
        recorder.onLifted(lot, lifted);
        return end(putCountingBids(lot, lot.withStanding(lifted.withEnd(timeMs))), true, true);
    }

    private CommandResult reoffer(String number, long timeMs) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return CommandResult.rejected(unknown(number));
        }
        if (lot.phase() != LotPhase.SOLD && lot.phase() != LotPhase.PASSED) {
            return CommandResult.rejected(
                    ReasonCode.CANNOT_REOFFER, lot.lot().number(), lot.phase().word());
        }
        soldCents -= lot.phase() == LotPhase.SOLD ? lot.hammerCents() : 0;
        return CommandResult.done(offerAfresh(lot, timeMs));
    }

    private CommandResult restoreLot(String number, long timeMs) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return CommandResult.rejected(unknown(number));
        }
        if (lot.phase() != LotPhase.WITHDRAWN) {
            return CommandResult.rejected(
                    ReasonCode.NOT_WITHDRAWN, lot.lot().number(), lot.phase().word());
        }
        boolean mayOpen = terms.way() == SaleWay.SILENT || lot.lot().isKey(front);
        if (!mayOpen || lot.standing().bids() == 0) {
            return CommandResult.done(offerAfresh(lot, timeMs));
        }
        nextEndMs = -1;
        // A new list may have changed the reserve while the lot was withdrawn.
        Standing standing = PriceRules.of(lot.lot(), terms).liftedToReserve(lot.standing(), lot.maximumCents());
        if (rules.includes(RuleSet.FORMAT_19)) {
            recorder.onTerms(lot.lot(), List.of(), Uid.NOBODY);
        }
        recorder.onLifted(lot, standing);
        LotState reopened = lot.withPhase(LotPhase.OPEN).withStanding(standing.withEnd(endOfSingleLot(timeMs)));
        return CommandResult.done(putCountingBids(lot, reopened));
    }

    /**
     * Discards a lot's bids, but no purchase. It opens at once in a silent sale that has begun, and otherwise waits.
     */
    private LotState offerAfresh(LotState lot, long timeMs) {
        recorder.onNewOffer(lot);
        nextEndMs = -1;
        boolean opens = begun && terms.way() == SaleWay.SILENT;
        return lots.put(
                opens
                        ? lot.opened(endOfSingleLot(timeMs))
                        : LotState.waiting(lot.lot()).withPurchases(lot.purchases()));
    }

    private CommandResult moveEnd(String number, long byMs, long timeMs) {
        if (terms.way() == SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_HAMMER);
        }
        if (byMs == 0 || byMs < -AuctionTerms.DURATION_MS_MAX || byMs > AuctionTerms.DURATION_MS_MAX) {
            return CommandResult.rejected(ReasonCode.INVALID_MOVE);
        }
        List<LotState> running = running(number, timeMs);
        if (running.isEmpty()) {
            return CommandResult.rejected(
                    number.isEmpty() ? ReasonCode.NO_OPEN_LOT.with() : ReasonCode.LOT_NOT_OPEN.with(number));
        }
        nextEndMs = -1;
        running.forEach(lot -> lots.put(moved(lot, byMs, timeMs)));
        return CommandResult.done(number.isEmpty() ? null : lots.lot(number));
    }

    /** Returns the open lots whose time is not up: the one with this number, or all if the number is empty. */
    private List<LotState> running(String number, long timeMs) {
        return lots.in(LotPhase.OPEN)
                .filter(lot -> number.isEmpty() || lot.lot().isKey(SaleLot.key(number)))
                .filter(lot -> lot.standing().endsAtMs() > lotTime(timeMs))
                .toList();
    }

    /** Moves a lot's end, but never so far forward that a slip of the clerk would end the bidding at once. */
    private LotState moved(LotState lot, long byMs, long timeMs) {
        long endsAtMs = lot.standing().endsAtMs();
        return lot.withEnd(Math.max(endsAtMs + byMs, Math.min(endsAtMs, earliestEnd(timeMs))));
    }

    /** Moves the end of the lots to the present. The clock then sells or passes each of them in an entry of its own. */
    private CommandResult closeLots(String number, long timeMs) {
        if (terms.way() == SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_HAMMER);
        }
        if (pausedAtMs >= 0) {
            return CommandResult.rejected(ReasonCode.RESUME_FIRST);
        }
        LotState first = number.isEmpty() ? lots.first(LotPhase.OPEN) : openLot(number);
        if (first == null) {
            return CommandResult.rejected(
                    number.isEmpty() ? ReasonCode.NO_OPEN_LOT.with() : ReasonCode.LOT_NOT_OPEN.with(number));
        }
        nextEndMs = -1;
        for (LotState lot : number.isEmpty() ? lots.in(LotPhase.OPEN).toList() : List.of(first)) {
            lots.put(lot.withEnd(timeMs));
            recorder.onClosed(lot);
            if (rules.includes(RuleSet.FORMAT_8)) {
                closing.add(lot.lot().key());
            }
        }
        return CommandResult.done(number.isEmpty() ? null : lots.lot(number));
    }

    private CommandResult pause(long timeMs) {
        if (pausedAtMs >= 0) {
            return CommandResult.rejected(ReasonCode.ALREADY_PAUSED);
        }
        pausedAtMs = timeMs;
        return CommandResult.done(null);
    }

    private CommandResult resume(long timeMs) {
        if (pausedAtMs < 0) {
            return CommandResult.rejected(ReasonCode.NOT_PAUSED);
        }
        long pausedMs = timeMs - pausedAtMs;
        pausedAtMs = -1;
        moveEnds(pausedMs, timeMs);
        return CommandResult.done(null);
    }

    /** Gives the open lots their minimum remaining time after a period in which nobody could bid. */
    void extendAfterOutage(long timeMs) {
        if (pausedAtMs < 0) {
            moveEnds(0, timeMs);
        }
    }

    private void moveEnds(long byMs, long timeMs) {
        nextEndMs = -1;
        if (terms.way() != SaleWay.LIVE) {
            long earliestMs = earliestEnd(timeMs);
            lots.change(lot -> lot.phase() == LotPhase.OPEN && !isClosing(lot)
                    ? lot.withEnd(Math.max(lot.standing().endsAtMs() + byMs, earliestMs))
                    : lot);
        }
    }

    private CommandResult paddle(SaleWord word) {
        Participant known = bidders.ofPaddle(word.paddle());
        Participant named = known == null ? bidders.inTheRoom(word.paddle(), word.text()) : known.withName(word.text());
        if (word.paddle() < 1 || word.paddle() > SaleWord.PADDLE_MAX) {
            return CommandResult.rejected(ReasonCode.INVALID_PADDLE, SaleWord.PADDLE_MAX);
        }
        Optional<Reason> rejection = bidders.checkAdmission(named.uid(), named.name());
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        bidders.put(named);
        recorder.onNamed(named);
        rename(named);
        return CommandResult.doneFor(named);
    }

    void rename(Participant bidder) {
        if (bidder.bids() > 0) {
            lots.change(lot -> lot.withLeaderName(bidder.uid(), bidder.name()));
        }
    }

    // ---------------------------------------------------------------- Bids

    private CommandResult bid(CommandId id, SaleWord word, long timeMs) {
        LotState lot = lots.lot(word.lot().isEmpty() && word.paddle() > 0 ? front : word.lot());
        if (word.paddle() != 0 && !isClerk(id.client())) {
            return CommandResult.rejected(word, null, null, ReasonCode.PADDLE_BID_NEEDS_CLERK.with());
        }
        if (word.paddle() < 0 || word.paddle() > SaleWord.PADDLE_MAX) {
            return CommandResult.rejected(word, null, null, ReasonCode.INVALID_PADDLE.with(SaleWord.PADDLE_MAX));
        }
        Participant bidder =
                word.paddle() == 0 ? bidders.admitted(id.client(), "", true) : bidders.ofPaddle(word.paddle());
        if (bidder == null && word.paddle() != 0) {
            bidder = bidders.inTheRoom(word.paddle(), "");
        }
        Optional<Reason> rejection = checkBid(lot, bidder, word, timeMs);
        if (rejection.isPresent()) {
            return CommandResult.rejected(word, lot, bidder, rejection.get());
        }
        return lot.lot().hasFixedPrice() ? purchase(lot, bidder, word) : accepted(lot, bidder, id, word, timeMs);
    }

    /** Records a purchase. A lot that is sold out stays open, so that an undo or a higher quantity takes effect. */
    private CommandResult purchase(LotState lot, Participant buyer, SaleWord word) {
        bidders.put(buyer.withBid());
        recorder.onPurchase(lot, buyer, word);
        bids++;
        soldCents += word.count() * word.amountCents();
        Purchases purchases = lot.purchases().with(buyer.uid(), word.count(), word.amountCents());
        return CommandResult.purchased(lots.put(lot.withPurchases(purchases).withCalls(0)), buyer, word.count());
    }

    /** Returns the reason for rejecting a bid, or an empty result if the bid is accepted. */
    private Optional<Reason> checkBid(LotState lot, Participant bidder, SaleWord word, long timeMs) {
        if (lot == null) {
            return Optional.of(
                    word.lot().isEmpty()
                            ? ReasonCode.LOT_REQUIRED.with(auction.auctionId(), exampleLot())
                            : unknown(word.lot()));
        }
        Optional<Reason> rejection = AuctionRules.checkLot(lot, bidder, pausedAtMs >= 0, timeMs, rules);
        if (rejection.isEmpty()) {
            rejection = bidders.checkAdmission(bidder.uid(), bidder.name());
        }
        if (rejection.isPresent()) {
            return rejection;
        }
        if (lot.lot().pricing() instanceof Pricing.Fixed offer) {
            boolean isFull = lots.unitsBought() + (long) word.count() > Purchases.PER_SALE_MAX;
            return Optional.ofNullable(offer.fault(lot.lot().number(), lot.purchases(), word))
                    .or(() -> Optional.ofNullable(
                            isFull ? ReasonCode.TOO_MANY_PURCHASES.with(Purchases.PER_SALE_MAX) : null));
        }
        if (word.count() != 1) {
            return Optional.of(ReasonCode.ONLY_ONE.with(lot.lot().number()));
        }
        return bidOf(lot, bidder, word).check();
    }

    private LotBid bidOf(LotState lot, Participant bidder, SaleWord word) {
        int leader = bills.containsKey(bidder.paddle()) ? paddleOfLeader(lot) : 0;
        return new LotBid(
                lot,
                PriceRules.of(lot.lot(), terms),
                bidder,
                word.bidKind(),
                word.amountCents(),
                partnersOf(bidder).contains(leader) ? leader : 0);
    }

    /** Returns the other paddles of a bidder's bill. */
    private List<Integer> partnersOf(Participant bidder) {
        Integer bill = bills.get(bidder.paddle());
        return bill == null
                ? List.of()
                : bills.keySet().stream()
                        .filter(paddle -> paddle != bidder.paddle() && bill.equals(bills.get(paddle)))
                        .sorted()
                        .toList();
    }

    /** Returns the high bidder's paddle, or 0. */
    private int paddleOfLeader(LotState lot) {
        Participant leader = bidders.of(lot.standing().leader());
        return leader == null ? 0 : leader.paddle();
    }

    private String exampleLot() {
        LotState open = lots.first(LotPhase.OPEN);
        return open == null ? "12" : open.lot().number();
    }

    private CommandResult accepted(LotState lot, Participant bidder, CommandId id, SaleWord word, long timeMs) {
        BidKind kind = word.bidKind();
        LotBid bid = bidOf(lot, bidder, word);
        BidEffect effect = bid.effect();
        if (rules.includes(RuleSet.FORMAT_19)) {
            recorder.onTerms(lot.lot(), partnersOf(bidder), kind == BidKind.MAXIMUM ? bidder.uid() : Uid.NOBODY);
        }
        recorder.onBid(lot.lot().number(), kind, word.amountCents(), bidder, word.isClerks(), effect);
        LotState now;
        if (effect.placesBid()) {
            bidders.put(bidder.withBid());
            CommandId leading = effect.isWonBy(bidder.uid()) ? id : lot.leadingBid();
            now = putCountingBids(lot, lot.withBid(effect, leading, endAfterBid(lot, timeMs)));
        } else if (rules.includes(RuleSet.FORMAT_8) && word.isClerks()) {
            now = lots.put(lot.withClerksMaximum(effect.maximumCents()));
        } else {
            now = lots.put(lot.withMaximum(effect.maximumCents()));
        }
        if (kind == BidKind.BUY_NOW) {
            now = end(now.withEnd(timeMs), true, false).lot();
        }
        CommandResult result = CommandResult.acceptedBid(kind, effect, now, bidder, bidders);
        return bid.takesOver() ? result.withRemark(ReasonCode.SAME_BILL_LEADS.with(bid.partnerInLead())) : result;
    }

    /** Returns the lot's end after a bid, which the soft close may extend. */
    private long endAfterBid(LotState lot, long timeMs) {
        long before = lot.standing().endsAtMs();
        long endsAtMs = terms.way() != SaleWay.LIVE && before - timeMs < terms.softCloseMs()
                ? timeMs + terms.softCloseMs()
                : before;
        if (endsAtMs != before && before == nextEndMs) {
            nextEndMs = -1;
        }
        return endsAtMs;
    }

    /** Stores a lot on which bids were placed or undone, and keeps the sale's number of bids in step. */
    private LotState putCountingBids(LotState before, LotState now) {
        bids += now.standing().bids() - before.standing().bids();
        return lots.put(now);
    }

    // ---------------------------------------------------------------- The clock

    /** Returns the auction time at which the next lot ends or opens by itself. */
    long dueAtMs() {
        if (!begun || pausedAtMs >= 0 || terms.way() == SaleWay.LIVE) {
            return Long.MAX_VALUE;
        }
        if (nextEndMs < 0) {
            nextEndMs = lots.in(LotPhase.OPEN)
                    .mapToLong(one -> one.standing().endsAtMs())
                    .min()
                    .orElse(0);
        }
        return nextEndMs;
    }

    /** Ends one lot whose time is up, or else opens the next lot. Returns null if neither is due. */
    CommandResult tick(long timeMs) {
        if (dueAtMs() > timeMs) {
            return null;
        }
        LotState ended = lots.in(LotPhase.OPEN)
                .filter(one -> one.standing().endsAtMs() <= timeMs)
                .findFirst()
                .orElse(null);
        if (ended != null) {
            return end(ended, ended.canBeSold(), false);
        }
        LotState next = lots.first(LotPhase.WAITING);
        return next == null ? null : CommandResult.announce(SaleAction.NEXT, open(next, timeMs));
    }

    /** Returns true if a timed or silent sale has no open or waiting lots left. */
    boolean isDone() {
        return begun
                && terms.way() != SaleWay.LIVE
                && lots.first(LotPhase.WAITING) == null
                && lots.first(LotPhase.OPEN) == null;
    }

    /**
     * Ends one open lot at its current price, because the sale has reached its maximum duration. Returns null if no lot
     * is open.
     */
    CommandResult closeOne(long timeMs) {
        LotState open = lots.first(LotPhase.OPEN);
        return open == null ? null : end(open.withEnd(timeMs), open.canBeSold(), false);
    }

    /** Returns the totals of all lots: the amount sold and the number of bids so far. */
    Standing standing(long endsAtMs) {
        return new Standing(soldCents, Uid.NOBODY, "", 0, bids, endsAtMs);
    }

    Reason summary() {
        return ReasonCode.LOTS_SOLD.with(
                lots.in(LotPhase.SOLD).count(), lots.all().size());
    }

    SaleSnapshot snapshot() {
        return new SaleSnapshot(
                begun,
                pausedAtMs,
                front,
                bids,
                soldCents,
                desk.clerks(),
                desk.isClosed(),
                lots.all(),
                rules,
                List.copyOf(closing),
                closesAtMs,
                bills);
    }

    void restore(SaleSnapshot snapshot) {
        begun = snapshot.begun();
        pausedAtMs = snapshot.pausedAtMs();
        front = snapshot.front();
        bids = snapshot.bids();
        soldCents = snapshot.soldCents();
        rules = snapshot.rules();
        closesAtMs = snapshot.closesAtMs();
        bills = snapshot.bills();
        closing.clear();
        closing.addAll(snapshot.closing());
        desk.restore(snapshot);
        lots.replaceAll(snapshot.lots());
        nextEndMs = -1;
    }
}
