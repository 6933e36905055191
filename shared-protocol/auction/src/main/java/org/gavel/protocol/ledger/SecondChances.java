package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.HistoryLine;

/**
 * Ranks the bidders to whom a lot can go if its buyer backs out. The ranking has the best bid of each bill, from the
 * history and from paper, without the buyer, blocked guests and those who have declined.
 *
 * <p>A buyer who loses the lot to a higher bid, such as one on paper, is outbid and stays in the ranking. A buyer who
 * loses it through any other correction, or through a void, has declined, together with everybody on that bill.
 */
public final class SecondChances {
    /** A bidder with the price at which the lot would be theirs. */
    public record Offer(Bidder bidder, String label, long cents) {}

    private final Ledger bills;
    private final Ledger people;

    /** Of two bids of one amount, the one with the better claim comes first. */
    private final List<Offer> bids = new ArrayList<>();

    /** See {@link Change.PaperBid#behindCents}. */
    private final Map<Offer, Long> behindCents = new IdentityHashMap<>();

    private final Set<String> declinedBills = new HashSet<>();

    /** The last buyer with the present price, even if the sale is voided, or null if the lot was never sold. */
    private Offer buyer;

    private boolean isVoided;

    /** Whether the buyer has the lot because of a second chance, and not as its highest bidder. */
    private boolean isSecondChance;

    private SecondChances(Ledger ledger) {
        bills = ledger;
        people = ledger.unmerged();
    }

    /**
     * Computes the ranking of one lot.
     *
     * @param lines the history of that lot, oldest first; without it, the ledger knows only its two best bids
     */
    public static SecondChances of(Ledger ledger, ResultRow row, List<HistoryLine> lines) {
        return new SecondChances(ledger).rank(row, lines);
    }

    /** Computes the ranking of a passed lot, whose high bidder would pay what a clerk's accept would have asked. */
    public static SecondChances ofPassedLot(
            Ledger ledger, ResultRow row, List<HistoryLine> lines, SaleResult.Bid accepted) {
        SecondChances chances = new SecondChances(ledger);
        chances.bids.add(chances.offer(accepted.bidder(), accepted.priceCents()));
        return chances.rank(row, lines);
    }

    private SecondChances rank(ResultRow row, List<HistoryLine> lines) {
        ResultRow own = people.row(row.saleId(), row.lot());
        addBidsOfSale(own, lines);
        Hammer hammer = Hammer.of(own);
        LedgerEntry.inEffect(bills.entries()).forEach(entry -> follow(entry.change(), hammer));
        return this;
    }

    /** Returns the bidders who can still get the lot, the best one first. */
    public List<Offer> ranking() {
        Set<String> passed = new HashSet<>(declinedBills);
        if (buyer != null) {
            passed.add(billOf(buyer));
        }
        List<Offer> ranking = new ArrayList<>(bids);
        ranking.sort(Comparator.comparingLong((Offer bid) -> behindCents.getOrDefault(bid, bid.cents()))
                .reversed());
        ranking.removeIf(bid -> isBlocked(bid) || !passed.add(billOf(bid)));
        return List.copyOf(ranking);
    }

    /** Returns the first of the ranking, who gets the lot if its present buyer backs out. */
    public Optional<Offer> next() {
        return ranking().stream().findFirst();
    }

    /** Returns the present buyer, at the present price, if a second chance has been taken, and else {@link #next}. */
    public Optional<Offer> runnerUp() {
        return isTaken() ? Optional.of(buyer) : next();
    }

    /** Returns true if the lot is sold through a second chance, to a guest who is not blocked. */
    public boolean isTaken() {
        return isSecondChance && !isVoided && !isBlocked(buyer);
    }

    private void addBidsOfSale(ResultRow row, List<HistoryLine> lines) {
        if (row.hammer() != null) {
            buyer = offer(row.hammerBuyer().reference(), row.hammer().priceCents());
            bids.add(buyer);
        }
        // Where two lines have one amount, the later one is the earlier maximum's answer.
        Set<HistoryLine.Person> seen = new HashSet<>();
        for (int i = lines.size() - 1; i >= 0; i--) {
            HistoryLine line = lines.get(i);
            if (line.isStandingBid() && seen.add(line.bidder())) {
                bids.add(offer(Bidder.of(row.saleId(), line.bidder()), line.amountCents()));
            }
        }
        if (row.runnerUp() != null) {
            bids.add(offer(row.runnerUp().reference(), row.runnerUpCents()));
        }
    }

    private void follow(Change change, Hammer hammer) {
        if (change instanceof Change.PaperBid it && it.hammer().equals(hammer)) {
            Offer bid = offer(it.bidder(), it.cents());
            bids.add(bid);
            if (it.behindCents() > 0) {
                behindCents.put(bid, it.behindCents());
            }
        } else if (change instanceof Change.Voiding it && it.hammer().equals(hammer)) {
            isVoided = true;
        } else if (change instanceof Change.Correction it && it.hammer().equals(hammer)) {
            onCorrection(it);
        }
    }

    private void onCorrection(Change.Correction correction) {
        if (buyer == null && (correction.buyer() == null || correction.priceCents() == null)) {
            return; // The entry that sold this unsold lot is reversed.
        }
        Offer next = offer(
                correction.buyer() == null ? buyer.bidder() : correction.buyer(),
                correction.priceCents() == null ? buyer.cents() : correction.priceCents());
        boolean isOldBid = correction.priceCents() != null && hasBid(next);
        // An entry from before log format 20 does not say, and counts as a second chance if it repeats an earlier bid.
        boolean isOffered = Objects.requireNonNullElse(
                correction.secondChance(), isOldBid && !declinedBills.contains(billOf(next)));
        if (buyer == null) {
            isSecondChance = isOffered;
        } else if (!isSamePerson(buyer, next)) {
            // An old bid above the hammer price is a paper bid that wins after all, unless it is offered in turn.
            boolean isWinningBid = correction.secondChance() != null
                    ? !isOffered
                    : !isOldBid
                            || !isSecondChance
                                    && next.cents() > correction.hammer().priceCents();
            dismissBuyer(isWinningBid && next.cents() > buyer.cents() && !isVoided);
            isSecondChance = isOffered;
            declinedBills.remove(billOf(next));
        }
        buyer = next;
        isVoided &= correction.buyer() == null;
    }

    private void dismissBuyer(boolean isOutbid) {
        if (isOutbid) {
            // The price at which the buyer had the lot may correct a bid that was entered wrongly.
            bids.removeIf(bid -> isSamePerson(bid, buyer));
            bids.add(0, buyer);
        } else {
            declinedBills.add(billOf(buyer));
        }
    }

    private boolean hasBid(Offer offer) {
        return bids.stream().anyMatch(bid -> bid.cents() == offer.cents() && isSamePerson(bid, offer));
    }

    /** The ledger does not know those who have only lost in a single auction, or on paper, but may know their IDs. */
    private Offer offer(Bidder bidder, long cents) {
        Optional<Guest> known = people.guest(bidder);
        Optional<Guest> guest = known.or(() -> people.guestWithId(bidder.id()));
        return new Offer(
                known.isPresent() ? bidder : guest.map(Guest::reference).orElse(bidder),
                guest.map(Guest::label)
                        .orElseGet(() -> new HistoryLine.Person(bidder.id(), bidder.name(), bidder.paddle()).label()),
                cents);
    }

    private boolean isBlocked(Offer offer) {
        Bidder bidder = offer.bidder();
        return people.guest(bidder).map(people::isBlocked).orElseGet(() -> people.checkedIn().stream()
                .anyMatch(guest -> guest.blocked() && guest.id().equals(bidder.id())));
    }

    private boolean isSamePerson(Offer one, Offer other) {
        return keyIn(people, one).equals(keyIn(people, other));
    }

    private String billOf(Offer offer) {
        return keyIn(bills, offer);
    }

    /** Within one lot, the ID tells apart those whom the ledger does not know. */
    private static String keyIn(Ledger ledger, Offer offer) {
        return ledger.guest(offer.bidder())
                .map(guest -> guest.reference().key())
                .orElseGet(offer.bidder().id()::toString);
    }
}
