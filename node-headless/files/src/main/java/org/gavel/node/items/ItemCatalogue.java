package org.gavel.node.items;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.Item;

/**
 * The items that a node brings along. The first INM of a foundation puts its own into the ring's log; from then on the replicated
 * directory says what is available.
 *
 * @param items in the order in which they are shown, ids distinct
 */
public record ItemCatalogue(List<Item> items) {
    /**
     * More than a long evening sells. With 520 characters of 3 bytes and 210 bytes of overhead per item, a full catalogue takes less than 1.8 MB.
     */
    public static final int ITEMS_MAX = 1_000;

    /** @throws IllegalArgumentException with a sentence naming the item's position (from 1) and what is wrong with it */
    public ItemCatalogue {
        items = List.copyOf(items);
        Optional<String> complaint = complaint(items);
        if (complaint.isPresent()) {
            throw new IllegalArgumentException(complaint.get());
        }
    }

    private static Optional<String> complaint(List<Item> items) {
        if (items.size() > ITEMS_MAX) {
            return Optional.of("there are " + items.size() + " items, but the limit is " + ITEMS_MAX + "; remove some");
        }
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < items.size(); i++) {
            Optional<String> wrong = items.get(i).complaint();
            if (wrong.isPresent()) {
                return Optional.of("item " + (i + 1) + ": " + wrong.get());
            }
            if (!ids.add(items.get(i).id())) {
                return Optional.of("item " + (i + 1) + ": id '" + items.get(i).id() + "' is already used by an earlier item; give each its own id");
            }
        }
        return Optional.empty();
    }

    /** The dozen that a node has without {@code --items}. */
    public static ItemCatalogue samples() {
        return new ItemCatalogue(List.of(
                Item.of("lamp", "Banker's lamp", "Brass foot, green glass shade, rewired", 40_00, 5_00, null),
                Item.of("sextant", "Brass sextant", "Six-inch arc, in its mahogany case, about 1890", 220_00, 10_00, 300_00L),
                Item.of("globe", "Library globe", "Thirty centimetres, borders of 1936, walnut stand", 150_00, 10_00, null),
                Item.of("typewriter", "Portable typewriter", "Types every letter, with a fresh ribbon and its case", 60_00, 5_00, null),
                Item.of("chessboard", "Walnut chessboard", "Inlaid squares of five centimetres, weighted pieces", 80_00, 5_00, null),
                Item.of("barometer", "Ship's barometer", "Aneroid, brass bezel, reads a little high", 95_00, 5_00, 120_00L),
                Item.of("clock", "Mantel clock", "Eight-day movement, strikes the half hours", 180_00, 10_00, 240_00L),
                Item.of("atlas", "Sea atlas", "Forty hand-coloured plates, spine repaired", 320_00, 20_00, 450_00L),
                Item.of("violin", "Student violin", "Full size, spruce top, with bow and case", 140_00, 10_00, null),
                Item.of("teapot", "Silver teapot", "Half a litre, hallmarked 1911, ebony handle", 110_00, 5_00, null),
                Item.of("telescope", "Field telescope", "Three draws, leather sleeve, sharp to the edge", 90_00, 5_00, null),
                Item.of("mirror", "Gilt mirror", "Oval, sixty by ninety centimetres, old glass", 70_00, 5_00, null)));
    }
}
