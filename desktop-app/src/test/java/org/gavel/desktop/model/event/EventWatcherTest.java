package org.gavel.desktop.model.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventProblem;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventSentences;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.junit.jupiter.api.Test;

class EventWatcherTest {
    private final FakeEvent event = new FakeEvent();
    private final EventWatcher watcher =
            new EventWatcher(event.remember(true, "lan"), event, Runnable::run, Runnable::run);
    private final ClusterModel model = new ClusterModel();
    private final FakeFeed feed = (FakeFeed) event.live(FakeEvent.SETTINGS);

    private EventStatus check() {
        event.pass();
        return look();
    }

    private EventStatus look() {
        watcher.update(event.house(), model.absorb(feed.take()), event.directory());
        return watcher.status();
    }

    @Test
    void shouldOfferToRemoveAComputerOnlyWhileItNeedsHelpAndTheEventRuns() {
        event.states.put(event.desk2().id(), ComputerState.OFF);
        event.report(event.withoutDesk2(Protection.Kind.VULNERABLE));
        for (long ms = 0; ms < EventWatcher.AWAY_MS; ms += EventWatcher.CHECK_MS) {
            assertThat(check().away()).isEmpty();
        }
        assertThat(check().away()).containsExactly(event.desk2().id());

        event.report(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED));
        assertThat(check().away()).isEmpty();
        event.report(event.withoutDesk2(Protection.Kind.VULNERABLE));
        assertThat(check().away()).containsExactly(event.desk2().id());

        event.report(Protection.of(Protection.Kind.CUT_OFF));
        assertThat(check().away()).isEmpty();
    }

    @Test
    void shouldNotOfferToRemoveAComputerThatIsBeingRefilled() {
        event.states.put(event.desk2().id(), ComputerState.REFILLING);
        event.report(event.withoutDesk2(Protection.Kind.JOINING));
        for (long ms = 0; ms <= 2 * EventWatcher.AWAY_MS; ms += EventWatcher.CHECK_MS) {
            assertThat(check().away()).isEmpty();
        }
    }

    @Test
    void shouldKeepAskingAndOfferTheNextStepWhileNoNodeHasARing() {
        check();
        event.pause(event.withoutDesk2(Protection.Kind.STRANDED), ComputerState.REFILLING, NextStep.CONTINUE);
        feed.pass(60_000);

        assertThat(look().nextStep()).isEqualTo("Continue with what is left…");
        assertThat(look().protection().kind()).isEqualTo(Protection.Kind.STRANDED);
        assertThat(look().placeholder()).isEqualTo("The event is paused");
    }

    @Test
    void shouldOfferNoStepOnceTheEventIsStoppedHere() {
        event.pause(
                Protection.of(
                        Protection.Kind.STRANDED, event.directory().event().computers()),
                ComputerState.REFILLING,
                NextStep.CONTINUE);
        assertThat(check().nextStep()).isNotEmpty();

        event.remember(false, "lan");

        assertThat(check().nextStep()).isEmpty();
        assertThat(check().advice()).startsWith("Resume it");
    }

    @Test
    void shouldGiveTheAdviceForAComputersStateInTheAlarm() {
        event.pause(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED), ComputerState.OTHER_VERSION, NextStep.GIVE_UP);

        assertThat(check().alarm().orElseThrow())
                .contains("Desk 2 runs another version of Gavel")
                .doesNotContain("Switch on")
                .endsWith("See the Overview.");
    }

    @Test
    void shouldCompareAgainAfterAPause() {
        event.keepOldCopy();
        event.lack();
        assertThat(check().comparison().lines()).containsExactly(Comparison.NOTHING_MISSING);
        event.report(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED));
        check();

        event.lack("A bid.");
        event.report(FakeEvent.PROTECTED);

        assertThat(check().comparison().missing()).containsExactly("A bid.");
    }

    @Test
    void shouldReportAFindingOnlyWhileItLasts() {
        event.report(FakeEvent.PROTECTED, new EventProblem.PageBlocked(event.desk2()));
        for (int i = 1; i < EventWatcher.LASTING_CHECKS; i++) {
            assertThat(check().problems()).isEmpty();
        }
        assertThat(check().problems()).singleElement().asString().startsWith("Phones cannot reach Desk 2.");

        event.report(FakeEvent.PROTECTED);
        assertThat(check().problems()).isEmpty();
        event.report(FakeEvent.PROTECTED, new EventProblem.PageBlocked(event.desk2()));
        assertThat(check().problems()).isEmpty();
    }

    @Test
    void shouldRaiseTheAlarmOnlyOnceSomethingHasFailed() {
        assertThat(watcher.status().alarm()).isEmpty();
        event.report(Protection.of(Protection.Kind.ONLY_HERE));
        assertThat(check().alarm()).isEmpty();
        event.report(event.withoutDesk2(Protection.Kind.VULNERABLE));
        assertThat(check().alarm().orElseThrow())
                .startsWith("Desk 2 is off or unreachable: bidding continues")
                .contains("Switch on Desk 2", "firewall");
    }

    @Test
    void shouldNotWaitForATimeoutWhenNoNodeIsHeard() {
        check();
        event.answerHealth(false);
        feed.pass(60_000);
        assertThat(EventSentences.of(look().protection()))
                .isEqualTo("This computer reaches none of the others: bidding is paused here");

        event.remember(false, "lan");
        feed.pass(EventWatcher.CHECK_MS);
        assertThat(EventSentences.of(look().protection())).isEqualTo("The event is not running on this computer");
    }

    @Test
    void shouldRewordOnlyWhatThePauseExplains() {
        Throwable unanswered = new CompletionException(new NoAnswerException("the ring has no quorum"));
        assertThat(check().explain(unanswered)).isEmpty();
        event.report(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED));
        assertThat(check().explain(unanswered).orElseThrow())
                .startsWith("Desk 2 is off or unreachable: bidding is paused.");
        assertThat(check().explain(new RefusedException("lot 3 is a ring"))).isEmpty();
    }

    @Test
    void shouldRecogniseALackOfNodesByItsCode() {
        assertThat(check().explain(new RefusedException("'idle nodes' is the title of another lot")))
                .isEmpty();
        assertThat(check().explain(new RefusedException(RefusalCode.NO_IDLE_NODES, "any wording"))
                        .orElseThrow())
                .contains("A part of Gavel is not running");
    }

    @Test
    void shouldFollowAChangeOfTheTitle() {
        assertThat(check().title()).isEqualTo(FakeEvent.TITLE);
        event.books.append(event.books.ledger().changes().title("Summer auction"), "");
        assertThat(check().title()).isEqualTo("Summer auction");
    }
}
