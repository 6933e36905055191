package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;
import com.google.gson.annotations.SerializedName;
import java.util.Map;
import org.gavel.protocol.auction.DescribedLot;
import org.gavel.protocol.auction.FlatFields;
import org.gavel.protocol.auction.FlatLotJson;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;

/**
 * One lot of a sale, as it is shown to users. Amounts are in cents.
 *
 * @param lot the lot number from the organiser's list
 * @param reserveMet whether the highest bid reaches the reserve, whose amount stays secret; null if there is no reserve
 * @param priceCents the highest bid, or the start price
 * @param minimumCents the minimum next bid; 0 while the lot is not open
 * @param runnerUp the best bid of anybody other than the high bidder, or null; it is kept when the lot has ended
 * @param fixedPrice the offer and the purchases if many can buy the lot, and otherwise null. Its price is also the
 *     {@code buyNowCents} while any are left.
 * @param bidsAtLeast true if the lot may have more bids than {@code bids}, after a removal from a very long history;
 *     otherwise null
 */
@JsonAdapter(FlatLotJson.class)
@FlatFields("lot texts state reserveMet priceCents minimumCents bids leader leaderName paddle calls endsAtMs runnerUp"
        + " soldAtMs buyNowCents maximumCents valueCents fixedPrice bidsAtLeast")
public record LotInfo(
        String lot,
        LotTexts texts,
        @SerializedName("state") @JsonAdapter(WordJson.class) LotPhase phase,
        Boolean reserveMet,
        long priceCents,
        long minimumCents,
        long bids,
        HighBidder highBidder,
        Bid runnerUp,
        Timing timing,
        Amounts amounts,
        FixedPriceInfo fixedPrice,
        Boolean bidsAtLeast)
        implements DescribedLot {
    /**
     * The bidder who is winning a lot, or has won it.
     *
     * @param id the bidder's ID (16 hex digits), or null if the lot has no bid
     * @param name the bidder's name, or null if the lot has no bid
     * @param paddle the bidder's paddle, or 0
     */
    public record HighBidder(
            @SerializedName("leader") String id, @SerializedName("leaderName") String name, int paddle) {
        public static final HighBidder NOBODY = new HighBidder(null, null, 0);

        /** Returns the high bidder of a standing, who holds this paddle. */
        public static HighBidder of(Standing standing, int paddle) {
            return standing.bids() > 0
                    ? new HighBidder(standing.leader().toString(), standing.leaderName(), paddle)
                    : new HighBidder(null, null, paddle);
        }

        /** Returns this high bidder as the ledger knows the bidders of a sale. */
        public Bidder in(String saleId) {
            return new Bidder(saleId, Uid.parseHex(id), paddle, name == null ? "" : name);
        }

        public boolean isNobody() {
            return id == null;
        }
    }

    /**
     * How near a lot is to its end. The times are by the sale's clock ({@link SaleInfo.Position#timeMs}).
     *
     * @param calls 0, 1 (going once) or 2 (going twice)
     * @param endsAtMs the end time; 0 if no clock ends the lot
     * @param soldAtMs the time of the hammer, which tells two sales of one lot apart; 0 unless sold
     */
    public record Timing(int calls, long endsAtMs, long soldAtMs) {
        public static final Timing NONE = new Timing(0, 0, 0);
    }

    /**
     * The amounts that only some lots have. Each is null if the lot lacks it.
     *
     * @param buyNowCents the buy-now price while it is offered, which includes the time before the lot opens
     * @param maximumCents the maximum of the client that asked, while that client is winning the open lot
     * @param valueCents the lot's stated value
     */
    public record Amounts(Long buyNowCents, Long maximumCents, Long valueCents) {
        public static final Amounts NONE = new Amounts(null, null, null);

        /** Creates the amounts from numbers in which 0 stands for an absent one. */
        public static Amounts of(long buyNowCents, long maximumCents, long valueCents) {
            return new Amounts(orNull(buyNowCents), orNull(maximumCents), orNull(valueCents));
        }
    }

    /**
     * A bid and who made it.
     *
     * @param bidder the bidder's ID (16 hex digits)
     * @param name the bidder's name, or an empty string if the paddle has none
     */
    public record Bid(String bidder, String name, int paddle, long amountCents) {}

    /** Describes a lot as this reader sees it. Its {@code fixedPrice} is null if it takes bids. */
    public static LotInfo of(
            LotState state, int paddle, Bid runnerUp, FixedPriceInfo fixedPrice, SaleTerms terms, Uid reader) {
        boolean clocked = terms.way() != SaleWay.LIVE;
        boolean led = state.standing().bids() > 0;
        boolean open = state.phase() == LotPhase.OPEN;
        return new LotInfo(
                state.lot().number(),
                state.lot().texts(),
                state.phase(),
                state.lot().reserveCents() == 0
                        ? null
                        : led && state.standing().priceCents() >= state.lot().reserveCents(),
                state.phase() == LotPhase.WAITING || fixedPrice != null
                        ? state.lot().openingCents()
                        : state.standing().priceCents(),
                open ? state.standing().minimumCents() : 0,
                state.standing().bids(),
                HighBidder.of(state.standing(), paddle),
                runnerUp,
                new Timing(
                        state.calls(),
                        open && clocked ? state.standing().endsAtMs() : 0,
                        state.phase() == LotPhase.SOLD ? state.standing().endsAtMs() : 0),
                Amounts.of(
                        state.buyNowOffer(terms),
                        state.maximumOf(reader),
                        state.lot().valueCents()),
                fixedPrice,
                state.isCountPartial() ? true : null);
    }

    /** Returns this lot with names for a high bidder, a runner-up and buyers who have none. */
    LotInfo withGuestNames(Map<Integer, String> guests) {
        String name = "".equals(highBidder.name) ? guests.getOrDefault(highBidder.paddle, "") : highBidder.name;
        Bid second = runnerUp == null || !runnerUp.name.isEmpty()
                ? runnerUp
                : new Bid(
                        runnerUp.bidder,
                        guests.getOrDefault(runnerUp.paddle, ""),
                        runnerUp.paddle,
                        runnerUp.amountCents);
        return new LotInfo(
                lot,
                texts,
                phase,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                new HighBidder(highBidder.id, name, highBidder.paddle),
                second,
                timing,
                amounts,
                fixedPrice == null ? null : fixedPrice.withGuestNames(guests),
                bidsAtLeast);
    }

    private static Long orNull(long cents) {
        return cents == 0 ? null : cents;
    }

    /** Returns the high bidder's name and paddle, or an empty string if the lot has no bid. */
    public String who() {
        return highBidder.isNobody() ? "" : who(highBidder.name, highBidder.paddle);
    }

    static String who(String name, int paddle) {
        return name.isEmpty() ? "paddle " + paddle : name + " (" + paddle + ")";
    }

    /** Returns true if the lot may have more bids than it counts. */
    public boolean isCountPartial() {
        return Boolean.TRUE.equals(bidsAtLeast);
    }

    public boolean hasFixedPrice() {
        return fixedPrice != null;
    }

    /** Returns what the lot has raised so far: its purchases, or its price once it is sold. */
    public long soldCents() {
        return hasFixedPrice() ? fixedPrice.totalCents() : isSold() ? priceCents : 0;
    }

    public boolean isOpen() {
        return phase() == LotPhase.OPEN;
    }

    public boolean isSold() {
        return phase() == LotPhase.SOLD;
    }
}
