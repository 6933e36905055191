package org.gavel.node.lists;

import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;

/** Creates the lots of a list for tests, with arguments in the order of a list's columns. */
final class ListedLots {
    private ListedLots() {}

    static Lot lot(
            String number,
            String title,
            String description,
            Long startCents,
            Long stepCents,
            Long reserveCents,
            String seller,
            String photo,
            int row) {
        LotTexts texts =
                LotTexts.of(title, description).with(LotField.SELLER, seller).with(LotField.PHOTO, photo);
        return new Lot(number, texts, startCents, stepCents, reserveCents, row, null, null, null, null);
    }
}
