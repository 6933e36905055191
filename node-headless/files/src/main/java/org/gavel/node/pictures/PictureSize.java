package org.gavel.node.pictures;

import java.util.Locale;

/** The sizes in which a picture is served. */
public enum PictureSize {
    /** A row of a list shows about 100 points, which are 300 pixels on a fine screen. */
    SMALL(320),
    /** This fills the width of a phone, and the height of a projector. */
    LARGE(1_280);

    private final int sidePixels;

    PictureSize(int sidePixels) {
        this.sidePixels = sidePixels;
    }

    /** Returns the limit of both width and height. */
    public int sidePixels() {
        return sidePixels;
    }

    /** Returns the size's name in a URL. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
