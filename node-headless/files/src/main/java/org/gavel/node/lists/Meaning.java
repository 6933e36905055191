package org.gavel.node.lists;

import java.util.List;
import java.util.Locale;
import org.gavel.protocol.auction.LotField;

/** What a column of a list holds. {@code --column} and {@code columns.txt} use the {@link #words()} of each meaning. */
public enum Meaning {
    LOT,
    TITLE,
    DESCRIPTION,
    START_PRICE,
    STEP,
    RESERVE,
    BUY_NOW,
    SELLER,
    PHOTO,
    QUANTITY,
    FIXED_PRICE,
    VALUE,
    CATEGORY,
    CURRENCY,
    PADDLE,
    /** The amount of a paper bid. */
    BID,
    NAME,
    FIRST_NAME,
    LAST_NAME,
    PHONE,
    EMAIL,
    /** The column is left out. */
    IGNORE;

    /** The meanings that a column can have in a list of lots. */
    public static final List<Meaning> OF_LOTS = List.of(
            LOT,
            TITLE,
            DESCRIPTION,
            START_PRICE,
            STEP,
            RESERVE,
            BUY_NOW,
            FIXED_PRICE,
            QUANTITY,
            VALUE,
            SELLER,
            CATEGORY,
            PHOTO,
            CURRENCY,
            IGNORE);

    /** The meanings that a column can have in a guest list. */
    public static final List<Meaning> OF_GUESTS = List.of(PADDLE, NAME, FIRST_NAME, LAST_NAME, PHONE, EMAIL, IGNORE);

    /** Returns the meaning of the column that holds this text of a lot. */
    public static Meaning of(LotField field) {
        return switch (field) {
            case TITLE -> TITLE;
            case DESCRIPTION -> DESCRIPTION;
            case SELLER -> SELLER;
            case CATEGORY -> CATEGORY;
            case PHOTO -> PHOTO;
        };
    }

    /** Returns the name for use in messages and options, such as {@code start price}. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns true for a text that a lot may lack and that can say anything. */
    boolean isFreeText() {
        return this == DESCRIPTION || this == SELLER || this == CATEGORY;
    }

    /** Returns true for a way to reach a guest, of which a list may have several columns. */
    boolean isContact() {
        return this == PHONE || this == EMAIL;
    }

    /** Returns true for a number to count with. A lot number is none: it is a label, and stays as it is written. */
    boolean isNumeric() {
        return isAmount() || this == VALUE || this == QUANTITY || this == PADDLE;
    }

    /** Returns true for a price. A stated value is none: it decides nothing about a row, and may be in words. */
    boolean isAmount() {
        return this == START_PRICE
                || this == STEP
                || this == RESERVE
                || this == BUY_NOW
                || this == FIXED_PRICE
                || this == BID;
    }
}
