package org.gavel.desktop.feed;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;

/** Turns the app's calls into actions that a replay can repeat. Only the run on show answers the caller. */
final class SimulatedCalls {
    private static final String BID = "You sent a bid.";
    /** These calls of the client are steps of their own. The app makes most of the others by itself. */
    private static final Map<String, String> COMMANDS = Map.of(
            "bid",
            BID,
            "bidMaximum",
            BID,
            "buyNow",
            BID,
            "say",
            "You sent a command to the auctioneer.",
            "start",
            "You asked for an auction.",
            "startSale",
            "You asked for a sale.",
            "forget",
            "You asked the ring to forget a node.");

    private final Executor thread;
    private final SteppedRun steps;
    private final Set<Call<?>> waiting = new LinkedHashSet<>();

    private final class Call<T> {
        private final String sentence;
        private final Function<SimulatedRun, CompletableFuture<T>> work;
        private final CompletableFuture<T> answer;

        Call(String sentence, Function<SimulatedRun, CompletableFuture<T>> work, CompletableFuture<T> answer) {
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

    SimulatedCalls(Executor thread, SteppedRun steps) {
        this.thread = thread;
        this.steps = steps;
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
            thread.execute(() -> new Call<>(sentence.apply(steps.run()), work, answer).start());
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new RefusedException(SimulatedFeed.ENDED));
        }
        return answer;
    }

    /** Settles the calls that a step back has undone: a command fails, and a query is made again. */
    void afterBack() {
        for (Call<?> call : List.copyOf(waiting)) {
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

    /** Returns a client that any thread may call. */
    AuctionHouse house(Supplier<Uid> bidder) {
        AuctionHistories histories = proxy(
                AuctionHistories.class,
                (self, method, arguments) -> forward(run -> run.house().histories(), method, arguments));
        return proxy(AuctionHouse.class, (self, method, arguments) -> switch (method.getName()) {
            case "bidderId" -> bidder.get();
            case "histories" -> histories;
            case "watch" -> {
                watch((String) arguments[0], (AuctionListener) arguments[1]);
                yield null;
            }
            default -> forward(SimulatedRun::house, method, arguments);
        });
    }

    private void watch(String auctionId, AuctionListener listener) {
        try {
            thread.execute(() -> {
                ReplayedWatch replayed = steps.run().replayedWatches().remove(auctionId);
                if (replayed == null) {
                    steps.perform(run -> watchIn(run, auctionId, listener));
                } else {
                    replayed.handOver(listener);
                }
            });
        } catch (RejectedExecutionException e) {
            // A simulation that has ended has no more events.
        }
    }

    private void watchIn(SimulatedRun run, String auctionId, AuctionListener listener) {
        if (run == steps.run()) {
            run.house().watch(auctionId, listener);
        } else {
            ReplayedWatch replayed = new ReplayedWatch(listener);
            run.replayedWatches().put(auctionId, replayed);
            run.house().watch(auctionId, replayed);
        }
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.getName().equals("equals")
                                ? self == arguments[0]
                                : method.invoke(this, arguments);
                    }
                    return handler.invoke(self, method, arguments);
                }));
    }

    private CompletableFuture<?> forward(Function<SimulatedRun, Object> target, Method method, Object[] arguments) {
        return call(
                run -> COMMANDS.getOrDefault(method.getName(), ""),
                run -> invoke(target.apply(run), method, run == steps.run() ? arguments : withoutScreens(arguments)));
    }

    private static CompletableFuture<Object> invoke(Object target, Method method, Object[] arguments) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        try {
            if (method.invoke(target, arguments) instanceof CompletableFuture<?> future) {
                // A dependent future would wrap the failure, and callers look at its type.
                future.whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
            } else {
                result.complete(null);
            }
        } catch (ReflectiveOperationException e) {
            result.completeExceptionally(e.getCause() == null ? e : e.getCause());
        }
        return result;
    }

    private static Object[] withoutScreens(Object[] arguments) {
        return Stream.ofNullable(arguments)
                .flatMap(Arrays::stream)
                .map(each -> each instanceof AuctionListener listener ? new ReplayedWatch(listener) : each)
                .toArray();
    }
}
