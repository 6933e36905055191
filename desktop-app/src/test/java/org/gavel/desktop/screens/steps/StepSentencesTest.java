package org.gavel.desktop.screens.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.PausedAuction;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StepSentencesTest {
    private final PausedAuction auction = new PausedAuction(7, "Sam");
    private final SimulatedFeed feed = auction.feed();
    private final ClusterModel model = new ClusterModel();
    private ClusterView view;

    @AfterEach
    void close() {
        auction.close();
    }

    private PausedInstant instant() {
        view = auction.look(world -> model.absorb(feed.take()));
        return feed.instant().orElseThrow();
    }

    private String headline() {
        return new StepSentences(instant(), id -> MoneyFormat.PLAIN).headline();
    }

    private List<DatagramView> visible() {
        return instant().datagrams().stream().filter(StepFilter.DEFAULT::shows).toList();
    }

    private DatagramView bidUntilAppend() {
        feed.house().bid(PausedAuction.ID, 5_000, null);
        feed.step();
        return visible().get(0);
    }

    @Test
    void shouldTellEveryStepOfABidBesideLogsThatAgree() {
        feed.house().bid(PausedAuction.ID, 5_000, null);
        List<String> sentences = new ArrayList<>();
        List<Integer> copies = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            feed.step();
            sentences.add(headline());
            List<String> shown = view.nodes().stream()
                    .filter(node -> node.cells().stream()
                            .anyMatch(cell -> cell.summary() != null
                                    && Objects.equals(cell.summary().cents(), 5_000L)))
                    .map(NodeView::name)
                    .toList();
            assertThat(shown).containsExactlyInAnyOrderElementsOf(auction.holdersOf(5_000));
            assertThat(sentences)
                    .filteredOn(sentence -> sentence.contains("stored the bid of 50.00"))
                    .hasSameSizeAs(shown);
            if (sentences.get(i).contains("committed the bid")) {
                copies.add(shown.size());
            }
        }
        assertThat(sentences)
                .doesNotHaveDuplicates()
                .allMatch(sentence -> sentence.contains(" received "))
                .anyMatch(sentence -> sentence.startsWith("Sam received Delivered"));
        assertThat(copies).singleElement().matches(count -> count >= 3);
    }

    @Test
    void shouldKeepAHeldDatagramWhileItsLinkSendsAgain() {
        DatagramView append = bidUntilAppend();
        feed.handle(DatagramAction.HOLD, append.id());
        feed.awaitTimer();
        assertThat(headline()).matches("After \\d+ ms, \\w+ sent Append.*");
        assertThat(auction.holdersOf(5_000)).containsExactly(append.from().name());
        auction.pass(1_000);
        assertThat(visible()).extracting(DatagramView::id).containsExactly(append.id());
        feed.handle(DatagramAction.RELEASE, append.id());
        feed.step();
        assertThat(visible()).isEmpty();
    }

    @Test
    void shouldNotSayThatAFrozenNodeHasReceivedADatagram() {
        DatagramView append = bidUntilAppend();
        feed.handle(DatagramAction.HOLD, append.id());
        feed.nodes().inject(Map.of(append.to().node(), InjectedFault.of(InjectedFault.Kind.PAUSE, 60_000)));
        auction.pass(100);
        feed.handle(DatagramAction.DELIVER, append.id());

        assertThat(headline()).contains(append.to().name() + " is frozen, and has yet to read Append");
    }

    @Test
    void shouldNotReportARefusedCommandAsDone() {
        feed.nodes().restart(bidUntilAppend().to().node());

        assertThat(headline()).startsWith("That was refused");
    }

    @Test
    void shouldGoBackOneStepForEachOfSeveralQuickPresses() {
        bidUntilAppend();
        String before = headline();
        IntStream.range(0, 3).forEach(press -> feed.step());
        assertThat(headline()).isNotEqualTo(before);

        // The simulation's own thread queues these, so they pile up.
        auction.look(world -> {
            IntStream.range(0, 3).forEach(press -> feed.back());
            return true;
        });

        assertThat(headline()).isEqualTo(before);
    }

    @Test
    void shouldStoreADuplicateOnlyOnce() {
        DatagramView append = bidUntilAppend();
        feed.handle(DatagramAction.DUPLICATE, append.id());
        feed.handle(DatagramAction.DELIVER, visible().get(3).id());
        assertThat(headline()).startsWith(append.to().name()).contains("stored the bid");
        feed.handle(DatagramAction.DELIVER, append.id());
        assertThat(headline())
                .startsWith(append.to().name() + " received Append")
                .doesNotContain("stored");
    }

    @Test
    void shouldShowTheFieldsOfEveryDatagramOfAFailover() {
        DatagramView append = bidUntilAppend();
        feed.nodes().kill(append.from().node());
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            DatagramWords words = new DatagramWords(instant(), id -> MoneyFormat.PLAIN);
            words.instant().datagrams().forEach(datagram -> words.fields(datagram)
                    .forEach(field -> shown.add(DatagramWords.name(datagram) + ", " + field.label() + ": "
                            + field.value() + (field.isTechnical() ? " (on request)" : ""))));
            feed.step();
        }
        assertThat(shown)
                .contains(
                        "Append 5, Entry 5: Sam bids 50.00",
                        "Append 5, Group: lamp-1",
                        "Append 5, Committed up to: 4",
                        "Promise (part 2), Last index: 5")
                .anyMatch(line -> line.matches("Append.*Group: ring"))
                .anyMatch(line -> line.matches("Append.*Also carries: TookOver"))
                .anyMatch(line -> line.matches("Append 5, Logical time: \\d+"))
                .noneMatch(line -> line.startsWith("TookOver") || line.contains("[B@"));
        assertThat(shown)
                .filteredOn(line -> line.matches("(?i).*(log id|nonce|checksum|on its link): .*"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("(on request)"));
    }
}
