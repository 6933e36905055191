package org.gavel.node.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.SellerNames;
import org.junit.jupiter.api.Test;

class LotCardsTest {
    @Test
    void shouldPrintOnlyTheFixedPriceOfATicketWithoutAPremium() {
        LotInfo plain = aLotInfo("1", LotTexts.of("Raffle", null))
                .priceCents(500)
                .minimumCents(500)
                .build();
        FixedPriceInfo offer = new FixedPriceInfo(500, null, 0, List.of(), List.of());
        LotInfo ticket = aLotInfo("1", plain.texts())
                .priceCents(500)
                .minimumCents(500)
                .buyNowCents(500L)
                .fixedPrice(offer)
                .build();

        assertThat(cards(plain)).contains("Start price", "plus 10% buyer");
        assertThat(cards(ticket)).contains(">Price<", "5.00").doesNotContain("Start price", "Buy now", "premium");
    }

    private static String cards(LotInfo lot) {
        SaleInfo sale = aSale("fair-1", "Fair")
                .way(SaleWay.SILENT)
                .seq(1)
                .premiumPermille(100)
                .lots(List.of(lot))
                .build();
        return new LotCards(
                        GuestLanguage.of(Locale.ENGLISH),
                        SellerNames.NONE,
                        Optional.empty(),
                        (any, one) -> Optional.empty())
                .html("", List.of(sale));
    }
}
