package org.gavel.protocol.host.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.LamportClock;
import org.gavel.protocol.host.SetAsideLog;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.Door;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ClusterListing;

/** One simulated process: one start of it. A restart is another object, see {@link SimulatedNetwork#restart}. */
public final class SimulatedHost implements Host, Executor {
    /** Datagrams that wait for a paused host, as in a socket's buffer of 2 MiB. */
    public static final int SOCKET_BUFFER_BYTES_MAX = 2 << 20;
    /** More than a process gives. */
    private static final int NUMBERS_BITS = 32;
    private static final long WALL_CLOCK_ORIGIN_MS = 1_800_000_000_000L;

    private final LamportClock logicalClock = new LamportClock();
    private final SimulatedNetwork network;
    private final String name;
    private final int place;
    private Address address;
    private final ProcessIdentity process;
    private final SimulatedStore.Disk disk;
    private final SimulatedStore store;
    private final SplittableRandom random;
    /** Each host counts from elsewhere, so that a comparison of two hosts' monotonic clocks fails at once. */
    private final long originNs;
    private final SimulatedLoop loop;
    private final Set<Address> watched = new HashSet<>();
    private List<Address> seeds = List.of();
    private DatagramReceiver receiver;
    private Door door;
    private Admission admission;
    private Consumer<TraceEvent> traceSink;
    private boolean alive = true;
    private boolean poweredOff;
    private boolean hearsBroadcasts = true;
    private BooleanSupplier writeFails;
    private boolean enteredThisStep;
    private long isolatedUntilNs;
    private long wallClockSkewMs;
    private long storeDelayMaxMs;
    private long latestCompletionNs;
    private long datagramsSent;

    SimulatedHost(SimulatedNetwork network, String name, int place, Address address, ProcessIdentity process, SimulatedStore.Disk disk, SplittableRandom random) {
        this.network = network;
        this.name = name;
        this.place = place;
        this.address = address;
        this.process = process;
        this.disk = disk;
        this.random = random;
        this.originNs = 1_000_000_000L + random.nextInt(1_000_000) * 1_000_000L;
        this.loop = new SimulatedLoop(network, this);
        this.store = new SimulatedStore(disk, this::completeLater);
    }

    // ---------------------------------------------------------------- what a test does to it
    /** From now on datagrams are delivered; before, they are lost. */
    public SimulatedHost start(DatagramReceiver datagramReceiver) {
        receiver = datagramReceiver;
        return this;
    }

    /** How it takes part in its cluster, from now on; usually said before it starts. */
    public void admit(Admission admission) {
        door = admission.door(new SimulatedFilter(this));
        this.admission = admission;
    }

    /** Runs {@code task} as if it were one of the host's own callbacks, at this instant, in a pass of its own. */
    @Override
    public void execute(Runnable task) {
        schedule(0, task);
    }

    /** The process ends here and now: no callback ever again; its port answers 'unreachable'. */
    public void crash() {
        network.crash(this, false);
    }

    /** The machine loses its power: as {@link #crash}, but nothing answers. */
    public void powerOff() {
        network.crash(this, true);
    }

    /** For so long nothing is processed; datagrams wait in a bounded buffer, timers and completions run late. */
    public void pause(long ms) {
        loop.pause(ms);
    }

    /** From now on, each datagram that the process sends or receives keeps it busy for this long. */
    public void chargeEachDatagram(long micros) {
        loop.chargeEachDatagram(micros * 1_000);
    }

    /** For so long every datagram from and to this host is dropped. */
    public void isolate(long ms) {
        isolatedUntilNs = network.nowNs() + ms * 1_000_000;
        network.note(name + " is isolated for " + ms + " ms");
    }

    /** The machine gets another address; nothing leads to the old one any more. */
    public void move() {
        address = network.move(this);
        receiver.onMoved();
    }

    /** Moves the wall clock by so much; the monotonic one goes on. */
    public void jumpWallClock(long ms) {
        wallClockSkewMs += ms;
    }

    /** Every completion of the store takes 0 to {@code maxMs}, seeded; 0 (default): the end of the pass. */
    public void storeDelay(long maxMs) {
        storeDelayMaxMs = maxMs;
    }

    /** Completes no further write for this long. */
    public void stallDisk(long ms) {
        latestCompletionNs = Math.max(latestCompletionNs, network.nowNs() + ms * 1_000_000);
    }

    /** Asked before each write to the disk: true ends the process there and then, of this write on the disk what a torn one leaves; null: no such disk. */
    public void failWrites(BooleanSupplier fails) {
        writeFails = fails;
    }

    /** The next start of this ended process finds its log of that group damaged, and sets it aside. */
    public void loseLog(long group) {
        disk.loseLog(group);
    }

    /** The same of all that it has stored outside of logs. */
    public void loseFacts() {
        disk.loseFacts();
    }

    /** Sets the log of an ended process aside, as its next start would on finding only this many entries readable. */
    public void damageLog(long group, int readableEntries) {
        disk.setAside(group, readableEntries);
    }

    /** Sets all logs of an ended process aside, as its next start would on finding its facts unreadable. */
    public void damageFacts() {
        disk.setAllAside();
    }

    public DiskImage copyDisk() {
        return new DiskImage(disk);
    }

    /** Replaces the disk of a process that is not running. */
    public void restoreDisk(DiskImage image) {
        image.writeTo(disk);
    }

    /** Returns the disk as another program on the machine sees it. Its writes complete at once. */
    public Store diskContents() {
        return disk.direct();
    }

    /** Groups of which its disk has a log, in order. */
    public Set<Long> storedGroups() {
        return disk.groups();
    }

    /** Returns the logs on this host's disk that were set aside. */
    public Map<SetAsideLog, Store.Recovered> setAsideLogs() {
        return disk.setAside();
    }

    /** A client need not hear broadcasts. */
    public void hearBroadcasts(boolean hears) {
        hearsBroadcasts = hears;
    }

    /** Broadcasts go to these addresses as well. */
    public void seeds(List<Address> addresses) {
        seeds = List.copyOf(addresses);
    }

    /** Gets what this host traces, beside whoever listens to the network. */
    public void traceTo(Consumer<TraceEvent> sink) {
        traceSink = sink;
    }

    public String name() {
        return name;
    }

    public boolean isAlive() {
        return alive;
    }

    /** Datagrams this start has sent, a broadcast counted once. */
    public long datagramsSent() {
        return datagramsSent;
    }

    /** Datagrams that a full buffer dropped during pauses. */
    public long socketBufferDrops() {
        return loop.drops();
    }

    // ---------------------------------------------------------------- Host

    @Override
    public long nowNs() {
        return originNs + network.nowNs();
    }

    @Override
    public long wallClockMs() {
        return WALL_CLOCK_ORIGIN_MS + network.nowNs() / 1_000_000 + wallClockSkewMs;
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public void send(Address to, byte[] datagram, int length) {
        if (alive) {
            door.send(to, datagram, length);
        }
    }

    @Override
    public boolean staysHere(Address to) {
        return to.ipv4() == address.ipv4();
    }

    @Override
    public void broadcast(byte[] datagram, int length) {
        if (alive) {
            door.send(null, datagram, length);
        }
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
        return loop.at(network.nowNs() + Math.max(0, delayMs) * 1_000_000, task, true);
    }

    @Override
    public void atEndOfPass(Runnable task) {
        loop.atEndOfPass(task);
    }

    @Override
    public void atFlush(Runnable task) {
        loop.atFlush(task);
    }

    @Override
    public long lastTimerLatenessMs() {
        return loop.latenessMs();
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public long firstNumber() {
        return process.pid() << NUMBERS_BITS;
    }

    @Override
    public Store store() {
        return store;
    }

    @Override
    public boolean isSealed() {
        return admission.isSealed();
    }

    @Override
    public String joinCode() {
        return JoinCode.of(admission.key());
    }

    @Override
    public Operators operators() {
        return admission.operators();
    }

    @Override
    public void survey() {
        door.survey();
    }

    @Override
    public List<ClusterListing> surveyed() {
        return door.surveyed();
    }

    @Override
    public String senderKey() {
        return door.senderKey();
    }

    @Override
    public void watch(Address peer) {
        watched.add(peer);
    }

    @Override
    public void unwatch(Address peer) {
        watched.remove(peer);
    }

    @Override
    public boolean tracing() {
        return alive && (traceSink != null || network.recorder().tracing());
    }

    @Override
    public boolean tracingMessages() {
        return tracing() && network.recorder().tracesMessages();
    }

    @Override
    public LamportClock logicalClock() {
        return logicalClock;
    }

    @Override
    public void trace(TraceEvent event) {
        if (alive) {
            TraceEvent stamped = event.atLogicalTime(logicalClock.tick());
            if (traceSink != null) {
                traceSink.accept(stamped);
            }
            network.recorder().traced(this, network.nowNs(), stamped);
        }
    }

    @Override
    public ProcessState processState(ProcessIdentity other) {
        return network.processState(process, other);
    }

    @Override
    public ProcessIdentity process() {
        return process;
    }

    // ---------------------------------------------------------------- what the network asks and does

    int place() {
        return place;
    }

    SimulatedStore.Disk disk() {
        return disk;
    }

    List<Address> seeds() {
        return seeds;
    }

    boolean hearsBroadcasts() {
        return hearsBroadcasts && alive;
    }

    boolean watches(Address peer) {
        return watched.contains(peer);
    }

    public boolean isIsolated() {
        return network.nowNs() < isolatedUntilNs;
    }

    public boolean isPaused() {
        return loop.isPaused();
    }

    boolean answersUnreachable() {
        return !poweredOff;
    }

    void end(boolean withMachine) {
        store.tearOldestWrite(random::nextLong);
        alive = false;
        poweredOff = withMachine;
        loop.end();
    }

    /** Says whether this changes it. */
    boolean entered(boolean inThisStep) {
        boolean changes = enteredThisStep != inThisStep;
        enteredThisStep = inThisStep;
        return changes;
    }

    /** Behind the door: on its way to another, or to everybody. */
    void leave(Address to, byte[] datagram, int length) {
        loop.charge();
        network.transmit(new Sent(this, to == null ? Address.NONE : to, datagram, length, ++datagramsSent));
    }

    Optional<ClusterListing> listing() {
        return receiver.listing();
    }

    /** Through the door: to its protocols. */
    void enter(Address from, byte[] datagram, int length) {
        receiver.onDatagram(from, datagram, length);
    }

    void arrive(Address from, byte[] bytes) {
        if (receiver != null) {
            loop.arrive(from, bytes);
        }
    }

    void hear(Address from, byte[] bytes) {
        loop.charge();
        network.enter(this, () -> door.onDatagram(from, bytes, bytes.length));
    }

    void hinted(Address peer) {
        if (alive && receiver != null && watched.contains(peer)) {
            loop.run(() -> receiver.onCrashHint(peer));
        }
    }

    private void completeLater(Runnable completion) {
        if (!alive) {
            return;
        }
        if (writeFails != null && writeFails.getAsBoolean()) {
            network.crash(this, false);
            return;
        }
        if (storeDelayMaxMs == 0 && latestCompletionNs <= network.nowNs()) {
            loop.complete(completion);
            return;
        }
        long wishedNs = network.nowNs() + random.nextLong(storeDelayMaxMs * 1_000_000 + 1);
        latestCompletionNs = Math.max(latestCompletionNs, wishedNs);
        loop.at(latestCompletionNs, completion, false);
    }

    @Override
    public String toString() {
        return name + "/" + address;
    }
}
