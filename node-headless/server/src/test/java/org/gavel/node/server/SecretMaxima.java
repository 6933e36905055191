package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;

/** Checks that a stranger's view of a lot's history shows no amount that gives its maximum away. */
final class SecretMaxima {
    private static final Uid STRANGER = new Uid(0x57);

    /** The amounts of plain bids, which their bidders have chosen without knowing any maximum. */
    private final Set<Long> typedCents = new HashSet<>();

    private final String number;
    private final long offeredAtSeq;

    SecretMaxima(String number, AuctionState sale) {
        this.number = number;
        offeredAtSeq = sale.history().seq();
    }

    void onPlainBid(long cents) {
        typedCents.add(cents);
    }

    /** A maximum stops at its own amount, and a rival's one step above it. Neither bid may be public. */
    void check(AuctionState sale) {
        LotState lot = sale.lot(number).orElseThrow();
        if (lot.maximumCents() > lot.standing().priceCents()) {
            HistoryPage page =
                    sale.history().page(HistoryQuery.of("", number), STRANGER, false, HistoryPage.Status.OVER, 0);
            assertThat(page.lines())
                    .as("no public line reveals the maximum of %d on lot %s", lot.maximumCents(), number)
                    .noneMatch(line -> line.seq() > offeredAtSeq
                            && line.amountCents() >= lot.maximumCents()
                            && !typedCents.contains(line.amountCents()));
        }
    }
}
