package org.gavel.desktop.testing;

import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.wire.Worded;

/** A sale that a test changes lot by lot, and reads in the form that a client reports. */
public final class SampleSale {
    public static final String ME = "0000000000000007";
    public static final String NOA = "00000000000000aa";
    private final List<LotInfo> lots = new ArrayList<>();
    private final String way;
    private final List<String> clerks;
    private String state = "running";
    private String front;
    private long seq;
    private List<BidderInfo> bidders = List.of(new BidderInfo(17, NOA, "noa", 1, null));

    private SampleSale(String way, String clerk) {
        this.way = way;
        clerks = List.of(clerk);
    }

    /** Creates a sale whose lots are all waiting and numbered from 1. */
    public static SampleSale waiting(String way, int count, String clerk) {
        SampleSale sale = new SampleSale(way, clerk);
        for (int i = 1; i <= count; i++) {
            sale.lots.add(aLotInfo(Integer.toString(i), LotTexts.of("Thing " + i, null))
                    .phase(LotPhase.WAITING)
                    .priceCents(1_000)
                    .build());
        }
        return sale;
    }

    private SampleSale put(int number, String newState, String leader, long priceCents, long bids, int calls) {
        LotInfo lot = lots.get(number - 1);
        boolean open = newState.equals("open");
        lots.set(
                number - 1,
                aLotInfo(lot.lot(), LotTexts.of(lot.title(), null))
                        .phase(Worded.of(LotPhase.class, newState))
                        .priceCents(priceCents)
                        .minimumCents(open ? bids == 0 ? priceCents : priceCents + 100 : 0)
                        .bids(bids)
                        .leader(leader)
                        .leaderName(leader == null ? null : leader.equals(ME) ? "mika" : "noa")
                        .paddle(leader == null ? 0 : leader.equals(ME) ? 501 : 17)
                        .calls(calls)
                        .endsAtMs(open && !way.equals("live") ? 60_000 : 0)
                        .build());
        seq++;
        return this;
    }

    /** Opens a lot. Unless the sale is silent, it becomes the current lot. */
    public SampleSale open(int number) {
        front = way.equals("silent") ? null : Integer.toString(number);
        return put(number, "open", null, 1_000, 0, 0);
    }

    /** Opens a lot of which any number can be bought at a fixed price. */
    public SampleSale offer(int number, long cents) {
        LotInfo lot = open(number).lots.get(number - 1);
        FixedPriceInfo offer = new FixedPriceInfo(cents, null, 0, List.of(), null);
        lots.set(
                number - 1,
                aLotInfo(lot.lot(), lot.texts())
                        .phase(lot.phase())
                        .priceCents(cents)
                        .minimumCents(cents)
                        .endsAtMs(lot.timing().endsAtMs())
                        .buyNowCents(cents)
                        .fixedPrice(offer)
                        .build());
        return this;
    }

    public SampleSale bid(int number, String leader, long cents) {
        return put(number, "open", leader, cents, lots.get(number - 1).bids() + 1, 0);
    }

    public SampleSale call(int number, int calls) {
        LotInfo lot = lots.get(number - 1);
        return put(number, "open", lot.highBidder().id(), lot.priceCents(), lot.bids(), calls);
    }

    /**
     * Closes a lot.
     *
     * @param newState sold, passed or withdrawn
     */
    public SampleSale end(int number, String newState) {
        LotInfo lot = lots.get(number - 1);
        return put(number, newState, lot.highBidder().id(), lot.priceCents(), lot.bids(), 0);
    }

    /**
     * Changes the sale's state.
     *
     * @param newState prepared, running, paused or finished
     */
    public SampleSale state(String newState) {
        state = newState;
        seq++;
        return this;
    }

    /** Puts both bidders on one bill. */
    public SampleSale merge() {
        bidders = List.of(new BidderInfo(17, NOA, "noa", 1, 17), new BidderInfo(501, ME, "mika", 1, 17));
        return this;
    }

    public SaleInfo info() {
        return aSale("evening-1", "An evening")
                .way(Worded.of(SaleWay.class, way))
                .phase(Worded.of(SalePhase.class, state))
                .seq(seq)
                .front(front)
                .premiumPermille(100)
                .clerks(clerks)
                .you(ME)
                .lots(List.copyOf(lots))
                .bidders(bidders)
                .build();
    }
}
