package org.gavel.node.tools.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.trace.TraceEvent;

/** One manager and a group of four as processes, with an auction that outlasts the benchmark. */
final class BenchGroup implements AutoCloseable {
    static final int NODES = 5;
    /** Who starts the auction, and so cannot bid in it. */
    static final Uid OPERATOR = new Uid(2);
    private static final String CLUSTER = "bench";
    private static final long READY_MS = 30_000;
    private static final long AUCTION_MS = TimeUnit.HOURS.toMillis(6);
    private static final long EVENTS_MS = 5_000;
    private static final long POLL_MS = 100;
    /** Start price and step of each lot. */
    static final long LOT_CENTS = 100;
    private static final long MANAGER_UID = 0xff00_0000_0000_0000L;
    private static final long FIRST_UID = 0x1000_0000_0000_0000L;
    private static final long UID_STEP = 0x0001_0000_0000_0000L;

    private final NodeProcesses processes;
    private final int port = NodeProcesses.freePort();
    private final BindAddress bind = BindAddress.resolve("loopback");
    private final List<String> jvmFlags;
    private final List<String> options;
    private final Path data;
    private final Admission admission;
    private final GavelClient operator;
    private int started;

    /**
     * @param disk   where the nodes keep their copies meanwhile; null: in memory
     * @param sealed whether it is a closed cluster
     */
    BenchGroup(JvmLauncher launcher, List<String> jvmFlags, List<String> options, Path disk, boolean sealed) throws IOException {
        this.jvmFlags = jvmFlags;
        this.options = options;
        data = disk == null ? null : Files.createTempDirectory(disk, "gavel-bench-");
        Phrase words = sealed ? Phrase.draw(new SecureRandom()::nextInt) : null;
        admission = Admission.to(CLUSTER, sealed ? ClusterKey.of(words, CLUSTER) : null, () -> { });
        processes = new NodeProcesses(launcher, words);
        operator = client("operator", OPERATOR);
    }

    int port() {
        return port;
    }

    BindAddress bind() {
        return bind;
    }

    GavelClient client(String name, Uid uid) throws IOException {
        return GavelClient.open(bind, port, List.of(), ClientSettings.defaults(CLUSTER, uid, name).withTimeoutMs(TimeUnit.MINUTES.toMillis(2)), admission, sentence -> { });
    }

    /** The manager first: its uid is the highest, it stays the INM, and the others are idle for the auction. */
    void startNodes() throws InterruptedException {
        for (int i = 0; i < NODES; i++) {
            startNode();
        }
        awaitStatus(READY_MS, "a ring of " + NODES + " nodes", s -> s.nodes().size() == NODES && s.inm() != null);
    }

    /** One more node, ready when this returns. */
    LocalNode startNode() throws InterruptedException {
        Uid uid = new Uid(started == 0 ? MANAGER_UID : FIRST_UID + started * UID_STEP);
        String name = started == 0 ? "manager" : "node" + started;
        List<String> all = new ArrayList<>(options);
        all.addAll(data == null ? List.of("--no-data") : List.of("--data", data.resolve(name).toString()));
        LocalNode node = processes.start(NodeLaunch.onLoopback(CLUSTER, port, uid, name, jvmFlags, all));
        started++;
        node.awaitReady(READY_MS);
        return node;
    }

    /** Starts the auction; the item tells the least raise. */
    StartResult startAuction(ItemInfo item) throws InterruptedException {
        StartResult result = Waiting.on(operator.start(StartRequest.of(item.id(), AUCTION_MS)));
        awaitWhole(result.auctionId());
        return result;
    }

    /** Starts a sale of so many lots and begins it; whoever started it is its clerk. */
    String startSale(SaleWay way, int lots) throws InterruptedException {
        SaleTerms terms = new SaleTerms(way, AUCTION_MS, 0, 0, 0, "", Steps.USUAL);
        String sale = Waiting.on(operator.startSale(SaleRequest.of(way.word(), "A sale of " + lots, terms))).auctionId();
        say(sale, SaleWord.lots(IntStream.rangeClosed(1, lots)
            .mapToObj(lot -> SaleLot.takingBids(Integer.toString(lot), LotTexts.of("Thing number " + lot, "as good as new, the box is missing"), LOT_CENTS, LOT_CENTS, 0, 0)).toList()));
        say(sale, SaleWord.begin());
        awaitWhole(sale);
        return sale;
    }

    /** A clerk's word. */
    void say(String sale, SaleWord word) throws InterruptedException {
        BidResult answer = Waiting.on(operator.say(sale, word));
        if (!answer.accepted()) {
            throw new NodeFailedException("'" + word.type() + "' was refused: " + answer.reason(), null);
        }
    }

    ItemInfo item() throws InterruptedException {
        return Waiting.on(operator.list()).items().get(0);
    }

    /** Waits until the auction is 1 + 3, and gives its active. */
    Uid awaitWhole(String auctionId) throws InterruptedException {
        ClusterStatus status = awaitStatus(READY_MS, "a group of an auctioneer and 3 followers", s -> auction(s, auctionId)
            .filter(a -> a.nodes().active() != null && a.nodes().followers().size() == 3).isPresent());
        return Uid.parseHex(auction(status, auctionId).orElseThrow().nodes().active());
    }

    /** The active other than this one, if the INM knows it by now. */
    boolean hasOtherActive(String auctionId, Uid killed) throws InterruptedException {
        try {
            return auction(Waiting.on(operator.status()), auctionId).filter(a -> a.nodes().active() != null && !a.nodes().active().equals(killed.toString())).isPresent();
        } catch (ClientException e) {
            // No answer is an answer: not yet.
            return false;
        }
    }

    /** Returns when the node has acknowledged the command, which it does a fixed time before it freezes. */
    void freeze(Uid uid, long forMs) throws InterruptedException {
        Waiting.on(operator.fault(uid.toString(), "pause", forMs));
    }

    /** Fetches the nodes' events afterwards, because nodes that are watched do more work. */
    List<TraceEvent> eventsSince(long wallClockMs) throws IOException, InterruptedException {
        try (WatchedCluster cluster = WatchedCluster.open(bind, port, List.of(), CLUSTER, admission)) {
            cluster.recall();
            cluster.await(watched -> watched.recalled().size() >= living().size(), EVENTS_MS);
            return cluster.eventsSince(wallClockMs);
        }
    }

    LocalNode process(Uid uid) {
        return processes.byUid(uid).orElseThrow(() -> new NodeFailedException("node " + uid + " exited unexpectedly", null));
    }

    List<LocalNode> living() {
        return processes.living();
    }

    private static Optional<AuctionInfo> auction(ClusterStatus status, String auctionId) {
        return status.auctions().stream().filter(a -> a.auctionId().equals(auctionId)).findFirst();
    }

    private ClusterStatus awaitStatus(long timeoutMs, String what, java.util.function.Predicate<ClusterStatus> wanted) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        String last = "nothing";
        while (System.nanoTime() - deadlineNs < 0) {
            try {
                ClusterStatus status = Waiting.on(operator.status());
                if (wanted.test(status)) {
                    return status;
                }
                last = status.toString();
            } catch (ClientException e) {
                last = e.getMessage();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        throw new NodeFailedException("the nodes did not form " + what + " within " + timeoutMs / 1_000 + " s; last status: " + last, null);
    }

    @Override
    public void close() {
        operator.close();
        processes.close();
        if (data != null) {
            removeData();
        }
    }

    private void removeData() {
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                FileNames.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the benchmark's data folder " + data, e);
        }
    }
}
