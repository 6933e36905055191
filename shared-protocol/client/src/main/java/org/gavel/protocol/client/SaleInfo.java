package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;
import com.google.gson.annotations.SerializedName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.FlatFields;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.notation.LotNumbers;
import org.gavel.protocol.seal.Operators;

/**
 * A sale of many lots at one moment.
 *
 * @param saleId such as {@code evening-1}
 * @param premiumPermille the buyer's premium, in thousandths of the price
 * @param currency the currency symbol to show, or empty
 * @param you the ID of the client that asked (16 hex digits)
 * @param lots the lots in list order
 * @param bidders the bidders in the order in which they joined; for a finished sale, only those who have bid or were
 *     handed a paddle
 * @param plannedCloseMs the closing time of a sale that has not begun, in ms since 1970; or null. See {@link #closing}.
 * @param terms the terms with which the sale was created, or null if this record does not come from a cluster
 * @param rules the version of the rules under which the sale runs or has ended
 * @param increments by lot number, for the lots that take no more bids and have an increment of their own
 */
@JsonAdapter(FlatFields.Adapter.class)
@FlatFields("saleId title way state seq timeMs front premiumPermille currency clerks you lots bidders deskClosed"
        + " plannedCloseMs")
public record SaleInfo(
        String saleId,
        String title,
        @JsonAdapter(WordJson.class) SaleWay way,
        @SerializedName("state") @JsonAdapter(WordJson.class) SalePhase phase,
        Position position,
        int premiumPermille,
        String currency,
        Desk desk,
        String you,
        List<LotInfo> lots,
        List<BidderInfo> bidders,
        Long plannedCloseMs,
        @JsonAdapter(NotInJson.class) SaleTerms terms,
        @JsonAdapter(NotInJson.class) RuleSet rules,
        @JsonAdapter(NotInJson.class) Map<String, Long> increments,
        @JsonAdapter(NotInJson.class) Secrets secrets) {
    /**
     * How far a sale has come.
     *
     * @param seq the number of the last event that this state includes
     * @param timeMs the sale's own clock, which stops while nobody can bid
     * @param front the number of the lot that was opened last, or null
     */
    public record Position(long seq, long timeMs, String front) {}

    /**
     * Who runs a sale.
     *
     * @param clerks the IDs of the clerks, starting with the organiser
     * @param closed true if nobody can become a clerk without being admitted
     */
    public record Desk(List<String> clerks, @SerializedName("deskClosed") boolean closed) {}

    /**
     * The amounts that bidders may not see. Each part is empty for a reader who is not entitled to it.
     *
     * @param acceptPrices for a clerk, the price by lot number where {@code accept} would sell above the highest bid.
     *     It gives away a maximum, so show it only to a clerk who is about to accept that lot.
     * @param closingTerms for the staff, the terms that a paper bid meets, by lot number
     * @param listed for a clerk, the lots as they were entered, with their reserves and increments
     */
    public record Secrets(
            Map<String, Long> acceptPrices, Map<String, ClosingTerms> closingTerms, List<SaleLot> listed) {
        public static final Secrets NONE = new Secrets(Map.of(), Map.of(), List.of());
    }

    public SaleInfo {
        rules = rules == null ? RuleSet.CURRENT : rules;
        increments = increments == null ? Map.of() : increments;
        secrets = secrets == null ? Secrets.NONE : secrets;
    }

    public static SaleInfo of(
            AuctionSnapshot auction, long seq, long timeMs, Uid you, Operators operators, LotInfoCache known) {
        SaleSnapshot sale = auction.sale();
        SaleTerms terms = auction.terms().item().sale();
        Map<Uid, Participant> bidders = new HashMap<>();
        auction.participants().forEach(one -> bidders.put(one.uid(), one));
        List<LotInfo> lots = known.of(sale.lots(), bidders, terms, you);
        String front = sale.lots().stream()
                .filter(lot -> lot.lot().isKey(sale.front()))
                .map(lot -> lot.lot().number())
                .findFirst()
                .orElse(null);
        SalePhase phase = SalePhase.of(auction.phase().isOver(), sale.begun(), sale.pausedAtMs() >= 0);
        List<String> clerks = Stream.concat(Stream.of(auction.terms().seller()), sale.clerks().stream())
                .map(Uid::toString)
                .distinct()
                .toList();
        boolean isClerk = clerks.contains(you.toString());
        boolean isFinished = phase == SalePhase.FINISHED;
        // Nobody can become a clerk of a finished sale, so a desk that was left open then counts for everybody.
        boolean isStaff = isClerk || (operators.exist() ? operators.mayOperate() : isFinished && !sale.deskClosed());
        return new SaleInfo(
                auction.terms().auctionId(),
                auction.terms().item().title(),
                terms.way(),
                phase,
                new Position(seq, sale.pausedAtMs() >= 0 ? sale.pausedAtMs() : timeMs, front),
                terms.premiumPermille(),
                terms.currency(),
                new Desk(clerks, sale.deskClosed()),
                you.toString(),
                lots,
                auction.participants().stream()
                        .map(one -> new BidderInfo(
                                one.paddle(),
                                one.uid().toString(),
                                one.name(),
                                one.bids(),
                                sale.bills().get(one.paddle())))
                        .toList(),
                phase == SalePhase.PREPARED && sale.closesAtMs() != 0 ? sale.closesAtMs() : null,
                terms,
                sale.rules(),
                increments(sale, isFinished),
                new Secrets(
                        isClerk ? acceptPrices(sale, terms) : Map.of(),
                        isStaff ? ClosingTerms.of(sale, terms, isFinished) : Map.of(),
                        isClerk ? sale.lots().stream().map(LotState::lot).toList() : List.of()));
    }

    private static Map<String, Long> increments(SaleSnapshot sale, boolean isFinished) {
        return sale.lots().stream()
                .filter(lot -> (isFinished || lot.phase().isOver()) && lot.lot().incrementCents() > 0)
                .map(LotState::lot)
                .collect(Collectors.toUnmodifiableMap(SaleLot::number, SaleLot::incrementCents));
    }

    private static Map<String, Long> acceptPrices(SaleSnapshot sale, SaleTerms terms) {
        return sale.lots().stream()
                .filter(lot -> lot.acceptCents(terms) > lot.standing().priceCents())
                .collect(Collectors.toUnmodifiableMap(lot -> lot.lot().number(), lot -> lot.acceptCents(terms)));
    }

    /**
     * Returns this sale for display, with the event's name for each high bidder and runner-up who has none here.
     *
     * @param guests the names of the event's guests by paddle
     */
    public SaleInfo withGuestNames(Map<Integer, String> guests) {
        return with(
                position, lots.stream().map(lot -> lot.withGuestNames(guests)).toList());
    }

    /** Returns this sale for display, with the buyers and prices that the desk has corrected. */
    public SaleInfo withResults(PresentResults results) {
        return results.changed().isEmpty()
                ? this
                : with(
                        position,
                        lots.stream().map(lot -> results.applyTo(lot, you)).toList());
    }

    /** Returns true if a lot has ended or been bought, so that the desk may have corrected it. */
    public boolean mayBeCorrected() {
        return phase == SalePhase.FINISHED
                || lots.stream()
                        .anyMatch(lot -> lot.isSold()
                                || lot.hasFixedPrice()
                                        && !lot.fixedPrice().asBought().isEmpty());
    }

    /** Returns true if the bidders with these two IDs are partners, whose bills the desk has merged. */
    public boolean shareABill(String uid, String otherUid) {
        List<Integer> bills = bidders.stream()
                .filter(one -> one.bill() != null
                        && (one.uid().equals(uid) || one.uid().equals(otherUid)))
                .map(BidderInfo::bill)
                .toList();
        return bills.size() == 2 && bills.get(0).equals(bills.get(1));
    }

    /** Returns the same state at another time on the sale's clock. It shares this one's lists. */
    public SaleInfo at(long otherTimeMs) {
        return otherTimeMs == position.timeMs
                ? this
                : with(new Position(position.seq, otherTimeMs, position.front), lots);
    }

    private SaleInfo with(Position otherPosition, List<LotInfo> otherLots) {
        return new SaleInfo(
                saleId,
                title,
                way,
                phase,
                otherPosition,
                premiumPermille,
                currency,
                desk,
                you,
                otherLots,
                bidders,
                plannedCloseMs,
                terms,
                rules,
                increments,
                secrets);
    }

    /** Returns the lot with this number, ignoring case and surrounding spaces, or null. */
    public LotInfo lot(String number) {
        return lots.stream()
                .filter(one -> one.lot().equalsIgnoreCase(number.strip()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the sale's spelling of a number that a person typed, such as 002 for #2, or else what was typed. */
    public String lotNumber(String typed) {
        return LotNumbers.resolve(typed, lots.stream().map(LotInfo::lot));
    }

    /** Returns the lot that a person means by a {@link #lotNumber number}, or null. */
    public LotInfo typedLot(String typed) {
        return lot(lotNumber(typed));
    }

    /** Returns the lot with this number as it was entered. It is null if there is none, and for anybody but a clerk. */
    public SaleLot listed(String number) {
        String key = SaleLot.key(number);
        return secrets.listed.stream().filter(one -> one.isKey(key)).findFirst().orElse(null);
    }

    /** Returns the price rules of a lot that has closed. They lack the reserve for a reader who may not see it. */
    public PriceRules closingPrices(LotInfo lot) {
        ClosingTerms known = secrets.closingTerms.get(lot.lot());
        return known != null
                ? known.prices()
                : new PriceRules(
                        0,
                        0,
                        increments.getOrDefault(lot.lot(), 0L),
                        terms == null ? Steps.USUAL : terms.steps(),
                        !takesMaximums());
    }

    /** Returns true if this client is a clerk of the sale. */
    public boolean isClerk() {
        return desk.clerks.contains(you);
    }

    /** Returns true if this client is winning the lot or has bought it. */
    public boolean isYours(LotInfo lot) {
        return you.equals(lot.highBidder().id());
    }

    /** Returns how the lot stands for this client, or {@link Quote#UNKNOWN} if the lot is null or not open. */
    public Quote quote(LotInfo lot) {
        return lot == null || !lot.isOpen()
                ? Quote.UNKNOWN
                : new Quote(
                        lot.priceCents(),
                        lot.minimumCents(),
                        isYours(lot),
                        lot.amounts().maximumCents(),
                        lot.amounts().buyNowCents());
    }

    /** Returns true unless this is a live sale, which has neither maximum bids nor buy now. */
    public boolean takesMaximums() {
        return way != SaleWay.LIVE;
    }

    /** Returns the current lot, or null. A silent sale has no current lot. */
    public LotInfo inFront() {
        return position.front == null ? null : lot(position.front);
    }

    /**
     * Returns when a silent sale closes. It is empty for other sales, for a finished one, and for a prepared one
     * without a closing time. During a break, it is the time that would hold if the sale resumed now.
     *
     * @param wallClockMs the reader's clock at {@link Position#timeMs}, in ms since 1970
     */
    public Optional<ClosingTime> closing(long wallClockMs) {
        if (plannedCloseMs != null) {
            return Optional.of(ClosingTime.planned(this));
        }
        return way == SaleWay.SILENT ? ClosingTime.ofOpenLots(this, wallClockMs) : Optional.empty();
    }

    /** Returns the lot's remaining time, or 0 if no clock ends it. */
    public long leftMs(LotInfo lot) {
        return lot.timing().endsAtMs() == 0 ? 0 : Math.max(0, lot.timing().endsAtMs() - position.timeMs);
    }
}
