package org.gavel.node.pictures;

import java.util.List;
import java.util.Optional;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Waiting;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.notation.LotNumbers;
import org.gavel.protocol.web.LotPicture;

/**
 * A sale or an item that can be given pictures. An item is a sale of one lot, and its auctions show its picture.
 *
 * @param subject the ID under which the ring records the pictures
 */
record PictureTarget(String subject, List<Lot> lots, boolean isItem) {
    /** A lot, with its cell of the photo column or null. */
    record Lot(String number, String photo, String title) {
        static List<Lot> of(List<LotInfo> lots) {
            return lots.stream()
                    .map(lot -> new Lot(lot.lot(), lot.photo(), lot.title()))
                    .toList();
        }
    }

    /** Finds the sale, single auction or available item with this ID. */
    static PictureTarget find(AuctionHouse house, String id) throws InterruptedException {
        AuctionList list = Waiting.on(house.list());
        Optional<AuctionInfo> running = list.auctions().stream()
                .filter(auction -> auction.auctionId().equals(id))
                .findFirst();
        if (running.isPresent() && !running.get().isSale()) {
            return ofItem(running.get().itemId());
        }
        if (running.isEmpty() && isAvailable(house, list, id)) {
            return ofItem(id);
        }
        return new PictureTarget(id, Lot.of(Waiting.on(house.sale(id)).lots()), false);
    }

    private static boolean isAvailable(AuctionHouse house, AuctionList firstPage, String id)
            throws InterruptedException {
        AuctionList list =
                firstPage.hasMore() ? Waiting.on(house.list(ItemQuery.of(id, ItemQuery.LIMIT_MAX))) : firstPage;
        return list.items().stream().map(ItemInfo::id).anyMatch(id::equals);
    }

    /** In a folder, an item's picture is named by the item's ID. */
    private static PictureTarget ofItem(String itemId) {
        return new PictureTarget(itemId, List.of(new Lot(LotPicture.ONLY_LOT, itemId, "")), true);
    }

    /** Returns the number of a lot as the list spells it. Null stands for the only lot. */
    String number(String typed) {
        if (typed == null && lots.size() == 1) {
            return lots.get(0).number();
        }
        if (typed == null) {
            throw new RefusedException(
                    subject + " has " + lots.size() + " lots; name the picture's lot with --lot, or give a folder");
        }
        return lots.stream()
                .map(Lot::number)
                .filter(LotNumbers.resolve(typed, lots.stream().map(Lot::number))::equals)
                .findFirst()
                .orElseThrow(() -> new RefusedException(subject + " has no lot '" + typed + "'; "
                        + (isItem ? "leave the lot out" : "'sale " + subject + "' lists the lots")));
    }
}
