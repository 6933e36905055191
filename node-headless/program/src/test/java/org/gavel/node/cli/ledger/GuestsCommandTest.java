package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.cli.Terminal;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.results.PaddleCards;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code guests} against simulated nodes, for contact details, short codes, check-in and merged bills. */
class GuestsCommandTest {
    @TempDir
    Path folder;

    private Terminal terminal;
    private AuctionHouse house;

    @BeforeEach
    void startASale() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,buy now\n1,Lamp,40,90\n2,Sofa,100,200\n");
        terminal.run("sell @lots.csv --way silent --each 1h --name eve --as clara");
        terminal.run("guests 4 Anna Berger --as clara");
        terminal.run("guests 5 Ben Berger --as clara");
        house = terminal.program.opener.open(terminal.program.opened);
    }

    private ShortCode code(String options) {
        String json = terminal.run("guests --json --as clara " + options);
        return ShortCode.parse(JsonParser.parseString(json)
                        .getAsJsonObject()
                        .get("shortCode")
                        .getAsString())
                .orElseThrow();
    }

    private Optional<String> signIn(int paddle, ShortCode code, String token) {
        return house.signIn(paddle, code, token).join().map(WebGuest::name);
    }

    private Optional<String> signIn(int paddle, ShortCode code) {
        return signIn(paddle, code, new NewTokens().get());
    }

    @Test
    void shouldSetChangeAndRemoveContactDetails() {
        assertThat(terminal.run("guests")).doesNotContain("CONTACT");
        terminal.run("guests 4 --phone +49-171-5550123 --email anna@example.org");
        terminal.run("guests 6 Cy Roth --email cy@example.org");
        house.checkIn("Zoë", new NewTokens().get(), GuestContact.parse("0151 5550 188"))
                .join();

        assertThat(terminal.run("guests 4 --email berger@example.org --json"))
                .isEqualTo(
                        "{\"paddle\":4,\"contact\":{\"phone\":\"+49-171-5550123\",\"email\":\"berger@example.org\"}}");
        assertThat(terminal.run("guests"))
                .containsPattern("Anna Berger +\\+49-171-5550123, berger@example.org")
                .containsPattern("Cy Roth +cy@example.org")
                .containsPattern("Zoë +yes +0151 5550 188");
        assertThat(terminal.run("guests 6 --email=")).isEqualTo("paddle 6: no contact details");
        assertThat(terminal.run("guests --json")).contains("berger@example.org").doesNotContain("cy@");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Paddle;Name;Phone number;E-mail address", "Bieternummer;Name;Handynummer;E-Mail"})
    void shouldKeepTheContactColumnsOfAGuestList(String header) throws IOException {
        terminal.run("guests 4 --phone 5550100 --email old@example.org");
        Files.writeString(
                folder.resolve("guests.csv"),
                header + "\n4;Anna Berger;;anna@example.org\n600;Cy Roth;+49 (0)171 555-0123;ask his son\n");

        assertThat(terminal.run("guests --import @guests.csv"))
                .contains("= phone", "= email", "row 3, E-", "kept the contact details of 2 guests");

        assertThat(house.contacts().join().byPaddle())
                .isEqualTo(Map.of(
                        4, new GuestContact("5550100", "anna@example.org"),
                        600, new GuestContact("+49 (0)171 555-0123", "")));
    }

    @Test
    void shouldTellMergedGuestsApartWhenOneIsBlockedOrTheListIsImportedAgain() throws IOException {
        Files.writeString(folder.resolve("couple.csv"), "Paddle,Name,Phone\n71,Ada Lind,\n72,Bo Lind,5550100\n");
        terminal.run("guests --import @couple.csv");
        terminal.run("guests --merge 72 --into 71");
        terminal.run("guests --block 72");

        assertThat(terminal.run("guests")).contains("72 blocked");
        assertThat(terminal.run("guests --import @couple.csv")).doesNotContain("changes its name");

        Files.writeString(folder.resolve("couple.csv"), "Paddle,Name\n72,Cy Roth\n");
        assertThat(terminal.run(2, "guests --import @couple.csv"))
                .contains("from Bo Lind to Cy Roth, and keeps its contact", "--yes");
        assertThat(terminal.run("ledger")).doesNotContain("Cy Roth");
        terminal.run("guests --import @couple.csv --yes");
        assertThat(terminal.run("ledger")).contains("Cy Roth");
    }

    @Test
    void shouldRefuseMistypedContactDetailsAndChangeNothing() {
        assertThat(terminal.run(2, "guests 7 Di Voss --email voss")).contains("not an e-mail address");
        assertThat(terminal.run(2, "guests 4 --phone 12")).contains("not a phone number");
        assertThat(terminal.run(2, "guests --phone 5550123")).contains("need a paddle");
        terminal.run(4, "guests 44 --phone 5550123");

        assertThat(terminal.run("guests")).doesNotContain("Voss", "CONTACT");
    }

    @Test
    void shouldShowContactDetailsAndCodesOnlyToClerks() {
        terminal.run("guests 4 --email anna@example.org --as clara");
        terminal.run("clerk eve-1 desk close --as clara");

        assertThat(terminal.run("guests --as bo")).contains("Anna Berger").doesNotContain("example.org");
        assertThat(terminal.run("guests --as clara")).contains("anna@example.org");
        for (String change : List.of("--code 4", "--new-code 4", "4 --email bo@example.org", "--close-check-in")) {
            assertThat(terminal.run(4, "guests --as bo " + change)).contains("the desk is closed");
        }
    }

    @Test
    void shouldKeepRenewAndRevokeAShortCode() {
        ShortCode first = code("--code 4");
        String phone = new NewTokens().get();
        assertThat(code("--code 4")).isEqualTo(first);
        assertThat(house.addTokens(List.of(4)).join().get(0).shortCode()).isEqualTo(first.text());
        assertThat(signIn(4, first, phone)).contains("Anna Berger");
        assertThat(signIn(5, first)).isEmpty();

        ShortCode second = code("--new-code 4");
        assertThat(signIn(4, first)).isEmpty();
        assertThat(signIn(4, second)).isPresent();
        assertThat(house.currentWebDirectory().join().guestOfToken(phone)).isPresent();

        terminal.run("guests --sign-out 4");
        assertThat(signIn(4, second, phone)).isEmpty();
        assertThat(code("--code 4")).isNotIn(first, second);
        assertThat(terminal.run(4, "guests --code 777")).contains("paddle 777 cannot sign in");
    }

    @Test
    void shouldAdmitOnlyKnownGuestsWhileCheckInIsClosed() {
        String zoe = new NewTokens().get();
        house.checkIn("Zoë", zoe).join();
        assertThat(terminal.run("guests --close-check-in --json")).isEqualTo("{\"checkInClosed\":true}");

        assertThat(house.checkIn("Joker", new NewTokens().get())
                        .handle((guest, failure) -> failure)
                        .join())
                .hasMessageContaining("check-in is closed");
        assertThat(house.checkIn("Zoë", zoe).join().paddle()).isEqualTo(501);
        assertThat(signIn(4, code("--code 4"))).isPresent();
        assertThat(terminal.run("guests")).contains("check-in is closed").doesNotContain("Joker");

        terminal.run("guests --open-check-in");
        assertThat(house.checkIn("Late", new NewTokens().get()).join().paddle()).isEqualTo(502);
    }

    @Test
    void shouldMergeTwoBillsAndKeepEachPaddlesNameAndCode() {
        terminal.run("clerk eve-1 buy 1 4 --yes --as clara");
        terminal.run("clerk eve-1 buy 2 5 --yes --as clara");
        terminal.run("guests 5 --email ben@example.org");
        terminal.run(2, "guests --merge 5");

        assertThat(terminal.run("guests --merge 5 --into 4")).startsWith("entry 3:");
        assertThat(terminal.run("guests")).containsPattern("4, 5 +Anna Berger +290.00.* ben@example.org");
        assertThat(signIn(4, code("--code 4"))).contains("Anna Berger");
        assertThat(signIn(5, code("--code 5"))).contains("Ben Berger");
        assertThat(PaddleCards.of(house.ledger().join()))
                .map(PaddleCards.Card::name)
                .containsExactly("Anna Berger", "Ben Berger");
        terminal.run("guests --block 5");
        assertThat(house.currentWebDirectory().join().guests())
                .filteredOn(WebGuest::blocked)
                .map(WebGuest::paddle)
                .containsExactly(5);

        terminal.run("ledger --reverse 3");
        assertThat(terminal.run("guests"))
                .containsPattern("4 +Anna Berger +90.00")
                .containsPattern("5 +Ben Berger +200.00");
    }

    @Test
    void shouldNumberAListWithoutPaddlesOnRequestAndOnlyOnce() throws IOException {
        Files.writeString(
                folder.resolve("guests.csv"),
                "Guest,Table,Email\nCy Roth,1,cy@example.org\nBen Berger,1,\nDi Voss,2,\nDi Voss,2,\nEd Lund,3,\nTotal,5,\n");
        assertThat(terminal.run(2, "guests --import @guests.csv")).contains("--number-guests");

        terminal.run("guests --import @guests.csv --number-guests");

        assertThat(terminal.run("guests"))
                .containsPattern("1 +Cy Roth +cy@example.org")
                .containsPattern("2 +Di Voss")
                .containsPattern("3 +Di Voss")
                .containsPattern("4 +Anna Berger")
                .containsPattern("5 +Ben Berger")
                .containsPattern("6 +Ed Lund")
                .doesNotContain("Total");
        assertThat(terminal.run("guests --import @guests.csv --number-guests")).contains("already have their names");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ID", "No", "Bidder ID"})
    void shouldNumberAListWhoseIdsAreNoPaddles(String header) throws IOException {
        Files.writeString(folder.resolve("guests.csv"), header + ",Name\nINV-001,Cy Roth\nINV-002,Di Voss\n");

        assertThat(terminal.run(2, "guests --import @guests.csv"))
                .contains("'" + header + "' was left out", "--number-guests");
        terminal.run("guests --import @guests.csv --number-guests");
        assertThat(terminal.run("guests")).containsPattern("1 +Cy Roth").containsPattern("2 +Di Voss");
    }

    @Test
    void shouldNameTheOptionsThatNumberAListInWhichOnlySomeIdsArePaddles() throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "ID,Name\nINV-001,Cy Roth\n17,Di Voss\nINV-003,Ed Lund\n");

        assertThat(terminal.run(2, "guests --import @guests.csv --number-guests"))
                .containsOnlyOnce("--column \"ID=ignore\" --number-guests");
        terminal.run("guests --import @guests.csv --column ID=ignore --number-guests");
        assertThat(terminal.run("guests")).containsPattern("2 +Di Voss");
    }

    @Test
    void shouldOfferAPersonToNumberTheGuests() throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "Name\nCy Roth\n");
        terminal.program.interactive = true;

        terminal.program.input = "no\n";
        assertThat(terminal.run(2, "guests --import @guests.csv")).contains("Number the guests?");
        terminal.program.input = "yes\n";
        assertThat(terminal.run("guests --import @guests.csv")).contains("named paddle 1 as Cy Roth");
    }

    @Test
    void shouldNumberTheRestOfAListOnlyOnRequest() throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "Paddle,Name\n,Cy Roth\n1,Di Voss\n");

        assertThat(terminal.run("guests --import @guests.csv")).contains("row 2 (Cy Roth)", "--number-guests");
        assertThat(terminal.run("guests --import @guests.csv --number-guests"))
                .contains("named paddle 2 as Cy Roth")
                .doesNotContain("skipped");
    }

    @Test
    void shouldMatchNamesakesByTheirDetailsInAnyOrder() throws IOException {
        importKims(0, "a@example.org,", "b@example.org,5550100", ",");
        importKims(0, ",", "c@example.org,555 0100", "A@example.org,5550199");

        assertThat(house.contacts().join().byPaddle())
                .isEqualTo(Map.of(
                        1, new GuestContact("5550199", "A@example.org"),
                        2, new GuestContact("555 0100", "c@example.org")));
    }

    @Test
    void shouldGiveANewNamesakeANewPaddleAndAskIfTheDetailsDoNotTell() throws IOException {
        importKims(0, "a@example.org,");
        importKims(0, "b@example.org,", "a@example.org,");

        assertThat(importKims(2, "c@example.org,", "d@example.org,")).contains("Kim Lee", "rows 2, 3", "paddles 1, 2");
        assertThat(house.contacts().join().byPaddle())
                .isEqualTo(Map.of(1, GuestContact.parse("a@example.org"), 2, GuestContact.parse("b@example.org")));
    }

    private String importKims(int exitCode, String... details) throws IOException {
        Files.writeString(
                folder.resolve("kims.csv"), "Name,Email,Phone\nKim Lee," + String.join("\nKim Lee,", details));
        return terminal.run(exitCode, "guests --import @kims.csv --number-guests");
    }
}
