package org.gavel.node.verification.linearizability;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;

/**
 * The rules of rules.md for one client at a time: what each operation must answer at a place of the order, and what it leaves
 * behind. Not the servers' rules: written anew, to judge them.
 */
final class SequentialAuction implements SequentialObject<AuctionPoint> {
    private final Terms terms;
    private final ReferencePrices prices;
    private final boolean numbered;
    /** Who was told anything of a leave. */
    private final Set<Uid> leavers;
    /** Who was told once that there was nothing to leave. Only they need to have left before: of all others no order needs a leave without an answer. */
    private final Set<Uid> absentees;
    /** Somebody heard that it closed: then nobody may hear that it was cancelled. */
    private final boolean closed;

    /**
     * @param numbered   whether the numbers in the answers must rise along the order too
     * @param operations all that will be asked: only of whom an answer says whether they were there is kept whether they are
     */
    SequentialAuction(Terms terms, boolean numbered, List<Operation> operations) {
        this.terms = terms;
        prices = terms.prices();
        this.numbered = numbered;
        leavers = whoseLeave(operations, Operation::isAnswered);
        absentees = whoseLeave(operations, o -> o.isAnswered() && !o.answer().accepted());
        closed = operations.stream().anyMatch(o -> o.op() == Op.RESULT && o.answer() != null && !o.answer().cancelled());
    }

    private static Set<Uid> whoseLeave(List<Operation> operations, Predicate<Operation> is) {
        return operations.stream().filter(o -> o.op() == Op.LEAVE && is.test(o)).map(Operation::client).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public AuctionPoint opening() {
        return new AuctionPoint(Lead.opening(terms.startPriceCents()), false, 0, Set.of());
    }

    @Override
    public AuctionPoint step(AuctionPoint at, Operation operation) {
        Answer told = operation.answer();
        if (numbered && operation.hasNumber() && told.seq() <= at.lastSeq()) {
            return null;
        }
        AuctionPoint after = switch (operation.op()) {
            case BID, MAXIMUM, BUY_NOW -> bid(at, operation);
            case JOIN -> told == null || told.accepted() ? (at.over() ? null : enter(at, operation.client())) : at.over() ? at : null;
            case BLOCK -> new AuctionPoint(at.lead().withoutMaximumOf(operation.client()), at.over(), at.lastSeq(), at.present());
            case LEAVE -> leave(at, operation);
            case RESULT -> told == null || isResult(at, told) ? at : null;
            case END -> at.over() ? at : new AuctionPoint(at.lead(), true, at.lastSeq(), at.present());
            default -> throw new IllegalArgumentException("not an operation of a single-item auction: " + operation.op());
        };
        return after != null && numbered && operation.hasNumber() ? after.withSeq(told.seq()) : after;
    }

    private AuctionPoint bid(AuctionPoint at, Operation bid) {
        boolean mayBid = !at.over() && (terms.seller().isNobody() || !bid.client().equals(terms.seller()));
        Move move = mayBid ? prices.apply(at.lead(), bid.op().bidKind(), bid.client(), bid.amountCents()) : null;
        Answer told = bid.answer();
        if (told != null && told.accepted() != (move != null)) {
            return null;
        }
        // Who bids through this client library has joined by that.
        AuctionPoint entered = at.over() ? at : enter(at, bid.client());
        AuctionPoint after = move == null ? entered : new AuctionPoint(move.lead(), bid.op() == Op.BUY_NOW, at.lastSeq(), entered.present());
        return told == null || told.fits(after.lead()) ? after : null;
    }

    private boolean isResult(AuctionPoint at, Answer told) {
        Lead lead = at.lead();
        boolean ended = told.cancelled() ? !told.sold() && !closed : !told.tellsWhetherSold() || told.sold() == prices.isReserveMet(lead);
        return at.over() && ended && told.fits(lead.priceCents(), told.minimumCents(), lead.bids(), told.sold() ? lead.bidder() : Uid.NOBODY);
    }

    private AuctionPoint enter(AuctionPoint at, Uid client) {
        if (!leavers.contains(client) || at.present().contains(client)) {
            return at;
        }
        Set<Uid> present = new HashSet<>(at.present());
        present.add(client);
        return at.withPresent(Set.copyOf(present));
    }

    private AuctionPoint leave(AuctionPoint at, Operation leave) {
        boolean present = at.present().contains(leave.client());
        if (leave.answer() != null && leave.answer().accepted() != present) {
            return null;
        }
        if (!present || leave.answer() == null && !absentees.contains(leave.client())) {
            return at;
        }
        Set<Uid> rest = new HashSet<>(at.present());
        rest.remove(leave.client());
        return at.withPresent(Set.copyOf(rest));
    }

    // ---------------------------------------------------------------- what an answered operation needs of the place before it

    /*
     * Price, number of bids and number in the order never fall. So an order that has gone beyond what an answered operation needs can never
     * come back for it: such a step need not be tried. This is what makes long histories quick, and it takes nothing on trust: each bound
     * follows from the answer that the operation must have.
     */

    @Override
    public long[] needs(Operation operation) {
        return new long[] {priceCentsMax(operation), bidsMax(operation), seqMax(operation), needsRunning(operation) ? 0 : ANY};
    }

    @Override
    public long[] reached(AuctionPoint at) {
        return new long[] {at.lead().priceCents(), at.lead().bids(), at.lastSeq(), at.over() ? 1 : 0};
    }

    /** The highest price at which this operation can still take its place. */
    private long priceCentsMax(Operation operation) {
        Answer told = operation.answer();
        if (told == null) {
            return ANY;
        }
        if (operation.op() == Op.BID && told.accepted()) {
            return Math.max(terms.startPriceCents(), operation.amountCents() - terms.incrementCents());
        }
        return told.priceCents() == Answer.ABSENT ? ANY : told.priceCents();
    }

    /** The highest number of accepted bids before it. */
    private long bidsMax(Operation operation) {
        Answer told = operation.answer();
        if (told == null || told.bids() == Answer.ABSENT) {
            return ANY;
        }
        return operation.op() == Op.BID && told.accepted() ? told.bids() - 1 : told.bids();
    }

    /** The highest number before it. */
    private long seqMax(Operation operation) {
        return numbered && operation.hasNumber() ? operation.answer().seq() - 1 : ANY;
    }

    @Override
    public boolean changes(Operation answered) {
        return answered.op().isBid() && answered.answer().accepted() || numbered && answered.hasNumber();
    }

    /** Whether it can take its place only before the end. */
    private boolean needsRunning(Operation operation) {
        return operation.isAnswered() && operation.answer().accepted() && (operation.op().isBid() || operation.op() == Op.JOIN);
    }

    // ---------------------------------------------------------------- for people

    @Override
    public String describe(AuctionPoint at, OperationText words) {
        String lead = at.lead().bids() == 0 ? "there is no bid yet, the minimum bid is " + Money.format(at.lead().minimumCents())
            : "the price is " + Money.format(at.lead().priceCents()) + " by " + words.name(at.lead().bidder()) + " after " + at.lead().bids() + (at.lead().bids() == 1 ? " bid" : " bids") + ", the minimum bid is "
                + Money.format(at.lead().minimumCents());
        return lead + (at.over() ? ", the auction is over" : "") + (at.lastSeq() > 0 ? ", the last sequence number is " + at.lastSeq() : "");
    }
}
