package org.gavel.protocol.host.udp;

/**
 * Lets an event loop make a call that may block, such as an fsync. A second thread stands by, and takes the loop over
 * if the call lasts. The two threads then swap their roles. The one that stands by sleeps while no calls are made.
 */
final class SpareThread {
    /** A call holds up the loop for at most twice this time, which is less than any timeout of the protocols. */
    private static final long CHECK_MS = 5;

    private long calls;
    /** The loop's thread while it is in a call, or else null. */
    private Thread caller;

    private boolean isAsleep;
    private boolean isClosed;

    /** Makes the call on the loop's thread, and returns false if the other thread has taken over meanwhile. */
    boolean cover(Runnable call) {
        enter();
        call.run();
        return leave();
    }

    private synchronized void enter() {
        calls++;
        caller = Thread.currentThread();
        if (isAsleep) {
            notifyAll();
        }
    }

    private synchronized boolean leave() {
        if (caller != Thread.currentThread()) {
            return false;
        }
        caller = null;
        return true;
    }

    /** Returns true when this thread has to run the loop, or false once the loop has ended. */
    synchronized boolean awaitTakeover() throws InterruptedException {
        while (!isClosed) {
            long seen = calls;
            wait(CHECK_MS);
            if (calls == seen && caller != null && !isClosed) {
                caller = null;
                return true;
            }
            isAsleep = true;
            while (calls == seen && !isClosed) {
                wait();
            }
            isAsleep = false;
        }
        return false;
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
