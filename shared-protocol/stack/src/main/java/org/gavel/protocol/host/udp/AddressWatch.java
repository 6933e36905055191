package org.gavel.protocol.host.udp;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Detects that the machine has lost the host's address, finds its replacement, and returns to the former network when
 * that is back. It runs on its own thread, because some systems are slow to list their network interfaces.
 */
final class AddressWatch {
    private static final long CHECK_PERIOD_MS = 1_000;
    /**
     * An interface has no address for a moment while its address changes. The host therefore switches to another
     * interface, which may lead to a different network, only after this many checks.
     */
    private static final int SAME_INTERFACE_CHECKS = 5;

    /** Rebinds a host to another address. It is called on the host's thread. */
    interface Mover {
        void moveTo(BindAddress bind) throws PortUnavailableException;
    }

    private final Executor hostThread;
    private final Mover mover;
    private final IntSupplier lastSender;
    private final Consumer<String> onNotice;
    private final NetworkFailover failover = new NetworkFailover();
    private volatile BindAddress current;
    /** The address at the previous check. */
    private BindAddress checked;

    private int failedChecks;
    private String lastError = "";

    /**
     * Creates a watch.
     *
     * @param lastSender supplies the address of the last other machine that sent to the host
     * @param onNotice receives messages for the user
     */
    AddressWatch(
            BindAddress current, Executor hostThread, Mover mover, IntSupplier lastSender, Consumer<String> onNotice) {
        this.current = current;
        this.hostThread = hostThread;
        this.mover = mover;
        this.lastSender = lastSender;
        checked = current;
        this.onNotice = onNotice;
    }

    /** Starts the thread, which runs until {@code closing} is released. */
    void start(CountDownLatch closing) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (!closing.await(CHECK_PERIOD_MS, TimeUnit.MILLISECONDS)) {
                            check();
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (RejectedExecutionException e) {
                        return; // The host has just closed.
                    }
                },
                "gavel-address-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private void check() {
        BindAddress now = current;
        failover.onMoved(checked, now);
        checked = now;
        if (now.isInSubnet(lastSender.getAsInt())) {
            failover.onPeerHeard();
        }
        if (isAvailable(now)) {
            if (failedChecks > 0) {
                onNotice.accept("this machine has its address " + now.where() + " again; resuming");
            }
            failedChecks = 0;
            BindAddress back = failover.isAway() ? failover.wayBack(now.alternatives()) : null;
            scheduleMove(now, back == null && now.provisional() ? now.better() : back);
            return;
        }
        failedChecks++;
        BindAddress next = now.onTheSameCard();
        if (!scheduleMove(now, next == null && failedChecks > SAME_INTERFACE_CHECKS ? now.better() : next)
                && failedChecks == 1) {
            onNotice.accept("this machine has lost its address " + now.where() + "; waiting for "
                    + (now.isLiteral() ? "it to return" : "it to return or for a new address"));
        }
    }

    /** Schedules a move to {@code next}, or returns false if that is null. */
    private boolean scheduleMove(BindAddress before, BindAddress next) {
        if (next != null) {
            failedChecks = 0;
            hostThread.execute(() -> move(before, next));
        }
        return next != null;
    }

    /** Rebinds the host. If that fails, the next check tries again. */
    private void move(BindAddress before, BindAddress next) {
        if (current != before) {
            return; // The move was requested twice while the host was frozen.
        }
        try {
            mover.moveTo(next);
            current = next;
            lastError = "";
            onNotice.accept("this machine's address changed from " + before.where() + " to " + next.where()
                    + "; continuing on the new address");
        } catch (PortUnavailableException e) {
            if (!e.getMessage().equals(lastError)) {
                lastError = e.getMessage();
                onNotice.accept(lastError);
            }
        }
    }

    private static boolean isAvailable(BindAddress bind) {
        try {
            NetworkInterface device = NetworkInterface.getByInetAddress(bind.local());
            return device != null && device.isUp();
        } catch (SocketException e) {
            return false;
        }
    }
}
