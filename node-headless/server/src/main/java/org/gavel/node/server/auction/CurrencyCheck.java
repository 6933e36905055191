package org.gavel.node.server.auction;

import java.util.Optional;
import org.gavel.node.server.state.ClusterCurrency;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.NamedCurrency;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.wire.Message;

/** Has the log reject a command whose amounts were given in another currency than the auction's. */
record CurrencyCheck(AuctionReplica replica, Auctions.Listener node) {
    /** Returns the command to append. */
    Message.Submit checked(Message.Submit submit) {
        return NamedCurrency.isIn(submit.bytes())
                ? submit.withBytes(NamedCurrency.checked(submit.bytes(), currency()))
                : submit;
    }

    private String currency() {
        AuctionState state = replica.state();
        if (state.isSale() && state.standing().bids() == 0) {
            state = replica.stateWithUncommitted(); // Until the first bid, a clerk may be changing the currency.
        }
        AuctionTerms terms = state.terms() == null ? replica.terms() : state.terms();
        String own = terms.item().sale() == null
                ? terms.item().currencyOrEmpty()
                : terms.item().sale().currency();
        Optional<RingState> ring = Optional.ofNullable(node.lastKnownRingState());
        return terms.item().sale() != null && !own.isEmpty()
                ? own
                : ring.map(known -> new ClusterCurrency(known).ofAuction(terms.auctionId(), own))
                        .orElse(own);
    }
}
