package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.LamportClock;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ClusterListing;

/**
 * The real host: one thread at a time, one selector. Between {@link #open} and {@link #start} the opener's thread may use it to build protocols on;
 * from then on only its own, which {@link #execute} reaches from any other.
 */
public final class UdpHost implements Host, Executor, AutoCloseable {
    private static final long TRACE_SEND_FAILURES_EVERY_NS = 1_000_000_000L;

    private final LamportClock logicalClock = new LamportClock();
    private final UdpHostSettings settings;
    private final HostLoop loop;
    private final Sockets sockets;
    private final Store store;
    private final long firstNumber;
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
    private final ProcessIdentity process = LocalProcess.identity();
    private Consumer<TraceEvent> traceSink;
    private boolean tracingMessages = true;
    private DatagramReceiver receiver;
    private long tracedSendFailureNs = -TRACE_SEND_FAILURES_EVERY_NS;

    private UdpHost(UdpHostSettings settings, SocketPolicy policy, Selector selector, DurableState lasting)
            throws IOException {
        this.settings = settings;
        loop = new HostLoop(selector, settings.onFailure());
        firstNumber = lasting == null ? 0 : lasting.firstNumber();
        store = lasting == null ? new MemoryStore(new MemoryStore.Disk(), loop.passTasks()::addCompletion) : lasting.source().open(this);
        store.borrow(loop::lend);
        this.sockets = new Sockets(settings, policy, selector, new FromSockets(), System::nanoTime);
    }

    /**
     * Opens the sockets; nothing is received before {@link #start}.
     *
     * @throws PortUnavailableException if a port cannot be had, with a sentence and the way out
     */
    public static UdpHost open(UdpHostSettings settings) throws IOException {
        return open(settings, null);
    }

    /**
     * The same, with a store that outlives the process.
     *
     * @param lasting null: what this host stores ends with it
     * @throws IOException also if the store cannot be opened
     */
    public static UdpHost open(UdpHostSettings settings, DurableState lasting) throws IOException {
        return open(settings, lasting, SocketPolicy.ofThisMachine());
    }

    static UdpHost open(UdpHostSettings settings, DurableState lasting, SocketPolicy policy) throws IOException {
        Selector selector = Selector.open();
        try {
            return new UdpHost(settings, policy, selector, lasting);
        } catch (IOException e) {
            selector.close();
            throw e;
        }
    }

    /** Starts the thread; the receiver is called on it alone. */
    public UdpHost start(DatagramReceiver datagramReceiver) {
        if (receiver != null) {
            throw new IllegalStateException("this host has already been started");
        }
        receiver = datagramReceiver;
        loop.start("gavel-host-" + address().port(), settings.daemon(), sockets, receiver::onCrashHint);
        if (!settings.bind().isLoopback()) {
            new AddressWatch(settings.bind(), this, this::moveTo, sockets::lastSender, settings.news()).start(loop.closing());
        }
        return this;
    }

    private void moveTo(BindAddress bind) throws PortUnavailableException {
        sockets.moveTo(bind);
        receiver.onMoved();
    }

    /** Ends the loop behind its present pass and closes the sockets; waits for it, unless called on the host's own thread. */
    @Override
    public void close() {
        if (!loop.stop()) {
            loop.close(sockets);
        }
    }

    /**
     * Runs {@code task} on the host's thread, in a later pass. From any thread.
     *
     * @throws RejectedExecutionException if the host is closed or {@link PostedTasks#POSTED_MAX} tasks wait
     */
    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    public boolean isClosed() {
        return loop.isClosed();
    }

    /** Behind the present pass nothing is processed for so long; datagrams wait in the kernel, timers run late. From any thread. */
    public void pauseFor(long ms) {
        loop.pauseFor(ms);
    }

    /**
     * Null, as at first, traces nothing. On the host's thread, or before its start.
     *
     * @param messages a group's single messages, too
     */
    public void traceTo(Consumer<TraceEvent> sink, boolean messages) {
        traceSink = sink;
        tracingMessages = messages;
    }

    /** On the host's thread. */
    public UdpCounters counters() {
        assert loop.isOwnThread();
        return sockets.counters();
    }

    /** Returns whether this peer's datagrams have a channel of their own. It must be called on the host's thread. */
    boolean hasChannelTo(Address peer) {
        assert loop.isOwnThread();
        return sockets.hasChannelTo(peer);
    }

    public UdpHostSettings settings() {
        return settings;
    }

    private final class FromSockets implements Sockets.Sink {
        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            loop.refreshNow(); // 25 ns; a pass of 256 datagrams lasts long enough to blur round trips
            try {
                receiver.onDatagram(from, bytes, length);
            } catch (RuntimeException e) {
                settings.onFailure().accept(e);
            }
        }

        @Override
        public Optional<ClusterListing> listing() {
            return receiver.listing();
        }

        @Override
        public void onSendFailed(Address to, IOException failure) {
            if (tracing() && nowNs() - tracedSendFailureNs >= TRACE_SEND_FAILURES_EVERY_NS) {
                tracedSendFailureNs = nowNs();
                trace(TraceEvent.of(wallClockMs(), Uid.NOBODY, "host", TraceKind.SEND_FAILED.word(), 0, Uid.NOBODY,
                    "a datagram to " + to + " could not be sent: " + failure.getMessage()));
            }
        }
    }

    // ---------------------------------------------------------------- Host

    @Override
    public long nowNs() {
        return loop.nowNs();
    }

    @Override
    public long readClockMs() {
        return loop.sinceOrigin() / 1_000_000;
    }

    @Override
    public long wallClockMs() {
        return System.currentTimeMillis();
    }

    @Override
    public Address address() {
        return sockets.local();
    }

    @Override
    public String outlook() {
        String blocked = sockets.failures().advice();
        return blocked.isEmpty() ? NetworkAdvice.of(settings, sockets.bind()) : blocked;
    }

    @Override
    public void send(Address to, byte[] datagram, int length) {
        assert loop.isOwnThread();
        sockets.send(to, datagram, length);
    }

    @Override
    public boolean staysHere(Address to) {
        return to.ipv4() == address().ipv4();
    }

    @Override
    public void broadcast(byte[] datagram, int length) {
        assert loop.isOwnThread();
        sockets.send(null, datagram, length);
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
        assert loop.isOwnThread();
        return loop.timers().add(task, nowNs() + Math.max(0, delayMs) * 1_000_000);
    }

    @Override
    public void atEndOfPass(Runnable task) {
        assert loop.isOwnThread();
        loop.passTasks().addEnd(task);
    }

    @Override
    public void atFlush(Runnable task) {
        assert loop.isOwnThread();
        loop.passTasks().addFlush(task);
    }

    @Override
    public void afterFlush(Runnable task) {
        assert loop.isOwnThread();
        loop.runLast(task);
    }

    @Override
    public long lastTimerLatenessMs() {
        return loop.timers().latenessMs();
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public Store store() {
        return store;
    }

    @Override
    public long firstNumber() {
        return firstNumber;
    }

    @Override
    public boolean isSealed() {
        return settings.admission().isSealed();
    }

    @Override
    public String joinCode() {
        return JoinCode.of(settings.admission().key());
    }

    @Override
    public Operators operators() {
        return settings.admission().operators();
    }

    @Override
    public void survey() {
        sockets.door().survey();
    }

    @Override
    public List<ClusterListing> surveyed() {
        return sockets.door().surveyed();
    }

    /** Returns the IPv4 addresses from which nodes of this cluster have answered {@link #survey}. Call it on the host's thread. */
    public Set<Integer> respondents(String cluster) {
        return sockets.door().respondents(cluster);
    }

    /** Returns whether the system has let nothing out to the network for several seconds. Call it on the host's thread. */
    public boolean cannotSend() {
        return sockets.failures().isLasting();
    }

    @Override
    public String senderKey() {
        return sockets.senderKey();
    }

    @Override
    public void watch(Address peer) {
        assert loop.isOwnThread();
        sockets.watch(peer);
    }

    @Override
    public void unwatch(Address peer) {
        assert loop.isOwnThread();
        sockets.unwatch(peer);
    }

    @Override
    public boolean tracing() {
        return traceSink != null;
    }

    @Override
    public boolean tracingMessages() {
        return traceSink != null && tracingMessages;
    }

    @Override
    public LamportClock logicalClock() {
        return logicalClock;
    }

    @Override
    public void trace(TraceEvent event) {
        if (traceSink != null) {
            traceSink.accept(event.atLogicalTime(logicalClock.tick()));
        }
    }

    @Override
    public ProcessState processState(ProcessIdentity other) {
        return LocalProcess.state(other);
    }

    @Override
    public ProcessIdentity process() {
        return process;
    }
}
