package org.gavel.node.cli;

import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.ledger.Ledger;

/** Answers at once what a test put there, and notes what it was asked. */
public final class FakeAuctionHouse extends WrappedHouse {
    static final NodeInfo AMBER = new NodeInfo("00000000000000a1", "amber", "127.0.0.1:4711", Duty.ACTIVE, "lamp-3", 7, 140, null);
    List<SurvivingReplica> survivors = List.of();
    static final NodeInfo BIRCH = new NodeInfo("b200000000000000", "birch", "127.0.0.1:4712", Duty.INM, null, 8, 0, null);
    private static final String NO_SALES = "this cluster has only a single auction";

    public final List<String> asked = new ArrayList<>();
    public ClientException failure;
    String bidOutcome = "{\"type\":\"bid\",\"result\":\"accepted\",\"priceCents\":12500,\"minimumCents\":13000}";
    public List<AuctionEvent> events = List.of();
    public Quote quote = Quote.UNKNOWN;
    public boolean endsAtOnce = true;
    public ClientException endsBy;
    NoticeKind notice = NoticeKind.RECONNECTING;
    public boolean closed;
    private final List<AuctionListener> followed = new ArrayList<>();
    /** What runs, and what is over. */
    List<AuctionInfo> auctions = List.of(auction());
    /** Of bids, if it is not to come at once. */
    CompletableFuture<BidResult> lateAnswer;
    /** Only lamp-3 is known. */
    public boolean unknownAuctions;

    FakeAuctionHouse() {
        super(new RefusingHouse(NO_SALES));
        on(HouseCall.ReadLedger.class, call -> CompletableFuture.completedFuture(Ledger.EMPTY));
        on(HouseCall.ReadTitle.class, call -> CompletableFuture.completedFuture(Ledger.EMPTY.title()));
        on(HouseCall.ListItems.class, call -> answer("list", aList(List.of(new ItemInfo("lamp", "Brass lamp", null, 4_000, 500, null, null, null, false)), auctions).build()));
        on(HouseCall.ReadStatus.class, call -> answer("status", aStatus("gavel").viewId("1.3").inm(BIRCH.uid()).nodes(List.of(BIRCH, AMBER)).auctions(auctions).build()));
        on(HouseCall.Start.class, call -> answer("start " + call.request(), new StartResult("lamp-3", 4, "127.0.0.1:4711", AMBER.uid())));
        on(HouseCall.Join.class, call -> answerJoin(call.auctionId(), call.listener()));
        on(HouseCall.Watch.class, call -> answer("watch " + call.auctionId(), null));
        on(HouseCall.ReadQuote.class, call -> CompletableFuture.completedFuture(quote));
        on(HouseCall.Bid.class, call -> answerBid(call.auctionId(), call.amountCents(), call.note()));
        on(HouseCall.Say.class, call -> answerSay(call.saleId(), call.word()));
        on(HouseCall.Leave.class, call -> answer("leave " + call.auctionId(), new LeaveResult(call.auctionId(), 9)));
        on(HouseCall.InjectFault.class, call -> answer(call.fault() + " " + call.node() + " " + call.forMs(), AMBER));
        on(HouseCall.Forget.class, call -> answer("forget " + call.node(), AMBER));
        on(HouseCall.FindSurvivors.class, call -> CompletableFuture.completedFuture(survivors));
        on(HouseCall.Recover.class, call -> answer("recover " + call.replica().auctionId(), null));
        on(HouseCall.Release.class, call -> answer("release " + call.itemId(), null));
    }

    private <T> CompletableFuture<T> answer(String question, T answer) {
        asked.add(question);
        Matcher auction = Pattern.compile("(?:bid|leave|join) (.*?)(?: \\d+ null)?").matcher(question);
        if (unknownAuctions && auction.matches() && !auction.group(1).equals("lamp-3")) {
            return CompletableFuture.failedFuture(UnknownId.AUCTION.refusal(auction.group(1)));
        }
        return failure == null ? CompletableFuture.completedFuture(answer) : CompletableFuture.failedFuture(failure);
    }

    private static AuctionInfo auction() {
        return anAuction("lamp-3").group(4).itemId("lamp").title("Banker's lamp").active(AMBER.uid()).followers(List.of(BIRCH.uid())).priceCents(12_500).leader("mika").bids(3).endsInMs(42_000).notice("no tolerance: 1 + 1").build();
    }

    private CompletableFuture<JoinResult> answerJoin(String auctionId, AuctionListener listener) {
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

    private CompletableFuture<BidResult> answerBid(String auctionId, long amountCents, String note) {
        CompletableFuture<BidResult> answer = answer("bid " + auctionId + " " + amountCents + " " + note, new BidResult(7, ReportedOutcome.of(bidOutcome)));
        return lateAnswer == null ? answer : lateAnswer;
    }

    /** Takes a single item's bid that names its currency. */
    private CompletableFuture<BidResult> answerSay(String auctionId, SaleWord word) {
        return word.namedCurrency().isEmpty() ? CompletableFuture.failedFuture(new RefusedException(NO_SALES))
            : answerBid(auctionId, word.amountCents(), (word.text().isEmpty() ? null : word.text()) + " in " + word.namedCurrency());
    }

    @Override
    public void close() {
        closed = true;
        followed.forEach(listener -> listener.onEnd(new NoAnswerException("the client was closed")));
    }
}
