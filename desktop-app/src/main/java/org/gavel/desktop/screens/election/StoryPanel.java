package org.gavel.desktop.screens.election;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryBook;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Replays;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;

/** Presents the stories of one ring: the step bar, and an election's Tokens card and result card. */
public final class StoryPanel implements Replays.Theatre {
    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("compact");
    /** Below this width, in font sizes, buttons lose their labels. */
    private static final double COMPACT_BELOW_EM = 64;
    /** Elections that end within this time of each other are told together. */
    private static final long SAME_FAULT_MS = 8_000;

    /** A result stays for this long before the steps of the next election begin. */
    private static final long INTERLUDE_MS = 4_000;

    private final Desk desk;
    private final boolean inLesson;
    private final StoryPlayer player;
    private final RecordingHold hold = new RecordingHold();
    private final StackPane slot = new StackPane();
    private final StackPane side = new StackPane();
    /** The cards are built for the first election, so that the window opens sooner. */
    private StepBar steps;

    private ResultCard result;
    private TokensCard tokens;
    /** The last frame of an election, while its result holds up the next one; otherwise null. */
    private ClusterView interlude;

    private ClusterView lastFrame;
    private double fontPx = Preferences.FONT_PX;

    private StoryPanel(Desk desk, boolean inLesson) {
        this.desk = desk;
        player = new StoryPlayer(desk.clock()::elapsedMs);
        this.inLesson = inLesson;
        slot.setMinSize(0, 0);
        side.setMinSize(0, 0);
        side.getStyleClass().add("tokens-side");
    }

    /** Creates the panel of the Cluster screen, live or in a replay. */
    public static StoryPanel forCluster(Desk desk) {
        return new StoryPanel(desk, false);
    }

    /** Creates the panel of a lesson. */
    public static StoryPanel forLesson(Desk desk) {
        return new StoryPanel(desk, true);
    }

    /** Returns the view as it is presented. Call this with every tick while the ring is on show. */
    public ClusterView present(ClusterView view) {
        Optional<ReplayControls> recording = inLesson ? Optional.empty() : ReplayControls.of(desk.feed());
        player.inRecording(recording.isPresent());
        player.keepUp(!inLesson && recording.isEmpty());
        player.focusOn(recording.flatMap(ReplayControls::wanted).orElse(null));
        player.reduceMotion(desk.preferences().get().reducedMotion());
        boolean isLive = !inLesson && recording.isEmpty();
        Optional<Playback> before = player.current();
        ClusterView presented = isLive ? player.presentLive(view) : player.present(view);
        if (isLive
                && before.filter(Playback::isOver).isPresent()
                && player.isPresenting()
                && !player.current().equals(before)
                && player.outcome()
                        .filter(last ->
                                last.script().id() == before.get().script().id())
                        .isPresent()) {
            interlude = lastFrame;
            player.play(false);
        } else if (player.outcome().isEmpty() || !player.isPresenting() || player.outcomeAgeMs() > INTERLUDE_MS) {
            endInterlude();
        }
        recording.ifPresent(controls -> hold.update(controls, player));
        if (wantsSlot()) {
            draw(view);
        }
        lastFrame = interlude == null ? presented : interlude;
        return lastFrame;
    }

    /** Takes in what the user is doing. Call it before each view. A recording is played whatever the user has bid. */
    public void follow(UserActivity activity) {
        boolean isLive = ReplayControls.of(desk.feed()).isEmpty();
        player.follow(isLive ? activity : new UserActivity(activity.bids(), activity.faults(), false));
    }

    /** Returns the feed's time that the presented view shows, or nothing if that is the present. */
    public OptionalLong shownMs() {
        return interlude == null ? player.shownMs() : OptionalLong.of(interlude.nowMs());
    }

    private void endInterlude() {
        if (interlude != null) {
            interlude = null;
            player.play(true);
        }
    }

    private Optional<Playback> onShow() {
        return player.current().filter(any -> interlude == null);
    }

    private boolean hasSteps() {
        return onShow().isPresent() || player.told().isPresent();
    }

    /** Returns the group whose result is on the card: an auction's ID, or an empty string for the manager's. */
    public Optional<String> groupOfResult() {
        return player.outcome().filter(any -> !hasSteps()).map(outcome -> outcome.script()
                .auctionId());
    }

    /** Takes in a view while the ring is not on show. */
    public void observe(ClusterView view) {
        player.observe(view);
    }

    /** Tells the panel the font size that its cards inherit, which decides how much fits into them. */
    public void setFontSize(double px) {
        fontPx = px;
    }

    private void build() {
        steps = new StepBar(player, () -> draw(player.latest()));
        result = new ResultCard(this::repeat, player::dismissOutcome);
        tokens = new TokensCard();
        if (!inLesson) {
            tokens.offerLessons(() -> desk.open(ScreenId.LEARN));
        }
        String stylesheet = StoryPanel.class.getResource("election.css").toExternalForm();
        slot.getStylesheets().add(stylesheet);
        side.getStylesheets().add(stylesheet);
        slot.getChildren().addAll(steps.root(), result.root());
        side.getChildren().add(tokens.root());
        slot.widthProperty().addListener((property, before, now) -> fit());
    }

    private void fit() {
        slot.getChildren().forEach(card -> card.pseudoClassStateChanged(COMPACT, isCompact()));
    }

    private boolean isCompact() {
        return slot.getWidth() < COMPACT_BELOW_EM * fontPx;
    }

    private void draw(ClusterView view) {
        if (steps == null) {
            build();
        }
        fit();
        Optional<Playback> current = onShow();
        Visibility.show(hasSteps(), steps.root());
        Visibility.show(!hasSteps(), result.root());
        steps.leavePaceToRecording(!inLesson
                && !isRequested()
                && ReplayControls.of(desk.feed())
                        .filter(recording -> recording.positionMs() < recording.endMs())
                        .isPresent());
        if (player.told().isPresent()) {
            steps.show(StepModel.of(player.told().get()));
        } else if (current.isPresent()) {
            steps.show(StepModel.of(current.get(), view, isCompact()));
            tokens.show(TokensModel.of(current.get(), view));
        } else {
            player.outcome().ifPresent(outcome -> {
                ElectionScript script = outcome.script();
                ResultModel model =
                        ResultModel.of(script, outcome.view(), view.elections().of(script), item(script));
                result.show(player.successor()
                        .map(manager -> model.followedBy(view.nameOf(script.leader()), view.nameOf(manager)))
                        .orElse(model));
            });
        }
    }

    /** Returns the title of the auction's item, or else the auction's ID. */
    private String item(ElectionScript script) {
        return desk.board().get().stream()
                .filter(line -> !inLesson && line.auctionId().equals(script.auctionId()))
                .map(BoardLine::title)
                .findFirst()
                .orElse(script.auctionId());
    }

    private void repeat() {
        endInterlude();
        player.repeat();
    }

    @Override
    public void replay(ElectionScript script) {
        endInterlude();
        player.repeat(script);
    }

    @Override
    public void play(Story story) {
        endInterlude();
        player.tell(story);
    }

    /** Lets the story on show grow with the events that have arrived since it began. */
    public void update(StoryBook book) {
        player.told().ifPresent(told -> book.find(told.script().id()).ifPresent(told::update));
    }

    /** Returns whether the user has asked for the steps on show, so that no other card may cover them. */
    public boolean isRequested() {
        return player.isRequested();
    }

    /** Forgets all elections, because the feed has changed or a lesson has begun. */
    public void reset() {
        endInterlude();
        player.reset();
        hold.reset();
    }

    /** Returns the card above the ring: the step bar, and then the result. */
    public Region slot() {
        return slot;
    }

    public boolean wantsSlot() {
        return player.current().isPresent()
                || player.isRequested()
                || player.outcome().isPresent();
    }

    /** Returns whether the election on show is over, and did not follow a leader's failure. */
    public boolean isWithoutFailure() {
        return player.current()
                .map(Playback::script)
                .or(() -> player.outcome().map(StoryPlayer.Outcome::script))
                .filter(ElectionScript::isFinished)
                .filter(script -> !script.cause().isFailure())
                .isPresent();
    }

    /** Returns the Tokens card. */
    public Region side() {
        return side;
    }

    public boolean wantsSide() {
        return onShow().isPresent();
    }

    /** Returns whether steps are on show or are waiting for their turn. An election that has stalled has none. */
    public boolean isPresenting() {
        return player.isPresenting();
    }

    /** Ends the steps of all known elections, so that the next view is the present one. */
    public void skip() {
        player.skipAll();
    }

    /** Returns the result in one line, after that of this auction if the same fault hit both. It may be empty. */
    public String summary(String auctionId) {
        return player.outcome().map(StoryPlayer.Outcome::script).stream()
                .flatMap(last -> Stream.concat(alongside(last, auctionId).stream(), Stream.of(last)))
                .map(script -> ResultModel.sentence(script, player.latest(), item(script)))
                .collect(Collectors.joining(" "));
    }

    private Optional<ElectionScript> alongside(ElectionScript last, String auctionId) {
        return player.latest().elections().scripts().stream()
                .filter(script -> script.isFinished()
                        && script.group() != last.group()
                        && script.auctionId().equals(auctionId)
                        && script.cause().isFailure()
                        && Math.abs(script.endedMs() - last.endedMs()) < SAME_FAULT_MS)
                .reduce((first, second) -> second);
    }

    /** Closes a result that has been on show for this long, unless it reports a loss. */
    public void dismissResultAfter(long shownMs) {
        if (!player.reportsLoss() && player.outcomeAgeMs() > shownMs) {
            dismissResult();
        }
    }

    /** Closes the result card, as its own button does. */
    public void dismissResult() {
        player.dismissOutcome();
    }

    /** Handles the step bar's keys, and returns whether the key was one of them. */
    public boolean onKey(KeyEvent event) {
        if (!hasSteps() || event.getCode() == KeyCode.ESCAPE && !isRequested()) {
            return false;
        }
        switch (event.getCode()) {
            case COMMA, PAGE_UP -> player.back();
            case PERIOD, PAGE_DOWN -> player.forward();
            case P -> player.play(!player.isPlaying());
            case S, ESCAPE -> player.skip();
            default -> {
                return false;
            }
        }
        return true;
    }
}
