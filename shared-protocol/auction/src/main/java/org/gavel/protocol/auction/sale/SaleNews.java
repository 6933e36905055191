package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.codec.Varints;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/**
 * The news of a sale's bidders. It is part of the sale's replicated state and of its result, so every replica has the
 * same. It holds no name, no maximum and no bid of a rival.
 *
 * @param lastSerial the number of the last command that has caused news
 * @param byGuest each guest's items, oldest first
 * @param holders who has each sold lot that the ledger has voided or given to a guest, and must be told if it reopens
 */
public record SaleNews(long lastSerial, Map<Uid, List<Item>> byGuest, Map<String, Holder> holders) {
    public static final SaleNews NONE = new SaleNews(0, Map.of(), Map.of());

    /** The field of a sale's snapshot. Clients do not show it. */
    public static final String FIELD = "news";

    /**
     * One item. A command causes at most one for each guest and lot.
     *
     * @param serial the place of the command among those that have caused news
     * @param priceCents the price at which the guest is winning, has won or has bought; 0 if the guest does none of
     *     these
     * @param count the units of a purchase, and otherwise 0
     * @param isPartners true if it is about another paddle of the guest's bill
     * @param isMaximumSeen true if a bid that was taken back may have shown how far the guest's maximum goes
     */
    public record Item(
            long serial,
            String lot,
            NewsKind kind,
            long priceCents,
            int count,
            boolean isPartners,
            boolean isMaximumSeen) {}

    /** Returns the news in Base64, or null if there has been none. */
    String encode() {
        if (equals(NONE)) {
            return null;
        }
        Varints out = new Varints().put(lastSerial).put(byGuest.size());
        new TreeMap<>(byGuest).forEach((guest, items) -> {
            out.put(guest.value()).put(items.size());
            for (Item item : items) {
                out.put(item.serial).put(item.lot).put(item.kind.ordinal()).put(item.priceCents);
                out.put(item.count << 2 | (item.isPartners ? 2 : 0) | (item.isMaximumSeen ? 1 : 0));
            }
        });
        out.put(holders.size());
        new TreeMap<>(holders)
                .forEach((lot, holder) -> out.put(lot).put(holder.id().value()).put(holder.paddle()));
        return out.toBase64();
    }

    /** @param encoded an empty string if there has been no news */
    static SaleNews decode(String encoded) throws MalformedException {
        return encoded.isEmpty() ? NONE : Varints.parse(encoded, SaleNews::read);
    }

    private static SaleNews read(Varints.Reader in) {
        long lastSerial = in.number();
        Map<Uid, List<Item>> byGuest = new TreeMap<>();
        in.list(() -> byGuest.put(new Uid(in.number()), List.copyOf(in.list(() -> readItem(in)))));
        Map<String, Holder> holders = new TreeMap<>();
        in.list(() -> holders.put(in.text(), new Holder(new Uid(in.number()), (int) in.number())));
        return new SaleNews(lastSerial, byGuest, holders);
    }

    private static Item readItem(Varints.Reader in) {
        long serial = in.number();
        String lot = in.text();
        NewsKind kind = NewsKind.values()[(int) in.number()];
        long priceCents = in.number();
        long flags = in.number();
        return new Item(serial, lot, kind, priceCents, (int) (flags >> 2), (flags & 2) != 0, (flags & 1) != 0);
    }
}
