package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LineRecorder;

/** Knows who bids under each paddle of a sale, and which paddles share a bill. */
final class SalePaddles {
    private final Bidders bidders;
    private final SaleList lots;
    private final LineRecorder recorder;

    /** See {@link Amendments#bills}. */
    private Map<Integer, Integer> bills = Map.of();

    SalePaddles(Bidders bidders, SaleList lots, LineRecorder recorder) {
        this.bidders = bidders;
        this.lots = lots;
        this.recorder = recorder;
    }

    Map<Integer, Integer> bills() {
        return bills;
    }

    void setBills(Map<Integer, Integer> bills) {
        this.bills = bills;
    }

    /** Returns the holder of a paddle. For an unknown paddle, that is a guest in the room who is not stored yet. */
    Participant holder(int paddle) {
        Participant known = bidders.ofPaddle(paddle);
        return known == null ? bidders.inTheRoom(paddle, "") : known;
    }

    /** Gives the holder of a paddle the name that a clerk has entered. */
    CommandResult name(int paddle, String name) {
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            return CommandResult.rejected(ReasonCode.INVALID_PADDLE, SaleWord.PADDLE_MAX);
        }
        Participant known = bidders.ofPaddle(paddle);
        Participant named = known == null ? bidders.inTheRoom(paddle, name) : known.withName(name);
        Optional<Reason> rejection = bidders.checkAdmission(named.uid(), named.name());
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        bidders.put(named);
        recorder.onNamed(named);
        rename(named);
        return CommandResult.doneFor(named);
    }

    /** Shows a bidder's present name on the lots. */
    void rename(Participant bidder) {
        if (bidder.bids() > 0) {
            lots.change(lot -> lot.withLeaderName(bidder.uid(), bidder.name()));
        }
    }

    /** Returns the other paddles of a bidder's bill. */
    List<Integer> partnersOf(Participant bidder) {
        Integer bill = bills.get(bidder.paddle());
        return bill == null
                ? List.of()
                : bills.keySet().stream()
                        .filter(paddle -> paddle != bidder.paddle() && bill.equals(bills.get(paddle)))
                        .sorted()
                        .toList();
    }

    /** Returns the high bidder's paddle if it is another paddle of this bidder's bill, and otherwise 0. */
    int partnerInLead(LotState lot, Participant bidder) {
        int leader = bills.containsKey(bidder.paddle()) ? ofLeader(lot) : 0;
        return partnersOf(bidder).contains(leader) ? leader : 0;
    }

    /** Returns the high bidder's paddle, or 0. */
    int ofLeader(LotState lot) {
        Participant leader = bidders.of(lot.standing().leader());
        return leader == null ? 0 : leader.paddle();
    }
}
