package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/**
 * The texts that describe a lot. Storage, validation, JSON and the comparison of lists go through all constants, so a
 * new text needs only a column in the list and a place on each screen.
 */
public enum LotField implements Worded {
    TITLE(250, false),
    DESCRIPTION(4_000, true),
    /** The donor or seller. */
    SELLER(250, false),
    /** The name of a picture's file. */
    PHOTO(250, false),
    /** The group under which guests find the lot, such as Wine. */
    CATEGORY(250, false);

    private final int charsMax;
    private final boolean multiLine;

    LotField(int charsMax, boolean multiLine) {
        this.charsMax = charsMax;
        this.multiLine = multiLine;
    }

    public int charsMax() {
        return charsMax;
    }

    /** Returns true if the text may contain line breaks. */
    public boolean isMultiLine() {
        return multiLine;
    }
}
