package org.gavel.protocol.auction.sale;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.identity.Uid;

/**
 * Decides who is told what, by comparing a lot before and after one step of its sale (rules.md). A guest gets at most
 * one item for the lot, and none for what the answer to their own command says.
 */
final class NewsRules {
    private final NewsStore store;
    private final Bidders bidders;
    private final Map<Integer, Integer> bills;
    private final LotState before;
    private final LotState after;
    private final Uid formerLeader;
    private final Uid leader;
    private final Set<Uid> told = new HashSet<>();

    /** @param bills see {@link Amendments#bills} */
    NewsRules(NewsStore store, Bidders bidders, Map<Integer, Integer> bills, LotState before, LotState after) {
        this.store = store;
        this.bidders = bidders;
        this.bills = bills;
        this.before = before;
        this.after = after;
        formerLeader = leaderOf(before);
        leader = leaderOf(after);
    }

    private static Uid leaderOf(LotState lot) {
        return lot.standing().bids() == 0 ? Uid.NOBODY : lot.standing().leader();
    }

    void onCommand(SaleWord word, CommandResult result) {
        Undone undone = result.details().undone();
        if (after.lot().hasFixedPrice()) {
            onPurchases(word, result, undone);
        } else if (word.bidKind() != null) {
            onBid(word, result.bidder().uid());
        } else if (before.phase() != after.phase()) {
            onPhase();
        } else if (word.action() == SaleAction.REMOVE_BIDS) {
            onTakenBack(idOf(word.paddle()), NewsKind.BIDS_REMOVED);
        } else if (undone != null) {
            Uid guest = idOf(undone.paddle());
            boolean isMaximum = undone.kind() == Undone.Kind.MAXIMUM
                    || guest.equals(formerLeader)
                            && guest.equals(leader)
                            && before.maximumCents() > after.maximumCents();
            onTakenBack(guest, isMaximum ? NewsKind.MAXIMUM_TAKEN_BACK : NewsKind.BID_TAKEN_BACK);
        }
    }

    /** Handles a step of the clock, or the end of a blocked guest's maxima. */
    void onStep() {
        if (after.lot().hasFixedPrice()) {
            return;
        }
        if (before.phase() != after.phase()) {
            onPhase();
        } else if (before.maximumCents() > 0 && after.maximumCents() == 0 && after.phase() != LotPhase.SOLD) {
            tell(leader, NewsKind.MAXIMUM_ENDED);
        }
    }

    private void onPurchases(SaleWord word, CommandResult result, Undone undone) {
        if (word.bidKind() != null) {
            Uid buyer = result.bidder().uid();
            if (word.isClerks()) {
                add(buyer, NewsKind.BOUGHT, word.amountCents(), word.count(), false);
            }
            tellPartners(buyer, NewsKind.BOUGHT, word.amountCents(), word.count());
        } else if (undone != null && undone.kind() == Undone.Kind.PURCHASE) {
            Uid holder = idOf(undone.paddle());
            add(holder, NewsKind.PURCHASE_TAKEN_BACK, 0, 1, false);
            tellPartners(holder, NewsKind.PURCHASE_TAKEN_BACK, 0, 1);
        }
    }

    private void onBid(SaleWord word, Uid bidder) {
        if (!word.isClerks() && bidder.equals(leader)) {
            told.add(bidder);
            store.onLeading(bidder, after.lot().number());
        }
        if (after.phase() == LotPhase.SOLD) {
            onPhase();
            return;
        }
        if (word.isClerks()) {
            tell(bidder, word.bidKind() == BidKind.MAXIMUM ? NewsKind.MAXIMUM_ENTERED : NewsKind.BID_ENTERED);
        }
        // A maximum may have outbid the bidder at once.
        tell(bidder, NewsKind.OUTBID);
        if (!formerLeader.equals(leader)) {
            tell(formerLeader, shareABill(formerLeader, leader) ? NewsKind.PARTNER_LEADS : NewsKind.OUTBID);
        }
    }

    private void onTakenBack(Uid guest, NewsKind kind) {
        tell(guest, kind);
        if (after.phase() != LotPhase.OPEN) {
            return; // Nobody is winning a lot that is passed or withdrawn.
        }
        if (!formerLeader.equals(leader)) {
            tell(formerLeader, NewsKind.OUTBID);
            tell(leader, NewsKind.WINNING_AGAIN);
        } else if (before.standing().priceCents() != after.standing().priceCents()
                || before.maximumCents() != after.maximumCents()) {
            tell(leader, NewsKind.PRICE_RECALCULATED);
        }
    }

    private void onPhase() {
        if (before.phase() == LotPhase.SOLD) {
            Uid buyer = takeBuyer();
            tell(buyer, NewsKind.WIN_UNDONE);
            tellPartners(buyer, NewsKind.WIN_UNDONE, 0, 0);
        }
        if (after.phase() == LotPhase.SOLD) {
            tell(leader, NewsKind.WON);
            tellPartners(leader, NewsKind.WON, after.standing().priceCents(), 0);
        }
        if (before.standing().bids() == 0) {
            return;
        }
        NewsKind others =
                switch (after.phase()) {
                    case SOLD -> NewsKind.LOST;
                    case PASSED -> NewsKind.UNSOLD;
                    case WITHDRAWN -> NewsKind.WITHDRAWN;
                    case OPEN, WAITING -> NewsKind.REOPENED;
                };
        tell(formerLeader, others);
        // A guest who had news under a bare paddle may have joined the sale since.
        store.followers(after.lot().number())
                .forEach(guest -> tell(bidders.of(guest) == null ? idOf(paddleOf(guest)) : guest, others));
    }

    /** Returns who had the lot on their bill until it was reopened. The ledger's correction ends with its hammer. */
    private Uid takeBuyer() {
        Map<String, Holder> others = new HashMap<>(store.holders());
        Holder holder = others.remove(before.lot().number());
        store.setHolders(others);
        return holder == null ? formerLeader : holder.paddle() == 0 ? holder.id() : idOf(holder.paddle());
    }

    private void tell(Uid guest, NewsKind kind) {
        boolean isWinning = guest.equals(leader) && (after.phase() == LotPhase.OPEN || after.phase() == LotPhase.SOLD);
        add(guest, kind, isWinning ? after.standing().priceCents() : 0, 0, false);
    }

    /** A partner who has not bid in this sale is known to it only by the paddle. */
    private void tellPartners(Uid guest, NewsKind kind, long priceCents, int count) {
        int paddle = paddleOf(guest);
        bills.forEach((other, bill) -> {
            if (other != paddle && bill.equals(bills.get(paddle))) {
                add(idOf(other), kind, priceCents, count, true);
            }
        });
    }

    private void add(Uid guest, NewsKind kind, long priceCents, int count, boolean isPartners) {
        if (!guest.isNobody() && told.add(guest)) {
            boolean isSeen = kind == NewsKind.WINNING_AGAIN
                    && after.maximumCents() > after.standing().priceCents();
            store.add(guest, after.lot().number(), kind, priceCents, count, isPartners, isSeen);
        }
    }

    private boolean shareABill(Uid one, Uid other) {
        Integer bill = bills.get(paddleOf(one));
        return bill != null && Objects.equals(bill, bills.get(paddleOf(other)));
    }

    private int paddleOf(Uid guest) {
        Participant participant = bidders.of(guest);
        return participant != null ? participant.paddle() : Bidders.roomPaddle(guest);
    }

    private Uid idOf(int paddle) {
        Participant participant = bidders.ofPaddle(paddle);
        return participant != null ? participant.uid() : paddle == 0 ? Uid.NOBODY : Bidders.roomId(paddle);
    }
}
