package org.gavel.node.tools.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.node.server.api.FaultHandler;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.Terms;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;

/** Bids under load, then kills under load. */
final class Bench {
    /** Under way while actives are killed. */
    private static final int KILL_DEPTH = 16;
    /** Each depth runs so long before it counts. */
    private static final long SETTLE_MS = 2_000;
    /** Answers flow for so long before the silence behind a kill counts as over. */
    private static final long FLOWING_MS = 500;
    private static final long POLL_MS = 50;
    private static final long TAKE_OVER_MS = 60_000;
    static final Uid BIDDER = new Uid(3);

    private record Outage(long sinceMs, long lengthMs) { }

    private final BenchSettings settings;
    private final BenchReport report;
    private final HistoryRecorder history;

    /** @param history of what the bidder asks and is told; null: none, which costs nothing */
    Bench(BenchSettings settings, BenchReport report, HistoryRecorder history) {
        this.settings = settings;
        this.report = report;
        this.history = history;
    }

    void run(JvmLauncher launcher) throws IOException, InterruptedException {
        List<String> options = settings.hints() ? List.of() : List.of("--no-crash-hints");
        try (BenchGroup group = new BenchGroup(launcher, settings.jvmFlags(), options, settings.data(), settings.sealed())) {
            report.begin("Gavel bench: 1 manager + 1 auctioneer + 3 followers + 1 client on loopback, replicas " + (settings.data() == null ? "in memory" : "on disk with fsync") + (settings.sealed() ? ", encrypted datagrams" : "") + ", bids of about 200 bytes, " + settings.warmupMs() / 1_000
                + " s of warm-up, " + settings.measureMs() / 1_000 + " s per measurement" + (settings.hints() ? "" : ", without crash hints")
                + (settings.freeze() ? ", with frozen auctioneers" : ""), Machine.here(), settings.jvmFlags());
            group.startNodes();
            ItemInfo item = group.item();
            StartResult auction = group.startAuction(item);
            try (GavelClient client = group.client("bencher", BIDDER)) {
                Load load = new Load(client, Load.raises(auction.auctionId(), item.startPriceCents(), item.incrementCents(), history));
                if (history != null) {
                    history.terms(auction.auctionId(), new Terms(item.startPriceCents(), item.incrementCents(), item.reserveCents(), BenchGroup.OPERATOR, null));
                }
                measureDepths(group, load);
                killActives(group, load, auction.auctionId());
                Waiting.on(load.run(0));
            }
        }
    }

    private void measureDepths(BenchGroup group, Load load) throws InterruptedException {
        if (!settings.depths().isEmpty()) {
            load.run(Collections.max(settings.depths()));
            TimeUnit.MILLISECONDS.sleep(settings.warmupMs());
            report.loadHead();
        }
        for (int depth : settings.depths()) {
            load.run(depth);
            TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
            List<ProcessHandle> all = new ArrayList<>(group.living().stream().map(LocalNode::handle).toList());
            all.add(ProcessHandle.current());
            for (int i = 0; i < settings.repeats(); i++) {
                CpuMeter cpu = new CpuMeter(all);
                cpu.start();
                load.startMeasuring();
                TimeUnit.MILLISECONDS.sleep(settings.measureMs());
                Load.Result result = load.result();
                report.load(depth, result, cpu.usedNs());
            }
        }
    }

    private void killActives(BenchGroup group, Load load, String auctionId) throws IOException, InterruptedException {
        if (settings.kills() == 0) {
            return;
        }
        report.note("");
        load.run(KILL_DEPTH);
        long[] takeOversMs = new long[settings.kills()];
        for (int i = 0; i < takeOversMs.length; i++) {
            Uid active = group.awaitWhole(auctionId);
            TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
            Outage outage = killOnce(group, load, auctionId, active);
            takeOversMs[i] = outage.lengthMs;
            report.kill(i + 1, outage.lengthMs,
                FailoverPhases.of(group.eventsSince(outage.sinceMs), outage.sinceMs, outage.sinceMs + outage.lengthMs).orElse(null));
            group.startNode();
        }
        report.kills(takeOversMs);
    }

    /**
     * From the kill to the accepted answer that ends the silence. (What the dead active had answered before it died may still arrive
     * within the first moments: that is why the end of the longest silence counts, not the first answer.)
     */
    private Outage killOnce(BenchGroup group, Load load, String auctionId, Uid active) throws InterruptedException {
        LocalNode victim = group.process(active);
        load.startMeasuring();
        if (settings.freeze()) {
            group.freeze(active, TAKE_OVER_MS);
        }
        long delayMs = settings.freeze() ? FaultHandler.START_DELAY_MS : 0;
        long killedAtMs = System.currentTimeMillis() + delayMs;
        long killedNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
        if (!settings.freeze()) {
            victim.kill();
        }
        while (System.nanoTime() - killedNs < TimeUnit.MILLISECONDS.toNanos(TAKE_OVER_MS)) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            long endNs = load.longestSilenceEndNs(FLOWING_MS);
            if (endNs != 0 && group.hasOtherActive(auctionId, active)) {
                victim.kill();
                return new Outage(killedAtMs, TimeUnit.NANOSECONDS.toMillis(endNs - killedNs));
            }
        }
        throw new NodeFailedException("no bid was accepted within " + TAKE_OVER_MS / 1_000 + " s of killing " + victim.name(), null);
    }
}
