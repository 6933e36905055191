package org.gavel.protocol.client;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.identity.Uid;

/**
 * The offer and the purchases of a lot that many can buy. Such a lot has no bids and no high bidder. It stays open when
 * it is sold out, and it ends as sold if anybody has bought it.
 *
 * @param priceCents the present price of one
 * @param quantity how many there are in all, or null if there is no limit
 * @param sold the number of purchases
 * @param purchases one for each unit that somebody holds after the desk's corrections, oldest first
 * @param uncorrected the purchases as they were made, or null unless the desk has voided one or changed its buyer
 */
public record FixedPriceInfo(
        long priceCents, Integer quantity, int sold, List<Purchase> purchases, List<Purchase> uncorrected) {
    /**
     * One unit that was bought.
     *
     * @param lot its number in results, bills and corrections, such as {@code 2/7}; no listed lot has a slash
     * @param bidder the buyer's ID (16 hex digits)
     * @param name the buyer's name, or an empty string if the paddle has none
     */
    public record Purchase(String lot, String bidder, String name, int paddle, long priceCents) {}

    /** Returns null unless the lot has a fixed price. */
    public static FixedPriceInfo of(LotState state, Function<Uid, Participant> bidders) {
        SaleLot lot = state.lot();
        if (!(lot.pricing() instanceof Pricing.Fixed offer)) {
            return null;
        }
        Purchases all = state.purchases();
        List<Purchase> held = all.units()
                .flatMap(unit -> all.holderOf(unit, bidders).map(holder -> purchase(lot, unit, holder)).stream())
                .toList();
        List<Purchase> uncorrected = all.corrected().isEmpty()
                ? null
                : all.units()
                        .map(unit -> purchase(lot, unit, bidders.apply(unit.buyer())))
                        .toList();
        return new FixedPriceInfo(
                offer.priceCents(), offer.quantity() == 0 ? null : offer.quantity(), held.size(), held, uncorrected);
    }

    private static Purchase purchase(SaleLot lot, Purchases.Order unit, Participant holder) {
        return new Purchase(
                lot.number() + "/" + unit.serial(),
                holder.uid().toString(),
                holder.name(),
                holder.paddle(),
                unit.priceCents());
    }

    /** Returns the purchases as they were made, to which the ledger applies its corrections. */
    public List<Purchase> asBought() {
        return uncorrected == null ? purchases : uncorrected;
    }

    /** Returns how many can still be bought, or null if there is no limit. */
    public Integer left() {
        return quantity == null ? null : Math.max(0, quantity - sold);
    }

    public boolean isSoldOut() {
        return quantity != null && sold >= quantity;
    }

    /** Returns the sum of all purchases. */
    public long totalCents() {
        return purchases.stream().mapToLong(Purchase::priceCents).sum();
    }

    /** Returns the purchases of the bidder with this ID. */
    public List<Purchase> purchasesOf(String bidder) {
        return purchases.stream().filter(one -> one.bidder.equals(bidder)).toList();
    }

    /** Returns true after a void was reversed although its unit had been sold again. */
    public boolean isOversold() {
        return quantity != null && sold > quantity;
    }

    /** Returns a phrase such as "3 sold, 7 left". */
    public String describe() {
        if (isOversold()) {
            return sold + " sold, " + (sold - quantity) + " too many";
        }
        return sold + " sold" + (quantity == null ? "" : isSoldOut() ? ", none left" : ", " + left() + " left");
    }

    FixedPriceInfo withGuestNames(Map<Integer, String> guests) {
        List<Purchase> named = purchases.stream()
                .map(one -> one.name.isEmpty()
                        ? new Purchase(
                                one.lot, one.bidder, guests.getOrDefault(one.paddle, ""), one.paddle, one.priceCents)
                        : one)
                .toList();
        return new FixedPriceInfo(priceCents, quantity, sold, named, uncorrected);
    }
}
