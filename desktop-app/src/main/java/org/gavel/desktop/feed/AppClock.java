package org.gavel.desktop.feed;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The time of the person at the window. Models and screens read no other, so that a test can give them its own. */
public interface AppClock {
    /** This computer's clock. */
    AppClock SYSTEM = new AppClock() {
        private final Background background = new Background(Thread::new);

        @Override
        public Background background() {
            return background;
        }

        @Override
        public ZonedDateTime now() {
            return ZonedDateTime.now();
        }

        @Override
        public long elapsedNs() {
            return System.nanoTime();
        }

        @Override
        public void pause(long ms) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
        }
    };

    /** Returns the date and the time of day, which may jump. */
    ZonedDateTime now();

    /** Returns the time since an arbitrary moment. It never goes back, and a simulation's speed does not affect it. */
    long elapsedNs();

    /** Parks the calling thread for this long. As with {@link LockSupport#park}, it may be woken earlier. */
    void pause(long ms);

    /** Returns the executor for work that takes time. */
    Background background();

    default long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(elapsedNs());
    }

    default LocalDate today() {
        return now().toLocalDate();
    }
}
