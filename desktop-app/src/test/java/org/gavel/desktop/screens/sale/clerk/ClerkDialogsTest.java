package org.gavel.desktop.screens.sale.clerk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import javafx.scene.control.Button;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.FakeCalls;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Test;

/** Tests the questions behind the clerk's menu. */
class ClerkDialogsTest {
    @Test
    void shouldEndASilentSaleByClosingItsOpenLots() throws TimeoutException {
        List<Object> sent = new CopyOnWriteArrayList<>();
        AuctionHouse house = FakeCalls.house().on(HouseCall.Say.class, say -> {
            sent.add(say.word());
            return new CompletableFuture<>();
        });
        FakeDesk app = new FakeDesk(house, Optional.empty());
        SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
        sale.update(
                List.of(),
                SampleSale.waiting("silent", 2, SampleSale.ME).open(1).open(2).info(),
                0);

        TestWindow.run(() -> new ClerkDialogs(app.desk(), () -> sale).end());
        TestWindow.run(() -> app.find(Ids.yes("sale-close-all"), Button.class).fire());

        TestWindow.await("the command", () -> !sent.isEmpty());
        assertThat(sent).containsExactly(SaleWord.closeLots(""));
    }
}
