package org.gavel.desktop.testing;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;

/** Answers every query at once from one list of lines, which a test fills. */
public final class FakeHistories implements AuctionHistories {
    public static final long EVENING_MS = 1_797_879_600_000L;

    public final List<HistoryLine> lines = new CopyOnWriteArrayList<>();
    public final List<HistoryQuery> queries = new CopyOnWriteArrayList<>();
    public final List<LateBid> late = new CopyOnWriteArrayList<>();
    public volatile long unrecorded;
    public volatile OptionalLong restedSinceMs = OptionalLong.empty();
    public volatile RuntimeException failure;

    public static HistoryLine bid(long seq, String name, long cents) {
        return line(HistoryLine.Kind.BID, seq, 0, name, cents, "");
    }

    public static HistoryLine line(
            HistoryLine.Kind kind, long seq, long afterMs, String name, long cents, String reason) {
        return new HistoryLine(
                seq,
                OptionalLong.of(EVENING_MS + afterMs),
                "",
                kind,
                HistoryLine.Source.PHONE,
                new Person(new Uid(name.hashCode()), name, 0),
                Person.NOBODY,
                cents,
                1,
                false,
                Reason.ofText(reason));
    }

    /** Answers a client's calls about histories. */
    public void answerFor(WrappedHouse client) {
        client.on(HouseCall.ReadHistory.class, call -> page(call.query()))
                .on(HouseCall.PreviewRemoval.class, call -> previewRemoval(call.saleId(), call.paddle()))
                .on(HouseCall.PreviewUndo.class, call -> previewUndo(call.saleId(), call.lot(), call.paddle()))
                .on(HouseCall.ReportLate.class, call -> reportLate(call.bid()));
    }

    @Override
    public CompletableFuture<HistoryPage> page(HistoryQuery query) {
        queries.add(query);
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        List<HistoryLine> all = List.copyOf(lines);
        List<HistoryLine> range = all.stream()
                .filter(line -> line.seq() > query.afterSeq() && line.seq() < query.beforeSeq())
                .toList();
        int first = Math.max(0, range.size() - query.limit());
        long seq = all.stream().mapToLong(HistoryLine::seq).max().orElse(0);
        return CompletableFuture.completedFuture(new HistoryPage(
                query,
                range.subList(first, range.size()),
                first > 0,
                seq,
                0,
                0,
                unrecorded,
                HistoryPage.Status.RUNNING,
                restedSinceMs));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewRemoval(String saleId, int paddle) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<RemovalPreview> previewUndo(String saleId, String lot, int paddle) {
        return CompletableFuture.failedFuture(new RefusedException("the test has no preview"));
    }

    @Override
    public CompletableFuture<Void> reportLate(LateBid bid) {
        late.add(bid);
        return new CompletableFuture<>();
    }
}
