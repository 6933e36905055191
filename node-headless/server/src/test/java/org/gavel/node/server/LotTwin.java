package org.gavel.node.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;

/**
 * The run in which a lot never received the bids that were later taken back. It plays what remains in a sale of its
 * own, without any undo or removal, so it knows nothing of how those work.
 */
final class LotTwin {
    private static final Uid CLERK = new Uid(1);
    private static final long DAY_MS = 86_400_000;

    /** @param bid a bid or a maximum, or null for any other step. */
    private record Step(int place, SaleWord bid, boolean isByClerk, Uid sender, byte[] command) {
        boolean isOf(int paddle) {
            return bid != null && bid.paddle() == paddle;
        }
    }

    private final String number;
    private final List<Step> steps = new ArrayList<>();
    private SaleLot terms;
    private int places;
    private LotPhase phase;
    private Map<Integer, Integer> bills = Map.of();

    LotTwin(LotState lot) {
        number = lot.lot().number();
        terms = lot.lot();
        phase = lot.phase();
        byClerk(SaleWord.lots(List.of(terms)));
        byClerk(SaleWord.begin());
    }

    /** Copies what has happened to the real lot apart from its bids. */
    void follow(LotState lot, Map<Integer, Integer> presentBills, SaleWay way) {
        if (!bills.equals(presentBills)) {
            bills = presentBills;
            byAuctioneer(new Amendments(Map.of(), bills).toBytes());
        }
        if (!terms.equals(lot.lot())) {
            terms = lot.lot();
            byClerk(SaleWord.lots(List.of(terms)));
        }
        if (phase != lot.phase()) {
            onPhase(lot.phase(), way);
        }
        phase = lot.phase();
    }

    /** A live sale's passed lot keeps its bids and may be reopened, as a withdrawn one does here. */
    private void onPhase(LotPhase now, SaleWay way) {
        if (now == LotPhase.WITHDRAWN || now == LotPhase.PASSED && way == SaleWay.LIVE) {
            byClerk(SaleWord.withdraw(number, ""));
        } else if (now == LotPhase.OPEN) {
            byClerk(SaleWord.restore(number));
        } else if (now == LotPhase.PASSED) {
            byClerk(SaleWord.closeLots(number));
            byAuctioneer(AuctionCommand.close());
        }
    }

    /** Returns true if the real lot has been offered afresh since it was last followed. */
    boolean isOutdatedBy(LotState lot) {
        return phase != lot.phase() && !lot.phase().isOver() && lot.standing().bids() == 0;
    }

    void onBid(SaleWord bid, boolean isByClerk) {
        steps.add(new Step(++places, bid, isByClerk, CLERK, bid.toBytes()));
    }

    boolean hasBidOf(int paddle) {
        return steps.stream().anyMatch(step -> step.isOf(paddle));
    }

    void onBlocked(int paddle) {
        byAuctioneer(new EndMaximums(Bidder.inTheRoom("", paddle, "").id()).toBytes());
    }

    void forget(int paddle) {
        steps.removeIf(step -> step.isOf(paddle));
    }

    /** Forgets what rules.md says that a plain undo takes back. */
    void forgetLastStep() {
        AuctionState state = opened();
        Step last = null;
        for (Step step : steps) {
            long bids = state.lot(number).map(lot -> lot.standing().bids()).orElse(0L);
            boolean isAccepted = apply(step, state);
            if (step.bid != null
                    && isAccepted
                    && (step.isByClerk
                            || state.lot(number).orElseThrow().standing().bids() > bids)) {
                last = step;
            }
        }
        if (last != null) {
            forgetFrom(last);
        }
    }

    /** The sender's later changes of the maximum go too, unless the last of them lowers it. */
    private void forgetFrom(Step first) {
        int paddle = first.bid.paddle();
        List<Step> own = steps.stream()
                .filter(step -> step.isOf(paddle) && step.place >= first.place)
                .toList();
        Step last = own.get(own.size() - 1);
        steps.removeAll(own.subList(0, own.size() - 1));
        AuctionState before = opened();
        steps.subList(0, steps.indexOf(last)).forEach(step -> apply(step, before));
        long inForce = before.maximumOf(Bidder.inTheRoom("", paddle, "").id(), number);
        if (last == first || last.bid.bidKind() != BidKind.MAXIMUM || last.bid.amountCents() > inForce) {
            steps.remove(last);
        }
    }

    /** Returns false if the paddle has no bid. */
    boolean forgetLast(int paddle) {
        return steps.stream()
                .filter(step -> step.isOf(paddle))
                .reduce((earlier, later) -> later)
                .map(steps::remove)
                .orElse(false);
    }

    private void byClerk(SaleWord command) {
        steps.add(new Step(++places, null, false, CLERK, command.toBytes()));
    }

    private void byAuctioneer(byte[] command) {
        steps.add(new Step(++places, null, false, Uid.NOBODY, command));
    }

    /** Plays all steps, and describes the result. */
    String play() {
        AuctionState state = opened();
        steps.forEach(step -> apply(step, state));
        return describe(state, number);
    }

    private static boolean apply(Step step, AuctionState state) {
        return state.apply(0, new CommandId(step.sender, 1, 1), step.command).accepted();
    }

    private static AuctionState opened() {
        AuctionState state = new AuctionState();
        Item item = Item.ofSale("twin", "Twin", new SaleTerms(SaleWay.SILENT, DAY_MS / 2, 0, 0, 0, "", Steps.USUAL));
        state.apply(0, CommandId.NONE, AuctionCommand.open(new AuctionTerms("twin-1", item, CLERK, "", DAY_MS, 0)));
        return state;
    }

    /** Describes all that decides a lot's winner and price, now or after further bids. */
    static String describe(AuctionState sale, String number) {
        LotState lot = sale.lot(number).orElseThrow();
        List<String> bids = sale.history().lines().stream()
                .filter(line -> line.lot().equals(number))
                .filter(HistoryLine::isStandingBid)
                .map(line -> line.bidder().paddle() + " at " + line.amountCents())
                .toList();
        return lot.standing().bids() == 0
                ? "no bids " + bids
                : "paddle %d at %d, next %d, maximum %d, runner-up %d at %d, %d bids %s"
                        .formatted(
                                paddleOf(sale, lot.standing().leader()),
                                lot.standing().priceCents(),
                                lot.standing().minimumCents(),
                                lot.maximumCents(),
                                paddleOf(sale, lot.runnerUp().bidder()),
                                lot.runnerUp().amountCents(),
                                lot.standing().bids(),
                                bids);
    }

    private static int paddleOf(AuctionState sale, Uid bidder) {
        return sale.participant(bidder).map(Participant::paddle).orElse(0);
    }
}
