package org.gavel.protocol.client.relay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.RunnerUp;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;

/** Recovers a lot's latest bids from the states that a sale keeps for undo, and from their runners-up. */
final class RememberedBids {
    private RememberedBids() {}

    /** Returns the bids, newest first. The state does not say which were automatic, so none is marked. */
    static List<PlacedBid> of(AuctionState state, LotState lot) {
        List<LotState.Lead> leads = new ArrayList<>(lot.earlier());
        leads.add(0, new LotState.Lead(lot.standing(), lot.leadingBid(), lot.runnerUp(), 0));
        List<PlacedBid> bids = new ArrayList<>();
        for (int i = 0; i < leads.size(); i++) {
            Standing standing = leads.get(i).standing();
            RunnerUp second = leads.get(i).runnerUp();
            long placed = standing.bids()
                    - (i + 1 < leads.size() ? leads.get(i + 1).standing().bids() : 0);
            if (placed > 0) {
                bids.add(bid(state, standing.leader(), standing.leaderName(), standing.priceCents()));
            }
            // A command that meets a maximum places two bids, and the lower one becomes the runner-up.
            boolean isListedNext = i + 1 < leads.size()
                    && leads.get(i + 1).standing().priceCents() == second.amountCents()
                    && leads.get(i + 1).standing().leader().equals(second.bidder());
            if (placed > 1 && !second.equals(RunnerUp.NONE) && !isListedNext) {
                bids.add(bid(state, second.bidder(), "", second.amountCents()));
            }
        }
        return bids;
    }

    private static PlacedBid bid(AuctionState state, Uid bidder, String nameIfGone, long cents) {
        Optional<Participant> known = state.participant(bidder);
        return new PlacedBid(
                bidder.toString(),
                known.map(Participant::name).orElse(nameIfGone),
                known.map(Participant::paddle).orElse(0),
                cents,
                false);
    }
}
