package org.gavel.protocol.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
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
 * @param purchases one for each unit sold, oldest first
 */
public record FixedPriceInfo(long priceCents, Integer quantity, int sold, List<Purchase> purchases) {
    /**
     * One unit that was bought.
     *
     * @param lot its number in results, bills and corrections, such as {@code 2/7}; no listed lot has a slash
     * @param bidder the buyer's ID (16 hex digits)
     * @param name the buyer's name, or an empty string if the paddle has none
     */
    public record Purchase(String lot, String bidder, String name, int paddle, long priceCents) {
        /** Returns the buyer's name and paddle. */
        public String who() {
            return LotInfo.who(name, paddle);
        }
    }

    /** Returns null unless the lot has a fixed price. */
    public static FixedPriceInfo of(LotState state, Function<Uid, Participant> bidders) {
        SaleLot lot = state.lot();
        if (!lot.hasFixedPrice()) {
            return null;
        }
        List<Purchase> purchases = new ArrayList<>();
        for (Purchases.Order order : state.purchases().orders()) {
            Participant buyer = bidders.apply(order.buyer());
            for (int i = 0; i < order.count(); i++) {
                String number = lot.number() + "/" + (order.serial() + i);
                purchases.add(
                        new Purchase(number, buyer.uid().toString(), buyer.name(), buyer.paddle(), order.priceCents()));
            }
        }
        return new FixedPriceInfo(
                lot.fixedPriceCents(),
                lot.quantity() == 0 ? null : lot.quantity(),
                purchases.size(),
                List.copyOf(purchases));
    }

    /** Returns how many can still be bought, or null if there is no limit. */
    public Integer left() {
        return quantity == null ? null : quantity - sold;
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

    /** Returns a phrase such as "3 sold, 7 left". */
    public String describe() {
        return sold + " sold" + (quantity == null ? "" : isSoldOut() ? ", none left" : ", " + left() + " left");
    }

    FixedPriceInfo withGuestNames(Map<Integer, String> guests) {
        List<Purchase> named = purchases.stream()
                .map(one -> one.name.isEmpty()
                        ? new Purchase(
                                one.lot, one.bidder, guests.getOrDefault(one.paddle, ""), one.paddle, one.priceCents)
                        : one)
                .toList();
        return new FixedPriceInfo(priceCents, quantity, sold, named);
    }
}
