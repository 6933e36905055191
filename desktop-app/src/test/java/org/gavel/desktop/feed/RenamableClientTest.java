package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.testing.FakeCalls;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.junit.jupiter.api.Test;

class RenamableClientTest {
    private final List<String> calls = new ArrayList<>();

    private AuctionHouse client(String name) {
        return new WrappedHouse(FakeCalls.house()) {
            @Override
            public <T> CompletableFuture<T> call(HouseCall<T> call) {
                calls.add(name + " " + call.getClass().getSimpleName());
                return new CompletableFuture<>();
            }

            @Override
            public void close() {
                calls.add(name + " close");
            }
        };
    }

    @Test
    void shouldKeepWatchingAndBidUnderTheNewestName() {
        RenamableClient house = new RenamableClient(client("anna"));
        house.watch("lamp-1", event -> {});
        house.switchTo(client("anna b."), false);
        house.bid("lamp-1", 500, null);
        house.watch("cake-1", event -> {});
        house.switchTo(client("berg"), false);
        assertThat(calls)
                .as("a bid in flight still awaits its answer")
                .containsExactly("anna Watch", "anna b. Bid", "anna Watch");
        house.switchTo(client("anna berg"), false);
        house.close();
        assertThat(calls.subList(3, calls.size()))
                .containsExactlyInAnyOrder("anna b. close", "anna close", "berg close", "anna berg close");
    }

    @Test
    void shouldWatchAgainThroughTheNewBiddersClientToGetASnapshot() {
        RenamableClient house = new RenamableClient(client("seller"));
        house.watch("lamp-1", event -> {});
        house.switchTo(client("zed"), true);
        house.watch("lamp-1", event -> {});
        assertThat(calls).containsExactly("seller Watch", "zed Watch");
    }

    @Test
    void shouldNotShowANewBidderTheMaximaOfTheFormerOne() {
        RenamableClient house = new RenamableClient(client("anna"));
        house.switchTo(client("zed"), true);
        house.switchTo(client("zed b."), false);
        house.switchTo(client("zed berg"), false);

        house.watch("evening-1", event -> {});
        house.sale("evening-1");
        house.quote("lamp-1");

        assertThat(calls).containsExactly("zed Watch", "zed ReadSale", "zed ReadQuote");
    }
}
