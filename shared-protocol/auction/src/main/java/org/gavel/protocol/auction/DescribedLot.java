package org.gavel.protocol.auction;

/** A lot in any form that has {@link LotTexts}. */
public interface DescribedLot {
    LotTexts texts();

    /** Returns one of the texts, or null if the lot does not have it. */
    default String text(LotField field) {
        return texts().byField().get(field);
    }

    /** Returns the title, which is one line. */
    default String title() {
        return text(LotField.TITLE);
    }

    /** Returns the description, which may have several lines. */
    default String description() {
        return text(LotField.DESCRIPTION);
    }

    /** Returns the donor or seller. */
    default String seller() {
        return text(LotField.SELLER);
    }

    /** Returns the name of a picture's file. */
    default String photo() {
        return text(LotField.PHOTO);
    }

    /** Returns the group under which guests find the lot. */
    default String category() {
        return text(LotField.CATEGORY);
    }
}
