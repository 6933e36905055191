package org.gavel.node.tools.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/**
 * Measures a sale with many lots: how soon all bidders see the next lot, how soon a late bidder has every lot, the bid
 * throughput and a node's memory use.
 */
final class SaleBench {
    private static final int BIDDERS = 40;
    private static final int LIVE_LOTS = 800;
    private static final int LATECOMERS = 10;
    private static final int SILENT_LOTS = 1_000;
    private static final int BIDS_MIN = 100_000;
    private static final int DEPTH = 16;
    /** The one-lot and many-lot sales alternate for this many rounds, so that background load affects both equally. */
    private static final int ROUNDS = 5;

    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_US = 1e3;
    private static final double KB_PER_MB = 1_024;

    private final BenchReport report;
    private final long measureMs;
    private final List<String> jvmFlags;

    /** @param jvmFlags the JVM flags of the nodes */
    SaleBench(BenchReport report, long measureMs, List<String> jvmFlags) {
        this.jvmFlags = jvmFlags;
        this.report = report;
        this.measureMs = measureMs;
    }

    void run(JvmLauncher launcher) throws IOException, InterruptedException {
        report.begin(
                "Gavel bench sale: 1 manager + 1 auctioneer + 3 followers, " + BIDDERS
                        + " bidders in one process, on loopback",
                Machine.here(),
                jvmFlags);
        try (BenchGroup many = new BenchGroup(launcher, jvmFlags, List.of(), null, false)) {
            many.startNodes();
            measureLive(many);
            try (BenchGroup one = new BenchGroup(launcher, jvmFlags, List.of(), null, false)) {
                one.startNodes();
                measureBids(one, many);
            }
        }
    }

    // ---------------------------------------------------------------- a live sale

    /** Signals when a bidder has received every lot, and when it sees a given lot become the current one. */
    private static final class LotWatcher implements AuctionListener {
        private final CountDownLatch complete = new CountDownLatch(1);
        private String lot;
        private CountDownLatch seen;

        @Override
        public void onEvent(AuctionEvent event) {
            // The benchmark watches the state of the whole sale, so it ignores single events.
        }

        synchronized void await(String number, CountDownLatch latch) {
            lot = number;
            seen = latch;
        }

        @Override
        public synchronized void onSale(SaleInfo sale) {
            if (sale.lots().size() == LIVE_LOTS) {
                complete.countDown();
            }
            if (lot != null && lot.equals(sale.position().front())) {
                lot = null;
                seen.countDown();
            }
        }
    }

    private void measureLive(BenchGroup group) throws IOException, InterruptedException {
        String sale = group.startSale(SaleWay.LIVE, LIVE_LOTS);
        List<GavelClient> bidders = new ArrayList<>();
        List<LotWatcher> watchers = new ArrayList<>();
        try {
            for (int i = 0; i < BIDDERS; i++) {
                GavelClient bidder = group.client("bidder " + i, new Uid(100 + i));
                LotWatcher watcher = new LotWatcher();
                bidders.add(bidder);
                watchers.add(watcher);
                Waiting.on(bidder.join(sale, watcher));
            }
            sellHalf(group, sale, bidders, watchers);
            measureLatecomers(group, sale);
        } finally {
            bidders.forEach(GavelClient::close);
        }
        group.say(sale, SaleWord.end());
    }

    private void sellHalf(BenchGroup group, String sale, List<GavelClient> bidders, List<LotWatcher> watchers)
            throws InterruptedException {
        Histogram latency = new Histogram(TimeUnit.MINUTES.toNanos(2), 3);
        for (int lot = 1; lot <= LIVE_LOTS / 2; lot++) {
            Waiting.on(
                    bidders.get(lot % BIDDERS).say(sale, SaleWord.bid(Integer.toString(lot), BenchGroup.LOT_CENTS, 0)));
            group.say(sale, SaleWord.sold(""));
            CountDownLatch seen = new CountDownLatch(BIDDERS);
            String next = Integer.toString(lot + 1);
            watchers.forEach(watcher -> watcher.await(next, seen));
            long sentNs = System.nanoTime();
            group.say(sale, SaleWord.next(""));
            seen.await();
            latency.recordValue(System.nanoTime() - sentNs);
        }
        group.say(sale, SaleWord.passed(""));
        report.figure(
                "from the clerk's 'next' until all " + BIDDERS + " bidders see the lot, median of " + LIVE_LOTS / 2,
                latency.getValueAtPercentile(50) / NS_PER_MS,
                "ms");
        report.figure("the same, 99th percentile", latency.getValueAtPercentile(99) / NS_PER_MS, "ms");
    }

    private void measureLatecomers(BenchGroup group, String sale) throws IOException, InterruptedException {
        Histogram complete = new Histogram(TimeUnit.MINUTES.toNanos(2), 3);
        for (int i = 0; i < LATECOMERS; i++) {
            long startedNs = System.nanoTime();
            try (GavelClient late = group.client("latecomer " + i, new Uid(1_000 + i))) {
                LotWatcher watcher = new LotWatcher();
                Waiting.on(late.join(sale, watcher));
                watcher.complete.await();
                complete.recordValue(System.nanoTime() - startedNs);
            }
        }
        report.figure(
                "from a late bidder's first datagram until it has all " + LIVE_LOTS + " lots, median of " + LATECOMERS,
                complete.getValueAtPercentile(50) / NS_PER_MS,
                "ms");
        report.figure("the same, maximum", complete.getMaxValue() / NS_PER_MS, "ms");
    }

    // ---------------------------------------------------------------- bids for one lot, and for many

    private static Load.Offers overLots(String sale, int lots) {
        AtomicLong bids = new AtomicLong();
        return client -> {
            long bid = bids.getAndIncrement();
            return client.say(
                    sale, SaleWord.bid(Long.toString(bid % lots + 1), (bid / lots + 1) * BenchGroup.LOT_CENTS, 0));
        };
    }

    /** The result of one round. */
    private record RoundResult(long bids, double bidsPerSecond, double cpuMicros) {}

    private void measureBids(BenchGroup one, BenchGroup many) throws IOException, InterruptedException {
        String single = one.startSale(SaleWay.SILENT, 1);
        String thousand = many.startSale(SaleWay.SILENT, SILENT_LOTS);
        try (GavelClient first = one.client("bencher", Bench.BIDDER);
                GavelClient second = many.client("bencher", Bench.BIDDER)) {
            Load ofOne = new Load(first, overLots(single, 1));
            Load ofMany = new Load(second, overLots(thousand, SILENT_LOTS));
            measure(one, ofOne);
            long bids = measure(many, ofMany).bids();
            List<RoundResult> oneLotRounds = new ArrayList<>();
            List<RoundResult> manyLotRounds = new ArrayList<>();
            while (manyLotRounds.size() < ROUNDS || bids < BIDS_MIN) {
                oneLotRounds.add(measure(one, ofOne));
                manyLotRounds.add(measure(many, ofMany));
                bids += manyLotRounds.get(manyLotRounds.size() - 1).bids();
            }
            reportMedians("one lot", oneLotRounds);
            reportMedians(SILENT_LOTS + " open lots", manyLotRounds);
            long residentKb = many.living().stream()
                    .map(LocalNode::pid)
                    .mapToLong(Machine::residentKb)
                    .max()
                    .orElse(0);
            report.figure(
                    "largest resident memory of a node, after " + bids + " bids in " + SILENT_LOTS + " lots",
                    residentKb / KB_PER_MB,
                    "mb");
        }
    }

    private void reportMedians(String what, List<RoundResult> rounds) {
        report.figure(
                "with " + what + ", " + DEPTH + " bids in flight, median of " + rounds.size() + " rounds",
                median(rounds, RoundResult::bidsPerSecond),
                "bidsPerSecond");
        report.figure(
                "CPU time per bid, summed over all six processes, with " + what,
                median(rounds, RoundResult::cpuMicros),
                "us");
    }

    private RoundResult measure(BenchGroup group, Load load) throws InterruptedException {
        List<ProcessHandle> all =
                new ArrayList<>(group.living().stream().map(LocalNode::handle).toList());
        all.add(ProcessHandle.current());
        load.run(DEPTH);
        CpuMeter cpu = new CpuMeter(all);
        cpu.start();
        load.startMeasuring();
        TimeUnit.MILLISECONDS.sleep(measureMs);
        Load.Result result = load.result();
        double cpuMicros = cpu.usedNs() / NS_PER_US / Math.max(1, result.bids());
        Waiting.on(load.run(0));
        return new RoundResult(result.bids(), result.bidsPerSecond(), cpuMicros);
    }

    private static double median(List<RoundResult> rounds, ToDoubleFunction<RoundResult> of) {
        return rounds.stream()
                .mapToDouble(of)
                .sorted()
                .skip(rounds.size() / 2)
                .findFirst()
                .orElse(0);
    }
}
