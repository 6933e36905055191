package org.gavel.node.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.ledger.Ledger;

/** Answers at once what a test put there, and notes what it was asked. */
public final class FakeAuctionHouse implements AuctionHouse {
    static final NodeInfo AMBER = new NodeInfo("00000000000000a1", "amber", "127.0.0.1:4711", "active", "lamp-3", 7, 140);
    List<SurvivingReplica> survivors = List.of();
    static final NodeInfo BIRCH = new NodeInfo("b200000000000000", "birch", "127.0.0.1:4712", "inm", null, 8, 0);

    public final List<String> asked = new ArrayList<>();
    public ClientException failure;
    String bidOutcome = "{\"type\":\"bid\",\"result\":\"accepted\",\"priceCents\":12500,\"minimumCents\":13000}";
    public List<AuctionEvent> events = List.of();
    public Quote quote = Quote.UNKNOWN;
    public boolean endsAtOnce = true;
    public ClientException endsBy;
    String notice = "reconnecting";
    public boolean closed;
    private final List<AuctionListener> followed = new ArrayList<>();
    /** What runs, and what is over. */
    List<AuctionInfo> auctions = List.of(auction());
    /** Of bids, if it is not to come at once. */
    CompletableFuture<BidResult> lateAnswer;
    /** Only lamp-3 is known. */
    public boolean unknownAuctions;

    private <T> CompletableFuture<T> answer(String question, T answer) {
        asked.add(question);
        Matcher auction = Pattern.compile("(?:bid|leave|join) (.*?)(?: \\d+ null)?").matcher(question);
        if (unknownAuctions && auction.matches() && !auction.group(1).equals("lamp-3")) {
            return CompletableFuture.failedFuture(UnknownId.AUCTION.refusal(auction.group(1)));
        }
        return failure == null ? CompletableFuture.completedFuture(answer) : CompletableFuture.failedFuture(failure);
    }

    @Override
    public CompletableFuture<Ledger> ledger() {
        return CompletableFuture.completedFuture(Ledger.EMPTY);
    }

    @Override
    public CompletableFuture<AuctionList> list() {
        return answer("list", new AuctionList(List.of(new ItemInfo("lamp", "Brass lamp", null, 4_000, 500, null)), auctions, null));
    }

    private static AuctionInfo auction() {
        return new AuctionInfo("lamp-3", 4, "lamp", "Banker's lamp", "running", AMBER.uid(), List.of(BIRCH.uid()), 12_500, "mika", 3, 42_000, "no tolerance: 1 + 1");
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return answer("status", new ClusterStatus("gavel", "1.3", BIRCH.uid(), List.of(BIRCH, AMBER), auctions, null));
    }

    @Override
    public CompletableFuture<StartResult> start(StartRequest request) {
        return answer("start " + request, new StartResult("lamp-3", 4, "127.0.0.1:4711", AMBER.uid()));
    }

    @Override
    public CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        CompletableFuture<JoinResult> answer = answer("join " + auctionId, new JoinResult(auctionId, 2, false));
        if (!answer.isCompletedExceptionally()) {
            events.forEach(listener::onEvent);
            listener.onNotice(notice, "amber is silent");
            if (endsAtOnce) {
                listener.onEnd(endsBy);
            } else {
                followed.add(listener);
            }
        }
        return answer;
    }

    @Override
    public void watch(String auctionId, AuctionListener listener) {
        asked.add("watch " + auctionId);
    }

    @Override
    public CompletableFuture<Quote> quote(String auctionId) {
        return CompletableFuture.completedFuture(quote);
    }

    @Override
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        CompletableFuture<BidResult> answer = answer("bid " + auctionId + " " + amountCents + " " + note, new BidResult(7, Outcome.of(bidOutcome)));
        return lateAnswer == null ? answer : lateAnswer;
    }

    /** Takes a single item's bid that names its currency. */
    @Override
    public CompletableFuture<BidResult> say(String auctionId, SaleWord word) {
        return word.namedCurrency().isEmpty() ? AuctionHouse.super.say(auctionId, word)
            : bid(auctionId, word.amountCents(), (word.text().isEmpty() ? null : word.text()) + " in " + word.namedCurrency());
    }

    @Override
    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return answer("leave " + auctionId, new LeaveResult(auctionId, 9));
    }

    @Override
    public CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return answer(fault + " " + node + " " + forMs, AMBER);
    }

    @Override
    public CompletableFuture<NodeInfo> forget(String node) {
        return answer("forget " + node, AMBER);
    }

    @Override
    public CompletableFuture<List<SurvivingReplica>> survivingReplicas() {
        return CompletableFuture.completedFuture(survivors);
    }

    @Override
    public CompletableFuture<Void> recover(SurvivingReplica replica) {
        return answer("recover " + replica.auctionId(), null);
    }

    @Override
    public CompletableFuture<Void> release(String itemId) {
        return answer("release " + itemId, null);
    }

    @Override
    public void close() {
        closed = true;
        followed.forEach(listener -> listener.onEnd(new NoAnswerException("the client was closed")));
    }
}
