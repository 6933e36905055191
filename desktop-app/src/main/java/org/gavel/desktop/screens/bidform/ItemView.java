package org.gavel.desktop.screens.bidform;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.items.SearchRule;
import org.gavel.node.text.Durations;
import org.gavel.protocol.notation.LotNumbers;
import org.gavel.protocol.text.Names;

/**
 * An auction or a lot, as its card, its row and its detail panel show it.
 *
 * @param key identifies the item among those on the screen
 * @param status a short text on who is winning or how the item ended
 */
public record ItemView(String key, About about, Price price, Clock clock, Badge badge, String status, Listing listing) {
    /** An item with less time left than this is ending soon. */
    public static final long SOON_MS = 120_000;

    /** The groups of cards, from top to bottom. */
    public enum Section {
        OPEN,
        UPCOMING,
        ENDED
    }

    /**
     * What is being sold.
     *
     * @param label a lot number or an auction ID
     * @param sample whether the drawing of the sample item with this title may stand in for a photo
     * @param wholeSale whether this is a sale of many lots, whose description holds its figures
     */
    public record About(
            String label, String title, String description, Photo photo, boolean sample, boolean wholeSale) {}

    /**
     * The price.
     *
     * @param caption what the amount is, such as "Current bid"
     * @param bids the number of accepted bids
     * @param buyNow the buy-now price while it is offered, or empty
     * @param stock how many are sold and left at a fixed price, or empty if the item takes bids
     */
    public record Price(String caption, String amount, long bids, String buyNow, String stock, boolean isCountPartial) {
        /** Stands for a price of which nothing is known, not even whether there are bids. */
        public static final Price UNKNOWN = new Price("", "", -1, "", "", false);

        /** Returns the caption of a price that bids have set, or will set. */
        public static String captionOf(long bids, boolean over, boolean belowReserve) {
            String open = belowReserve ? "Current bid · reserve not met" : "Current bid";
            return bids == 0 ? "Start price" : over ? "Final bid" : open;
        }

        private Price lastKnown() {
            return new Price(caption.isEmpty() ? "" : "Last known price", amount, bids, buyNow, stock, isCountPartial);
        }

        String count() {
            return (isCountPartial ? "≥ " : "") + bids;
        }

        String bidsText() {
            return !stock.isEmpty() ? stock : bids == 0 ? "No bids" : count() + (bids == 1 ? " bid" : " bids");
        }
    }

    /**
     * The item's time.
     *
     * @param leftMs the time left, or -1 if there is no closing time or it is unknown
     * @param stopped whether the clock is paused
     * @param unknown whether the app cannot tell if the clock runs
     */
    public record Clock(Section section, long leftMs, boolean stopped, boolean unknown) {
        public static final Clock ENDED = Clock.of(Section.ENDED, -1, false);
        private static final Clock UNKNOWN = new Clock(Section.OPEN, -1, false, true);

        /** Creates a clock whose state is known. */
        public static Clock of(Section section, long leftMs, boolean stopped) {
            return new Clock(section, leftMs, stopped, false);
        }

        /** Keeps whole seconds only, so that a view changes once a second. */
        public Clock {
            leftMs = leftMs < 0 ? -1 : leftMs / 1_000 * 1_000;
        }

        boolean isEndingSoon() {
            return section == Section.OPEN && leftMs >= 0 && leftMs < SOON_MS;
        }

        boolean needsAttention() {
            return section == Section.OPEN && (stopped || unknown || isEndingSoon());
        }

        String caption() {
            return section != Section.OPEN ? "" : stopped ? "Clock stopped" : leftMs < 0 && !unknown ? "" : "Time left";
        }

        String figure() {
            return switch (section) {
                case OPEN -> leftMs >= 0 ? Durations.clock(leftMs) : stopped ? "Paused" : unknown ? "Unknown" : "Open";
                case UPCOMING -> "Upcoming";
                case ENDED -> "Ended";
            };
        }

        String phrase() {
            return section != Section.OPEN || leftMs < 0 ? figure() : figure() + (stopped ? " paused" : " left");
        }
    }

    /**
     * What only the table, the filters and the search use.
     *
     * @param leader the high bidder
     * @param state the time left, or a word in its place
     * @param style the style class of the row: open, to-come, electing or over
     * @param keywords what the search finds besides the key, the title and the description
     */
    public record Listing(Mine mine, boolean starred, String leader, String state, String style, String keywords) {}

    /** Returns this item as it is shown while its auction may be running without the app. */
    public ItemView outOfReach() {
        if (clock.section() != Section.OPEN) {
            return this;
        }
        boolean qualified = listing.mine() == Mine.UNKNOWN
                || listing.mine() == Mine.BOUGHT
                || price.caption().isEmpty();
        return new ItemView(
                key,
                about,
                price.lastKnown(),
                Clock.UNKNOWN,
                badge,
                qualified ? status : "At last contact: " + status,
                new Listing(
                        listing.mine(),
                        listing.starred(),
                        listing.leader(),
                        "unknown",
                        listing.style(),
                        listing.keywords()));
    }

    /** Returns whether every word is a prefix of the key, or occurs in the title, description or keywords. */
    boolean hasAll(List<String> words) {
        return words.stream()
                .allMatch(word -> Names.key(key).startsWith(Names.key(word))
                        || LotNumbers.isAlike(key, word)
                        || SearchRule.finds(
                                word, String.join(" ", about.title(), about.description(), listing.keywords())));
    }

    String titleWithStock() {
        return about.title() + (price.stock().isEmpty() ? "" : " · " + price.stock());
    }

    /** Returns the text for a screen reader. */
    String spoken() {
        return Stream.of(
                        about.title(),
                        about.label(),
                        price.amount(),
                        clock.phrase(),
                        listing.mine().label(),
                        status)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
