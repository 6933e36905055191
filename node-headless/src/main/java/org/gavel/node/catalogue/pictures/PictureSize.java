package org.gavel.node.catalogue.pictures;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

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

    /** Returns the size with this name in a URL. */
    public static Optional<PictureSize> named(String name) {
        return Arrays.stream(values()).filter(size -> size.word().equals(name)).findFirst();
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
