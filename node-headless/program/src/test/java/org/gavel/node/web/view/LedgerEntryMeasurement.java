package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Test;

/**
 * Measures the CPU time of one ledger entry at a small and a large event. A desk records entries in a real cluster.
 * After each one, another client does what a web node does when it polls: it reads the directory and the ledger, and
 * finds the accounts that have changed. The build does not run this class.
 */
class LedgerEntryMeasurement {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /** The last guests in the queue, whose entries are measured. All other buyers have paid by then. */
    private static final int SERVED = 50;

    private static final int ROUNDS = Integer.getInteger("gavel.rounds", 4);
    /** With an open lot, the sale is still running during the checkout. */
    private static final int OPEN_LOTS = Integer.getInteger("gavel.openLots", 0);

    private enum Kind {
        CHARGE,
        CORRECTION,
        PAYMENT,
        REVERSAL,
        COLLECTION,
        NAMING
    }

    private record Cost(long deskNs, long webNs, long nodesNs) {}

    @Test
    void atTenTimesTheSize() throws Exception {
        try (Event small = new Event(100);
                Event large = new Event(1_000)) {
            small.sell();
            large.sell();
            // The two events take turns, so that the compiler has done the same for both.
            for (int round = 0; round < ROUNDS; round++) {
                for (int buyer = 1; buyer <= SERVED; buyer++) {
                    small.serve(buyer, round);
                    large.serve(buyer, round);
                }
            }
            System.out.println("median CPU time in µs, at 100 lots and 200 guests -> at 1,000 lots and 2,000 guests");
            for (Kind kind : Kind.values()) {
                List<Cost> few = small.costs.get(kind);
                List<Cost> many = large.costs.get(kind);
                if (few != null) {
                    System.out.printf(
                            "%-10s  desk %s  web node %s  all four nodes %s%n",
                            kind,
                            compare(few, many, Cost::deskNs),
                            compare(few, many, Cost::webNs),
                            compare(few, many, Cost::nodesNs));
                }
            }
        }
    }

    private static String compare(List<Cost> few, List<Cost> many, ToLongFunction<Cost> ns) {
        double small = medianUs(few, ns);
        double large = medianUs(many, ns);
        return String.format(Locale.ROOT, "%5.0f -> %5.0f (%4.1f times)", small, large, large / small);
    }

    private static double medianUs(List<Cost> costs, ToLongFunction<Cost> ns) {
        return costs.stream().mapToLong(ns).sorted().toArray()[costs.size() / 2] / 1_000.0;
    }

    /** Has twice as many guests as lots. Odd lots go to paddles on the guest list, and even ones to phones. */
    private static final class Event implements AutoCloseable {
        private final int lots;
        private final WebCluster cluster;
        private final GavelClient desk;
        private final GavelClient web;
        private final long deskThread;
        private final long webThread;
        private final long[] nodeThreads;
        private final Map<Kind, List<Cost>> costs = new EnumMap<>(Kind.class);
        private String saleId;
        private Ledger ledger;
        private GuestBills bills = GuestBills.UNKNOWN;

        Event(int lots) throws Exception {
            this.lots = lots;
            long lastThread = Arrays.stream(THREADS.getAllThreadIds()).max().orElseThrow();
            cluster = new WebCluster("ledger-" + lots, null, WebCluster.NODES_FOR_ONE_SALE, 0);
            desk = cluster.clerk();
            deskThread = threadOf(desk);
            nodeThreads = Arrays.stream(THREADS.getAllThreadIds())
                    .filter(id -> id > lastThread && id != deskThread)
                    .toArray();
            web = cluster.client("web");
            webThread = threadOf(web);
        }

        private static long threadOf(GavelClient client) throws Exception {
            return await(client.withClient(any ->
                    CompletableFuture.completedFuture(Thread.currentThread().getId())));
        }

        void sell() throws Exception {
            saleId = cluster.startSale(IntStream.rangeClosed(1, lots)
                    .mapToObj(lot -> aLot("" + lot, "Lot " + lot)
                            .start(10_00)
                            .increment(1_00)
                            .build())
                    .toList());
            List<Integer> room = IntStream.rangeClosed(1, lots / 2).boxed().toList();
            List<Changes.Listed> list = room.stream()
                    .map(paddle -> new Changes.Listed(paddle, "Guest " + paddle))
                    .toList();
            await(desk.recordAll(await(desk.ledger()).changes().guestList(list), ""));
            await(desk.addTokens(room));
            for (int paddle : room) {
                cluster.command(saleId, SaleWord.bid("" + (2 * paddle - 1), 10_00, paddle));
            }
            bidFromPhones(2 * lots - room.size());
            for (int lot = 1; lot <= lots - OPEN_LOTS; lot++) {
                cluster.command(saleId, SaleWord.closeLots("" + lot));
            }
            Eventually.USUALLY.holds("the lots are sold", () -> {
                Ledger now = await(desk.ledger());
                return now.bills().size() == lots - OPEN_LOTS
                        && (OPEN_LOTS > 0 || now.sale(saleId).finished());
            });
            Ledger sold = await(desk.ledger());
            ledger = await(desk.recordAll(
                    sold.rows().stream()
                            .skip(SERVED)
                            .filter(ResultRow::isSold)
                            .map(row -> sold.changes().pay(row.buyer(), PaymentMethod.CARD))
                            .toList(),
                    ""));
            assertThat(ledger.guests()).hasSize(2 * lots);
            assertThat(ledger.unpaid()).hasSize(SERVED);
            poll();
        }

        private void bidFromPhones(int phones) throws Exception {
            WebCluster.Node node = cluster.add(true);
            Phone stranger = new Phone(node.url());
            Eventually.USUALLY.holds(
                    "the page is served", () -> stranger.status(Phone.API + "/sales/" + saleId) == 200);
            NewTokens tokens = new NewTokens();
            for (int phone = 1; phone <= phones; phone++) {
                String token = tokens.get();
                await(desk.checkIn("Phone " + phone, token));
                if (2 * phone <= lots) {
                    stranger.withToken(token)
                            .bid(saleId, "" + 2 * phone, "amountCents", 10_00)
                            .ok();
                }
            }
            node.stop();
        }

        /** The first round only warms up. The last two kinds follow in the last round, since they work only once. */
        void serve(int lot, int round) throws Exception {
            for (Kind kind : Kind.values()) {
                if (kind.compareTo(Kind.COLLECTION) < 0 || round == ROUNDS - 1) {
                    Cost cost = record(kind, "" + lot, round);
                    if (round > 0) {
                        costs.computeIfAbsent(kind, any -> new ArrayList<>()).add(cost);
                    }
                }
            }
        }

        private Cost record(Kind kind, String lot, int round) throws Exception {
            int paddle = ledger.row(saleId, lot).buyer().paddle();
            Cost before = used();
            ledger = await(desk.withClient(client -> client.record(prepare(kind, paddle, lot, round), "")
                    .thenApply(after -> {
                        assertThat(after.bills(after.guest("" + paddle))).hasSize(1);
                        return after;
                    })));
            poll();
            Cost after = used();
            return new Cost(after.deskNs - before.deskNs, after.webNs - before.webNs, after.nodesNs - before.nodesNs);
        }

        private Change prepare(Kind kind, int paddle, String lot, int round) {
            Guest guest = ledger.guest("" + paddle);
            Changes changes = ledger.changes();
            return switch (kind) {
                case CHARGE -> changes.charge(guest, "Raffle", 5_00, null);
                case CORRECTION -> changes.correct(saleId, lot, guest, 11_00L + round);
                case PAYMENT -> changes.pay(guest, PaymentMethod.CASH);
                case REVERSAL -> changes.reverse(ledger.entries().size());
                case COLLECTION -> changes.collect(guest);
                case NAMING -> changes.rename(guest, "Buyer " + lot);
            };
        }

        private void poll() throws Exception {
            await(web.withClient(
                    client -> client.web().directory().thenCombine(client.ledger(), (directory, latest) -> {
                        GuestBills before = bills;
                        bills = before.next(latest, directory);
                        return bills.changedSince(before);
                    })));
        }

        private Cost used() {
            return new Cost(
                    THREADS.getThreadCpuTime(deskThread),
                    THREADS.getThreadCpuTime(webThread),
                    Arrays.stream(nodeThreads).map(THREADS::getThreadCpuTime).sum());
        }

        @Override
        public void close() throws IOException {
            cluster.close();
        }
    }
}
