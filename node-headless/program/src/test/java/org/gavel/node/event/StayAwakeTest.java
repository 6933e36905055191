package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import com.sun.jna.Pointer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        house.say(
                        sale,
                        SaleWord.lots(List.of(
                                aLot("1", "Lamp").start(10_00).increment(1_00).build())))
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
    void shouldMakeOnePowerRequestOnWindowsThatAlwaysIncludesTheDisplay() {
        assertThat(callsOfWindows(call -> true))
                .as("1 holds the system, 0 the display, and 3 this process")
                .containsExactly(
                        "PowerCreateRequest",
                        "PowerSetRequest 1",
                        "PowerSetRequest 0",
                        "PowerSetRequest 3",
                        "PowerClearRequest 1",
                        "PowerClearRequest 0",
                        "PowerClearRequest 3",
                        "CloseHandle");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRenewARequestThatWindowsEndedWhenTheLidClosed(boolean hasPowerRequests) {
        FakeWindows windows = new FakeWindows(hasPowerRequests);
        try (StayAwake awake = new StayAwake(false, Computer.Platform.WINDOWS, new WindowsPowerRequest(windows))) {
            windows.closeLid();
            assertThat(windows.staysAwake()).isFalse();

            awake.renew();
            assertThat(windows.staysAwake()).isTrue();

            awake.renew();
            assertThat(windows.lapses()).as("a renewal leaves no gap").isZero();
            assertThat(windows.openHandles()).isEqualTo(hasPowerRequests ? 1 : 0);
        }
        assertThat(windows.staysAwake()).isFalse();
        assertThat(windows.openHandles()).isZero();
    }

    @Test
    void shouldUseTheOlderCallIfWindowsCreatesNoPowerRequest() {
        assertThat(callsOfWindows(call -> !call.equals("PowerCreateRequest")))
                .containsExactly(
                        "PowerCreateRequest", "SetThreadExecutionState 80000003", "SetThreadExecutionState 80000000");
    }

    @Test
    void shouldAddTheOlderCallIfWindowsRefusesAPartOfThePowerRequest() {
        assertThat(callsOfWindows(call -> !call.equals("PowerSetRequest 3")))
                .endsWith(
                        "SetThreadExecutionState 80000003",
                        "PowerClearRequest 1",
                        "PowerClearRequest 0",
                        "CloseHandle",
                        "SetThreadExecutionState 80000000");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldReportARefusalIfTheNativeLibraryIsMissing() {
        try (StayAwake awake = new StayAwake(false, Computer.Platform.WINDOWS, new WindowsPowerRequest())) {
            assertThat(awake.isWorking()).isFalse();
        }
    }

    /** Returns the calls from the request to its end, each with its number in hexadecimal. */
    private static List<String> callsOfWindows(Predicate<String> succeeds) {
        List<String> calls = new ArrayList<>();
        WindowsPowerRequest.Kernel kernel = new WindowsPowerRequest.Kernel() {
            @Override
            public Pointer createRequest(String reason) {
                calls.add("PowerCreateRequest");
                return succeeds.test("PowerCreateRequest") ? new Pointer(7) : null;
            }

            @Override
            public boolean call(String function, Object... arguments) {
                String call = arguments[arguments.length - 1] instanceof Integer number
                        ? function + " " + Integer.toHexString(number)
                        : function;
                calls.add(call);
                return succeeds.test(call);
            }
        };
        try (StayAwake awake = new StayAwake(false, Computer.Platform.WINDOWS, new WindowsPowerRequest(kernel))) {
            awake.keepDisplayOn(true);
            assertThat(awake.isWorking()).isTrue();
        }
        return calls;
    }
}
