package org.gavel.protocol.client.requests;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.ItemFault;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.money.Money;

/**
 * A refusal that was read from a format without a code: the ring's answers, the answers in the catalogue's database, or
 * the reply of a ring that lacks its founders.
 *
 * <p>The texts in this class belong to those formats and never change. Only this class writes and recognises them, so
 * rewording a message elsewhere can neither lose a code nor reveal a reserve.
 *
 * @param sentence the reason as every client may see it
 */
public record StoredRefusal(RefusalCode code, String sentence) {
    private static final String NO_AUCTION = "there is no auction '";
    private static final String NO_ITEM = "there is no item '";
    private static final String BUY_NOW = "the buy-now price of ";
    private static final String BELOW_RESERVE = " is below the reserve of ";
    private static final Pattern NAMES_RESERVE = Pattern.compile(BUY_NOW + "(\\d{1,14})\\.(\\d\\d)" + BELOW_RESERVE);

    /** Returns the stored text for an auction that the ring does not know. */
    public static String unknownAuction(String auctionId) {
        return NO_AUCTION + auctionId + "'";
    }

    /** Returns the stored text for an item that the catalogue does not have. A remedy may be appended. */
    public static String unknownItem(String itemId) {
        return NO_ITEM + itemId + "'";
    }

    /** Returns the stored text for a change that would leave an item with this fault. */
    public static String invalidItem(ItemFault fault) {
        if (fault instanceof ItemFault.BuyNowTooLow low && low.leastIsReserve()) {
            return BUY_NOW + Money.format(low.buyNowCents()) + BELOW_RESERVE + Money.format(low.leastCents())
                    + "; raise it or leave it out";
        }
        return fault.withoutReserve().sentence();
    }

    /** Converts a stored text. */
    public static StoredRefusal read(String stored) {
        Matcher reserve = NAMES_RESERVE.matcher(stored);
        if (reserve.lookingAt()) {
            long buyNowCents = Long.parseLong(reserve.group(1) + reserve.group(2));
            return new StoredRefusal(RefusalCode.OTHER, new ItemFault.BuyNowBelowSecretReserve(buyNowCents).sentence());
        }
        if (stored.startsWith(NO_AUCTION)) {
            return new StoredRefusal(RefusalCode.NO_SUCH_AUCTION, stored);
        }
        return new StoredRefusal(stored.startsWith(NO_ITEM) ? RefusalCode.NO_SUCH_ITEM : RefusalCode.OTHER, stored);
    }
}
