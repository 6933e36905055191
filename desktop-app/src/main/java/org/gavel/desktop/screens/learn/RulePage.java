package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.screens.learn.lesson.LessonAuction;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.verification.mutation.BrokenRule;

/**
 * The page for a broken rule. It shows the ring in a scenario that goes wrong, with the replicas' logs and a
 * description of each step.
 */
final class RulePage extends BorderPane {
    private final AppClock clock;
    private final LessonRing ring;
    private final Label title = Labels.of("", "headline");
    /** A run with the rule has no moment of failure to wait for, so its verdict is in sight from the start. */
    private final Label verdict =
            Labels.wrapping("With the rule, this scenario loses no bid and sells nothing twice.", "rule-kept");

    private final VBox card = new VBox();
    private final VBox lines = new VBox();
    private final ScrollPane page = new ScrollPane(lines);
    private final Button again = new Button("Restart");
    private final Button keep = new Button();
    private final Button timeline = new Button("Timeline");
    private List<StyledLine> shown = List.of();
    private DiagramPlayback logs = new DiagramPlayback();
    private LessonStage stage;
    private RuleRun run;

    /** One line of text and its style class. */
    private record StyledLine(String text, String style) {}

    /** The actions that leave this page. */
    interface Actions {
        /** Returns to the list of rules. */
        void leaveRule();

        /** Opens the scenario as a replay in the main window. */
        void openReplay(ReplayFeed scenario);
    }

    RulePage(Actions actions, AppClock clock) {
        this.clock = clock;
        ring = new LessonRing(clock);
        getStyleClass().addAll("page", "learn-playing");
        title.setWrapText(true);
        lines.getStyleClass().add("lesson-lines");
        page.setId(Ids.Learn.RULE_PAGE);
        page.setFitToWidth(true);
        page.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        page.setFocusTraversable(true);
        page.getStyleClass().add("learn-scroll");
        VBox.setVgrow(page, Priority.ALWAYS);
        Button leave = new Button("Leave");
        PageCard.button(leave, Ids.Learn.RULE_LEAVE, "Back to all rules", actions::leaveRule);
        PageCard.button(again, Ids.Learn.RULE_AGAIN, "Play the scenario again", () -> run.restart());
        PageCard.button(
                keep,
                Ids.Learn.RULE_KEEP,
                "Play the same scenario with or without the rule",
                () -> run.keep(!run.isKept()));
        PageCard.button(
                timeline,
                Ids.Learn.RULE_TIMELINE,
                "Open this scenario on the Timeline, message by message",
                () -> actions.openReplay(run.recording()));
        FlowPane foot = new FlowPane(leave, again, keep, timeline);
        foot.getStyleClass().add("lesson-buttons");
        verdict.setMinHeight(USE_PREF_SIZE);
        card.getChildren().addAll(title, verdict, page, foot);
        card.getStyleClass().addAll("card", "lesson-card");
        setLeft(card);
        setVisible(false);
    }

    /** Builds the pictures, which need the window. */
    void attach(Desk desk) {
        stage = new LessonStage(desk, ring, this);
        setCenter(stage);
    }

    /** Passes a key to the logs or the election's step bar, and returns whether it was used. */
    boolean onKey(KeyEvent event) {
        return isOpen() && stage.onKey(event);
    }

    /** Returns the card beside the ring. */
    Region card() {
        return card;
    }

    void applyPreferences(Preferences preferences, int ringFontPx) {
        ring.applyPreferences(preferences, ringFontPx);
    }

    void begin(BrokenRule rule) {
        close();
        run = new RuleRun(rule, clock);
        title.setText(RulesCard.title(rule));
        ring.clear();
        setVisible(true);
        show();
        page.requestFocus();
    }

    boolean isOpen() {
        return run != null;
    }

    /** Pauses the scenario while its screen is hidden, and resumes it afterwards. */
    void setHidden(boolean hidden) {
        if (run != null) {
            run.pause(hidden);
        }
        if (hidden) {
            ring.stopAnimations();
        }
    }

    void close() {
        if (run != null) {
            run.close();
            ring.stopAnimations();
        }
        run = null;
        setVisible(false);
    }

    // ---------------------------------------------------------------- text

    void show() {
        Tick tick = run.tick();
        if (tick.reset()) {
            logs = new DiagramPlayback();
        }
        stage.showRing(
                tick,
                run.partition(),
                tick.view().groups().stream()
                        .filter(group -> group.priceCents() >= 0)
                        .map(group -> new LessonAuction(
                                group.auctionId(), group.auctionId(), group.priceCents(), group.bids()))
                        .toList(),
                OptionalLong.empty());
        logs.update(run.logsSoFar(), clock.elapsedMs(), stage.isPresentingElection());
        stage.showCards(logs);
        boolean presenting = stage.isPresentingElection() || logs.isBehind();
        run.pause(presenting);
        boolean waits = !run.progress().isEmpty();
        List.of(again, keep, timeline).forEach(button -> button.setDisable(waits));
        keep.setText(run.isKept() ? "Without the rule" : "With the rule");
        Visibility.show(run.isKept(), verdict);
        List<StyledLine> now = styledLines();
        // The text waits for the pictures, so that it does not tell the outcome first.
        if (now.equals(shown) || presenting) {
            return;
        }
        int before = now.size() > shown.size() && now.subList(0, shown.size()).equals(shown) ? shown.size() : 0;
        shown = now;
        if (before == 0) {
            lines.getChildren().clear();
        }
        now.subList(before, now.size()).forEach(one -> lines.getChildren()
                .add(Labels.wrapping(ReadingOrder.leftToRight(one.text()), one.style())));
        page.setAccessibleText(
                now.subList(before, now.size()).stream().map(StyledLine::text).collect(Collectors.joining("\n")));
        applyCss();
        layout();
        page.setVvalue(before == 0 ? 0 : 1);
    }

    private List<StyledLine> styledLines() {
        List<StyledLine> all = new ArrayList<>();
        all.add(new StyledLine("The rule: " + run.rule().rule(), "lesson-heading"));
        if (!run.isKept()) {
            all.add(new StyledLine("Broken: " + run.rule().instead(), "rule-broken"));
        }
        if (!run.progress().isEmpty()) {
            all.add(new StyledLine(run.progress(), "subtle"));
            return all;
        }
        run.stepsSoFar().forEach(step -> all.add(new StyledLine(step.toString(), "rule-step")));
        if (!run.violation().isEmpty()) {
            all.add(new StyledLine(run.violation(), "rule-wrong"));
        }
        if (run.isOver()) {
            if (run.violation().isEmpty()) {
                all.add(new StyledLine(run.end(), "rule-kept"));
            } else {
                all.add(new StyledLine(run.rule().why(), "rule-why"));
                all.add(new StyledLine(run.control(), "subtle"));
            }
        }
        return all;
    }
}
