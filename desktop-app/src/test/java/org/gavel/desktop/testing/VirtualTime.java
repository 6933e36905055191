package org.gavel.desktop.testing;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.shell.Pump;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The time of the app's tests. It passes only while a test says so or waits for something, and it is paused while one
 * of the app's threads is working, so a slow machine shows the same as a fast one. Each test class gets a new clock.
 */
public final class VirtualTime implements AfterAllCallback {
    /** With {@code -Pwatch}, time passes no faster than a person can follow. */
    private static final boolean WATCHED = Boolean.getBoolean("gavel.watched");
    /** An animation that is left over would otherwise ask for frames for ever. */
    private static final long ANIMATIONS_END_MS = 2_000;
    /** A wait looks at the real clock after this many ticks, to end a test that would hang. */
    static final int TICKS_PER_LOOK = 10;

    private static volatile ManualClock clock = new ManualClock();

    public static ManualClock clock() {
        return clock;
    }

    /** Lets the time between two of the window's ticks pass. */
    public static void tick() {
        clock.finishWork();
        clock.advance(Pump.PERIOD_MS);
        if (WATCHED) {
            AppClock.SYSTEM.pause(Pump.PERIOD_MS);
        }
    }

    /** Lets time pass until it sees what is wanted, and returns that. For a window, use {@link TestWindow#await}. */
    public static <T> T sees(String what, Callable<T> look, Predicate<? super T> isWanted) {
        AtomicReference<T> last = new AtomicReference<>();
        Eventually.USUALLY.holds(() -> what + "; last seen: " + last.get(), () -> {
            for (int ticks = 0; ticks < TICKS_PER_LOOK; ticks++) {
                clock.finishWork();
                last.set(look.call());
                if (isWanted.test(last.get())) {
                    return true;
                }
                tick();
            }
            return false;
        });
        return last.get();
    }

    /** Lets time pass until a request is answered, and returns the answer. */
    public static <T> T answer(CompletableFuture<T> request) {
        return sees("an answer", () -> request, CompletableFuture::isDone).join();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        clock.advance(ANIMATIONS_END_MS);
        clock = new ManualClock();
    }
}
