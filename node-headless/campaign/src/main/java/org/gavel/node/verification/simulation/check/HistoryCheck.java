package org.gavel.node.verification.simulation.check;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.identity.Uid;

/** Checks that a fresh client reads exactly the reference model's history, also after the end (invariant 18). */
final class HistoryCheck {

    private static final long WAIT_MS = 30_000;
    private static final int PRIVATE_READERS = 2;

    /** Small pages make the client put many of them together. */
    private static final int PAGE_LINES = 40;

    private final World world;
    private final SimulatedClient client;

    HistoryCheck(World world, SimulatedClient client) {
        this.world = world;
        this.client = client;
    }

    /** Returns false if bids kept coming, so that no two reads found the same history. */
    boolean judge(String auctionId, Supplier<AuctionRecord> record) {
        List<Uid> readers = Stream.concat(
                        Stream.of(Uid.NOBODY),
                        record.get().model().history().privateReaders().stream().limit(PRIVATE_READERS))
                .toList();
        return readers.stream()
                .allMatch(reader ->
                        judge(HistoryQuery.of(auctionId, "").seenBy(reader).limitedTo(PAGE_LINES), record));
    }

    private boolean judge(HistoryQuery query, Supplier<AuctionRecord> record) {
        HistoryPage page = await(query, histories -> histories.page(query));
        for (long endMs = world.nowMs() + WAIT_MS; world.nowMs() < endMs; ) {
            HistoryPage known = page;
            long index = record.get().log().lastIndex();
            page = await(
                    query, histories -> known.hasEarlier() ? histories.withEarlier(known) : histories.follow(known));
            if (page.status() == HistoryPage.Status.PROVISIONAL) {
                world.run(WAIT_MS / PAGE_LINES);
            } else if (!known.hasEarlier() && record.get().log().lastIndex() == index) {
                compare(page, record.get().model().history());
                return true;
            }
        }
        return false;
    }

    private static void compare(HistoryPage page, ReferenceHistory expected) {
        Optional<String> problem = expected.differenceTo(
                        ofLog(page), page.query().reader())
                .or(() -> page.lines().stream()
                        .filter(line -> line.atMs().isEmpty())
                        .map(line -> line + " has no time")
                        .findFirst());
        if (problem.isPresent()) {
            throw violation(page.query(), problem.get());
        }
    }

    /** The reference model follows the auction's log, which does not have the ledger's corrections. */
    private static HistoryPage ofLog(HistoryPage page) {
        return page.withLines(page.lines().stream()
                .filter(line -> !line.kind().isFromLedger())
                .toList());
    }

    private HistoryPage await(HistoryQuery query, Function<AuctionHistories, CompletableFuture<HistoryPage>> read) {
        for (long endMs = world.nowMs() + WAIT_MS; world.nowMs() < endMs; world.run(WAIT_MS / PAGE_LINES)) {
            CompletableFuture<HistoryPage> page = CompletableFuture.supplyAsync(
                            client.client()::histories, client.host()::execute)
                    .thenCompose(read);
            if (world.runUntil(page::isDone, WAIT_MS) && !page.isCompletedExceptionally()) {
                return page.join();
            }
        }
        throw violation(query, "it cannot be read");
    }

    private static Violation violation(HistoryQuery query, String problem) {
        return new Violation(
                InvariantNames.HISTORY_KEPT,
                "the history of " + query.auctionId() + ", as " + query.reader() + " sees it: " + problem);
    }
}
