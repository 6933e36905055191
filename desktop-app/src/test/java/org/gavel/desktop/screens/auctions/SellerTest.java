package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.shell.FeedSource;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The user of the app has started the auction elsewhere, for example in a terminal. */
@Timeout(240)
@Tag("ci")
class SellerTest extends AuctionsWindow {
    private static final String OWN_ITEM = "You can't bid on your own item.";

    @Test
    void shouldRecognizeTheSellerWhenTheAppWasOpenBeforeTheAuction() {
        open(false, Auctions.info("lamp-1", "lamp", "electing", 0, null, 0, 0));
        TestWindow.await(
                "the auction is listed", () -> !window.window().board().get().isEmpty());
        TestWindow.await("the auction is followed before it opens", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.get("lamp-1").onEvent(snapshot(0, "{\"state\":\"pending\"}"));
        feed.pass(100);
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000)));
        house.listeners.get("lamp-1").onEvent(openedByMe());

        TestWindow.await(
                "the minimum is known",
                () -> !window.window().board().get().get(0).toString().contains("–"));
        assertThat(TestWindow.call(this::message)).isEqualTo(OWN_ITEM);
    }

    @Test
    void shouldNotCallARejectedBidOutbid() {
        openOnLamp();
        type("60");
        TestWindow.run(window.find(Ids.Auctions.BID, Button.class)::fire);
        TestWindow.await("the bid is sent", () -> !house.bids.isEmpty());
        house.bids.get(0).answer().complete(answer(4, "rejected", 5_000, "not enough"));
        TestWindow.await("the rejection is shown", () -> message().contains("rejected"));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 5, 2_000, Auctions.NOA, "noa", 7_000));
        TestWindow.await(
                "the next bid is shown",
                () -> window.window().board().get().toString().contains("70.00"));

        assertThat(TestWindow.call(() -> window.window().board().get().toString()))
                .doesNotContain("outbid");
    }

    @Test
    void shouldLetTheSellerBidUnderAnotherName() {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000)));
        FeedSettings settings = new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "mika", null);
        window = TestWindow.open(feed, settings, new TwoBidders(), TestWindow.preferences(), false);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        TestWindow.await("the auction is followed", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.remove("lamp-1").onEvent(openedByMe());
        TestWindow.await("the seller sees the message", () -> message().equals(OWN_ITEM));

        useName("mika");
        TestWindow.await("the seller's name is refused", () -> robot.lookup(
                        "'mika' is one of your own names. Choose a different one.")
                .tryQuery()
                .isPresent());
        useName("zed");
        TestWindow.await("the new bidder follows the auction", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.get("lamp-1").onEvent(openedByMe());

        TestWindow.await("bids are offered", () -> message().equals("Min bid is 40.00"));
        assertThat(isThere(Ids.Auctions.AMOUNT)).isTrue();
        assertThat(TestWindow.call(() -> window.window().settings().bidder())).isEqualTo(new Uid(8));
    }

    private void useName(String name) {
        TextField field = window.find(Ids.Auctions.OTHER_NAME, TextField.class);
        TestWindow.run(() -> field.setText(name));
        TestWindow.run(window.find(Ids.Auctions.USE_OTHER_NAME, Button.class)::fire);
    }

    private static AuctionEvent openedByMe() {
        return snapshot(
                1,
                "{\"state\":\"running\",\"seller\":\"" + Auctions.ME
                        + "\",\"priceCents\":4000,\"minimumCents\":4000,\"bids\":0,\"endsAtMs\":60000}");
    }

    private static AuctionEvent snapshot(long seq, String json) {
        return new AuctionEvent("lamp-1", seq, 0, ReportedOutcome.of(json), false, EventKind.SNAPSHOT);
    }

    private final class TwoBidders implements FeedSource {
        @Override
        public Uid uidOf(String name) {
            return new Uid(name.equals("mika") ? 7 : 8);
        }

        @Override
        public ClusterFeed live(FeedSettings settings) {
            return feed;
        }

        @Override
        public ClusterFeed demo(FeedSettings settings) {
            return feed;
        }
    }
}
