package org.gavel.desktop.screens.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.desktop.testing.FakeLedger.sale;
import static org.gavel.desktop.testing.FakeLedger.sold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.desktop.screens.checkout.BillView.Balance;
import org.gavel.desktop.screens.checkout.CheckoutModel.GuestRow;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.node.client.prompts.DoubtKind;
import org.gavel.node.lists.LotsFile;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckoutModelTest {
    private final FakeLedger cluster = new FakeLedger(
            sale(
                    "live",
                    "€",
                    sold("live", "1", 17, "Zoë Berger", 100_00),
                    sold("live", "2", 1, "Ben", 20_00),
                    sold("live", "3", 4, "Mika", 30_00)),
            sale("silent", "¥", sold("silent", "1", 4, "Noa", 1_000_00)));
    private final LedgerModel source = new LedgerModel(cluster::house, Runnable::run, () -> {});
    private boolean readOnly;
    private Consumer<Runnable> withName = Runnable::run;
    private final List<DoubtKind> confirmed = new ArrayList<>();
    private final CheckoutModel model = new CheckoutModel(
            source,
            () -> readOnly,
            (entry, then) -> {
                entry.assess(AmountNotation.TERMINAL).doubts().forEach(doubt -> confirmed.add(doubt.kind()));
                then.run();
            },
            then -> withName.accept(then),
            () -> {});

    @BeforeEach
    void read() {
        source.reload();
        source.poll(0);
        cluster.answer();
    }

    private void pay(String typed, PaymentMethod method) {
        model.type(typed);
        model.pay(method);
        cluster.answer();
    }

    @Test
    void shouldFindAGuestByTheWholePaddleOrByPartOfTheName() {
        model.type("1");
        assertThat(model.bill().guest()).isEqualTo("Ben (1)");
        model.type("berg ZOE");
        assertThat(model.bill().balances()).containsExactly(new Balance("To pay", "", "€110", "plain"));
        model.type("171");
        assertThat(model.prompt()).isEqualTo("Nobody has paddle 171");
        assertThat(model.allows(CheckoutKey.CASH)).isFalse();
        assertThat(model.allows(CheckoutKey.NAME)).isTrue();
    }

    @Test
    void shouldKeepTheListAndTheTotalsThatANewDeskWouldShow() {
        List<Function<Changes, Change>> steps = List.of(
                changes -> changes.pay(source.ledger().guest("1"), PaymentMethod.CASH),
                changes -> changes.rename(source.ledger().guest("17"), "Ada"),
                changes -> changes.name(9, "Newcomer"),
                changes -> changes.charge(source.ledger().guest("9"), "Tea", 2_00, "€"),
                changes -> changes.correct("live", "2", 17, null, 15_00L),
                changes -> changes.rename(source.ledger().guest("Noa"), "Mika"),
                changes -> changes.pay(source.ledger().guest("4"), PaymentMethod.CARD),
                changes -> changes.reverse(7));
        for (Function<Changes, Change> step : steps) {
            model.record(step.apply(source.ledger().changes()), "");
            cluster.answer();
            assertThat(new OpenBalances.Summary(model.unpaidHeading(), model.unpaidTotals(), model.unpaid()))
                    .isEqualTo(new OpenBalances().in(source.ledger()));
        }
        assertThat(model.unpaidHeading()).isEqualTo("3 guests have not paid");
        assertThat(model.unpaidTotals()).isEqualTo("Due: €161.50 and ¥1,100\nTo refund: €22\nTaken (cash): €22");
        assertThat(model.unpaid()).extracting(GuestRow::name).containsExactly("Ben", "Mika", "Newcomer", "Ada");
    }

    @Test
    void shouldAskEachTimeWhichOfTwoGuestsHoldsThePaddle() {
        model.type("4");
        assertThat(model.allows(CheckoutKey.CASH)).isFalse();
        assertThat(model.matches()).extracting(GuestRow::name).containsExactly("Mika", "Noa");
        model.move(1);
        model.chooseHighlighted();
        assertThat(model.bill().balances()).extracting(Balance::amount).containsExactly("¥1,100");
        model.type("4");
        assertThat(model.bill()).isNull();
    }

    @Test
    void shouldServeTheNextGuestWhileAPaymentIsUnderWay() {
        model.type("17");
        model.pay(PaymentMethod.CARD);
        assertThat(model.allows(CheckoutKey.CASH)).isFalse();
        model.collect();
        pay("1", PaymentMethod.CASH);
        assertThat(model.outcome()).isEqualTo(StyledText.good("Recorded: Ben (1) paid €22.00 (cash)."));
        assertThat(model.unpaid()).extracting(GuestRow::name).containsExactly("Mika", "Noa");
        assertThat(model.unpaidTotals()).contains("Due: €33 and ¥1,100", "Taken (card): €110");
        model.type("17");
        assertThat(model.bill().collection().text()).isEqualTo("Collected");
    }

    @Test
    void shouldAskForTheCashiersNameAndThenRecordThePayment() {
        List<Runnable> questions = new ArrayList<>();
        withName = questions::add;
        pay("17", PaymentMethod.CASH);
        assertThat(cluster.ledger().entries()).isEmpty();
        assertThat(model.outcome()).isEqualTo(StyledText.NONE);
        assertThat(model.allows(CheckoutKey.CASH))
                .as("after a cancelled question")
                .isTrue();
        questions.get(0).run();
        cluster.answer();
        assertThat(model.outcome()).isEqualTo(StyledText.good("Recorded: Zoë Berger (17) paid €110.00 (cash)."));
    }

    @Test
    void shouldUndoOnlyTheEntriesOfThisDesk() {
        pay("17", PaymentMethod.CASH);
        cluster.append(cluster.ledger().changes().pay(cluster.ledger().guest("1"), PaymentMethod.CARD), "");
        read();
        model.undo();
        cluster.answer();
        assertThat(model.unpaid()).extracting(GuestRow::paddle).containsExactly("4", "4", "17");
        assertThat(model.allows(CheckoutKey.UNDO)).isFalse();
    }

    @Test
    void shouldShowARemainderOrARefundAfterACorrection() {
        pay("17", PaymentMethod.CASH);
        cluster.append(cluster.ledger().changes().correct("live", "1", null, null, 110_00L), "");
        read();
        assertThat(model.bill().balances())
                .containsExactly(new Balance("Remainder to pay", "Total €121, paid €110 (cash)", "€11", "warning"));
        cluster.append(cluster.ledger().changes().voidSale("live", "1"), "");
        read();
        assertThat(model.bill().balances()).extracting(Balance::heading).containsExactly("Refund due");
        assertThat(model.title(CheckoutKey.CASH)).isEqualTo("Refund cash");
        assertThat(model.unpaid()).extracting(GuestRow::due).contains("-€110");
    }

    @Test
    void shouldKeepARefusalOnShowWhenTheNextPaymentSucceeds() {
        cluster.append(cluster.ledger().changes().pay(cluster.ledger().guest("17"), PaymentMethod.CARD), "");
        model.type("17");
        model.pay(PaymentMethod.CASH);
        pay("1", PaymentMethod.CASH);
        assertThat(model.outcome().text())
                .startsWith("The payment for Zoë Berger (17) was not recorded.")
                .contains("Another desk");
    }

    @Test
    void shouldCallNoBillSettledWithoutAQuorum() {
        Ledger ledger = source.ledger();
        ledger.guests()
                .forEach(guest -> cluster.append(cluster.ledger().changes().pay(guest, PaymentMethod.CASH), ""));
        read();
        model.type("17");
        assertThat(model.bill().balances()).extracting(Balance::heading).containsExactly("Paid");

        cluster.loseQuorum();
        read();

        assertThat(model.bill().balances())
                .containsExactly(new Balance(
                        "This bill may be incomplete", "Total €110, paid €110 (cash)", "Unconfirmed", "warning"));
        assertThat(model.unpaidHeading()).isEqualTo("The bills may be incomplete");
    }

    @Test
    void shouldCallNoBillSettledWhileTheLedgerCannotBeRead() {
        pay("17", PaymentMethod.CASH);

        cluster.failWith("no node answers");
        read();
        assertThat(model.bill().balances()).extracting(Balance::amount).containsExactly("Unconfirmed");

        cluster.failWith(null);
        read();
        assertThat(model.bill().balances()).extracting(Balance::heading).containsExactly("Paid");
    }

    @Test
    void shouldKeepTheBillsAndSaySoWhileTheLedgerCannotBeRead() {
        cluster.failWith("no node answers");
        read();
        assertThat(source.trouble()).contains("may be out of date", "No node answers.");
        assertThat(model.unpaid()).hasSize(4);
        cluster.failWith(null);
        read();
        assertThat(source.trouble()).isEmpty();
    }

    @Test
    void shouldDropTheAnswersOfThePreviousCluster() {
        model.type("17");
        model.pay(PaymentMethod.CASH);
        source.reset();
        model.reset();
        cluster.answer();
        assertThat(model.isEmpty()).isTrue();
        assertThat(model.outcome()).isEqualTo(StyledText.NONE);
    }

    @Test
    void shouldOnlyPrintInAReadOnlyWindow() {
        readOnly = true;
        model.type("17");
        assertThat(CheckoutKey.values()).filteredOn(model::allows).containsExactly(CheckoutKey.PRINT);
    }

    @Test
    void shouldImportAGuestList(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("guests.csv"), "Name,Paddle\nAda,30\nTove,31\n");
        LotsFile.Hints hints = LotsFile.Hints.of(null, null, (char) 0, Map.of());
        GuestImport.Preview preview = GuestImport.read(file, hints, source.ledger(), GuestContacts.NONE);
        assertThat(preview.text()).startsWith("2 guests: Ada (30), Tove (31)");
        model.recordAll(preview.entries(), "");
        cluster.answer();
        model.type("31");
        assertThat(model.bill().guest()).isEqualTo("Tove (31)");
        assertThat(GuestImport.read(file, hints, source.ledger(), GuestContacts.NONE)
                        .entries())
                .isEmpty();

        Files.writeString(file, "Name,Paddle\nAda,30\nUlla,31\n");
        GuestContacts known = new GuestContacts(Map.of(31, new GuestContact("0151 234567", "")));
        assertThat(GuestImport.read(file, hints, source.ledger(), known).text())
                .contains("paddle 31 changes its name from Tove to Ulla, and keeps its contact details")
                .doesNotContain("paddle 30");

        Files.writeString(file, "Name,Paddle,E-mail\nBea,30,\nUlla,31,ulla@example.org\n");
        assertThat(GuestImport.read(file, hints, source.ledger(), known).text())
                .containsSubsequence("from Tove to Ulla, and keeps its contact details", "from Ada to Bea");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            Paddle,Name;INV-001,Ada;2,Ben;3,Cy        | choose 'ignore' for 'Paddle', and then number the guests
            Paddle,Name,E-mail,Host e-mail;1,Ada,a@example.org,b@example.org | and 'email' for 'Host e-mail'
            Paddle,Bidder number,Name;1,2,Ada         | two columns that could be the paddle
            """)
    void shouldAdviseTheMenusInsteadOfOptions(String rows, String advice, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("guests.csv"), rows.replace(';', '\n'));

        assertThat(GuestImport.read(file, LotsFile.Hints.NONE, source.ledger(), GuestContacts.NONE)
                        .text())
                .contains(advice)
                .doesNotContain("--");
    }

    @Test
    void shouldOfferToNumberAGuestListWithoutPaddles(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("guests.csv"), "Name,Table\nAda,1\nBen,1\nTove,2\n");

        GuestImport.Preview preview = GuestImport.read(file, LotsFile.Hints.NONE, source.ledger(), GuestContacts.NONE);

        assertThat(preview.isEmpty()).isTrue();
        assertThat(preview.text()).contains("number the guests");
        assertThat(preview.numbered().text()).startsWith("3 guests: Ada (2), Ben (1), Tove (3)");
    }

    @Test
    void shouldShowTheNumbersOfTicketsOnTheirLine() {
        SaleResult.Bid ada = new SaleResult.Bid(Bidder.inTheRoom("fair", 7, "Ada"), 5_00);
        SaleResult.Lot[] tickets = Stream.of("2/1", "2/3")
                .map(number -> new SaleResult.Lot(
                        number, "Ticket", "", SaleResult.State.SOLD, "", ada, null, 1, 0, true, 0, ""))
                .toArray(SaleResult.Lot[]::new);
        Ledger ledger = new FakeLedger(sale("fair", "€", tickets)).ledger();

        assertThat(BillView.of(ledger, ledger.guest("Ada")).lines())
                .extracting(BillView.Line::item)
                .containsExactly("2 × Ticket · No. 2/1, 2/3");
    }
}
