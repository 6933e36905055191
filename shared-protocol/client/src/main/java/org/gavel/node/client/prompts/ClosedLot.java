package org.gavel.node.client.prompts;

import java.util.Optional;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.LotBid;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.sale.WinnersClaim;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;

/**
 * A closed lot as a paper bid meets it: at its present result, with the high bidder's maximum. It decides nothing about
 * prices itself, but asks the {@link LotBid} that the auctioneer uses.
 */
final class ClosedLot {
    /**
     * The state of the bidding.
     *
     * @param leader the high bidder, or null
     */
    record Position(Standing standing, Bidder leader, long maximumCents, boolean isSold) {}

    private final Ledger ledger;
    private final Ledger people;
    private final ResultRow row;
    private final LotInfo lot;
    private final SaleInfo sale;
    private final PriceRules prices;

    ClosedLot(Ledger ledger, ResultRow row, SaleInfo sale) {
        this.ledger = ledger;
        this.row = row;
        this.sale = sale;
        people = ledger.unmerged();
        lot = sale.lot(row.lot());
        prices = sale.closingPrices(lot);
    }

    ResultRow row() {
        return row;
    }

    /** Returns the position that the next paper bid meets. */
    Position present() {
        if (row.isSold()) {
            Bidder buyer = people.row(row.saleId(), row.lot()).buyer().reference();
            return ledBy(buyer, row.priceCents(), isHeldByWinner() ? maximumCents() : 0, true);
        }
        Position position = lot.bids() == 0
                ? new Position(Standing.opening(lot.priceCents(), 0), null, 0, false)
                : ledBy(lot.highBidder().in(row.saleId()), lot.priceCents(), maximumCents(), false);
        // The paper bids that have stayed below the reserve have raised the price, although no result shows it.
        for (LedgerEntry entry : LedgerEntry.inEffect(ledger.entries())) {
            if (entry.change() instanceof Change.PaperBid bid
                    && bid.hammer().equals(Hammer.of(row))
                    && refusal(position, bid.bidder(), bid.cents()).isEmpty()) {
                Position after = after(position, bid.bidder(), bid.cents());
                position = after.isSold ? position : after;
            }
        }
        return position;
    }

    private Position ledBy(Bidder leader, long priceCents, long maximumCents, boolean isSold) {
        return new Position(prices.standingAt(priceCents, personOf(leader)), leader, maximumCents, isSold);
    }

    /** Returns the reason for which the auctioneer would have rejected the amount. */
    Optional<Reason> refusal(Position position, Bidder bidder, long cents) {
        return bid(position, bidder, cents).check();
    }

    /** Places a bid that has no {@link #refusal}. A clerk who has sold a lot below its reserve has waived that. */
    Position after(Position position, Bidder bidder, long cents) {
        BidEffect effect = bid(position, bidder, cents).effect();
        return new Position(
                effect.after(),
                effect.isWonBy(personOf(bidder)) ? bidder : position.leader,
                effect.maximumCents(),
                position.isSold || prices.isReserveMet(effect.after()));
    }

    private LotBid bid(Position position, Bidder bidder, long cents) {
        boolean isPartner = position.leader != null
                && !isSamePerson(bidder, position.leader)
                && ledger.guest(bidder).isPresent()
                && ledger.guest(bidder).equals(ledger.guest(position.leader));
        return new LotBid(
                position.standing,
                position.maximumCents,
                prices,
                new Participant(personOf(bidder), bidder.name(), 0, bidder.paddle()),
                BidKind.BID,
                cents,
                isPartner ? position.leader.paddle() : 0,
                false);
    }

    boolean isSamePerson(Bidder one, Bidder other) {
        return personOf(one).equals(personOf(other));
    }

    private Uid personOf(Bidder bidder) {
        return people.guest(bidder).map(Guest::reference).orElse(bidder).id();
    }

    /** Returns the start price, or 0 if the lot has bids, which hide it. */
    long startCents() {
        return lot.bids() == 0 ? lot.priceCents() : 0;
    }

    boolean isHeldByWinner() {
        return row.isSold() && row.hammer() != null && row.buyer().equals(row.hammerBuyer());
    }

    boolean isBoughtAtOnce() {
        return claim().filter(WinnersClaim::isBoughtAtOnce).isPresent();
    }

    /** Returns the maximum of the high bidder at the close, or 0. A block has ended it. */
    private long maximumCents() {
        boolean isBlocked = !lot.highBidder().isNobody()
                && people.guest(lot.highBidder().in(row.saleId()))
                        .filter(people::isBlocked)
                        .isPresent();
        return isBlocked ? 0 : claim().map(WinnersClaim::maximumCents).orElse(0L);
    }

    /**
     * Returns nothing if the claim is not known. It lapses once the lot has another buyer at another price, so a
     * mistyped paddle leaves it standing.
     */
    private Optional<WinnersClaim> claim() {
        boolean stands = !row.isSold()
                || isHeldByWinner()
                || row.hammer() != null && row.priceCents() == row.hammer().priceCents();
        return stands ? terms().flatMap(ClosingTerms::claim) : Optional.of(WinnersClaim.NONE);
    }

    private Optional<ClosingTerms> terms() {
        return Optional.ofNullable(sale.secrets().closingTerms().get(lot.lot()));
    }

    /** Returns the reason why a winning bid on a sold lot may not have won before the close. */
    Optional<Doubt> doubtAboutClaim(long cents) {
        if (!row.isSold()) {
            return Optional.empty();
        }
        String buyer = row.buyer().label();
        if (!isHeldByWinner() && cents <= maximumCents()) {
            return Optional.of(new Doubt(
                    DoubtKind.UNKNOWN_TERMS,
                    "Lot " + row.lot() + " was won with a maximum that beats this bid, and was then moved to " + buyer
                            + "; check whose maximum it was."));
        }
        if (!sale.takesMaximums() || claim().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Doubt(
                DoubtKind.UNKNOWN_TERMS,
                "On lot " + row.lot() + ", " + buyer
                        + " may have had a higher maximum or used the buy-now price, which "
                        + (terms().isEmpty() ? "only the sale's clerks can know" : "an earlier version has not kept")
                        + "; check with the guest."));
    }
}
