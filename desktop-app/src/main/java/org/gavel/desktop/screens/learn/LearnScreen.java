package org.gavel.desktop.screens.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.Exercise;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonFormatException;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.verification.mutation.BrokenRule;

/** The Learn screen. It shows either the lists of lessons and rules, or one lesson beside the ring on which it runs. */
public final class LearnScreen implements Screen, PageCard.Actions, RulePage.Actions {
    private final LearnModel model;
    private final HBox lists = new HBox();
    private final LessonRing ring;
    private final PageCard page;
    private final BorderPane playing = new BorderPane();
    private final RulePage rule;
    private final StackPane root;
    private List<String> names = List.of();
    private List<Lesson> lessons = List.of();
    private LessonsCard list;
    private LessonStage stage;
    private Desk desk;
    private boolean visible;
    /** The index of the running lesson. For a file or an experiment, it is the number of built-in lessons. */
    private int lessonIndex;

    private Runnable restart;
    private ExperimentForm experiment;

    /** @param folder where the student's results are stored; empty if they last only until the app closes */
    public LearnScreen(AppClock clock, Optional<Path> folder) {
        model = new LearnModel(
                clock, new Results(folder, why -> desk.notify(Notice.warning("Your results were not stored", why))));
        ring = new LessonRing(clock);
        page = new PageCard(model, this);
        rule = new RulePage(this, clock);
        root = new StackPane(lists, playing, rule);
    }

    @Override
    public ScreenId id() {
        return ScreenId.LEARN;
    }

    @Override
    public Parent build(Desk host) {
        desk = host;
        root.getStyleClass().add("learn-screen");
        lists.getStyleClass().add("page");
        playing.getStyleClass().addAll("page", "learn-playing");
        playing.setLeft(page.root());
        playing.setVisible(false);
        root.widthProperty().addListener((property, before, now) -> fit());
        desk.letters().addListener((property, before, now) -> fit());
        desk.preferences().addListener((property, before, now) -> applyPreferences(now));
        desk.ringFontPx()
                .addListener((property, before, now) ->
                        applyPreferences(desk.preferences().get()));
        applyPreferences(desk.preferences().get());
        return root;
    }

    private void fit() {
        PageCard.fit(page.root(), root.getWidth(), desk.letters().get());
        PageCard.fit(rule.card(), root.getWidth(), desk.letters().get());
    }

    /** Loads the lists when the screen is first shown, so that the app starts quickly. */
    private void loadLists() {
        names = LessonLibrary.names();
        lessons = names.stream().map(LessonLibrary::builtIn).toList();
        list = new LessonsCard(
                LessonLibrary.topics(), lessons, this::begin, this::chooseFile, this::saveResults, this::layOutRing);
        list.offerResults(!model.results().isEmpty());
        stage = new LessonStage(desk, ring, playing);
        playing.setCenter(stage);
        rule.attach(desk);
        add(list.root());
        add(new RulesCard(this::breakRule));
        applyPreferences(desk.preferences().get());
    }

    /** Adds a list beside the others. */
    private void add(Node another) {
        HBox.setHgrow(another, Priority.ALWAYS);
        lists.getChildren().add(another);
    }

    private void applyPreferences(Preferences preferences) {
        ring.applyPreferences(preferences, desk.ringFontPx().get());
        rule.applyPreferences(preferences, desk.ringFontPx().get());
        if (list != null) {
            List<String> learnt = List.of(preferences.learnt().split(" "));
            list.mark(number -> learnt.contains(names.get(number)));
        }
    }

    // ---------------------------------------------------------------- lessons

    private void begin(int number) {
        lessonIndex = number;
        restart = () -> begin(number);
        play(lessons.get(number));
    }

    private void play(Lesson lesson) {
        model.open(lesson);
        list.showError("");
        ring.clear();
        lists.setVisible(false);
        playing.setVisible(true);
        show();
        page.focusPage();
    }

    @Override
    public void leave() {
        model.close();
        ring.stopAnimations();
        playing.setVisible(false);
        lists.setVisible(true);
        list.offerResults(!model.results().isEmpty());
        list.focus(lessonIndex);
    }

    /** Restarts the lesson. A file is read again, because its author may be editing it, and an experiment is varied. */
    @Override
    public void restart() {
        restart.run();
    }

    private void layOutRing() {
        if (experiment == null) {
            experiment = new ExperimentForm(desk, laidOut -> {
                lessonIndex = lessons.size();
                restart = this::layOutRing;
                play(laidOut.lesson());
            });
        }
        experiment.show();
    }

    @Override
    public void explore() {
        Supplier<ClusterFeed> copy = model.copyFor(
                desk.settings().bidder(),
                desk.settings().name(),
                model.lesson().goal().map(goal -> exercise()));
        desk.feeds().show(() -> {
            // The user may decline to leave the present cluster, and then stays in the lesson.
            desk.ui().execute(() -> desk.open(ScreenId.CLUSTER));
            return copy.get();
        });
    }

    /** The student may have moved on to another lesson by the time this one is solved. */
    private Exercise exercise() {
        Lesson lesson = model.lesson();
        int index = lessonIndex;
        Exercise exercise = new Exercise(lesson.task(), new CompletableFuture<>());
        exercise.solved()
                .thenRunAsync(
                        () -> {
                            model.results().add(lesson, desk.clock().today(), AttemptLog.Outcome.SOLVED);
                            list.offerResults(true);
                            markDone(index);
                            desk.notify(Notice.of("Solved: " + lesson.title(), "Learn has added it to your results."));
                        },
                        desk.ui());
        return exercise;
    }

    @Override
    public boolean hasNextLesson() {
        return lessonIndex + 1 < lessons.size();
    }

    @Override
    public void nextLesson() {
        begin(lessonIndex + 1);
    }

    private void saveResults() {
        model.results().save(desk, desk.preferences().get().name(), desk.clock().today());
    }

    private void chooseFile() {
        desk.withFile(FileChoice.toOpen("Open a lesson"), this::open);
    }

    @Override
    public void open(Path lesson) {
        lessonIndex = lessons.size();
        restart = () -> open(lesson);
        try {
            play(LessonLibrary.read(lesson));
        } catch (LessonFormatException e) {
            showError(lesson + ", " + e.getMessage());
        } catch (IOException e) {
            showError(lesson + " cannot be read (" + FileTrouble.reason(e) + "). Choose another file.");
        }
    }

    private void showError(String sentence) {
        leave();
        list.showError(sentence);
    }

    /** An exercise is done when it is solved, and not when its last page has been read. */
    private void saveProgress() {
        if (model.isOver() && model.lesson().goal().isEmpty()) {
            markDone(lessonIndex);
        }
    }

    private void markDone(int index) {
        Preferences preferences = desk.preferences().get();
        if (index < names.size() && !List.of(preferences.learnt().split(" ")).contains(names.get(index))) {
            desk.preferences().set(preferences.withLearnt((preferences.learnt() + " " + names.get(index)).strip()));
        }
    }

    // ---------------------------------------------------------------- rules to break

    private void breakRule(BrokenRule chosen) {
        lists.setVisible(false);
        rule.begin(chosen);
    }

    @Override
    public void leaveRule() {
        rule.close();
        lists.setVisible(true);
        list.focus(lessonIndex);
    }

    @Override
    public void openReplay(ReplayFeed scenario) {
        desk.feeds().show(() -> scenario);
        desk.open(ScreenId.TIMELINE);
    }

    // ---------------------------------------------------------------- calls from the window

    @Override
    public void onTick(Tick tick) {
        if (visible && model.isOpen()) {
            show();
            saveProgress();
        }
        if (visible && rule.isOpen()) {
            rule.show();
        }
    }

    private void show() {
        stage.showRing(model.tick(), model.partition(), model.auction().stream().toList(), model.joinWantedSinceMs());
        model.update(desk.clock().elapsedMs(), stage.isPresentingElection());
        stage.showCards(model.playback());
        if (page.show() && root.getScene() != null && !(root.getScene().getFocusOwner() instanceof Button)) {
            page.focusPage();
        }
    }

    @Override
    public void shown() {
        visible = true;
        if (list == null) {
            loadLists();
        }
        model.setHidden(false);
        rule.setHidden(false);
        if (model.isOpen()) {
            page.focusPage();
        } else {
            // A scroll pane adds its content to the scene graph only when CSS is first applied.
            root.applyCss();
            list.focus(lessonIndex);
        }
    }

    @Override
    public void hidden() {
        visible = false;
        model.setHidden(true);
        rule.setHidden(true);
        ring.stopAnimations();
    }

    @Override
    public void close() {
        model.close();
        rule.close();
        ring.stopAnimations();
    }

    @Override
    public boolean onKey(KeyEvent event) {
        if (!model.isOpen()) {
            return rule.onKey(event);
        }
        boolean onButton = root.getScene().getFocusOwner() instanceof Button;
        switch (event.getCode()) {
            case RIGHT -> ring.moveSelection(1);
            case LEFT -> ring.moveSelection(-1);
            case PAGE_DOWN -> page.forward();
            case PAGE_UP -> model.back();
            case ENTER -> {
                if (onButton) {
                    return false;
                }
                page.next();
            }
            default -> {
                return stage.onKey(event);
            }
        }
        return true;
    }
}
