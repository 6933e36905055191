package org.gavel.desktop.model.preferences;

/** Creates preferences as earlier versions saved them. */
public final class EarlierPreferences {
    private EarlierPreferences() {}

    /** Adds the user's own bids, which this version only reads. */
    public static Preferences withBids(Preferences base, String bids) {
        return new Preferences(
                base.dark(),
                base.fontPx(),
                base.reducedMotion(),
                base.bind(),
                base.port(),
                base.name(),
                base.sound(),
                base.place(),
                base.learnt(),
                base.pictures(),
                base.lots(),
                base.guideHidden(),
                bids,
                base.auctions());
    }
}
