package org.gavel.desktop.model.banner;

/**
 * One line that floats over the screens.
 *
 * @param kind what the line is about, which decides its look
 * @param sentence the text for bidders and sellers
 * @param details the same in the protocol's terms; empty if there is nothing to add
 * @param group the group whose account shows that it lacks a quorum, or 0
 */
public record Banner(Kind kind, String sentence, String details, long group) {
    /** What a banner is about. */
    public enum Kind {
        /** Something that is worth knowing. */
        NOTICE,
        /** Something does not work as it should. */
        WARNING,
        /** The nodes that the app can reach are too few for a quorum of the ring. */
        NO_QUORUM,
        /** The same holds for an auction. */
        NO_AUCTION_QUORUM,
        /** The nodes that the app hears are on several sides of a partition. */
        SPLIT,
        /** A lab has resumed auctions from an earlier day, which the user can end. */
        RESTED,
        /** The user cut the power, and can restore it. */
        POWER_OFF
    }

    public Banner(Kind kind, String sentence, String details) {
        this(kind, sentence, details, 0);
    }

    public static Banner of(Kind kind, String sentence) {
        return new Banner(kind, sentence, "");
    }

    public boolean isAboutQuorum() {
        return kind == Kind.NO_QUORUM || kind == Kind.NO_AUCTION_QUORUM;
    }
}
