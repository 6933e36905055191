package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryBook;
import org.gavel.desktop.screens.learn.lesson.Choice;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonPlayer;
import org.gavel.desktop.screens.learn.lesson.LessonView;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.node.verification.simulation.World;

/**
 * Plays a lesson on virtual time and keeps what each page shows. The seed also selects the predictions, and is the
 * number that is typed.
 */
final class PlayedLesson implements LessonPlayer.Simulator {
    /** A finished page with its pictures. */
    record Page(LessonView view, ClusterView ring, Partition partition, List<Story> stories) {
        String text() {
            return view.lines().stream().map(LessonView.Line::text).collect(Collectors.joining("\n"));
        }

        Diagram diagram() {
            return view.diagrams().get(view.diagrams().size() - 1);
        }

        String captions() {
            return view.diagrams().stream().map(Diagram::caption).collect(Collectors.joining("\n"));
        }

        List<NodeView> drawnAs(Kind kind) {
            return ring.nodes().stream()
                    .filter(node -> Kind.of(node, ring) == kind)
                    .toList();
        }
    }

    private final long seed;
    private final LessonPlayer player;
    private final List<Page> pages = new ArrayList<>();
    private Consumer<World> firstPage;
    private WatchedWorld watched;
    private StoryBook stories;
    private boolean paused;
    private boolean solved;

    PlayedLesson(Lesson lesson, long seed) {
        this.seed = seed;
        player = new LessonPlayer(lesson, seed, this);
        player.begin();
        finishPage();
        while (!player.view().isOver()) {
            player.next();
            finishPage();
        }
    }

    private void finishPage() {
        while (!paused || player.view().state() == LessonView.State.ASKING) {
            if (paused) {
                var choices = player.view().choices();
                player.predict(
                        choices.isEmpty()
                                ? Choice.exactly((int) seed)
                                : choices.get(Math.floorMod(seed - 1, choices.size())));
            } else {
                watched.world().run(1);
            }
        }
        firstPage = pages.isEmpty() ? player.repetition(() -> solved = true) : firstPage;
        watched.run(1, stories::absorb);
        Partition partition = Partition.around(player.cutOff());
        pages.add(new Page(player.view(), partition.fromEachSide(watched.view()), partition, stories.all()));
    }

    /** Returns a page by its number, which starts at 1. */
    Page page(int number) {
        return pages.get(number - 1);
    }

    Consumer<World> repetition() {
        return player.repetition(() -> solved = true);
    }

    /** Returns the repetition up to the instant at which the first page stopped the clock. */
    Consumer<World> repetitionOfFirstPage() {
        return firstPage;
    }

    boolean isSolved() {
        return solved;
    }

    World world() {
        return watched.world();
    }

    List<Prediction> predictions() {
        return player.predictions();
    }

    @Override
    public void restart(Consumer<World> start) {
        watched = new WatchedWorld(seed);
        start.accept(watched.world());
        // Like the screen, the model sees the ring as soon as it has formed.
        stories = new StoryBook();
        watched.run(1, stories::absorb);
    }

    @Override
    public void setPaused(boolean now) {
        paused = now;
    }

    @Override
    public void setFastForward(boolean fast) {
        // Virtual time always runs at full speed.
    }
}
