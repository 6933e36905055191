package org.gavel.protocol.client.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;

/**
 * Caches the {@link LotInfo} of each lot and rebuilds it only when the lot changes. A bid changes just one of what may
 * be hundreds of lots.
 */
public final class LotInfoCache {
    private List<LotState> states = List.of();
    private List<LotInfo> infos = List.of();

    /**
     * Returns the lots as they are shown to users.
     *
     * @param reader the client whose own maxima are shown, which is the same in every call
     */
    public List<LotInfo> of(List<LotState> lots, Map<Uid, Participant> bidders, SaleTerms terms, Uid reader) {
        List<LotInfo> now = new ArrayList<>(lots.size());
        for (int i = 0; i < lots.size(); i++) {
            LotState lot = lots.get(i);
            LotInfo.Bid runnerUp = runnerUp(lot, bidders);
            FixedPriceInfo fixedPrice = FixedPriceInfo.of(lot, bidders::get);
            boolean same = i < states.size()
                    && states.get(i) == lot
                    && Objects.equals(infos.get(i).runnerUp(), runnerUp)
                    && Objects.equals(infos.get(i).fixedPrice(), fixedPrice);
            Participant leader = bidders.get(lot.standing().leader());
            int paddle = leader == null ? 0 : leader.paddle();
            now.add(same ? infos.get(i) : LotInfo.of(lot, paddle, runnerUp, fixedPrice, terms, reader));
        }
        states = lots;
        infos = List.copyOf(now);
        return infos;
    }

    private static LotInfo.Bid runnerUp(LotState lot, Map<Uid, Participant> bidders) {
        Participant bidder = bidders.get(lot.runnerUp().bidder());
        return bidder == null
                ? null
                : new LotInfo.Bid(
                        bidder.uid().toString(),
                        bidder.name(),
                        bidder.paddle(),
                        lot.runnerUp().amountCents());
    }
}
