package org.gavel.desktop.screens.phones;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.testing.FakeCalls;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.results.QrCode;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which the app hands out links: on the poster, on cards and through the clipboard. */
class PhoneFilesTest {
    private static final WebLinks LINKS = new WebLinks("http://192.168.178.120:8080", "K7QM2XD9PA");
    private static final WebLinks OTHER_LINKS = new WebLinks("http://192.168.178.121:8080", "K7QM2XD9PA");
    private static final SignIn ANNA = new SignIn(47, "Anna", "a".repeat(43), "");

    @TempDir
    Path folder;

    private final Ledger ledger = new FakeLedger(
                    FakeLedger.sale("evening-1", "€", FakeLedger.sold("evening-1", "1", 47, "Anna", 20_00)))
            .ledger();
    private final List<Object> tokenRequests = new ArrayList<>();
    private final AuctionHouse house = FakeCalls.house()
            .on(HouseCall.ReadLedger.class, call -> completedFuture(ledger))
            .on(HouseCall.ReadDirectory.class, call -> completedFuture(WebDirectory.EMPTY))
            .on(
                    HouseCall.ReadSale.class,
                    call -> completedFuture(
                            SampleSale.waiting("silent", 2, SampleSale.ME).info()))
            .on(HouseCall.AddTokens.class, call -> {
                tokenRequests.add(call.paddles());
                return completedFuture(List.of(ANNA));
            });
    private FakeDesk app;

    @BeforeEach
    void serve() throws TimeoutException {
        app = new FakeDesk(house, Optional.of(folder));
        app.serve(LINKS);
    }

    private static String codeOf(String link) {
        return QrCode.of(link).svg();
    }

    private String copy() {
        return TestWindow.call(() -> {
            app.find("phone-copy", Button.class).fire();
            return Clipboard.getSystemClipboard().getString();
        });
    }

    private String copyButtonText() {
        return TestWindow.call(() -> app.find("phone-copy", Button.class).getText());
    }

    @Test
    void shouldSaveThePosterFromTheInvitation() {
        TestWindow.run(() -> {
            PhoneDialogs.invite(app.desk());
            app.find(Ids.yes(PhoneDialogs.INVITATION), Button.class).fire();
        });

        assertThat(app.awaitNotice().sentence()).contains("poster.html", "Printed codes lead to " + LINKS.url());
        assertThat(folder.resolve("poster.html")).content().contains(codeOf(LINKS.event()), "192.168.178.120:8080");
    }

    @Test
    void shouldSaveLotCardsWithACodeForEachLot() {
        TestWindow.run(() -> new LedgerFiles(app.desk()).lotCards(ledger));

        assertThat(app.awaitNotice().title()).isEqualTo("Saved");
        assertThat(folder.resolve("lot-cards.html"))
                .content()
                .containsSubsequence(codeOf(LINKS.lot("evening-1", "1")), codeOf(LINKS.lot("evening-1", "2")));
    }

    @Test
    void shouldSavePaddleCardsWithSignInCodes() {
        TestWindow.run(() -> new LedgerFiles(app.desk()).paddleCards(ledger));

        assertThat(app.awaitNotice().sentence()).contains("delete the file after printing");
        assertThat(folder.resolve("paddle-cards.html")).content().contains(codeOf(LINKS.signIn(ANNA.token())));
        assertThat(tokenRequests).containsExactly(List.of(47));
    }

    @Test
    void shouldIssueNoCodesIfTheUserChoosesNoFile() throws TimeoutException {
        FakeDesk cancelling = new FakeDesk(house, Optional.empty());
        cancelling.serve(LINKS);

        TestWindow.run(() -> new LedgerFiles(cancelling.desk()).paddleCards(ledger));

        assertThat(tokenRequests).isEmpty();
        assertThat(cancelling.notices).isEmpty();
    }

    @Test
    void shouldOfferNoCodeForAnAddressThatNoPhoneCanOpen() {
        app.serve(new WebLinks("http://127.0.0.1:8080", ""));
        TestWindow.run(() -> new LedgerFiles(app.desk()).paddleCards(ledger));
        assertThat(app.awaitNotice().sentence()).contains("no QR codes, because no phone can open");
        assertThat(tokenRequests).isEmpty();

        TestWindow.run(() -> {
            new LedgerFiles(app.desk()).poster();
            PhoneDialogs.invite(app.desk());
            Button poster = app.find(Ids.yes(PhoneDialogs.INVITATION), Button.class);
            assertThat(List.of(poster, poster.getScene().lookup(".qr-code"))).noneMatch(Node::isVisible);
        });
        assertThat(app.notices.get(1).title()).isEqualTo("No poster");
        assertThat(copy()).isEqualTo("http://127.0.0.1:8080/");
    }

    @Test
    void shouldCopyTheLinkOfTheLivingNode() {
        TestWindow.run(() -> PhoneDialogs.invite(app.desk()));
        assertThat(copy()).isEqualTo(LINKS.event());
        assertThat(copyButtonText()).isEqualTo("Copied");

        app.serve(OTHER_LINKS);

        assertThat(copyButtonText()).isEqualTo("Copy the link");
        assertThat(copy()).isEqualTo(OTHER_LINKS.event());
    }

    @Test
    void shouldCopyAGuestsSignInLink() {
        TestWindow.run(() -> PhoneDialogs.signIn(app.desk(), ANNA, "Anna (47)"));

        assertThat(copy()).isEqualTo(LINKS.signIn(ANNA.token()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTellAnEventTheAddressOfAPosterOnlyIfItWasSaved(boolean writable, @TempDir Path place)
            throws TimeoutException, IOException {
        FakeEvent event = new FakeEvent();
        FakeDesk staff =
                new FakeDesk(event.house(), Optional.of(writable ? place : Files.createFile(place.resolve("file"))));
        staff.serve(new WebLinks(FakeEvent.URL, ""));
        staff.read(event.directory());

        TestWindow.run(new LedgerFiles(staff.desk())::poster);

        assertThat(staff.awaitNotice().warning()).isEqualTo(!writable);
        assertThat(TestWindow.call(() -> event.directory().event().get(EventField.PRINTED_URL)))
                .isEqualTo(writable ? FakeEvent.URL : "");
    }

    @Test
    void shouldOfferACodeForANamedWifi() {
        FakeEvent event = new FakeEvent();
        event.house()
                .changeEvent(new EventChange.SetField(EventField.WIFI, "Hall"))
                .join();
        app.read(event.directory());

        TestWindow.run(() -> {
            new LedgerFiles(app.desk()).poster();
            app.find("wifi-code-password", TextField.class).setText("12345678");
            app.find(Ids.yes("wifi-code"), Button.class).fire();
        });

        assertThat(app.awaitNotice().warning()).isFalse();
        assertThat(folder.resolve("poster.html")).content().contains(codeOf("WIFI:T:WPA;S:Hall;P:12345678;;"));
    }
}
