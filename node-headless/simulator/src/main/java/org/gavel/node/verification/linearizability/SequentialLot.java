package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.verification.linearizability.LotPosition.Phase;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;

/**
 * The sequential specification of one lot: how bidders, clerks and the clock change it.
 *
 * <p>Like {@link SequentialAuction}, it is written independently of the servers' code so that it can check them.
 * Undoing a bid lowers the price, so the search cannot prune by price and uses sequence numbers instead.
 */
final class SequentialLot implements SequentialObject<LotPosition> {
    /** These commands apply to the whole sale, so they are valid even after this lot's result is final. */
    private static final Set<Op> SALE_WIDE = Set.of(Op.LOTS, Op.BEGIN, Op.PAUSE, Op.RESUME);

    /** Before {@link RuleSet#FORMAT_18}, only this many steps could be undone. */
    private static final int EARLIER_UNDO_DEPTH = 3;

    private final SaleRules sale;
    private final boolean numbered;
    private final int undoDepth;

    /** @param numbered whether the answers' sequence numbers must also increase along the order */
    SequentialLot(SaleRules sale, boolean numbered, List<Operation> operations) {
        undoDepth = sale.rules().includes(RuleSet.FORMAT_18)
                ? (int) operations.stream().filter(o -> o.op() == Op.UNDO).count()
                : EARLIER_UNDO_DEPTH;
        this.sale = sale;
        this.numbered = numbered;
    }

    /**
     * Returns the operations that the clock may perform. It ends the lot once per opening, and opens the next lot of a
     * timed sale. It may also reopen a lot whose time ran out during an outage, even if a bid was rejected as too late.
     *
     * <p>Whether a restored lot keeps its bids depends on the other lots. For a restore without an answer, the
     * operation itself keeps them, and an operation of the clock stands for the alternative.
     */
    static List<Operation> clock(SaleRules sale, List<Operation> operations) {
        long returns = operations.stream()
                .filter(o -> o.op() == Op.REOFFER || o.op() == Op.RESTORE || listsFixedPrice(o))
                .count();
        long openings = operations.stream()
                .filter(o -> o.op() == Op.NEXT || o.op() == Op.UNDO)
                .count();
        List<Operation> clock = new ArrayList<>();
        for (long turn = 0; turn <= returns && sale.way() != SaleWay.LIVE; turn++) {
            if (sale.way() == SaleWay.TIMED) {
                clock.add(ofClock(Op.NEXT));
            }
            clock.add(ofClock(Op.RESUME));
        }
        operations.stream()
                .filter(o -> o.op() == Op.RESTORE && !o.isAnswered() && sale.way() != SaleWay.SILENT)
                .forEach(o -> clock.add(ofClock(Op.RESTORE)));
        Stream.generate(Operation::end).limit(openings + returns + 2).forEach(clock::add);
        return List.copyOf(clock);
    }

    /** Such a list changes a lot with purchases until the lot is announced as sold, so the clock may take a turn. */
    private static boolean listsFixedPrice(Operation o) {
        return o.op() == Op.LOTS && o.sale().listed().values().stream().anyMatch(LotTerms::isFixed);
    }

    /** The search expects operations in the order of their calls, so all of the clock's are called at the start. */
    private static Operation ofClock(Op op) {
        return new Operation("", op, Uid.NOBODY, 0, null, 0, Operation.NEVER, null);
    }

    @Override
    public LotPosition opening() {
        return LotPosition.before();
    }

    @Override
    public LotPosition step(LotPosition at, Operation operation) {
        Answer answer = operation.answer();
        boolean counts = numbered && operation.hasNumber();
        if (counts && answer.seq() <= at.lastSeq()) {
            return null;
        }
        LotPosition after = !at.orders().known()
                ? at.afterCommand()
                : switch (operation.op()) {
                    case BID, MAXIMUM, BUY_NOW -> at.isFixed() ? purchase(at, operation) : bid(at, operation);
                    case BLOCK -> at.withEveryLead(lead -> lead.withoutMaximumOf(operation.client()));
                    case RESULT -> result(at, answer);
                    case END -> at.is(Phase.OPEN) ? at.withPhase(byClock(at)) : at;
                    default -> operation.client().isNobody() ? clock(at, operation) : clerkCommand(at, operation);
                };
        return after != null && counts ? after.withSeq(answer.seq()) : after;
    }

    // ---------------------------------------------------------------- bidders

    private LotPosition bid(LotPosition at, Operation bid) {
        boolean open =
                at.is(Phase.OPEN) && !at.paused() && !at.over() && (bid.op() == Op.BID || sale.way() != SaleWay.LIVE);
        Lead met = isBelowAsking(bid) ? at.now().askingAnyRaise() : at.now();
        Move move = open && count(bid) == 1 && hasNoForbiddenMark(bid)
                ? prices(at).apply(met, bid.op().bidKind(), bid.client(), bid.amountCents())
                : null;
        Answer answer = bid.answer();
        boolean accepted = move != null
                && (answer == null || answer.accepted() || !at.terms().hasSeller());
        if (answer != null && answer.accepted() != accepted) {
            return null;
        }
        LotPosition after = accepted ? placed(at, move.lead(), bid).undoableAtMost(undoDepth) : at;
        if (answer != null && !answer.fits(after.now())) {
            return null;
        }
        return accepted && bid.op() == Op.BUY_NOW ? after.withPhase(Phase.SOLD) : after;
    }

    private static boolean isBelowAsking(Operation bid) {
        return bid.sale() != null && bid.sale().isBelowAsking();
    }

    private boolean hasNoForbiddenMark(Operation bid) {
        return !isBelowAsking(bid) || bid.op() == Op.BID && bid.sale().paddle() > 0 && sale.way() == SaleWay.LIVE;
    }

    private static long count(Operation bid) {
        return bid.sale() == null ? 1 : bid.sale().count();
    }

    /** A lot with a fixed price sells all that a command asks for or nothing, and never more than its quantity. */
    private LotPosition purchase(LotPosition at, Operation bid) {
        long count = count(bid);
        boolean possible = at.is(Phase.OPEN)
                && !at.paused()
                && !at.over()
                && bid.op() == Op.BUY_NOW
                && hasNoForbiddenMark(bid)
                && bid.amountCents() == at.terms().pricing().openingCents()
                && count >= 1
                && count <= Purchases.PER_ORDER_MAX
                && at.terms().holds(at.orders().sold() + count);
        Answer answer = bid.answer();
        boolean accepted =
                possible && (answer == null || answer.accepted() || !at.terms().hasSeller());
        if (answer != null && (answer.accepted() != accepted || !answer.fits(at.now()))) {
            return null;
        }
        return accepted ? at.withOrders(at.orders().with(bid.client(), count, sale.rules())) : at;
    }

    /** A change of a maximum that places no bid can be undone only if a clerk has entered it. */
    private LotPosition placed(LotPosition at, Lead lead, Operation bid) {
        boolean byClerk = bid.sale() != null && bid.sale().paddle() > 0;
        return byClerk && sale.rules().includes(RuleSet.FORMAT_8)
                ? at.withLead(lead, bid.client(), true)
                : at.withLead(lead, bid.client());
    }

    private ReferencePrices prices(LotPosition at) {
        return at.terms().prices(sale);
    }

    private static boolean isSellable(LotPosition at) {
        return at.orders().sold() > 0
                || at.now().bids() > 0
                        && at.now().priceCents()
                                >= at.terms().pricing().bidding().reserveCents();
    }

    private static Phase byClock(LotPosition at) {
        return isSellable(at) ? Phase.SOLD_BY_CLOCK : Phase.PASSED_BY_CLOCK;
    }

    /** Checks a result. Every client must be told the same one, and the lot cannot change afterwards. */
    private static LotPosition result(LotPosition at, Answer answer) {
        boolean right = answer == null
                || !at.is(Phase.OPEN)
                        && (!answer.tellsWhetherSold()
                                || answer.sold() == at.phase().isSold())
                        && answer.fits(
                                at.now().priceCents(),
                                answer.minimumCents(),
                                at.now().bids() + at.orders().sold(),
                                answer.sold() ? at.now().bidder() : Uid.NOBODY);
        return right ? at.asOver() : null;
    }

    // ---------------------------------------------------------------- clerks

    private LotPosition clerkCommand(LotPosition at, Operation command) {
        LotPosition after = !at.over() ? apply(at, command) : SALE_WIDE.contains(command.op()) ? at : null;
        return after == null || command.answer() != null && !command.answer().fits(after.now())
                ? null
                : after.afterCommand();
    }

    private LotPosition clock(LotPosition at, Operation due) {
        if (due.op() == Op.RESTORE) {
            return at.is(Phase.WITHDRAWN) && !at.over() ? at.waitingAgain() : at;
        }
        boolean opens = due.op() == Op.NEXT && at.is(Phase.WAITING) && at.terms() != null;
        boolean resumes = due.op() == Op.RESUME && at.phase().isByClock();
        return at.over() ? at : opens ? at.opened() : resumes ? at.withPhase(Phase.OPEN) : at;
    }

    /**
     * Returns the state after an accepted command, or null if it cannot be accepted here. Rejections are not checked.
     */
    private LotPosition apply(LotPosition at, Operation command) {
        if (command.op() == Op.LOTS) {
            return list(at, command.sale().listed().values().iterator().next());
        }
        int paddle = command.sale() == null ? 0 : command.sale().paddle();
        if (command.op() == Op.UNDO
                && at.isFixed()
                && (paddle > 0 || at.is(Phase.OPEN) || at.phase().isByClock())) {
            return undoPurchase(at, paddle);
        }
        if (at.orders().sold() > 0 && command.op() == Op.PASSED) {
            return null;
        }
        return switch (command.op()) {
            case BEGIN ->
                sale.way() != SaleWay.SILENT
                        ? open(at)
                        : at.terms() != null && at.is(Phase.WAITING) ? at.opened() : at.asBegun();
            case REMOVE -> at.is(Phase.WAITING) ? LotPosition.before().withPaused(at.paused()) : null;
            case NEXT -> open(at);
            case SOLD -> at.is(Phase.OPEN) && isSellable(at) ? at.withPhase(Phase.SOLD) : null;
            case PASSED -> at.is(Phase.OPEN) ? at.withoutMaximum().withPhase(Phase.PASSED) : null;
            case UNDO ->
                at.canUndoBid()
                        ? undoBid(at)
                        : sale.way() == SaleWay.LIVE && (at.is(Phase.SOLD) || at.is(Phase.PASSED)) ? reopen(at) : null;
            case WITHDRAW -> at.is(Phase.SOLD) ? null : withdraw(at);
            case ACCEPT -> at.now().bids() > 0 && !at.is(Phase.SOLD) && !at.is(Phase.WITHDRAWN) ? accept(at) : null;
            case REOFFER ->
                at.is(Phase.SOLD) || at.is(Phase.PASSED) || at.phase().isByClock() ? startOver(at) : null;
            case RESTORE -> at.is(Phase.WITHDRAWN) ? restore(at, command.answer()) : null;
            case PAUSE -> at.paused() ? null : at.withPaused(true);
            case RESUME -> at.paused() ? at.withPaused(false) : null;
            default -> null;
        };
    }

    private LotPosition reopen(LotPosition at) {
        return at.now().bids() == 0 && sale.rules().includes(RuleSet.FORMAT_19)
                ? at.opened()
                : at.withPhase(Phase.OPEN);
    }

    private LotPosition accept(LotPosition at) {
        Lead sold = sale.rules().includes(RuleSet.FORMAT_8) ? prices(at).accepted(at.now()) : at.now();
        return at.withLead(sold, sold.bidder()).withPhase(Phase.SOLD);
    }

    /** A lot that the clock has ended has lost its maximum. If only its time was up, the clock reopens it first. */
    private static LotPosition withdraw(LotPosition at) {
        return (at.phase().isByClock() ? at.withoutMaximum() : at).withPhase(Phase.WITHDRAWN);
    }

    private LotPosition restore(LotPosition at, Answer answer) {
        boolean keepsBids = sale.way() == SaleWay.SILENT || answer == null || answer.bids() != 0;
        if (!keepsBids || at.now().bids() == 0) {
            return startOver(at);
        }
        Lead lifted = prices(at).liftedToReserve(at.now());
        return (lifted.equals(at.now()) ? at : at.withLead(lifted, lifted.bidder())).withPhase(Phase.OPEN);
    }

    private LotPosition startOver(LotPosition at) {
        return sale.way() == SaleWay.SILENT && at.begun() && at.terms() != null ? at.opened() : at.waitingAgain();
    }

    private LotPosition undoBid(LotPosition at) {
        LotPosition after = sale.rules().includes(RuleSet.FORMAT_19) ? at.withoutLastStep() : at.withoutLastBid();
        return at.is(Phase.OPEN) ? after : after.withPhase(byClock(after));
    }

    private LotPosition undoPurchase(LotPosition at, int paddle) {
        LotOrders rest = at.orders().undone(paddle, sale.rules());
        if (rest == null) {
            return null;
        }
        LotPosition after = at.withOrders(rest);
        if (at.phase().isByClock()) {
            return after.withPhase(byClock(after));
        }
        return at.is(Phase.SOLD) && !isSellable(after) ? after.withPhase(Phase.PASSED) : after;
    }

    private LotPosition open(LotPosition at) {
        return at.terms() == null || at.is(Phase.OPEN) || at.phase().isSold() || sale.way() == SaleWay.SILENT
                ? null
                : at.opened();
    }

    /** Applies new terms. A lot that has bids keeps its prices, because the bidders relied on them. */
    private LotPosition list(LotPosition at, LotTerms terms) {
        if (!terms.holds(at.orders().sold())) {
            return null;
        }
        boolean priced = at.phase().isSold()
                || (at.is(Phase.OPEN) || terms.isFixed()) && at.now().bids() > 0;
        LotPosition after = at.withTerms(priced ? new LotTerms(at.terms().pricing(), terms.hasSeller()) : terms);
        boolean opens =
                at.is(Phase.OPEN) && !priced || at.is(Phase.WAITING) && at.begun() && sale.way() == SaleWay.SILENT;
        return opens ? after.opened() : after;
    }

    // ---------------------------------------------------------------- the search

    @Override
    public boolean changes(Operation answered) {
        return answered.op() != Op.RESULT
                && (!answered.op().isBid() || answered.answer().accepted() || numbered && answered.hasNumber());
    }

    @Override
    public long[] needs(Operation operation) {
        boolean counts = numbered && operation.hasNumber();
        return new long[] {
            counts ? operation.answer().seq() - 1 : ANY,
            operation.isAnswered()
                            && operation.op() != Op.RESULT
                            && operation.answer().accepted()
                            && !SALE_WIDE.contains(operation.op())
                    ? 0
                    : ANY
        };
    }

    @Override
    public long[] reached(LotPosition at) {
        return new long[] {at.lastSeq(), at.over() ? 1 : 0};
    }

    @Override
    public String describe(LotPosition at, OperationText text) {
        return "the lot is " + at.phase().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (at.paused() ? ", the sale is paused" : "")
                + (at.isFixed()
                        ? ", it has sold " + at.orders().sold()
                        : at.now().bids() == 0
                                ? ", nobody has bid"
                                : ", the price is " + Money.format(at.now().priceCents()) + " by "
                                        + text.name(at.now().bidder()))
                + (at.lastSeq() > 0 ? ", the last sequence number is " + at.lastSeq() : "");
    }
}
