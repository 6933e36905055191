package org.gavel.protocol.client.session;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gavel.protocol.host.Host;

/**
 * Notices that the auctioneer has sent nothing for a few round trips although a command awaits its answer (protocol.md
 * section 5). One timer serves all commands, and it runs only while there are any.
 */
final class OverdueAnswers {
    private static final long CHECK_MIN_MS = 50;
    private static final int ROUND_TRIPS = 3;

    private final Host host;
    private final BooleanSupplier isWaiting;
    private final LongSupplier roundTripMicros;
    private final Consumer<Boolean> onChange;
    private Host.Cancellable check;
    private boolean heard;
    private boolean overdue;

    /**
     * Creates the watch.
     *
     * @param onChange receives true when an answer becomes overdue, and false when the auctioneer responds again
     */
    OverdueAnswers(Host host, BooleanSupplier isWaiting, LongSupplier roundTripMicros, Consumer<Boolean> onChange) {
        this.host = host;
        this.isWaiting = isWaiting;
        this.roundTripMicros = roundTripMicros;
        this.onChange = onChange;
    }

    void onSent() {
        if (check == null) {
            heard = true; // The first interval is a grace, because the command has yet to reach the disks.
            check = host.schedule(CHECK_MIN_MS, this::onCheck);
        }
    }

    void onHeard() {
        heard = true;
    }

    void stop() {
        overdue = false;
        if (check != null) {
            check.cancel();
            check = null;
        }
    }

    private void schedule() {
        check = host.schedule(Math.max(CHECK_MIN_MS, ROUND_TRIPS * roundTripMicros.getAsLong() / 1_000), this::onCheck);
    }

    private void onCheck() {
        boolean waiting = isWaiting.getAsBoolean();
        boolean wasOverdue = overdue;
        overdue = waiting && !heard;
        heard = false;
        check = null;
        if (waiting) {
            schedule();
        }
        if (overdue != wasOverdue) {
            onChange.accept(overdue);
        }
    }
}
