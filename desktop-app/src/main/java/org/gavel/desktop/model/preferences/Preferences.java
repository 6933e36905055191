package org.gavel.desktop.model.preferences;

/**
 * The person's settings, kept as JSON in the user's configuration folder.
 *
 * @param dark          dark theme, else light
 * @param fontPx        12 to 40; the largest letters are for an audience
 * @param reducedMotion no animation; states jump
 * @param bind          network card: loopback, lan, a card's name or an address
 * @param port          discovery port
 * @param name          the bidder's name; empty until the person has told it
 * @param sound         a sound with notifications
 * @param place         size and place of the window when it was closed last, as {@code WindowPlace} writes them; empty for those of a first start
 * @param learnt        files of the lessons that were played to their end, with a space between them
 * @param pictures      folder with pictures of lots; empty for none
 * @param lots          lots that the person has starred or bid on, as {@link StoredLines} writes them
 * @param guideHidden   the user has hidden the guide on the Cluster screen
 * @param bids          the user's own bids as earlier versions saved them, which are kept unchanged
 * @param auctions      the auctions that the user has started or bid in, as {@link StoredLines} writes them
 */
public record Preferences(boolean dark, int fontPx, boolean reducedMotion, String bind, int port, String name, boolean sound, String place, String learnt, String pictures, String lots,
                          boolean guideHidden, String bids, String auctions) {
    public static final int FONT_PX_MIN = 12;
    public static final int FONT_PX_MAX = 40;
    public static final int FONT_PX = 14;
    public static final int PORT = 45_454;

    /** What a first start begins with. */
    public static Preferences defaults() {
        return new Preferences(false, FONT_PX, false, "loopback", PORT, "", false, "", "", "", "", false, "", "");
    }

    public Preferences withDark(boolean isDark) {
        return new Preferences(isDark, fontPx, reducedMotion, bind, port, name, sound, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withFontPx(int px) {
        return new Preferences(dark, Math.max(FONT_PX_MIN, Math.min(FONT_PX_MAX, px)), reducedMotion, bind, port, name, sound, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withReducedMotion(boolean reduced) {
        return new Preferences(dark, fontPx, reduced, bind, port, name, sound, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withNetwork(String newBind, int newPort) {
        return new Preferences(dark, fontPx, reducedMotion, newBind, newPort, name, sound, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withName(String newName) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, newName, sound, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withSound(boolean heard) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, heard, place, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withPlace(String newPlace) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, newPlace, learnt, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withLearnt(String lessons) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, place, lessons, pictures, lots, guideHidden, bids, auctions);
    }

    public Preferences withPictures(String folder) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, place, learnt, folder, lots, guideHidden, bids, auctions);
    }

    public Preferences withLots(String marks) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, place, learnt, pictures, marks, guideHidden, bids, auctions);
    }

    public Preferences withGuideHidden(boolean hidden) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, place, learnt, pictures, lots, hidden, bids, auctions);
    }

    public Preferences withAuctions(String marks) {
        return new Preferences(dark, fontPx, reducedMotion, bind, port, name, sound, place, learnt, pictures, lots, guideHidden, bids, marks);
    }
}
