package org.gavel.desktop.ui;

import java.util.Locale;

/** The screens, in the order in which Ctrl+1 to Ctrl+9 open them. */
public enum ScreenId {
    CLUSTER("Cluster"), AUCTIONS("Auctions"), TIMELINE("Timeline"), CHARTS("Charts"), PREFERENCES("Preferences"), LEARN("Learn"),
    CHECKOUT("Checkout"),
    OVERVIEW("Overview"),
    GUESTS("Guests");

    private final String title;

    ScreenId(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns the title in an event's workspace. */
    public String eventTitle() {
        return this == AUCTIONS ? "Sales" : title;
    }

    /** Returns true if an event shows this screen only in its technical view. */
    public boolean isTechnical() {
        return this == CLUSTER || this == TIMELINE || this == CHARTS || this == LEARN;
    }

    /** As {@code --screen} names it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
