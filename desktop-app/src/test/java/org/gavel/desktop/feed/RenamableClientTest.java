package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.junit.jupiter.api.Test;

class RenamableClientTest {
    private final List<String> calls = new ArrayList<>();

    private AuctionHouse client(String name) {
        return (AuctionHouse) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {AuctionHouse.class}, (proxy, method, arguments) -> {
                    calls.add(name + " " + method.getName());
                    return null;
                });
    }

    @Test
    void shouldKeepWatchingAndBidUnderTheNewestName() {
        RenamableClient renamable = new RenamableClient(client("anna"));
        AuctionHouse house = renamable.house();
        house.watch("lamp-1", event -> {});
        renamable.switchTo(client("anna b."), false);
        house.bid("lamp-1", 500, null);
        house.watch("cake-1", event -> {});
        renamable.switchTo(client("berg"), false);
        assertThat(calls)
                .as("a bid in flight still awaits its answer")
                .containsExactly("anna watch", "anna b. bid", "anna watch");
        renamable.switchTo(client("anna berg"), false);
        house.close();
        assertThat(calls.subList(3, calls.size()))
                .containsExactlyInAnyOrder("anna b. close", "anna close", "berg close", "anna berg close");
    }

    @Test
    void shouldWatchAgainThroughTheNewBiddersClientToGetASnapshot() {
        RenamableClient renamable = new RenamableClient(client("seller"));
        AuctionHouse house = renamable.house();
        house.watch("lamp-1", event -> {});
        renamable.switchTo(client("zed"), true);
        house.watch("lamp-1", event -> {});
        assertThat(calls).containsExactly("seller watch", "zed watch");
    }

    @Test
    void shouldNotShowANewBidderTheMaximaOfTheFormerOne() {
        RenamableClient renamable = new RenamableClient(client("anna"));
        AuctionHouse house = renamable.house();
        renamable.switchTo(client("zed"), true);
        renamable.switchTo(client("zed b."), false);
        renamable.switchTo(client("zed berg"), false);

        house.watch("evening-1", event -> {});
        house.sale("evening-1");
        house.quote("lamp-1");

        assertThat(calls).containsExactly("zed watch", "zed sale", "zed quote");
    }

    /** The interface's default methods refuse the call, so every one must reach a real client. */
    @Test
    void shouldDelegateEveryMethod() throws ReflectiveOperationException {
        RenamableClient renamable = new RenamableClient(client("anna"));
        AuctionHouse house = renamable.house();
        for (Method method : AuctionHouse.class.getMethods()) {
            Object[] arguments = Stream.of(method.getParameterTypes())
                    .map(type -> Array.get(Array.newInstance(type, 1), 0))
                    .toArray();
            method.invoke(house, arguments);
            assertThat(calls).contains("anna " + method.getName());
        }
    }
}
