package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.gavel.desktop.screens.sale.BidLine;
import org.gavel.desktop.screens.sale.BidLog;
import org.gavel.desktop.screens.sale.PriceStep;
import org.gavel.desktop.screens.sale.SaleModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AutomaticBidsTest {
    private final SaleModel sale =
            new SaleModel(Auctions.ME, Auctions.info("lamp-1", "lamp", "running", 0, null, 0, 0));
    private final BidLog book = sale.log();

    /** Adds the event in which the user's maximum answers a guest's bid, which a web node has relayed. */
    private void defend(long seq, long guestCents, long priceCents) {
        String json =
                """
                {"type":"bid","result":"accepted","by":"%1$s","name":"noa","amountCents":%3$d,"priceCents":%4$d,\
                "leader":"%2$s","leaderName":"mika","minimumCents":%5$d,"bids":3,"endsAtMs":60000,\
                "outbid":"%1$s","outbidName":"noa","outbidCents":%3$d}"""
                        .formatted(Auctions.NOA, Auctions.ME, guestCents, priceCents, priceCents + 100);
        sale.update(List.of(Auctions.event("lamp-1", seq, 2_000, json)), null, 2_000);
    }

    @BeforeEach
    void bidFirst() {
        sale.update(List.of(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 500)), null, 1_000);
    }

    @Test
    void shouldListBothBidsOfOneEvent() {
        defend(4, 600, 700);

        assertThat(book.ladder(bid -> true))
                .extracting(line -> line.bidder() + " " + line.amountCents() + " " + line.own() + " " + line.origin())
                .containsExactly("mika 700 true AUTOMATIC", "noa 600 false DIRECT", "mika 500 true DIRECT");
        assertThat(book.missing(3)).isZero();
        assertThat(book.steps()).extracting(PriceStep::priceCents).containsExactly(500L, 700L);
    }

    @Test
    void shouldKeepTheUsersBidHoweverManyOthersFollow() {
        for (int seq = 4; seq < 4 + BidLog.LINES_MAX; seq++) {
            sale.update(List.of(Auctions.bid("lamp-1", seq, 2_000, Auctions.NOA, "noa", 1_000 + seq)), null, 2_000);
        }

        assertThat(book.lines()).hasSize(BidLog.LINES_MAX);
        assertThat(book.ladder(BidLine::own)).extracting(BidLine::amountCents).containsExactly(500L);
    }

    @Test
    void shouldExportTheEarlierMaximumAsTheWinnerOfATie() {
        defend(4, 1_000, 1_000);

        String csv = new BidsCsv(Locale.UK, ZoneOffset.UTC)
                .of(List.of(new BidsCsv.Auction("Lamp", "lamp-1", book.lines(), book.missing(3), true)));

        assertThat(csv).containsSubsequence("\"noa\",10.00,\"accepted\"", "\"mika\",10.00,\"won\"");
    }
}
