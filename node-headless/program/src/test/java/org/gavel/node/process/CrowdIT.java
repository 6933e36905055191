package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.process.SimulatedGuest.Answer;
import org.gavel.node.process.SimulatedGuest.Bid;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.verification.linearizability.AuctionVerdict;
import org.gavel.node.verification.linearizability.GuestHistory;
import org.gavel.node.verification.linearizability.HistoryChecker;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.RecordedHouse;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets 300 guests bid on 800 lots through three web nodes, as fast as they are answered, while one web node and the
 * auctioneer are killed. The nodes are real processes with 64 MB of heap.
 */
@Tag("release")
class CrowdIT {
    /** A manager, an auctioneer and two followers start before the web nodes, which so cannot be the auctioneer. */
    private static final int OTHER_NODES = 4;

    private static final int WEB_NODES = 3;
    /** This many bids are answered before, between and after the kills. */
    private static final int BIDS_A_PHASE = 1_500;
    /** This many guests miss an answer of the web node that is killed, and repeat their bids after both kills. */
    private static final int UNLUCKY_GUESTS = 10;

    private static final Uid CLERK = new Uid(0xc1e2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Queue<Judged> judged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile boolean bidding = true;
    private ProcessCluster cluster;
    private DiskNodes nodes;
    private Crowd crowd;
    private GavelClient clerksClient;
    private RecordedHouse clerk;
    private GuestHistory history;
    private WebDirectory directory;
    private String saleId;

    /** Holds a bid with the answer that its guest received. */
    private record Judged(Bid bid, Answer answer) {}

    /** Holds a bid whose answer the test has seen, but the guest and the history have not. */
    private record Missed(SimulatedGuest guest, Bid bid, GuestHistory.Bid recorded, Answer answer) {}

    @Test
    void shouldNeitherLoseNorDoubleABidWhenAWebNodeAndTheAuctioneerAreKilled() throws Exception {
        Path file = folder.resolve("history.jsonl");
        try (ProcessCluster processes = new ProcessCluster();
                Crowd guests = new Crowd();
                HistoryRecorder recorder = new HistoryRecorder(
                        Files.newBufferedWriter(file), () -> System.nanoTime() / 1_000, "t", false)) {
            cluster = processes;
            nodes = new DiskNodes(cluster, folder);
            crowd = guests;
            clerksClient = cluster.client("clara", CLERK);
            clerk = new RecordedHouse(clerksClient, CLERK, recorder, () -> {});
            history = new GuestHistory(recorder);
            openDoors();
            bidThroughKills();
            assertPhonesShow(saleAfterLastBid());

            SaleInfo result = endSale();
            history.results(result, CLERK);
            assertPhonesShow(result);
            assertBillsAddUp(result);
            assertThat(nodes.all()).filteredOn(LocalNode::isAlive).hasSize(OTHER_NODES + WEB_NODES - 2);
            assertThat(nodes.all())
                    .extracting(LocalNode::errorTail)
                    .noneMatch(errors -> errors.matches("(?s).*(Error|Exception).*"));
        }
        assertThat(judged.stream()
                        .filter(one -> one.answer().isAccepted())
                        .map(one -> one.bid().kind())
                        .distinct())
                .containsExactlyInAnyOrder(BidKind.values());
        assertThat(judged.stream().map(one -> one.answer().seq())).doesNotHaveDuplicates();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            assertThat(new HistoryChecker(HistoryChecker.BUDGET).check(lines))
                    .singleElement()
                    .satisfies(verdict -> {
                        assertThat(verdict.verdict())
                                .as("%s in %s", verdict, file)
                                .isEqualTo(AuctionVerdict.Verdict.OK);
                        assertThat(verdict.operations()).isGreaterThanOrEqualTo(judged.size() + Crowd.LOTS);
                        assertThat(verdict.unanswered()).isZero();
                    });
        }
    }

    private void openDoors() throws Exception {
        nodes.add(OTHER_NODES).awaitRing();
        saleId = Crowd.startSale(clerk);
        nodes.add(WEB_NODES, "--web", "0").awaitRing();
        Eventually.USUALLY.holds(
                "all web nodes are listed",
                () -> await(clerk.currentWebDirectory()).urls().size() == WEB_NODES);
        crowd.arrive(saleId, await(clerk.currentWebDirectory()).urls());
        directory = await(clerk.currentWebDirectory());
        assertThat(directory.guests()).hasSize(Crowd.GUESTS);
    }

    private void bidThroughKills() throws Exception {
        WebAddress victim = webNodeOutsideTheSale();
        List<SimulatedGuest> unlucky = crowd.guests().stream()
                .filter(guest -> guest.server().equals(victim.url()))
                .limit(UNLUCKY_GUESTS)
                .toList();
        List<CompletableFuture<Void>> bidders = crowd.guests().stream()
                .filter(guest -> !unlucky.contains(guest))
                .map(guest -> crowd.run(() -> keepBidding(guest)))
                .toList();
        awaitMoreBids();
        List<Missed> missed = crowd.forEach(unlucky, this::missAnswer);
        killDuringBids(cluster.processes().byUid(victim.node()).orElseThrow());
        killDuringBids(cluster.process(cluster.awaitRole(Duty.ACTIVE)));
        judged.addAll(crowd.forEach(missed, CrowdIT::repeat));
        assertThat(unlucky).hasSize(UNLUCKY_GUESTS).noneMatch(guest -> guest.server()
                .equals(victim.url()));
        bidding = false;
        for (CompletableFuture<Void> bidder : bidders) {
            await(bidder);
        }
        assertThat(judged.stream().filter(one -> one.answer().attempts() > 1).count())
                .as("bids that the kills interrupted")
                .isGreaterThan(UNLUCKY_GUESTS);
    }

    /**
     * An auction cannot survive the loss of two of its own nodes in quick succession, and need not. On a busy machine,
     * the idle web node may have replaced a stalled member of the sale, which leaves the manager.
     */
    private WebAddress webNodeOutsideTheSale() throws Exception {
        return Eventually.USUALLY
                .sees(
                        "a web node is outside the sale",
                        () -> webNodeAs(Duty.IDLE).or(() -> webNodeAs(Duty.INM)),
                        Optional::isPresent)
                .orElseThrow();
    }

    private Optional<WebAddress> webNodeAs(Duty role) {
        return directory.addresses().stream()
                .filter(address -> cluster.watched()
                        .status(address.node().toString())
                        .filter(status ->
                                status.role() == role && status.auctionId().isEmpty())
                        .isPresent())
                .findFirst();
    }

    private Void keepBidding(SimulatedGuest guest) throws IOException {
        SplittableRandom random = new SplittableRandom(guest.paddle());
        while (bidding) {
            Bid bid = Crowd.chooseBid(guest, random);
            GuestHistory.Bid recorded = begin(guest, bid);
            inFlight.incrementAndGet();
            Answer answer = guest.send(bid);
            inFlight.decrementAndGet();
            recorded.response(200, answer.json());
            judged.add(new Judged(bid, answer));
        }
        return null;
    }

    private GuestHistory.Bid begin(SimulatedGuest guest, Bid bid) {
        Uid uid = directory.guest(guest.paddle()).orElseThrow().uid();
        return history.begin(saleId, bid.lot(), uid, bid.kind(), bid.cents());
    }

    private Missed missAnswer(SimulatedGuest guest) throws IOException {
        Bid bid = Crowd.chooseBid(guest, new SplittableRandom(guest.paddle()));
        GuestHistory.Bid recorded = begin(guest, bid);
        return new Missed(guest, bid, recorded, guest.send(bid));
    }

    private static Judged repeat(Missed missed) throws IOException {
        Answer again = missed.guest().send(missed.bid());
        assertThat(again.isRepeated())
                .as("%s repeats %s", again, missed.answer())
                .isTrue();
        missed.recorded().response(200, again.json());
        missed.recorded().response(200, missed.answer().json()); // This throws if the two differ.
        return new Judged(missed.bid(), again);
    }

    private void killDuringBids(LocalNode node) throws Exception {
        crowd.until("most guests wait for an answer", () -> inFlight.get() > Crowd.GUESTS / 2);
        node.kill();
        assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
        awaitMoreBids();
    }

    private void awaitMoreBids() throws Exception {
        int wanted = judged.size() + BIDS_A_PHASE;
        crowd.until("the guests' bids are answered", () -> judged.size() >= wanted);
    }

    /** The clerk's client reads its own copy, which may get a bid after the guest has its answer. */
    private SaleInfo saleAfterLastBid() {
        long lastSeq = judged.stream()
                .map(Judged::answer)
                .filter(Answer::isAccepted)
                .mapToLong(Answer::seq)
                .max()
                .orElseThrow();
        return Eventually.USUALLY.sees(
                "the clerk has the last bid",
                () -> await(clerk.sale(saleId)),
                sale -> sale.position().seq() >= lastSeq);
    }

    private SaleInfo endSale() throws Exception {
        SaleInfo before = await(clerk.sale(saleId));
        LotInfo last = before.lots().stream()
                .filter(LotInfo::isOpen)
                .reduce((one, next) -> next)
                .orElseThrow();
        // The commands leave together, so that they reach the sale while most lots are still closing.
        List<CompletableFuture<BidResult>> answers = sayTogether(
                SaleWord.closeLots(""),
                SaleWord.pause(),
                SaleWord.resume(),
                SaleWord.bid(last.lot(), last.minimumCents(), 1));
        for (CompletableFuture<BidResult> answer : answers.subList(0, 3)) {
            assertThat(await(answer)).matches(BidResult::accepted);
        }
        assertThat(await(answers.get(3)).reasonCode()).isIn("lot-time-over", "lot-over");

        crowd.until("the sale ends", () -> {
            SaleInfo sale = await(clerk.sale(saleId));
            assertThat(sale.lots()).as("lots with time left").noneMatch(lot -> sale.leftMs(lot) > 0);
            return sale.phase().word().equals("finished");
        });
        assertThat(await(clerk.sale(saleId)).lots())
                .extracting(LotInfo::bids)
                .isEqualTo(before.lots().stream().map(LotInfo::bids).toList());
        crowd.untilAll("every phone shows the end", guest -> guest.screen().isFinished());
        return await(clerk.sale(saleId));
    }

    /** A listener runs on the client's thread, which sends nothing until the listener has returned. */
    private List<CompletableFuture<BidResult>> sayTogether(SaleWord... commands) throws Exception {
        CompletableFuture<List<CompletableFuture<BidResult>>> said = new CompletableFuture<>();
        clerksClient.watch(saleId, new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) {}

            @Override
            public void onSale(SaleInfo sale) {
                if (!said.isDone()) {
                    said.complete(Stream.of(commands)
                            .map(command -> clerk.say(saleId, command))
                            .toList());
                }
            }
        });
        return await(said);
    }

    /** Compares each phone with what the clerk's client, which uses no web node, knows of the sale. */
    private void assertPhonesShow(SaleInfo sale) throws Exception {
        crowd.untilAll(
                "every phone has the last bid",
                guest -> guest.screen().isFinished()
                        || guest.screen().seq() >= sale.position().seq());
        List<List<Object>> expected = sale.lots().stream()
                .map(lot -> List.<Object>of(
                        lot.title(),
                        lot.phase().word(),
                        lot.priceCents(),
                        lot.bids(),
                        lot.highBidder().paddle()))
                .toList();
        assertThat(expected).hasSize(Crowd.LOTS);
        for (SimulatedGuest guest : crowd.guests()) {
            assertThat(guest.screen().lotCount()).isEqualTo(Crowd.LOTS);
            assertThat(sale.lots().stream()
                            .map(lot -> shown(guest.screen(), lot.lot()))
                            .toList())
                    .as("the lots of paddle %d", guest.paddle())
                    .isEqualTo(expected);
        }
    }

    private static List<Object> shown(PhoneScreen screen, String number) {
        JsonObject lot = screen.lot(number);
        return List.of(
                screen.title(number),
                lot.get("state").getAsString(),
                lot.get("priceCents").getAsLong(),
                lot.get("bids").getAsLong(),
                lot.get("paddle").getAsInt());
    }

    private void assertBillsAddUp(SaleInfo result) throws Exception {
        Map<Integer, Map<String, Long>> owed = new HashMap<>();
        for (LotInfo lot : result.lots()) {
            if (lot.phase().word().equals("sold")) {
                long cents = lot.priceCents() * (1_000 + Crowd.PREMIUM_PERMILLE) / 1_000;
                owed.computeIfAbsent(lot.highBidder().paddle(), paddle -> new HashMap<>())
                        .put(lot.lot(), cents);
            }
        }
        assertThat(owed).hasSizeGreaterThan(Crowd.GUESTS / 2);
        crowd.untilAll("every phone lists its guest's purchases", guest -> purchases(guest)
                .equals(owed.getOrDefault(guest.paddle(), Map.of())));
        long totalCents = 0;
        for (SimulatedGuest guest : crowd.guests()) {
            long cents = purchases(guest).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            assertThat(bills(guest).stream()
                            .mapToLong(bill -> bill.get("totalCents").getAsLong())
                            .sum())
                    .isEqualTo(cents);
            totalCents += cents;
        }
        assertThat(await(clerk.ledger()).bills().stream()
                        .mapToLong(Bill::totalCents)
                        .sum())
                .isEqualTo(totalCents);
    }

    private static List<JsonObject> bills(SimulatedGuest guest) {
        return guest.screen().account().getAsJsonArray("bills").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Returns the amounts on a guest's bill by lot, with the premium. */
    private static Map<String, Long> purchases(SimulatedGuest guest) {
        return bills(guest).stream()
                .flatMap(bill -> bill.getAsJsonArray("purchases").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .collect(Collectors.toMap(
                        row -> row.get("lot").getAsString(),
                        row -> row.get("priceCents").getAsLong()
                                + row.get("premiumCents").getAsLong()));
    }
}
