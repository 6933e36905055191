package org.gavel.desktop.screens.auctions;

import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;

/**
 * Stands for the client's replica where a test scripts the events of a single auction. After each event, it tells the
 * listener the sale of one lot that the events describe.
 */
final class ScriptedAuction implements AuctionListener {
    private final AuctionListener listener;
    private final Map<String, BidderInfo> bidders = new LinkedHashMap<>();
    private JsonObject item = new JsonObject();
    private String seller = "";
    private ReportedOutcome standing;

    private ScriptedAuction(AuctionListener listener) {
        this.listener = listener;
    }

    /** Returns the listener itself if it follows a sale, whose state a test gives directly. */
    static AuctionListener around(AuctionListener listener) {
        return listener.seesAuctionAsSale() ? new ScriptedAuction(listener) : listener;
    }

    @Override
    public void onEvent(AuctionEvent event) {
        ReportedOutcome outcome = event.outcome();
        boolean accepted = outcome.isAccepted();
        if (event.kind() == EventKind.SNAPSHOT) {
            restore(outcome);
        } else if (event.kind() == EventKind.LEFT) {
            bidders.remove(outcome.by());
        } else if (accepted && !outcome.by().isEmpty()) {
            bidders.put(outcome.by(), new BidderInfo(0, outcome.by(), outcome.name(), outcome.isBid() ? 1 : 0, null));
        }
        boolean closed = event.kind() == EventKind.CLOSED;
        standing = closed
                        || event.kind() == EventKind.JOINED && standing == null
                        || outcome.priceCents() != ReportedOutcome.ABSENT
                ? outcome
                : standing;
        SaleInfo sale = standing == null ? null : sale(event, closed);
        synchronized (listener) { // A test must not see the event without the state.
            listener.onEvent(event);
            if (sale != null) {
                listener.onSale(sale);
            }
        }
    }

    private void restore(ReportedOutcome snapshot) {
        JsonObject state = JsonParser.parseString(snapshot.json()).getAsJsonObject();
        item = state.has("item") ? state.getAsJsonObject("item") : new JsonObject();
        seller = state.has("seller") ? state.get("seller").getAsString() : "";
        bidders.clear();
        for (JsonElement one : state.has("participants") ? state.getAsJsonArray("participants") : new JsonArray()) {
            JsonObject bidder = one.getAsJsonObject();
            String id = bidder.get("uid").getAsString();
            bidders.put(
                    id,
                    new BidderInfo(
                            0,
                            id,
                            bidder.get("name").getAsString(),
                            bidder.get("bids").getAsLong(),
                            null));
        }
    }

    private SaleInfo sale(AuctionEvent event, boolean closed) {
        String leader = standing.sold() ? standing.winner() : standing.leader();
        boolean led = !leader.isEmpty();
        Boolean reserveMet = item.has("reserveCents")
                ? led && standing.priceCents() >= item.get("reserveCents").getAsLong()
                : null;
        LotInfo lot = aLotInfo("1", LotTexts.of("", null))
                .phase(!closed ? LotPhase.OPEN : standing.sold() ? LotPhase.SOLD : LotPhase.PASSED)
                .reserveMet(reserveMet)
                .priceCents(standing.priceCents())
                .minimumCents(standing.minimumCents())
                .bids(Math.max(0, standing.bids()))
                .leader(led ? leader : null)
                .leaderName(led ? standing.leaderName() : null)
                .build();
        SaleTerms terms = !item.has("incrementCents")
                ? null
                : new SaleTerms(
                        SaleWay.TIMED,
                        0,
                        0,
                        0,
                        0,
                        "",
                        new Steps(List.of(
                                new Steps.Step(0, item.get("incrementCents").getAsLong()))));
        return aSale(event.auctionId(), "")
                .way(SaleWay.TIMED)
                .phase(closed ? SalePhase.FINISHED : SalePhase.RUNNING)
                .seq(event.seq())
                .timeMs(event.timeMs())
                .front("1")
                .clerks(List.of(seller))
                .you(Auctions.ME)
                .lots(List.of(lot))
                .bidders(List.copyOf(bidders.values()))
                .deskClosed(true)
                .terms(terms)
                .build();
    }

    @Override
    public void onSale(SaleInfo sale) {
        listener.onSale(sale);
    }

    @Override
    public void onNotice(NoticeKind kind, String sentence) {
        listener.onNotice(kind, sentence);
    }

    @Override
    public void onEnd(ClientException failure) {
        listener.onEnd(failure);
    }
}
