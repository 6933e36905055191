package org.gavel.desktop.screens.bidform;

import java.util.function.Predicate;

/** The filters above a list of auctions or lots, in the order of their buttons. */
public enum ItemFilter implements Predicate<ItemView> {
    ALL("All", item -> true),
    MINE("Mine", item -> item.listing().mine() != Mine.NOTHING),
    WON("Won", item -> item.listing().mine() == Mine.WON),
    STARRED("Starred", item -> item.listing().starred()),
    SOON("Ending soon", item -> item.clock().isEndingSoon()),
    OPEN("Open", item -> item.clock().section() == ItemView.Section.OPEN),
    UPCOMING("Upcoming", item -> item.clock().section() == ItemView.Section.UPCOMING),
    ENDED("Ended", item -> item.clock().section() == ItemView.Section.ENDED);

    private final String label;
    private final Predicate<ItemView> condition;

    ItemFilter(String label, Predicate<ItemView> condition) {
        this.label = label;
        this.condition = condition;
    }

    String label() {
        return label;
    }

    @Override
    public boolean test(ItemView item) {
        return condition.test(item);
    }
}
