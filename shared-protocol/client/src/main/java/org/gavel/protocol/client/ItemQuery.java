package org.gavel.protocol.client;

import java.util.Locale;
import org.gavel.protocol.auction.Item;

/**
 * Asks for one page of the available items.
 *
 * @param text what the ID, the title or the description must contain, ignoring case; empty matches every item
 * @param after the {@link AuctionList#next} of the previous page, or empty for the first page
 * @param limit the most items that the page may hold
 */
public record ItemQuery(String text, String after, int limit) {
    public static final int LIMIT_MAX = 1_000;
    public static final int TEXT_CHARS_MAX = Item.DESCRIPTION_CHARS_MAX;

    /** The query of a plain {@code list}. */
    public static final ItemQuery ALL = new ItemQuery("", "", LIMIT_MAX);

    /** Treats null as empty, and ignores spaces around the text. */
    public ItemQuery {
        text = text == null ? "" : text.strip();
        after = after == null ? "" : after;
    }

    /** Asks for the first page of the items that contain this text. */
    public static ItemQuery of(String text, int limit) {
        return new ItemQuery(text, "", limit);
    }

    /** Asks for the page that follows the one with this {@link AuctionList#next}. */
    public ItemQuery after(String next) {
        return new ItemQuery(text, next, limit);
    }

    /** Returns true if the item's ID, title or description contains the text. */
    public boolean matches(Item item) {
        String wanted = text.toLowerCase(Locale.ROOT);
        return contains(item.id(), wanted) || contains(item.title(), wanted) || contains(item.description(), wanted);
    }

    private static boolean contains(String field, String wanted) {
        return field != null && field.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
