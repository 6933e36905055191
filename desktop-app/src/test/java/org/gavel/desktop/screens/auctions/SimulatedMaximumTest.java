package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the bid form of a single auction against the real rules. */
@Tag("release")
class SimulatedMaximumTest {
    private final SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 7, new Uid(7), "mika");
    private TestWindow window;
    private AuctionClient noa;

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void shouldBeOutbidAtOnceThenHoldAMaximumAndBuyNow() {
        window = TestWindow.open(feed);
        TestWindow.await(
                "the manager answers",
                () -> window.window().view().get().market().list() != null);
        ask(world -> {
            world.runUntil(world::isSettled, 30_000);
            noa = world.newClient("noa").client();
            return CompletableFuture.completedFuture(null);
        });
        String item = VirtualTime.answer(
                        feed.house().addItem(new NewItem(null, "Oak table", null, 10_00, 1_00, 80_00L, 90_00L, null)))
                .id();
        String id = ask(world -> world.newClient("seller").client().start(StartRequest.of(item, 600_000)))
                .auctionId();
        ask(world -> noa.say(id, SaleWord.maximum("", 30_00, 0)));
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        expect("bid-button", "Bid 11.00");

        send("20");
        expect("bid-message", "Your bid of 20.00 was outbid at once by another bidder's maximum.");
        assertThat(window.find("bid-own-maximum", Label.class).isVisible()).isFalse();

        press("bid-maximum");
        send("60");
        expect("bid-own-maximum", "Your maximum is 60.00");
        send("45");
        expect("bid-own-maximum", "Your maximum is 45.00");
        ask(world -> noa.bid(id, 40_00, null));
        expect("auction-price", "41.00");

        press("bid-buy-now");
        press("bid-yes");
        expect("auction-status", "You won it for 90.00.");
    }

    private <T> T ask(Function<World, CompletableFuture<T>> request) {
        CompletableFuture<CompletableFuture<T>> answer = new CompletableFuture<>();
        feed.stage(world -> answer.complete(request.apply(world)));
        return VirtualTime.answer(answer.thenCompose(Function.identity()));
    }

    private void send(String amount) {
        TestWindow.run(() -> window.find("bid-amount", TextField.class).setText(amount));
        press("bid-button");
    }

    private void press(String id) {
        ButtonBase button = window.find(id, ButtonBase.class);
        TestWindow.await(id + " can be pressed", () -> Visibility.isVisible(button) && !button.isDisabled());
        TestWindow.run(button::fire);
    }

    private void expect(String id, String text) {
        TestWindow.await(text, () -> window.find(id, Labeled.class).getText().equals(text));
    }
}
