package org.gavel.desktop.screens.bidform;

import org.kordamp.ikonli.feather.Feather;

/** The status of an item for the user. Each status has its own words, so that none depends on colour alone. */
public enum Badge {
    NONE("", "plain", Feather.INFO),
    WINNING("Winning", "good", Feather.CHECK),
    OUTBID("Outbid", "bad", Feather.ALERT_TRIANGLE),
    UNKNOWN("Unknown", "warning", Feather.HELP_CIRCLE),
    PARTNER("Partner's", "plain", Feather.USERS),
    BELOW_RESERVE("Below reserve", "warning", Feather.ALERT_CIRCLE),
    WON("Won", "good", Feather.AWARD),
    BOUGHT("Bought", "good", Feather.CHECK),
    SOLD_OUT("Sold out", "plain", Feather.SLASH),
    LOST("Not won", "plain", Feather.X),
    SELLING("Yours", "plain", Feather.TAG),
    SOLD("Sold", "plain", Feather.TAG),
    NOT_SOLD("Not sold", "plain", Feather.SLASH),
    STARRED("Starred", "plain", Feather.STAR);

    private final String label;
    private final String tone;
    private final Feather icon;

    Badge(String label, String tone, Feather icon) {
        this.label = label;
        this.tone = tone;
        this.icon = icon;
    }

    String label() {
        return label;
    }

    /** Returns the style class of the colour. */
    String tone() {
        return tone;
    }

    Feather icon() {
        return icon;
    }
}
