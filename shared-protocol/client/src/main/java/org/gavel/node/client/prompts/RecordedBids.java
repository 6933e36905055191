package org.gavel.node.client.prompts;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;

/** The bids that the ledger has on record as corrections or as losing paper bids, even if it has reversed them. */
final class RecordedBids {
    private record Key(String address, int paddle, long cents) {}

    private final Set<Key> keys = new HashSet<>();

    RecordedBids(Ledger ledger) {
        for (LedgerEntry entry : ledger.entries()) {
            asBid(entry.change()).ifPresent(bid -> {
                add(bid, bid.bidder().paddle());
                // An entry may name another paddle of the bill than the one on the sheet.
                ledger.guest(bid.bidder()).ifPresent(guest -> guest.paddles().forEach(paddle -> add(bid, paddle)));
            });
        }
    }

    private void add(Change.PaperBid bid, int paddle) {
        keys.add(new Key(bid.hammer().address(), paddle, bid.cents()));
    }

    /** The answer is the same for every fall of the lot's hammer, because a sheet does not name one. */
    boolean contains(ResultRow row, int paddle, long cents) {
        return keys.contains(new Key(row.saleId() + "/" + row.lot(), paddle, cents));
    }

    static Optional<Change.PaperBid> asBid(Change change) {
        if (change instanceof Change.Correction it && it.buyer() != null && it.priceCents() != null) {
            return Optional.of(new Change.PaperBid(it.hammer(), it.buyer(), it.priceCents(), 0));
        }
        return change instanceof Change.PaperBid bid ? Optional.of(bid) : Optional.empty();
    }
}
