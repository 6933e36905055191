package org.gavel.node.items;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.lists.Advice;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.PlainText;

/**
 * Converts an organiser's list of lots to items. A lot's number becomes the item's ID. A missing start price or
 * increment gets the default that an auctioneer would choose.
 */
public final class ListedItems {
    private ListedItems() {}

    static ItemCatalogue read(Path file, Consumer<String> onNote) throws LotsFileException {
        try {
            LotList list = LotsFile.read(file, LotsFile.Hints.NONE.with(Advice.FILE));
            ItemCatalogue items = byNumber(list, file);
            Assessment assessment = list.entry().assess(AmountNotation.TERMINAL);
            if (assessment.isDoubtful()) {
                throw new LotsFileException(SystemText.name(file) + ": " + PlainText.line(assessment.reasons())
                        + " A node cannot ask for confirmation, so give every lot a start price and save the file as"
                        + " UTF-8. A cluster that already has its items needs no --items.");
            }
            list.notes().forEach(note -> onNote.accept("items file " + SystemText.name(file) + ": " + note));
            return items;
        } catch (LotsFileException e) {
            throw new LotsFileException("items file " + e.getMessage(), e);
        }
    }

    /**
     * Converts a list that is added to an existing catalogue. Without lot numbers the IDs come from the titles, because
     * the positions of the rows would collide with those of every other such list.
     */
    public static ItemCatalogue toImport(LotList list, Path file) throws LotsFileException {
        return list.hasLotNumbers() ? byNumber(list, file) : byTitle(list, file);
    }

    private static ItemCatalogue byNumber(LotList list, Path file) throws LotsFileException {
        List<Item> items = new ArrayList<>();
        Map<String, Lot> byId = new LinkedHashMap<>();
        for (Lot lot : list.lots()) {
            String id = id(lot.lot());
            Lot before = byId.putIfAbsent(id, lot);
            if (id.isEmpty() || before != null) {
                throw new LotsFileException(SystemText.name(file) + ", row " + lot.row() + ": lot '" + lot.lot() + "' "
                        + (before == null
                                ? "contains no letter or digit"
                                : "would get the same id, " + id + ", as lot '" + before.lot() + "' in row "
                                        + before.row())
                        + "; give it another number");
            }
            items.add(item(id, lot, list.currency(), file));
        }
        return validated(items, file);
    }

    private static ItemCatalogue byTitle(LotList list, Path file) throws LotsFileException {
        List<Item> items = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (Lot lot : list.lots()) {
            NewItem titled = new NewItem(null, lot.title(), null, 0, 1, null, null, null);
            int attempt = 1;
            while (!ids.add(titled.candidate(attempt).id())) {
                attempt++;
            }
            items.add(item(titled.candidate(attempt).id(), lot, list.currency(), file));
        }
        return validated(items, file);
    }

    private static ItemCatalogue validated(List<Item> items, Path file) throws LotsFileException {
        try {
            return new ItemCatalogue(items);
        } catch (IllegalArgumentException e) {
            throw new LotsFileException(SystemText.name(file) + ": " + e.getMessage(), e);
        }
    }

    private static Item item(String id, Lot lot, String currency, Path file) throws LotsFileException {
        if (lot.fixedPriceCents() != null) {
            throw new LotsFileException(SystemText.name(file) + ", row " + lot.row() + ": lot '" + lot.lot()
                    + "' has a fixed price, which only a sale of many lots offers; use 'sell', or remove that price");
        }
        long increment = lot.incrementCents() != null
                ? lot.incrementCents()
                : Steps.usual(lot.startPriceCents() == null ? 0 : lot.startPriceCents());
        long start = lot.startPriceCents() != null
                ? lot.startPriceCents()
                : Math.min(increment, Objects.requireNonNullElse(lot.buyNowCents(), increment));
        return new Item(
                id,
                truncate(lot.title(), Item.TITLE_CHARS_MAX),
                lot.description() == null ? null : truncate(lot.description(), Item.DESCRIPTION_CHARS_MAX),
                start,
                increment,
                lot.reserveCents(),
                null,
                lot.buyNowCents(),
                currency.isEmpty() ? null : currency);
    }

    /** Truncates a text with an ellipsis. The organiser's list keeps the full text. */
    private static String truncate(String text, int charsMax) {
        return text.length() <= charsMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, text.codePointCount(0, charsMax - 1))) + "\u2026";
    }

    private static String id(String lot) {
        return lot.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
