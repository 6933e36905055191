package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.gavel.node.verification.prices.Lead;
import org.gavel.protocol.identity.Uid;

/**
 * The state of one lot at one position in a candidate order.
 *
 * @param terms the lot's terms, or null until a list of lots names it
 * @param phase the lot's phase
 * @param begun whether the sale has begun; a lot added to a silent sale after that opens at once
 * @param paused whether bidding is paused
 * @param over whether a client has been told the lot's result
 * @param highBids the current and previous high bids, newest first, as far back as bids can be undone
 * @param commands the number of clerk commands so far, so that every command changes the state
 * @param lastSeq the highest sequence number so far, or 0 if sequence numbers are not checked
 * @param orders the purchases of a lot with a fixed price
 */
record LotPosition(
        LotTerms terms,
        Phase phase,
        boolean begun,
        boolean paused,
        boolean over,
        List<HighBid> highBids,
        int commands,
        long lastSeq,
        LotOrders orders) {
    private static final HighBid NONE = new HighBid(Lead.NONE, Uid.NOBODY, false);

    /** The phase determines what may happen to the lot next. */
    enum Phase {
        WAITING,
        OPEN,
        SOLD,
        PASSED,
        WITHDRAWN,
        /**
         * Its time is up and it will be sold. Bids are rejected, but a clerk may act on it until the result is
         * announced.
         */
        SOLD_BY_CLOCK,
        /** Like {@code SOLD_BY_CLOCK}, but the lot will not be sold. */
        PASSED_BY_CLOCK;

        boolean isSold() {
            return this == SOLD || this == SOLD_BY_CLOCK;
        }

        boolean isByClock() {
            return this == SOLD_BY_CLOCK || this == PASSED_BY_CLOCK;
        }
    }

    /**
     * The price and high bidder after a command that placed bids, or after the lot opens.
     *
     * @param sender who sent that command
     * @param isChanged whether the high bidder has changed the maximum since
     */
    record HighBid(Lead lead, Uid sender, boolean isChanged) {}

    static LotPosition before() {
        return new LotPosition(null, Phase.WAITING, false, false, false, List.of(NONE), 0, 0, LotOrders.NONE);
    }

    Lead now() {
        return highBids.get(0).lead();
    }

    boolean is(Phase wanted) {
        return phase == wanted;
    }

    LotPosition opened() {
        return new LotPosition(
                terms,
                Phase.OPEN,
                true,
                paused,
                over,
                List.of(new HighBid(Lead.opening(terms.pricing().openingCents()), Uid.NOBODY, false)),
                commands,
                lastSeq,
                orders);
    }

    /** Returns this lot without bids, waiting for its turn. */
    LotPosition waitingAgain() {
        return withHighBids(List.of(NONE)).withPhase(Phase.WAITING);
    }

    /** Returns this lot after an accepted command, which can be undone only if it has placed bids. */
    LotPosition withLead(Lead lead, Uid sender) {
        return withLead(lead, sender, lead.bids() > now().bids());
    }

    LotPosition withLead(Lead lead, Uid sender, boolean undoable) {
        List<HighBid> all = new ArrayList<>(highBids.subList(undoable ? 0 : 1, highBids.size()));
        all.add(0, new HighBid(lead, undoable ? sender : highBids.get(0).sender(), !undoable));
        return withHighBids(all);
    }

    /** Forgets the states that this many undos cannot reach. */
    LotPosition undoableAtMost(int steps) {
        return highBids.size() <= steps + 1 ? this : withHighBids(highBids.subList(0, steps + 1));
    }

    /** Changes the present state and those to which an undo would return. */
    LotPosition withEveryLead(UnaryOperator<Lead> change) {
        return withHighBids(highBids.stream()
                .map(one -> new HighBid(change.apply(one.lead()), one.sender(), one.isChanged()))
                .toList());
    }

    LotPosition withoutMaximum() {
        return withEveryLead(lead -> lead.withMaximum(0));
    }

    private LotPosition withHighBids(List<HighBid> others) {
        return new LotPosition(terms, phase, begun, paused, over, List.copyOf(others), commands, lastSeq, orders);
    }

    boolean canUndoBid() {
        return (phase == Phase.OPEN || phase.isByClock()) && highBids.size() > 1;
    }

    /** Undoes the last step. A later change of the maximum stays, unless it is the sender's own and raises it. */
    LotPosition withoutLastStep() {
        LotPosition earlier = withHighBids(highBids.subList(1, highBids.size()));
        HighBid step = highBids.get(0);
        boolean stays = step.isChanged()
                && earlier.now().bidder().equals(now().bidder())
                && (!step.sender().equals(now().bidder())
                        || now().maximumCents() <= earlier.now().maximumCents());
        return stays ? earlier.withLead(earlier.now().withMaximum(now().maximumCents()), Uid.NOBODY) : earlier;
    }

    /** Undoes the last step by the rules before log format 19. */
    LotPosition withoutLastBid() {
        LotPosition earlier = withHighBids(highBids.subList(1, highBids.size()));
        return earlier.withLead(now().undoneTo(earlier.now(), highBids.get(0).sender()), Uid.NOBODY);
    }

    boolean isFixed() {
        return terms != null && terms.isFixed();
    }

    LotPosition withOrders(LotOrders others) {
        return new LotPosition(terms, phase, begun, paused, over, highBids, commands, lastSeq, others);
    }

    LotPosition withTerms(LotTerms others) {
        return new LotPosition(others, phase, begun, paused, over, highBids, commands, lastSeq, orders);
    }

    LotPosition withPhase(Phase other) {
        return new LotPosition(terms, other, begun, paused, over, highBids, commands, lastSeq, orders);
    }

    LotPosition withPaused(boolean now) {
        return new LotPosition(terms, phase, begun, now, over, highBids, commands, lastSeq, orders);
    }

    LotPosition asBegun() {
        return new LotPosition(terms, phase, true, paused, over, highBids, commands, lastSeq, orders);
    }

    LotPosition asOver() {
        return new LotPosition(terms, phase, begun, paused, true, highBids, commands, lastSeq, orders);
    }

    LotPosition afterCommand() {
        return new LotPosition(terms, phase, begun, paused, over, highBids, commands + 1, lastSeq, orders);
    }

    LotPosition withSeq(long seq) {
        return new LotPosition(terms, phase, begun, paused, over, highBids, commands, seq, orders);
    }
}
