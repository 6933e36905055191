package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;

/** Checks when and how a computer's display is kept on. */
class StayAwakeTest {
    @Test
    void shouldAskForTheDisplayOnlyOnRequest() {
        assertThat(StayAwake.commands(Computer.Platform.MACOS, true, false))
                .containsExactly(List.of("caffeinate", "-dis", "cat"));
        assertThat(StayAwake.commands(Computer.Platform.MACOS, false, false))
                .containsExactly(List.of("caffeinate", "-is", "cat"));
        assertThat(StayAwake.commands(Computer.Platform.LINUX, true, true)).hasSize(2);
        assertThat(StayAwake.commands(Computer.Platform.LINUX, false, true)).hasSize(1);
    }

    @Test
    void shouldCountASaleFromItsStartToItsEnd() {
        SimulatedEvent event = new SimulatedEvent(1);
        AuctionHouse house = event.add().client("robin");
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL);
        String sale = house.startSale(SaleRequest.of("sale", "Live sale", terms))
                .join()
                .auctionId();
        house.say(sale, SaleWord.lots(List.of(new SaleLot("1", "Lamp", "", 10_00, 1_00, 0, "", ""))))
                .join();
        assertThat(SaleActivity.isSelling(house).join()).isFalse();

        house.say(sale, SaleWord.begin()).join();
        assertThat(SaleActivity.isSelling(house).join()).isTrue();

        house.say(sale, SaleWord.passed("1")).join();
        house.say(sale, SaleWord.end()).join();
        event.world.run(5_000);
        assertThat(SaleActivity.isSelling(house).join()).isFalse();
    }

    @Test
    void shouldAlwaysAskWindowsForTheDisplay() {
        List<Integer> requests = new ArrayList<>();
        new StayAwake(false, Computer.Platform.WINDOWS, requests::add).close();
        assertThat(requests).as("1 holds the system, and 2 the display").containsExactly(1 | 2, 0);
    }
}
