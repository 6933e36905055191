package org.gavel.desktop.feed;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Caller;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;

/**
 * The app's client of a simulation. It turns calls into actions that a replay can repeat. Only the run on show answers
 * the caller.
 */
final class SimulatedCalls implements AuctionHouse {
    /** These calls of the client are steps of their own. The app makes most of the others by itself. */
    private static final Map<Class<?>, String> COMMANDS = Map.of(
            HouseCall.Bid.class, "You sent a bid.",
            HouseCall.Say.class, "You sent a command to the auctioneer.",
            HouseCall.Leave.class, "You left the auction.",
            HouseCall.Start.class, "You asked for an auction.",
            HouseCall.StartSale.class, "You asked for a sale.",
            HouseCall.Forget.class, "You asked the ring to forget a node.");

    private final Executor thread;
    private final SteppedRun steps;
    private final Supplier<Uid> bidder;
    private final Set<Pending<?>> waiting = new LinkedHashSet<>();

    private final class Pending<T> {
        private final String sentence;
        private final Function<SimulatedRun, CompletableFuture<T>> work;
        private final CompletableFuture<T> answer;

        Pending(String sentence, Function<SimulatedRun, CompletableFuture<T>> work, CompletableFuture<T> answer) {
            this.answer = answer;
            this.sentence = sentence;
            this.work = work;
        }

        void start() {
            waiting.add(this);
            if (sentence.isEmpty()) {
                steps.perform(this::makeIn);
            } else {
                steps.command(sentence, this::makeIn);
                if (answer.isCompletedExceptionally()) {
                    steps.onRefused();
                }
            }
        }

        private void makeIn(SimulatedRun run) {
            run.openCalls().add(answer);
            work.apply(run).whenComplete((value, failure) -> {
                run.openCalls().remove(answer);
                if (run == steps.run()) {
                    finish(value, failure);
                }
            });
        }

        void finish(T value, Throwable failure) {
            waiting.remove(this);
            if (failure == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(failure);
            }
        }
    }

    SimulatedCalls(Executor thread, SteppedRun steps, Supplier<Uid> bidder) {
        this.thread = thread;
        this.steps = steps;
        this.bidder = bidder;
    }

    /**
     * Makes a call on the simulation's thread.
     *
     * @param sentence reports a user's command; it is empty for a call that is not a step
     */
    <T> CompletableFuture<T> call(
            Function<SimulatedRun, String> sentence, Function<SimulatedRun, CompletableFuture<T>> work) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            thread.execute(() -> new Pending<>(sentence.apply(steps.run()), work, answer).start());
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new RefusedException(SimulatedFeed.ENDED));
        }
        return answer;
    }

    /** Settles the calls that a step back has undone: a command fails, and a query is made again. */
    void afterBack() {
        for (Pending<?> call : List.copyOf(waiting)) {
            if (steps.run().openCalls().contains(call.answer)) {
                continue;
            }
            if (call.sentence.isEmpty()) {
                call.start();
            } else {
                call.finish(null, new RefusedException("You went back to before it was sent."));
            }
        }
    }

    @Override
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        if (call instanceof HouseCall.Watch watch) {
            beginWatch(watch);
            return CompletableFuture.completedFuture(null);
        }
        return call(run -> COMMANDS.getOrDefault(call.getClass(), ""), run -> callIn(run, call));
    }

    @Override
    public Uid bidderId() {
        return bidder.get();
    }

    @Override
    public void close() {
        call(run -> "", run -> CompletableFuture.runAsync(run.house()::close, Runnable::run));
    }

    /** A run that is not on show must not report to the screens, and a failing call must not end the simulation. */
    private <T> CompletableFuture<T> callIn(SimulatedRun run, HouseCall<T> call) {
        AuctionHouse house = run.house();
        Caller target = run == steps.run()
                ? house
                : new WrappedHouse(house)
                        .on(
                                HouseCall.Join.class,
                                join -> house.join(join.auctionId(), new ReplayedWatch(join.listener())));
        try {
            return target.call(call);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void beginWatch(HouseCall.Watch watch) {
        try {
            thread.execute(() -> {
                ReplayedWatch replayed = steps.run().replayedWatches().remove(watch.auctionId());
                if (replayed == null) {
                    steps.perform(run -> watchIn(run, watch));
                } else {
                    replayed.handOver(watch.listener());
                }
            });
        } catch (RejectedExecutionException e) {
            // A simulation that has ended has no more events.
        }
    }

    private void watchIn(SimulatedRun run, HouseCall.Watch watch) {
        if (run == steps.run()) {
            run.house().call(watch);
        } else {
            ReplayedWatch replayed = new ReplayedWatch(watch.listener());
            run.replayedWatches().put(watch.auctionId(), replayed);
            run.house().watch(watch.auctionId(), replayed);
        }
    }
}
