package org.gavel.protocol.host;

import java.util.List;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ClusterListing;

/**
 * All that a protocol knows of the machine it runs on. Single-threaded: every call comes from, and every callback goes to, the
 * host's one thread. Two implementations: {@code UdpHost} (one NIO selector, real clock) and {@code SimulatedHost} (virtual
 * clock, seeded network). Nothing above this interface touches a thread, socket, wall clock, {@code Random}, file or logger.
 */
public interface Host {
    /** Monotonic time in ms, from an arbitrary origin. Constant within one pass of the event loop is allowed. */
    default long nowMs() {
        return nowNs() / 1_000_000;
    }

    /** Reads the clock behind {@link #nowMs}, which also runs while the loop waits. Any thread may call this; protocols do not. */
    default long readClockMs() {
        return nowMs();
    }

    /** Monotonic time in ns, same origin as {@link #nowMs}; for round-trip estimates. */
    long nowNs();

    /** Wall-clock time in ms since 1970; for incarnations, display and a time of day that a user names, never for timers. */
    long wallClockMs();

    /** The unicast address that this host receives on, to be announced to others. It changes when the machine moves ({@link DatagramReceiver#onMoved}). */
    Address address();

    /** Where this host looks for others, and what may keep them from being found: a few sentences for people who hear nobody. */
    default String outlook() {
        return "";
    }

    /** Asks every node in reach which cluster it belongs to, whatever its name and passphrase. */
    default void survey() { }

    /** Returns the clusters that have answered {@link #survey} so far. */
    default List<ClusterListing> surveyed() {
        return List.of();
    }

    /** Sends one datagram; it may be lost, doubled, delayed or reordered. The bytes are copied or sent before the call returns. */
    void send(Address to, byte[] datagram, int length);

    /** True if what is sent there never leaves this machine: no network's frame limits it. */
    default boolean staysHere(Address to) {
        return false;
    }

    /** Sends one datagram to the discovery port of every machine of the LAN (and every process of this one), the sender included. */
    void broadcast(byte[] datagram, int length);

    /** Runs {@code task} once, {@code delayMs} (0 or more) from now, unless cancelled. Never runs it within the call. */
    Cancellable schedule(long delayMs, Runnable task);

    /**
     * Runs {@code task} at the end of the present pass of the event loop: after all datagrams that had arrived together and all
     * timers that were due. What a pass produced for one peer so leaves in one datagram. Tasks run in the order of the calls.
     */
    void atEndOfPass(Runnable task);

    /**
     * Runs {@code task} when this pass has nothing else left to do: behind every {@link #atEndOfPass} task and every completion of
     * the store, those that came of them included. The place where datagrams are put together and leave; were it just another
     * end-of-pass task, what a later task produces (a 'held' after its store completed) would need a datagram of its own.
     */
    default void atFlush(Runnable task) {
        atEndOfPass(task);
    }

    /** Runs in this pass, once what it has to send so far has left. */
    default void afterFlush(Runnable task) {
        atFlush(() -> atFlush(task));
    }

    /**
     * By how many ms the most recent timer ran later than asked for: a node that was not scheduled, or was paused, learns so that its own
     * suspicions are worth nothing (protocol.md section 5).
     */
    default long lastTimerLatenessMs() {
        return 0;
    }

    /** 64 random bits (seeded in simulation). */
    long random();

    /** The durable log of this node. */
    Store store();

    /**
     * What a protocol counts so that others tell old from new, such as the numbers of its links, it counts from here on: above all that an earlier process gave which
     * had the same memory, and so the same name ({@link org.gavel.protocol.identity.NodeRef}).
     */
    default long firstNumber() {
        return 0;
    }

    /** Returns the operating-system process that this host runs in, if it is known. */
    default ProcessIdentity process() {
        return ProcessIdentity.UNKNOWN;
    }

    /** The cluster is closed: what is damaged on its way does not arrive, and names belong to keys. */
    default boolean isSealed() {
        return false;
    }

    /** Returns the cluster's {@link org.gavel.protocol.seal.JoinCode}, or an empty string in an open cluster. */
    default String joinCode() {
        return "";
    }

    /** Whose word the cluster obeys. */
    default Operators operators() {
        return Operators.NONE;
    }

    /** By which key the sender of the datagram being received is known ({@link org.gavel.protocol.seal.IdentityKey}); empty in an open cluster, and of who has none. */
    default String senderKey() {
        return "";
    }

    /** Asks for crash hints about this address (a connected channel); idempotent. Hints come by {@link DatagramReceiver#onCrashHint}. */
    void watch(Address peer);

    /** Ends {@link #watch}. */
    void unwatch(Address peer);

    /** True if a trace would be looked at: guards the cost of making one. */
    boolean tracing();

    /** True if traces of a group's single messages, sampled, would be looked at too: by people who watch a diagram, not by the report of a failure. */
    default boolean tracingMessages() {
        return tracing();
    }

    /** Reports an event, to which the host gives the next logical time. */
    void trace(TraceEvent event);

    /** Returns this process's logical clock. The default is for a host that keeps none. */
    default LamportClock logicalClock() {
        return new LamportClock();
    }

    /** What the operating system says of a process on this same machine. */
    ProcessState processState(ProcessIdentity process);

    /** That it was seen to end, here, and that its memory ended with it. Of one that keeps its memory another process may run by now, which nobody has told us of. */
    default boolean hasEnded(ProcessIdentity process) {
        return !process.isLasting() && processState(process) == ProcessState.ENDED;
    }

    /** Answer of {@link #processState}. */
    enum ProcessState {
        /** That pid with that start time runs. */
        RUNNING,
        /** That pid with that start time is gone for good. */
        ENDED,
        /** Another machine, another pid namespace, or no way to tell. */
        UNKNOWN
    }

    /** A timer that can be taken back; cancelling twice, or after it ran, does nothing. */
    interface Cancellable {
        void cancel();
    }
}
