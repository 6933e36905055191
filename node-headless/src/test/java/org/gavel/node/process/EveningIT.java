package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a club's evening with 480 lots from spreadsheets, seven nodes and forty bidders. The live sale loses its
 * auctioneer and then the manager, and the silent sale suffers a power cut. The final bills must match the answers that
 * the bidders received.
 */
@Tag("release")
class EveningIT {
    private static final int NODES = 7;
    private static final int BIDDERS = 40;
    private static final int LIVE_LOTS = 60;
    private static final int SILENT_LOTS = 420;
    private static final int BIDS_A_LOT = 2;
    private static final long START_CENTS = 10_15;
    private static final long STEP_CENTS = 1_35;
    /** Every tenth lot has this reserve, which no bid reaches. */
    private static final long RESERVE_CENTS = 1_000_00;

    private static final int ROOM_PADDLE = 7;

    @TempDir
    Path home;

    private final List<LocalNode> nodes = new ArrayList<>();
    private final List<GavelClient> bidders = new ArrayList<>();
    private ProcessCluster cluster;
    private GavelClient clerk;

    @Test
    void shouldBillEverybodyWhatTheirAnswersSaid() throws Exception {
        try (ProcessCluster processes = new ProcessCluster()) {
            cluster = processes;
            for (int i = 0; i < NODES; i++) {
                nodes.add(cluster.startOne(
                        List.of("--data", home.resolve("disk" + i).toString())));
            }
            for (LocalNode node : nodes) {
                node.awaitReady(ProcessCluster.PATIENCE_MS);
            }
            cluster.awaitSettled(NODES);
            for (int i = 0; i < BIDDERS; i++) {
                bidders.add(cluster.client("bidder " + i, uid(i)));
            }
            SaleLedger live = sellLive(sell("live", LIVE_LOTS, "--premium", "12.5"));
            SaleLedger silent = sellSilently(sell(
                    "silent",
                    SILENT_LOTS,
                    "--each",
                    "1h",
                    "--soft-close",
                    "0s",
                    "--prepare")); // waits for the nodes of the first sale
            Map<String, Map<String, Long>> bills = bills();
            assertThat(bills.get("live")).isEqualTo(live.bills()).containsKey("paddle " + ROOM_PADDLE);
            assertThat(bills.get("silent")).isEqualTo(silent.bills()).hasSizeGreaterThan(BIDDERS / 2);
        }
    }

    private static Uid uid(int bidder) {
        return new Uid(0xb1d0 + bidder);
    }

    /** Starts a sale from the terminal, as an organiser does. */
    private String sell(String way, int lots, String... terms) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                "sell",
                spreadsheet(way, lots).toString(),
                "--way",
                way,
                "--name",
                way,
                "--as",
                "clara",
                "--timeout",
                "60s",
                "--json"));
        words.addAll(List.of(terms));
        ProcessCluster.Ended sold = cluster.run(home, words.toArray(String[]::new));
        assertThat(sold.exitCode()).as(sold.err()).isZero();
        String id = JsonParser.parseString(sold.out())
                .getAsJsonObject()
                .get("saleId")
                .getAsString();
        SaleInfo sale = await(bidders.get(0).sale(id));
        assertThat(sale.lots()).hasSize(lots);
        clerk = clerk == null
                ? cluster.client("clara", Uid.parseHex(sale.clerks().get(0)))
                : clerk;
        return id;
    }

    private Path spreadsheet(String name, int lots) throws IOException {
        Path list = home.resolve(name + ".xlsx");
        try (OutputStream out = Files.newOutputStream(list);
                Workbook workbook = new Workbook(out, "club", null)) {
            Worksheet sheet = workbook.newWorksheet("Lots");
            sheet.value(0, 0, "Our " + name + " auction");
            List<String> names = List.of("Lot no.", "Title", "Starting bid", "Increment", "Reserve");
            for (int column = 0; column < names.size(); column++) {
                sheet.value(2, column, names.get(column));
            }
            for (int lot = 1; lot <= lots; lot++) {
                int row = lot + 2;
                sheet.value(row, 0, lot);
                sheet.value(row, 1, "Thing \"" + lot + "\"");
                sheet.value(row, 2, START_CENTS / 100.0);
                sheet.value(row, 3, STEP_CENTS / 100.0);
                if (isReserved(lot)) {
                    sheet.value(row, 4, RESERVE_CENTS / 100.0);
                }
            }
        }
        return list;
    }

    private static boolean isReserved(int lot) {
        return lot % 10 == 0;
    }

    private CompletableFuture<BidResult> bid(SaleLedger ledger, String sale, int lot, int raise) {
        int bidder = (lot * 7 + raise) % BIDDERS;
        long cents = START_CENTS + raise * STEP_CENTS;
        return bidders.get(bidder)
                .say(sale, SaleWord.bid(Integer.toString(lot), cents, 0))
                .thenApply(answer -> {
                    ledger.answered(lot, uid(bidder).toString(), cents, answer);
                    return answer;
                });
    }

    private SaleLedger sellLive(String sale) throws Exception {
        SaleLedger ledger = new SaleLedger("12.5", EveningIT::isReserved);
        for (int lot = 1; lot <= LIVE_LOTS; lot++) {
            List<CompletableFuture<BidResult>> bids = new ArrayList<>();
            for (int raise = 0; raise < BIDS_A_LOT; raise++) {
                bids.add(bid(ledger, sale, lot, raise));
            }
            if (lot == LIVE_LOTS / 3) {
                cluster.process(cluster.awaitRole("active")).kill();
            } else if (lot == LIVE_LOTS * 2 / 3) {
                cluster.process(cluster.awaitRole("inm")).kill();
            }
            for (CompletableFuture<BidResult> bid : bids) {
                await(bid);
            }
            if (lot % 10 == 5) { // somebody in the room holds up a paddle
                long cents = START_CENTS + BIDS_A_LOT * STEP_CENTS;
                ledger.answered(
                        lot,
                        "paddle " + ROOM_PADDLE,
                        cents,
                        await(clerk.say(sale, SaleWord.bid("", cents, ROOM_PADDLE))));
            }
            assertThat(await(clerk.say(sale, isReserved(lot) ? SaleWord.passed("") : SaleWord.sold("")))
                            .accepted())
                    .as("the hammer of lot %s", lot)
                    .isTrue();
            await(clerk.say(sale, SaleWord.next("")));
        }
        assertThat(await(clerk.say(sale, SaleWord.end())).accepted()).isTrue();
        return ledger;
    }

    /** Bids on all lots at once, with a power cut in the middle. */
    private SaleLedger sellSilently(String sale) throws Exception {
        SaleLedger ledger = new SaleLedger("0", EveningIT::isReserved);
        for (GavelClient bidder : bidders) {
            assertThat(await(bidder.say(sale, SaleWord.bid("1", START_CENTS, 0)))
                            .accepted())
                    .as("a bid before the beginning")
                    .isFalse();
        }
        assertThat(await(clerk.say(sale, SaleWord.begin())).accepted()).isTrue();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int raise = 0; raise < BIDS_A_LOT; raise++) {
            for (int lot = 1; lot <= SILENT_LOTS; lot++) {
                answers.add(bid(ledger, sale, lot, raise));
            }
        }
        assertThat(ledger.awaitAccepted(BIDDERS))
                .as(
                        "bids are accepted; the first was answered %s",
                        answers.get(0).getNow(null))
                .isTrue();
        nodes.forEach(LocalNode::kill);
        for (LocalNode node : nodes) {
            assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
        }
        nodes.replaceAll(node -> cluster.processes().start(node.launch()));
        for (CompletableFuture<?> answer : answers) {
            await(answer);
        }
        assertThat(await(clerk.say(sale, SaleWord.closeLots(""))).accepted()).isTrue();
        return ledger;
    }

    /** Returns the bills that the organiser gets, in cents, by sale and bidder. */
    private Map<String, Map<String, Long>> bills() throws Exception {
        // The status of all seven nodes is needed: after the power cut the watcher may for a while reach none, or only
        // idle ones.
        assertThat(cluster.watched()
                        .await(
                                c -> c.isSettled(NODES)
                                        && c.statuses().stream()
                                                .allMatch(s -> s.auctionId().isEmpty()),
                                ProcessCluster.PATIENCE_MS))
                .as("both are over")
                .isTrue();
        ProcessCluster.Ended results = cluster.run(home, "results", "--json");
        assertThat(results.exitCode()).as(results.err()).isZero();
        Map<String, Map<String, Long>> bills = new TreeMap<>();
        results.out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .forEach(one -> bills.computeIfAbsent(
                                one.get("auctionId").getAsString().replaceAll("-\\d+$", ""), sale -> new TreeMap<>())
                        .merge(who(one), one.get("owedCents").getAsLong(), Long::sum));
        return bills;
    }

    private static String who(JsonObject purchase) {
        String name = purchase.get("winnerName").getAsString();
        return name.startsWith("paddle ") ? name : purchase.get("winner").getAsString();
    }
}
