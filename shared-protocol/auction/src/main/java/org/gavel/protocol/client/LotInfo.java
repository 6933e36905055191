package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;
import java.util.Map;
import org.gavel.protocol.auction.DescribedLot;
import org.gavel.protocol.auction.FlatLotJson;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/**
 * One lot of a sale, as it is shown to users. Amounts are in cents.
 *
 * @param lot the lot number from the organiser's list
 * @param state waiting, open, sold, passed or withdrawn
 * @param reserveMet whether the highest bid reaches the reserve, whose amount stays secret; null if there is no reserve
 * @param priceCents the highest bid, or the start price
 * @param minimumCents the minimum next bid; 0 while the lot is not open
 * @param leader the ID of the high bidder (16 hex digits), or null
 * @param leaderName the name of the high bidder, or null
 * @param paddle the paddle of the high bidder, or 0
 * @param calls 0, 1 (going once) or 2 (going twice)
 * @param endsAtMs the end time by the sale's clock ({@link SaleInfo#timeMs}); 0 if no clock ends the lot
 * @param runnerUp the best bid of anybody other than the high bidder, or null; it is kept when the lot has ended
 * @param soldAtMs the time of the hammer by the sale's clock, which tells two sales of one lot apart; 0 unless sold
 * @param buyNowCents the buy-now price while it is offered, which includes the time before the lot opens; or null
 * @param maximumCents the maximum of the client that asked, while that client is winning the open lot; or null
 * @param valueCents the lot's stated value, or null
 * @param fixedPrice the offer and the purchases if many can buy the lot, and otherwise null. Its price is also the
 *     {@code buyNowCents} while any are left.
 * @param bidsAtLeast true if the lot may have more bids than {@code bids}, after a removal from a very long history;
 *     otherwise null
 */
@JsonAdapter(FlatLotJson.class)
public record LotInfo(
        String lot,
        LotTexts texts,
        String state,
        Boolean reserveMet,
        long priceCents,
        long minimumCents,
        long bids,
        String leader,
        String leaderName,
        int paddle,
        int calls,
        long endsAtMs,
        Bid runnerUp,
        long soldAtMs,
        Long buyNowCents,
        Long maximumCents,
        Long valueCents,
        FixedPriceInfo fixedPrice,
        Boolean bidsAtLeast)
        implements DescribedLot {
    /**
     * A bid and who made it.
     *
     * @param bidder the bidder's ID (16 hex digits)
     * @param name the bidder's name, or an empty string if the paddle has none
     */
    public record Bid(String bidder, String name, int paddle, long amountCents) {}

    /** Creates a lot whose count of bids is exact. */
    public LotInfo(
            String lot,
            LotTexts texts,
            String state,
            Boolean reserveMet,
            long priceCents,
            long minimumCents,
            long bids,
            String leader,
            String leaderName,
            int paddle,
            int calls,
            long endsAtMs,
            Bid runnerUp,
            long soldAtMs,
            Long buyNowCents,
            Long maximumCents,
            Long valueCents,
            FixedPriceInfo fixedPrice) {
        this(
                lot,
                texts,
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                leaderName,
                paddle,
                calls,
                endsAtMs,
                runnerUp,
                soldAtMs,
                buyNowCents,
                maximumCents,
                valueCents,
                fixedPrice,
                null);
    }

    /** Creates a lot without a stated value or a fixed price. */
    public LotInfo(
            String lot,
            LotTexts texts,
            String state,
            Boolean reserveMet,
            long priceCents,
            long minimumCents,
            long bids,
            String leader,
            String leaderName,
            int paddle,
            int calls,
            long endsAtMs,
            Bid runnerUp,
            long soldAtMs,
            Long buyNowCents,
            Long maximumCents) {
        this(
                lot,
                texts,
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                leaderName,
                paddle,
                calls,
                endsAtMs,
                runnerUp,
                soldAtMs,
                buyNowCents,
                maximumCents,
                null,
                null);
    }

    /** Creates a lot from single texts, of which all but the title may be null. */
    public LotInfo(
            String lot,
            String title,
            String description,
            String state,
            Boolean reserveMet,
            long priceCents,
            long minimumCents,
            long bids,
            String leader,
            String leaderName,
            int paddle,
            int calls,
            long endsAtMs,
            String seller,
            String photo,
            Bid runnerUp,
            long soldAtMs,
            Long buyNowCents,
            Long maximumCents) {
        this(
                lot,
                LotTexts.of(title, description).with(LotField.SELLER, seller).with(LotField.PHOTO, photo),
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                leaderName,
                paddle,
                calls,
                endsAtMs,
                runnerUp,
                soldAtMs,
                buyNowCents,
                maximumCents);
    }

    /** Creates a lot without a buy-now price or a maximum. */
    public LotInfo(
            String lot,
            String title,
            String description,
            String state,
            Boolean reserveMet,
            long priceCents,
            long minimumCents,
            long bids,
            String leader,
            String leaderName,
            int paddle,
            int calls,
            long endsAtMs,
            String seller,
            String photo,
            Bid runnerUp,
            long soldAtMs) {
        this(
                lot,
                title,
                description,
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                leaderName,
                paddle,
                calls,
                endsAtMs,
                seller,
                photo,
                runnerUp,
                soldAtMs,
                null,
                null);
    }

    /** Creates a lot without a runner-up or the time of a hammer. */
    public LotInfo(
            String lot,
            String title,
            String description,
            String state,
            Boolean reserveMet,
            long priceCents,
            long minimumCents,
            long bids,
            String leader,
            String leaderName,
            int paddle,
            int calls,
            long endsAtMs,
            String seller,
            String photo) {
        this(
                lot,
                title,
                description,
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                leaderName,
                paddle,
                calls,
                endsAtMs,
                seller,
                photo,
                null,
                0);
    }

    /** Describes a lot that takes bids. */
    public static LotInfo of(LotState state, int paddle, Bid runnerUp, SaleTerms terms, Uid reader) {
        return of(state, paddle, runnerUp, null, terms, reader);
    }

    /** Describes a lot of either kind. */
    public static LotInfo of(
            LotState state, int paddle, Bid runnerUp, FixedPriceInfo fixedPrice, SaleTerms terms, Uid reader) {
        boolean clocked = terms.way() != SaleWay.LIVE;
        boolean led = state.standing().bids() > 0;
        boolean open = state.phase() == LotPhase.OPEN;
        return new LotInfo(
                state.lot().number(),
                state.lot().texts(),
                state.phase().word(),
                state.lot().reserveCents() == 0
                        ? null
                        : led && state.standing().priceCents() >= state.lot().reserveCents(),
                state.phase() == LotPhase.WAITING || fixedPrice != null
                        ? state.lot().openingCents()
                        : state.standing().priceCents(),
                open ? state.standing().minimumCents() : 0,
                state.standing().bids(),
                led ? state.standing().leader().toString() : null,
                led ? state.standing().leaderName() : null,
                paddle,
                state.calls(),
                open && clocked ? state.standing().endsAtMs() : 0,
                runnerUp,
                state.phase() == LotPhase.SOLD ? state.standing().endsAtMs() : 0,
                orNull(state.buyNowOffer(terms)),
                orNull(state.maximumOf(reader)),
                orNull(state.lot().valueCents()),
                fixedPrice,
                state.isCountPartial() ? true : null);
    }

    /** Returns this lot with names for a high bidder, a runner-up and buyers who have none. */
    LotInfo withGuestNames(Map<Integer, String> guests) {
        String name = "".equals(leaderName) ? guests.getOrDefault(paddle, "") : leaderName;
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
                state,
                reserveMet,
                priceCents,
                minimumCents,
                bids,
                leader,
                name,
                paddle,
                calls,
                endsAtMs,
                second,
                soldAtMs,
                buyNowCents,
                maximumCents,
                valueCents,
                fixedPrice == null ? null : fixedPrice.withGuestNames(guests),
                bidsAtLeast);
    }

    private static Long orNull(long cents) {
        return cents == 0 ? null : cents;
    }

    /** Returns the high bidder's name and paddle, or an empty string if the lot has no bid. */
    public String who() {
        return leader == null ? "" : who(leaderName, paddle);
    }

    static String who(String name, int paddle) {
        return name.isEmpty() ? "paddle " + paddle : name + " (" + paddle + ")";
    }

    /** Returns the {@link #state} as a constant. */
    public LotPhase phase() {
        return Worded.of(LotPhase.class, state);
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
