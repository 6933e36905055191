package org.gavel.desktop.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionSource;
import org.gavel.desktop.model.replay.ReplayControls;

/**
 * The only way onto the FX thread: up to 20 times a second it takes the feed's newest frame, makes a picture of it on a thread of its own, and hands
 * that over together with whatever futures have completed. While the FX thread is busy with one tick no other is sent: what comes meanwhile
 * waits in the feed's bounded buffer, and what does not fit there is counted as dropped.
 */
public final class Pump implements Executor, AutoCloseable {
    public static final long PERIOD_MS = 50;
    /** Completed futures waiting for the next tick; beyond, further ones are refused. */
    public static final int TASKS_MAX = 8_192;

    private final AppClock clock;
    private final Executor fx;
    private final Consumer<Tick> show;
    private final Consumer<Throwable> onFailure;
    private final BlockingQueue<Runnable> tasks = new ArrayBlockingQueue<>(TASKS_MAX);
    private final AtomicBoolean underWay = new AtomicBoolean();
    private final Thread thread;
    private volatile boolean closed;
    private volatile long pauseMs = PERIOD_MS;
    private volatile ClusterFeed feed;
    private ClusterFeed modelled;
    private ClusterModel model;
    /** Only the FX thread uses it. */
    private boolean handingOver;

    /**
     * @param fx        runs on the FX thread
     * @param show      shows a tick, there
     * @param onFailure told, there, when the pump cannot go on
     */
    public Pump(AppClock clock, Executor fx, Consumer<Tick> show, Consumer<Throwable> onFailure) {
        this.clock = clock;
        this.fx = fx;
        this.show = show;
        this.onFailure = onFailure;
        thread = clock.background().named("pump").newThread(this::run);
        thread.setUncaughtExceptionHandler((which, failure) -> fx.execute(() -> this.onFailure.accept(failure)));
    }

    public void start() {
        thread.start();
    }

    /** Sets the pause between later ticks. */
    void setPauseMs(long ms) {
        boolean shorter = ms < pauseMs;
        pauseMs = ms;
        if (shorter) {
            LockSupport.unpark(thread);
        }
    }

    /** From the next tick on, another feed. */
    public void feed(ClusterFeed newFeed) {
        feed = newFeed;
    }

    @Override
    public void execute(Runnable task) {
        if (!tasks.offer(task)) {
            throw new RejectedExecutionException("more than " + TASKS_MAX + " tasks are waiting for the JavaFX thread");
        }
    }

    /** Runs something that waits for a person: at once, or after the tick that is being handed over, which would otherwise be the last until then. */
    void runBetweenTicks(Runnable waiting) {
        if (handingOver) {
            fx.execute(() -> runBetweenTicks(waiting));
        } else {
            waiting.run();
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            beat();
            clock.pause(pauseMs);
        }
    }

    private void beat() {
        ClusterFeed now = feed;
        if (now == null || !underWay.compareAndSet(false, true)) {
            return;
        }
        boolean other = now != modelled;
        if (other) {
            modelled = now;
            model = ReplayControls.of(now).map(replay -> new ClusterModel(ElectionSource.recorded(replay.elections()), replay.seats())).orElseGet(ClusterModel::new);
            model.keepRestartable(now.nodes());
        }
        FeedFrame frame = now.take();
        ClusterView view = model.absorb(frame);
        Tick tick = new Tick(view, frame.events(), frame.remembered(), other || frame.reset());
        fx.execute(() -> handOver(tick));
    }

    private void handOver(Tick tick) {
        handingOver = true;
        try {
            List<Runnable> ready = new ArrayList<>();
            tasks.drainTo(ready);
            ready.forEach(Runnable::run);
            show.accept(tick);
        } finally {
            handingOver = false;
            underWay.set(false);
        }
    }
}
