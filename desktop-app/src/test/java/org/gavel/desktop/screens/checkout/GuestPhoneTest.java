package org.gavel.desktop.screens.checkout;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.ShortCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the app tells a clerk before and after blocking a guest. */
class GuestPhoneTest {
    private final Ledger ledger =
            new FakeLedger(FakeLedger.sale("fair-1", "", FakeLedger.sold("fair-1", "6", 47, "Joker", 20_00))).ledger();
    private final List<Object> blockRequests = new ArrayList<>();
    private final AuctionHouse house = new WrappedHouse(new RefusingHouse("there is no quorum"))
            .on(HouseCall.Block.class, call -> {
                blockRequests.addAll(List.of(call.paddle(), call.blocked()));
                return completedFuture(null);
            })
            .on(
                    HouseCall.IssueShortCode.class,
                    call -> completedFuture(new ShortCode(call.renew() ? "AAAA2222" : "K7PQ2M9X")));
    private FakeDesk app;
    private GuestPhone dialog;

    @BeforeEach
    void chooseAGuest() throws TimeoutException {
        app = new FakeDesk(house, Optional.empty());
        LedgerModel source = new LedgerModel(() -> house, Platform::runLater, () -> {});
        dialog = TestWindow.call(() -> new GuestPhone(app.desk(), source, ledger.guest("47")));
    }

    private String result() {
        String id = BlockedGuestDialog.ID + "-text";
        TestWindow.await(
                "the result",
                () -> app.find(id, Node.class) != null
                        && app.find(id, Node.class).lookupAll(".label").stream()
                                .noneMatch(label -> ((Label) label).getText().startsWith("Looking")));
        return TestWindow.call(() -> app.find(id, Node.class).lookupAll(".label").stream()
                .map(label -> ((Label) label).getText())
                .toList()
                .toString());
    }

    @Test
    void shouldBlockEvenIfTheLotsCannotBeLookedUp() {
        TestWindow.run(dialog::show);
        Button block = TestWindow.call(() -> app.find(GuestPhone.ID + "-block", Button.class));
        assertThat(block.getAccessibleHelp()).contains("ends all maxima", "remove placed bids");

        TestWindow.run(block::fire);

        assertThat(result()).contains("Any maxima have ended", "could not be looked up");
        assertThat(blockRequests).containsExactly(47, true);
    }

    @ParameterizedTest
    @CsvSource({"-short-code,K7PQ-2M9X", "-new-code,AAAA-2222"})
    void shouldShowAndRenewTheShortCode(String button, String code) {
        TestWindow.run(dialog::show);
        TestWindow.run(() -> app.find(GuestPhone.ID + button, Button.class).fire());

        TestWindow.await(
                code,
                () -> app.find(GuestPhone.CODE_ID + "-text", Node.class) instanceof Label label
                        && label.getText().equals(code));
    }
}
