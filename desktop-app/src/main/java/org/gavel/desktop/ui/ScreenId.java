package org.gavel.desktop.ui;

import java.util.Locale;

/** The screens, in the order in which Ctrl+1 to Ctrl+7 open them. */
public enum ScreenId {
    CLUSTER("Cluster"), AUCTIONS("Auctions"), TIMELINE("Timeline"), CHARTS("Charts"), PREFERENCES("Preferences"), LEARN("Learn"),
    CHECKOUT("Checkout");

    private final String title;

    ScreenId(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** As {@code --screen} names it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
