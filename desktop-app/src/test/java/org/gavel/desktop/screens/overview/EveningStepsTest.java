package org.gavel.desktop.screens.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.model.event.SavedResults;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.Test;

class EveningStepsTest {
    private final FakeEvent event = new FakeEvent();
    private FakeLedger books = soldTo("Ada");

    private static FakeLedger soldTo(String name) {
        return new FakeLedger(FakeLedger.sale("live-1", "€", FakeLedger.sold("live-1", "1", 17, name, 50_00)));
    }

    private static List<SaleSummary> sales(BiddingState state) {
        return List.of(new SaleSummary("live-1", "Live", state, Optional.empty()));
    }

    private List<ReadyStep> steps(BiddingState state) {
        return EveningSteps.of(FakeEvent.NAME, event.directory().event(), List.of(), sales(state), books.ledger());
    }

    private List<Boolean> done() {
        return steps(BiddingState.ENDED).stream().map(ReadyStep::done).toList();
    }

    private void pay() {
        Ledger ledger = books.ledger();
        books.append(ledger.changes().pay(ledger.guest("17"), PaymentMethod.CASH), "");
    }

    @Test
    void shouldTickEachStepOnceItHasHappened() {
        assertThat(done()).containsExactly(true, false, false, false, false);
        assertThat(steps(BiddingState.ENDED).get(1).detail()).isEqualTo("1 unpaid bill");
        pay();
        event.change(SavedResults.record(books.ledger()));
        assertThat(done()).containsExactly(true, true, true, false, false);
        event.change(new EventChange.RemoveComputer(new Uid(2)));
        event.change(new EventChange.RemoveComputer(new Uid(3)));
        assertThat(done()).containsExactly(true, true, true, true, false);

        books = soldTo("Guest A");
        pay();

        assertThat(done()).containsOnly(true);
    }

    @Test
    void shouldTickNothingThatDependsOnTheLedgerWithoutAQuorum() {
        books = soldTo("Guest A");
        pay();
        event.change(SavedResults.record(books.ledger()));

        books.loseQuorum();

        assertThat(done()).containsExactly(true, false, false, false, false);
        assertThat(steps(BiddingState.ENDED).get(1).detail()).isEqualTo("The bills may be incomplete");
    }

    @Test
    void shouldSayThatSavedResultsLackALaterPayment() {
        event.change(SavedResults.record(books.ledger()));
        pay();

        assertThat(steps(BiddingState.ENDED).get(2))
                .extracting(ReadyStep::done, ReadyStep::detail)
                .containsExactly(false, "They have changed since they were saved");
    }

    @Test
    void shouldTickNothingAndOfferNoErasureWhileBiddingIsOpen() {
        pay();

        assertThat(steps(BiddingState.OPEN)).noneMatch(ReadyStep::done);
        assertThat(steps(BiddingState.OPEN).get(4).button()).isEmpty();
    }

    @Test
    void shouldLeaveTheErasureOpenWhileAComputerIsOff() {
        List<ReadyStep> steps = EveningSteps.of(
                FakeEvent.NAME,
                event.directory().event(),
                List.of(event.desk2()),
                sales(BiddingState.ENDED),
                soldTo("Guest A").ledger());

        assertThat(steps.get(4))
                .isEqualTo(new ReadyStep(ReadyStep.Kind.ERASE, false, "Desk 2 may still have them", "Erase names…"));
    }

    @Test
    void shouldGoOnNamingTheCopiesThatAnErasureCannotReach() {
        event.change(new EventChange.SetField(EventField.REMOVED_WHILE_OFF, "Stage"));

        List<ReadyStep> steps = EveningSteps.of(
                FakeEvent.NAME + ".restored-abcd",
                event.directory().event(),
                List.of(),
                sales(BiddingState.ENDED),
                soldTo("Guest A").ledger());

        assertThat(steps.get(4).detail())
                .isEqualTo("Also delete the copy on Stage and the original of this restored event");
    }

    @Test
    void shouldNotTakeAnOutageBeforeTheFirstSaleForTheEvening() {
        assertThat(ReadyStep.Stage.of(sales(BiddingState.PAUSED))).isEqualTo(ReadyStep.Stage.PREPARATION);
        assertThat(ReadyStep.Stage.of(sales(BiddingState.ENDED))).isEqualTo(ReadyStep.Stage.EVENING);
    }
}
