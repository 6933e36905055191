package org.gavel.node.client.prompts;

import java.util.List;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.money.AmountNotation;

/** The removal of a lot from its sale. */
public record LotWithdrawal(LotInfo lot) implements Entry {
    @Override
    public Assessment assess(AmountNotation notation) {
        if (lot.hasFixedPrice() && lot.fixedPrice().sold() > 0) {
            return doubtful("What guests have bought of lot " + lot.lot() + " stays on their bills.");
        }
        return lot.isOpen() && lot.bids() > 0
                ? doubtful("Lot " + lot.lot() + " has a bid, which will not win it.")
                : Assessment.CLEAR;
    }

    private static Assessment doubtful(String sentence) {
        return new Assessment(
                List.of(new Doubt(DoubtKind.WITHDRAWN_WITH_BIDS, sentence)), "Withdraw the lot?", "Withdraw the lot");
    }
}
