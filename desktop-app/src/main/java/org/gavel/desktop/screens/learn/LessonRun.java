package org.gavel.desktop.screens.learn;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.Exercise;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.learn.lesson.Choice;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonAuction;
import org.gavel.desktop.screens.learn.lesson.LessonPlayer;
import org.gavel.desktop.screens.learn.lesson.LessonView;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceEvent;

/** A running lesson with its own simulated cluster. One thread calls this class, and the cluster runs on another. */
final class LessonRun implements AutoCloseable {
    private static final String WATCHER = "student";
    private static final Uid WATCHER_UID = new Uid(1);
    private static final long COPY_TIMEOUT_S = 30;

    private final AppClock clock;
    private final long seed;
    private final LessonPlayer player;
    /** A page with a ring of its own replaces the feed, from the old feed's thread. */
    private volatile SimulatedFeed feed;

    private volatile boolean hidden;
    /** The simulation pauses when it has recorded more diagram frames than this. */
    private volatile int framesAllowed;

    private boolean closed;
    private ClusterModel model;
    private SimulatedFeed modelled;

    LessonRun(Lesson lesson, long seed, AppClock clock) {
        this.clock = clock;
        this.seed = seed;
        player = new LessonPlayer(lesson, seed, new FeedSimulator());
        player.begin();
    }

    /** Lets the lesson control the feed. */
    private final class FeedSimulator implements LessonPlayer.Simulator {
        @Override
        public void restart(Consumer<World> start) {
            replaceFeed(start);
        }

        @Override
        public void setPaused(boolean paused) {
            boolean ahead = player.view().diagrams().size() > framesAllowed;
            unlessClosed(() -> feed.paused(paused || hidden || ahead));
        }

        @Override
        public void setFastForward(boolean fast) {
            unlessClosed(() -> feed.speed(fast ? SimulatedFeed.SPEED_MAX : 1));
        }
    }

    private synchronized void replaceFeed(Consumer<World> start) {
        if (closed) {
            return;
        }
        if (feed != null) {
            feed.close();
        }
        feed = SimulatedFeed.open(clock, seed, 0, WATCHER_UID, WATCHER);
        feed.stage(start);
    }

    /** Runs the call unless the feed has been closed, because the lesson was left or has moved to a new ring. */
    private static void unlessClosed(Runnable call) {
        try {
            call.run();
        } catch (RejectedExecutionException e) {
            // Nobody watches that feed any more.
        }
    }

    LessonView view() {
        return player.view();
    }

    Optional<LessonAuction> auction() {
        return player.auction();
    }

    OptionalLong joinWantedSinceMs() {
        return player.joinWantedSinceMs();
    }

    Partition partition() {
        return Partition.around(player.cutOff());
    }

    List<Prediction> predictions() {
        return player.predictions();
    }

    /** Returns the current state of the ring, which is empty until the ring has formed. */
    Tick tick() {
        SimulatedFeed current = feed;
        if (view().state() == LessonView.State.PREPARING) {
            return new Tick(ClusterView.EMPTY, List.of(), List.of(), true);
        }
        FeedFrame frame = withPower(current.take());
        if (current == modelled) {
            return new Tick(model.absorb(frame), frame.events(), List.of(), false);
        }
        modelled = current;
        model = new ClusterModel();
        // A node that the first page adds may have joined before this first frame.
        long sinceMs = joinWantedSinceMs().orElse(Long.MAX_VALUE);
        List<TraceEvent> ofJoin =
                frame.events().stream().filter(event -> event.atMs() >= sinceMs).toList();
        return new Tick(model.absorb(withoutFormation(frame)), ofJoin, List.of(), true);
    }

    /**
     * Drops the events of the ring's formation, which is not part of the lesson. Those that name the first leaders stay
     * as past events, because the figures of the next election depend on them.
     */
    private static FeedFrame withoutFormation(FeedFrame frame) {
        List<TraceEvent> leaders =
                frame.events().stream().filter(TraceEvent::isOfLeadership).toList();
        return new FeedFrame(
                frame.nowMs(),
                frame.reset(),
                frame.nodes(),
                leaders,
                List.of(),
                leaders.size(),
                frame.eventsTotal(),
                frame.eventsDropped(),
                frame.market(),
                frame.trouble());
    }

    /** Marks the nodes that the lesson has switched off. Their silence alone would look like a lost connection. */
    private FeedFrame withPower(FeedFrame frame) {
        Map<Uid, Long> off = player.offSinceMs();
        List<NodeReport> nodes = frame.nodes().stream()
                .map(node -> {
                    Long sinceMs = off.get(Uid.parseHex(node.status().uid()));
                    return sinceMs == null
                            ? node
                            : new NodeReport(
                                    node.status(), node.heardMs(), sinceMs, DownCause.POWER_OFF, NodePower.OFF);
                })
                .toList();
        return new FeedFrame(
                frame.nowMs(),
                frame.reset(),
                nodes,
                frame.events(),
                frame.remembered(),
                frame.past(),
                frame.eventsTotal(),
                frame.eventsDropped(),
                frame.market(),
                frame.trouble());
    }

    /**
     * Returns what opens a paused copy of the present cluster, in which this user bids. The lesson keeps its own.
     *
     * @param exercise is solved in the copy
     */
    Supplier<ClusterFeed> copyFor(Uid bidder, String name, Optional<Exercise> exercise) {
        CompletableFuture<Consumer<World>> repetition =
                new CompletableFuture<Consumer<World>>().orTimeout(COPY_TIMEOUT_S, TimeUnit.SECONDS);
        onSimulationThread(() -> repetition.complete(
                player.repetition(() -> exercise.ifPresent(task -> task.solved().complete(null)))));
        return () -> {
            SimulatedFeed copy = SimulatedFeed.openPaused(clock, seed, repetition.join(), WATCHER_UID, WATCHER);
            copy.introduce(bidder, name);
            exercise.ifPresent(copy::pose);
            return copy;
        };
    }

    void predict(Choice choice) {
        onSimulationThread(() -> player.predict(choice));
    }

    void next() {
        onSimulationThread(player::next);
    }

    /** Pauses the lesson while its screen is hidden. */
    void setHidden(boolean isHidden) {
        hidden = isHidden;
        onSimulationThread(player::applyPause);
    }

    /** Lets the simulation run until it has recorded more than this many diagram frames. */
    void allowFrames(int frames) {
        if (frames != framesAllowed) {
            framesAllowed = frames;
            onSimulationThread(player::applyPause);
        }
    }

    private void onSimulationThread(Runnable action) {
        unlessClosed(() -> feed.stage(world -> action.run()));
    }

    @Override
    public synchronized void close() {
        closed = true;
        feed.close();
    }
}
