package org.gavel.node.web.api;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;

/** Keeps all event streams up to date, in rounds on one thread. A round follows each change, or each burst of them. */
final class Streams implements WebModel.Listener {
    /** A page notices a silent server by the beats that it misses. */
    private static final long BEAT_MS = 2_000;
    /** Changes within this time after a round share the next one, which bounds the work however fast bids come. */
    private static final long GAP_MS = 60;
    /** Lean streams get the prices of lots that their guests do not follow this often, so within about a second. */
    private static final long RELEASE_MS = 800;

    private final WebModel model;
    private final Limits limits;
    private final ScheduledExecutorService thread;
    private final BooleanSupplier isPaused;

    private final Set<Reader> readers = new LinkedHashSet<>();
    private final Map<InetAddress, Integer> readersByAddress = new HashMap<>();
    private final Map<String, Reader> leanReaders = new HashMap<>();
    private Set<Integer> changedPaddles = new HashSet<>();
    private boolean beatDue;
    private boolean roundPlanned;
    private long nextRoundNs = System.nanoTime();
    private long nextReleaseNs = System.nanoTime();
    private boolean releasePlanned;
    /** Runs only while there are readers. */
    private Future<?> beats;

    private String instance = "";

    /**
     * Creates the streams.
     *
     * @param thread a single thread, which discards tasks once it is shut down
     * @param isPaused says whether the node is frozen by the command {@code pause}
     */
    Streams(WebModel model, Limits limits, ScheduledExecutorService thread, BooleanSupplier isPaused) {
        this.model = model;
        this.limits = limits;
        this.thread = thread;
        this.isPaused = isPaused;
    }

    void start() {
        model.addListener(this);
    }

    /** Adds a reader, or throws a {@link Problem} if there are too many. */
    synchronized void add(Reader reader) {
        if (readers.size() >= limits.streams()
                || readersByAddress.getOrDefault(reader.address(), 0) >= limits.streamsPerAddress()) {
            throw Problem.tooMany("too-many-streams", "This node has too many open event streams.", 5);
        }
        if (readers.isEmpty()) {
            instance = model.event().instance();
            beats = thread.scheduleWithFixedDelay(this::onEvent, BEAT_MS, BEAT_MS, TimeUnit.MILLISECONDS);
        }
        if (reader.leanId() != null) {
            leanReaders.put(reader.leanId(), reader);
        }
        readers.add(reader);
        readersByAddress.merge(reader.address(), 1, Integer::sum);
        reader.sink().onChange(this::planRound);
    }

    /** Sets the lot that the guest of a lean stream has open, or null. A stream that has ended is ignored. */
    synchronized void open(String leanId, Account.LotId lot) {
        Reader reader = leanReaders.get(leanId);
        if (reader != null) {
            reader.open(lot);
            planRound();
        }
    }

    private synchronized void remove(Reader reader) {
        readers.remove(reader);
        leanReaders.remove(reader.leanId(), reader);
        if (readers.isEmpty()) {
            beats.cancel(false);
        }
        readersByAddress.computeIfPresent(reader.address(), (address, count) -> count == 1 ? null : count - 1);
    }

    @Override
    public void onSale(SaleView before, SaleView after) {
        planRound();
    }

    @Override
    public void onSales() {
        planRound();
    }

    @Override
    public synchronized void onAccount(int paddle) {
        changedPaddles.add(paddle);
        planRound();
    }

    /** A beat carries what is known about the cluster, so a change of that brings the next beat forward. */
    @Override
    public synchronized void onEvent() {
        beatDue = true;
        planRound();
    }

    private synchronized void planRound() {
        if (!roundPlanned && !readers.isEmpty()) {
            roundPlanned = true;
            thread.schedule(this::runRound, nextRoundNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void planRelease() {
        if (!releasePlanned) {
            releasePlanned = true;
            thread.schedule(this::onReleaseDue, nextReleaseNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void onReleaseDue() {
        releasePlanned = false;
        planRound();
    }

    private void runRound() {
        List<Reader> all;
        Set<Integer> paddles;
        boolean withBeat;
        boolean releaseDue;
        synchronized (this) {
            roundPlanned = false;
            nextRoundNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GAP_MS);
            if (isPaused.getAsBoolean()) {
                return;
            }
            all = new ArrayList<>(readers);
            releaseDue = System.nanoTime() - nextReleaseNs >= 0;
            if (releaseDue) {
                nextReleaseNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RELEASE_MS);
            }
            paddles = changedPaddles;
            withBeat = beatDue;
            changedPaddles = new HashSet<>();
            beatDue = false;
        }
        if (isNewInstance()) {
            all.forEach(reader -> reader.sink().close());
        }
        Round round = Round.run(model, all, paddles, withBeat, releaseDue);
        all.stream().filter(reader -> reader.sink().isClosed()).forEach(this::remove);
        if (round.hasHeldBack()) {
            planRelease();
        }
        if (round.hasPutOff()) {
            planRound();
        }
    }

    /** In a cluster that is bootstrapped again, seqs start again and paddles belong to other guests. */
    private synchronized boolean isNewInstance() {
        String previous = instance;
        instance = model.event().instance();
        return !previous.isEmpty() && !previous.equals(instance);
    }
}
