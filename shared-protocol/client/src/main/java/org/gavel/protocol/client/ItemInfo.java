package org.gavel.protocol.client;

import org.gavel.protocol.auction.Item;

/**
 * An item as {@code list} shows it; amounts in cents.
 *
 * @param description  null if the catalogue has none
 * @param reserveCents null if there is no reserve price, or if the reader is neither the seller nor of the staff
 * @param buyNowCents  null if there is no buy-now price
 * @param currency     null if the item was entered without one
 * @param hasReserve   whether there is a reserve price, even if its amount is hidden
 */
public record ItemInfo(String id, String title, String description, long startPriceCents, long incrementCents, Long reserveCents, Long buyNowCents, String currency,
                       boolean hasReserve) {

    /** Describes an item of the catalogue. */
    public static ItemInfo of(Item item) {
        return new ItemInfo(item.id(), item.title(), item.description(), item.startPriceCents(), item.incrementCents(),
                item.reserveCents(), item.buyNowCents(), item.currency(), item.reserveCents() != null);
    }

    /** Returns the item as anybody may see it. */
    public ItemInfo withoutReserveAmount() {
        return new ItemInfo(id, title, description, startPriceCents, incrementCents, null, buyNowCents, currency, hasReserve);
    }

    /** Returns true if the item has a reserve price whose amount the reader may not see. */
    public boolean isReserveHidden() {
        return hasReserve && reserveCents == null;
    }
}
