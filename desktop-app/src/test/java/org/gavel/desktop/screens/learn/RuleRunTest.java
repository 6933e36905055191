package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.verification.mutation.BrokenRule;
import org.gavel.node.verification.mutation.LogFrame;
import org.gavel.node.verification.mutation.RuleFinding;
import org.gavel.node.verification.mutation.RuleSearch;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the app shows a broken rule. */
@Tag("release")
class RuleRunTest {
    private static final BrokenRule RULE = BrokenRule.named("answer-at-once").orElseThrow();

    @Test
    void shouldMarkTheLostBidInReplicasAndMessages() {
        RuleFinding found = new RuleSearch(RULE, seed -> {}).repeat(2);
        ReplayFeed replay = ReplayFeed.of("lost", found.broken().recording(), VirtualTime.clock());
        replay.play(false);
        replay.seek(replay.endMs());
        FeedFrame frame = replay.take();
        List<NodeView> nodes = new ClusterModel().absorb(frame).nodes();
        List<LogCell> lost = nodes.stream()
                .flatMap(node -> node.cells().stream())
                .filter(cell -> cell.state() == LogCell.State.LOST)
                .toList();
        assertThat(lost)
                .extracting(LogCell::index)
                .containsExactly(found.broken().bid().index());
        assertThat(found.broken().recording())
                .anyMatch(line -> line.contains("append-doomed-sent"))
                .anyMatch(line -> line.contains("bid-lost"));
        assertThat(found.sound().recording()).noneMatch(line -> line.contains("-doomed-") || line.contains("bid-lost"));
        assertThat(frame.events()).extracting(TraceEvent::kind).contains("bid-lost");
    }

    @Test
    void shouldDrawWhyAVoteLosesTheBid() {
        RuleFinding found =
                new RuleSearch(BrokenRule.named("vote-by-most-common-value").orElseThrow(), seed -> {}).search();
        String number = "#" + found.broken().bid().index();
        List<Diagram> frames =
                found.broken().logs().stream().map(RuleLogs::draw).toList();
        int vote = IntStream.range(0, frames.size())
                .filter(i -> frames.get(i).caption().contains("compares the logs"))
                .findFirst()
                .orElseThrow();
        Matcher tie = Pattern.compile("1 with .* " + number + " \\((\\w+)\\) and 1 without \\((\\w+)\\)")
                .matcher(frames.get(vote).caption());
        assertThat(tie.find()).as(frames.get(vote).caption()).isTrue();
        assertThat(frames.subList(vote - 1, vote + 1)).allSatisfy(frame -> {
            assertThat(tones(frame, Row::name, tie.group(1), number)).containsExactly(Tone.DONE);
            assertThat(tones(frame, Row::name, tie.group(2), number)).containsExactly(Tone.MISSING);
        });
        assertThat(frames.get(vote).caption()).contains("the only 2 nodes that have answered", "they differ");
        assertThat(frames.get(vote + 1).caption())
                .startsWith("The vote is a tie, which goes to the node with the lower ID.")
                .endsWith("adopts a log without the bid.");
        assertThat(tones(frames.get(vote + 1), Row::note, "nominated", number)).containsExactly(Tone.MISSING);
        assertThat(tones(frames.get(frames.size() - 1), Row::note, "auctioneer", number))
                .containsExactly(Tone.MISSING);
        assertThat(found.broken().steps())
                .anyMatch(step -> step.text().equals(frames.get(vote).caption()));
        assertThat(found.sound().logs())
                .anyMatch(frame -> frame.caption().endsWith("adopts a log with the bid."))
                .noneMatch(frame -> frame.caption().contains("a log without"));
    }

    @Test
    void shouldDrawTheAuctionsOfTwoSidesApart() {
        List<LogFrame> frames = new RuleSearch(
                        BrokenRule.named("half-is-enough").orElseThrow(), seed -> {})
                .repeat(1)
                .broken()
                .logs();
        Diagram last = RuleLogs.draw(frames.get(frames.size() - 1));
        assertThat(last.caption()).startsWith("The lamp is sold twice");
        assertThat(last.tables()).hasSize(2).allSatisfy(table -> assertThat(table.rows())
                .isNotEmpty()
                .allMatch(row -> row.cells().size() == 1 && row.cells().get(0).tone() == Tone.DONE));
    }

    /** Returns how the selected rows draw the bid with this number. */
    private static List<Tone> tones(Diagram frame, Function<Row, String> column, String value, String number) {
        return frame.tables().get(0).rows().stream()
                .filter(row -> column.apply(row).equals(value))
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.text().startsWith(number + " "))
                .map(Diagram.Cell::tone)
                .toList();
    }

    @Test
    void shouldListTheRulesAndCancelASearch() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            TestWindow.run(
                    () -> window.find(Ids.Learn.rule(RULE.name()), Button.class).fire());
            assertThat(window.find(Ids.Learn.RULE_PAGE, ScrollPane.class).getAccessibleText())
                    .contains(RULE.rule(), RULE.instead());
            TestWindow.run(() -> window.find(Ids.Learn.RULE_LEAVE, Button.class).fire());
            assertThat(TestWindow.call(() -> window.window()
                            .scene()
                            .lookup("#" + Ids.Learn.RULES)
                            .getParent()
                            .isVisible()))
                    .isTrue();
        }
    }

    @Test
    void shouldRecordWhenTheOldAuctioneerIsCutOff() {
        RuleFinding found = new RuleSearch(BrokenRule.named("no-epochs").orElseThrow(), seed -> {}).repeat(1);

        assertThat(List.of(found.broken(), found.sound())).allSatisfy(run -> {
            assertThat(run.cutOffAt(0)).isEmpty();
            assertThat(run.steps())
                    .filteredOn(step -> step.text().contains("is cut off"))
                    .isNotEmpty()
                    .allMatch(step -> run.cutOffAt(step.atMs()).size() == 1);
        });
    }

    @Test
    void shouldShowTheVerdictAsSoonAsTheRuleIsKept() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            TestWindow.run(window.find(Ids.Learn.rule(RULE.name()), Button.class)::fire);
            Button keep = window.find(Ids.Learn.RULE_KEEP, Button.class);
            Callable<Boolean> hasVerdict = () ->
                    keep.getScene().getRoot().lookupAll(".rule-kept").stream().anyMatch(Visibility::isVisible);
            TestWindow.await("the search has ended", () -> !keep.isDisabled());
            assertThat(TestWindow.call(hasVerdict)).isFalse();

            TestWindow.run(keep::fire);

            TestWindow.await("the other run", () -> keep.getText().equals("Without the rule"));
            assertThat(TestWindow.call(hasVerdict)).isTrue();
        }
    }
}
