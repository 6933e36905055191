package org.gavel.protocol.client.requests;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ItemFault;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.money.Money;
import org.junit.jupiter.api.Test;

class StoredRefusalTest {
    private static ItemFault fault(long startPriceCents, long reserveCents, long buyNowCents) {
        return Item.of("vase", "Vase", null, startPriceCents, 1, reserveCents)
                .withBuyNow(buyNowCents)
                .fault()
                .orElseThrow();
    }

    @Test
    void shouldStoreWhatEveryReleaseHasStored() {
        assertThat(StoredRefusal.unknownItem("vase")).isEqualTo("there is no item 'vase'");
        assertThat(StoredRefusal.unknownAuction("vase-1")).isEqualTo("there is no auction 'vase-1'");
        assertThat(StoredRefusal.invalidItem(fault(10_00, 77_77, 30_05)))
                .isEqualTo("the buy-now price of 30.05 is below the reserve of 77.77; raise it or leave it out");
    }

    @Test
    void shouldReadTheCodeOfAnUnknownId() {
        assertThat(StoredRefusal.read(StoredRefusal.unknownItem("vase") + "; see 'list'"))
                .isEqualTo(new StoredRefusal(RefusalCode.NO_SUCH_ITEM, "there is no item 'vase'; see 'list'"));
        assertThat(StoredRefusal.read(StoredRefusal.unknownAuction("vase-1")).code())
                .isEqualTo(RefusalCode.NO_SUCH_AUCTION);
        assertThat(StoredRefusal.read("there is no sale x").code()).isEqualTo(RefusalCode.OTHER);
    }

    @Test
    void shouldHideTheReserveButNotTheStartPrice() {
        for (long buyNowCents : new long[] {1, 30_05, Money.AMOUNT_CENTS_MAX - 1}) {
            String stored = StoredRefusal.invalidItem(fault(0, Money.AMOUNT_CENTS_MAX, buyNowCents));
            assertThat(StoredRefusal.read(stored).sentence())
                    .isEqualTo("the buy-now price of " + Money.format(buyNowCents)
                            + " is below the reserve; raise it or leave it out");
        }
        assertThat(StoredRefusal.read(StoredRefusal.invalidItem(fault(40_00, 35_00, 30_00)))
                        .sentence())
                .contains("below the start price of 40.00");
    }
}
