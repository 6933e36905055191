package org.gavel.desktop.feed;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * A whole cluster inside the window: production nodes on the simulated network, watched over that network as a real one would be, on a clock
 * that can be slowed, hurried and stopped. One thread owns it all; whatever others want of it waits in its queue.
 */
public final class SimulatedFeed implements ClusterFeed, SimulationControls {
    public static final double SPEED_MIN = 0.01;
    public static final double SPEED_MAX = 20;
    public static final int NODES_MAX = 100;
    /** Tasks waiting for the simulation's thread; beyond, further ones are refused. */
    static final int TASKS_MAX = 4_096;
    /** How long the thread works before it looks at its queue again, and how long it rests when it is ahead. */
    private static final long SLICE_MS = 8;
    /** A machine too slow for the dial falls behind by at most this, then the clock waits for it. */
    private static final double LAG_MS = 100;
    private static final double NS_PER_MS = 1e6;
    static final String ENDED = "the simulation has ended";

    private final AppClock clock;
    private final long seed;
    private final String cluster;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>(TASKS_MAX);
    private final Runnable backTask = this::goBack;
    private final SteppedRun steps;
    private final SimulatedCalls calls;
    private final NodeCommands commands;
    private final Thread thread;
    /** A step holds this lock, so that no frame shows half of it. */
    private final Object frameLock = new Object();
    private volatile boolean closed;
    private volatile Exercise exercise;
    private volatile Dials dials = new Dials(false, 1, 0);
    private volatile StepFilter filter = StepFilter.DEFAULT;
    private volatile SimulatedRun.User user;
    private volatile Published published;
    private volatile PausedInstant taken;
    /** A lesson or a test drives this simulation, and its pauses are not the user's. */
    private boolean staged;

    /** What other threads may see. The instant and its reports are null unless the user is stepping. */
    private record Published(SimulatedRun run, long nowMs, PausedInstant instant, List<NodeReport> reports) { }

    private SimulatedFeed(AppClock clock, long seed, int nodes, Uid bidder, String bidderName) {
        this.clock = clock;
        this.seed = seed;
        SimulatedRun.User first = new SimulatedRun.User(bidder, bidderName, clock.now().toInstant().toEpochMilli());
        user = first;
        steps = new SteppedRun(() -> new SimulatedRun(seed, nodes, first));
        cluster = world().settings().cluster();
        calls = new SimulatedCalls(this::post, steps, () -> user.bidder());
        commands = new SimulatedCommands(calls);
        publish();
        thread = clock.background().named("simulation").newThread(this::run);
    }

    /**
     * @param seed   of everything that happens by chance
     * @param nodes  to begin with, up to {@link #NODES_MAX}; 0 where somebody else puts them there
     * @param bidder the person at the window: bids are shown as the own ones by this uid
     */
    public static SimulatedFeed open(AppClock clock, long seed, int nodes, Uid bidder, String bidderName) {
        SimulatedFeed feed = new SimulatedFeed(clock, seed, nodes, bidder, bidderName);
        feed.thread.start();
        return feed;
    }

    /** Opens a simulation that is paused where {@code setUp} leaves it. The set-up must be repeatable, as for {@link #script}. */
    public static SimulatedFeed openPaused(AppClock clock, long seed, Consumer<World> setUp, Uid bidder, String bidderName) {
        SimulatedFeed feed = new SimulatedFeed(clock, seed, 0, bidder, bidderName);
        feed.script(setUp);
        feed.post(() -> feed.steps.run().buffer().jumped());
        feed.paused(true);
        feed.thread.start();
        return feed;
    }

    // ---------------------------------------------------------------- the feed

    @Override
    public FeedMode mode() {
        return FeedMode.SIMULATION;
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public String place() {
        return "seed " + seed;
    }

    @Override
    public FeedFrame take() {
        synchronized (frameLock) {
            Published now = published;
            FeedFrame frame = now.run().buffer().take(now.nowMs());
            taken = now.instant();
            return now.instant() == null ? frame : new FeedFrame(frame.nowMs(), frame.reset(), now.reports(), frame.events(), frame.remembered(), frame.past(),
                frame.eventsTotal(), frame.eventsDropped(), frame.market(), frame.trouble());
        }
    }

    /** Keeps the simulated bidders out of the sales that start from now on. */
    public void dismissBidders() {
        post(() -> steps.perform(run -> run.room().stayAway()));
    }

    @Override
    public AuctionHouse house() {
        return calls;
    }

    @Override
    public synchronized void introduce(Uid bidder, String name) {
        if (!bidder.equals(user.bidder()) || !name.equals(user.name())) {
            SimulatedRun.User next = new SimulatedRun.User(bidder, name, clock.now().toInstant().toEpochMilli());
            user = next;
            post(() -> steps.perform(run -> run.introduce(next)));
        }
    }

    @Override
    public List<SentBid> sentBids(String auctionId) {
        return published.run().journal().of(auctionId);
    }

    @Override
    public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        return calls.call(run -> "", run -> run.readLog(auctioneer));
    }

    @Override
    public CompletableFuture<List<EqualBidders.Placed>> bidEqually(String auctionId) {
        return calls.call(run -> "You sent two bids at once.", run -> run.equalBidders().bid(auctionId));
    }

    @Override
    public NodeCommands nodes() {
        return commands;
    }

    @Override
    public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
        // It sends no datagram, so it works while the simulation is paused, and does not change its course.
        return CompletableFuture.completedFuture(node.ref().uid()).thenApplyAsync(uid -> world().livingNodes().stream()
                .filter(each -> each.uid().equals(uid)).findFirst().orElseThrow().logPage(query), this::post);
    }

    @Override
    public Optional<SimulationControls> simulation() {
        return Optional.of(this);
    }

    @Override
    public void dismiss(String uid) {
        calls.call(run -> "", run -> {
            run.buffer().dismiss(uid);
            return CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    // ---------------------------------------------------------------- the thread

    /** @throws RejectedExecutionException when too many wait, or the feed is closed */
    void post(Runnable task) {
        if (closed || !tasks.offer(task)) {
            throw new RejectedExecutionException("the simulation has ended, or its queue is full");
        }
        LockSupport.unpark(thread);
    }

    /** Does something to the cluster between two instants, on its own thread. The work is done only once, so <i>Back</i> is unavailable afterwards. */
    public void stage(Consumer<World> work) {
        post(() -> {
            staged = true;
            steps.performOnce(run -> work.accept(run.world()));
        });
    }

    /** Does something to the cluster that every replay repeats. The work must depend on nothing but the world that it is given. */
    public void script(Consumer<World> work) {
        post(() -> steps.perform(run -> work.accept(run.world())));
    }

    /** Answers a question on the simulation's thread, after everything that was requested before. */
    <T> CompletableFuture<T> inspect(Function<SteppedRun, T> question) {
        return CompletableFuture.supplyAsync(() -> question.apply(steps), this::post);
    }

    /** Returns the world on show. Only the simulation's thread may call this. */
    World world() {
        return steps.run().world();
    }

    private void publish() {
        SimulatedRun run = steps.run();
        PausedInstant instant = steps.instant().orElse(null);
        published = new Published(run, run.wallClockMs(), instant, instant == null ? null : run.exactReports());
    }

    /** Waits for a task for one slice at most, and gives that time to the spare runs if they need it. */
    private Runnable nextTask() {
        long endNs = clock.elapsedNs() + TimeUnit.MILLISECONDS.toNanos(SLICE_MS);
        steps.prepareSpares(() -> !tasks.isEmpty() || clock.elapsedNs() - endNs > 0);
        if (tasks.isEmpty()) {
            clock.pause(TimeUnit.NANOSECONDS.toMillis(endNs - clock.elapsedNs()));
        }
        return tasks.poll();
    }

    private void run() {
        long beforeNs = clock.elapsedNs();
        double owedMs = 0;
        while (!closed) {
            Runnable task = nextTask();
            while (task != null && !closed) {
                task.run();
                publish();
                task = tasks.poll();
            }
            long ns = clock.elapsedNs();
            owedMs = dials.paused() ? 0 : Math.min(owedMs + (ns - beforeNs) / NS_PER_MS * dials.speed(), LAG_MS * Math.max(1, dials.speed()));
            beforeNs = ns;
            owedMs = advance(owedMs, ns);
        }
    }

    /** Ms by ms, so that a heavy stretch does not keep the dials waiting. Returns what is still owed. */
    private double advance(double owedMs, long sinceNs) {
        double owed = owedMs;
        while (owed >= 1 && tasks.isEmpty() && clock.elapsedNs() - sinceNs < SLICE_MS * NS_PER_MS * 4) {
            steps.playOneMs();
            // A frame may be taken at any moment, and its time must not lag behind its events.
            publish();
            owed -= 1;
        }
        return owed;
    }

    // ---------------------------------------------------------------- dials

    /** Makes this simulation the place where a student solves the exercise. */
    public void pose(Exercise task) {
        exercise = task;
    }

    @Override
    public Optional<Exercise> exercise() {
        return Optional.ofNullable(exercise);
    }

    @Override
    public Dials dials() {
        return dials;
    }

    @Override
    public void paused(boolean still) {
        post(() -> {
            dials = new Dials(still, dials.speed(), dials.crashesPerMinute());
            if (!still) {
                steps.endStepping();
            } else if (!staged) {
                steps.beginStepping();
            }
        });
    }

    @Override
    public Optional<PausedInstant> instant() {
        return Optional.ofNullable(taken);
    }

    @Override
    public void filter(StepFilter shown) {
        filter = shown;
    }

    @Override
    public void step() {
        postStep(steps::step);
    }

    @Override
    public void awaitTimer() {
        postStep(steps::awaitTimer);
    }

    @Override
    public void handle(DatagramAction action, long datagram) {
        postStep(shown -> steps.handle(action, datagram, shown));
    }

    private void postStep(Consumer<StepFilter> step) {
        StepFilter shown = filter;
        post(() -> {
            dials = new Dials(true, dials.speed(), dials.crashesPerMinute());
            synchronized (frameLock) {
                step.accept(shown);
                publish();
            }
        });
    }

    @Override
    public void back() {
        post(backTask);
    }

    /** Presses that have piled up during a replay share the next one. */
    private void goBack() {
        int presses = 1;
        for (; tasks.peek() == backTask; presses++) {
            tasks.remove();
        }
        if (!steps.canGoBack()) {
            return;
        }
        Published now = published;
        published = new Published(now.run(), now.nowMs(), now.run().stepper().instant(new StepReport.Rewinding(), true), now.reports());
        if (steps.back(presses, () -> closed)) {
            SimulatedRun.User current = user;
            steps.perform(run -> run.introduce(current));
            steps.run().buffer().jumped();
            calls.afterBack();
            applyCrashes();
        }
    }

    @Override
    public void speed(double factor) {
        double bounded = Math.max(SPEED_MIN, Math.min(SPEED_MAX, factor));
        post(() -> dials = new Dials(dials.paused(), bounded, dials.crashesPerMinute()));
    }

    @Override
    public void crashes(double perMinute) {
        double bounded = Math.max(0, perMinute);
        post(() -> {
            dials = new Dials(dials.paused(), dials.speed(), bounded);
            applyCrashes();
        });
    }

    private void applyCrashes() {
        double perMinute = dials.crashesPerMinute();
        if (perMinute != steps.run().crashesPerMinute()) {
            steps.perform(run -> run.crashes(perMinute));
        }
    }
}
