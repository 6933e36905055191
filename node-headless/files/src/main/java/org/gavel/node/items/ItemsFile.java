package org.gavel.node.items;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.MalformedException;

/**
 * The file behind {@code --items}: an organiser's list as spreadsheets save it ({@link ListedItems}), or a JSON array of {@code {id, title, description?, startPriceCents, incrementCents, reserveCents?, buyNowCents?}}.
 * All of its mistakes are reported at once.
 */
public final class ItemsFile {
    /** Far above {@link ItemCatalogue#ITEMS_MAX} items; keeps a wrongly named file from filling the memory. */
    public static final long FILE_BYTES_MAX = 4L << 20;
    /** Items whose mistakes are told; the others are counted. */
    static final int TOLD_MAX = 20;
    private static final String SHAPE = "write an array like [{\"id\":\"lamp\",\"title\":\"Banker's lamp\",\"startPriceCents\":4000,\"incrementCents\":500}]";

    private static final List<String> LISTS = List.of(".csv", ".tsv", ".xlsx", ".xlsm", ".xlsb", ".xls", ".ods", ".numbers");

    private ItemsFile() { }

    /** Reads and validates; called by the program before its node starts. A list's notes go to {@code onNote}. */
    public static ItemCatalogue read(Path file, Consumer<String> onNote) throws LotsFileException {
        return isList(file) ? ListedItems.read(file, onNote) : readJson(file, "check the path, or omit --items to use the built-in items");
    }

    /**
     * Reads and validates a JSON catalogue.
     *
     * @param ifMissing the advice to give if the file does not exist
     */
    public static ItemCatalogue readJson(Path file, String ifMissing) throws LotsFileException {
        return parse(load(file, ifMissing), "items file " + SystemText.name(file));
    }

    /** Whatever spreadsheets save; JSON begins with a bracket or a remark. What cannot be read at all is told of as before. */
    private static boolean isList(Path file) {
        return Files.isRegularFile(file) && hasListExtension(file);
    }

    /** Returns whether the file is named like a spreadsheet. */
    public static boolean hasListExtension(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return LISTS.stream().anyMatch(name::endsWith);
    }

    private static String load(Path file, String ifMissing) throws LotsFileException {
        try {
            if (Files.isDirectory(file)) {
                throw new LotsFileException("items file " + SystemText.name(file) + " is a directory; name a JSON file in it");
            }
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new LotsFileException("items file " + SystemText.name(file) + " has " + Files.size(file) + " bytes, but the limit is " + FILE_BYTES_MAX
                        + "; is it the right file?");
            }
            return SavedText.read(file);
        } catch (NoSuchFileException e) {
            throw new LotsFileException("items file " + SystemText.name(file) + " does not exist; " + ifMissing, e);
        } catch (IOException e) {
            throw new LotsFileException("items file " + SystemText.name(file) + " cannot be read (" + FileTrouble.reason(e) + ")", e);
        }
    }

    /** @param name of the file, for sentences */
    private static ItemCatalogue parse(String text, String name) throws LotsFileException {
        SavedJson json;
        try {
            json = SavedJson.read(text);
        } catch (MalformedException e) {
            throw new LotsFileException(name + ": " + e.getMessage() + "; " + SHAPE, e);
        }
        if (!json.root().isJsonArray()) {
            throw new LotsFileException(name + " is not a JSON array; " + SHAPE);
        }
        List<JsonElement> elements = json.root().getAsJsonArray().asList();
        if (elements.isEmpty()) {
            throw new LotsFileException(name + " contains no items; " + SHAPE);
        }
        if (elements.size() > ItemCatalogue.ITEMS_MAX) {
            throw new LotsFileException(name + " has " + elements.size() + " items, but the limit is " + ItemCatalogue.ITEMS_MAX + "; remove some");
        }
        return catalogue(json, elements, name);
    }

    private static ItemCatalogue catalogue(SavedJson json, List<JsonElement> elements, String name) throws LotsFileException {
        List<Item> items = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        Map<String, Integer> positions = new HashMap<>();
        for (JsonElement element : elements) {
            ItemEntry written = new ItemEntry(json, element);
            int position = items.size() + 1;
            items.add(written.item());
            List<String> mistakes = new ArrayList<>(written.mistakes());
            Integer before = mistakes.isEmpty() ? positions.putIfAbsent(written.item().id(), position) : null;
            if (before != null) {
                mistakes.add("id '" + written.item().id() + "' is already used by item " + before + "; give each its own id");
            }
            if (!mistakes.isEmpty()) {
                wrong.add(PlainText.line("item " + position + (written.title().isEmpty() ? "" : " (" + written.title() + ")") + ": " + String.join("; ", mistakes)));
            }
        }
        if (!wrong.isEmpty()) {
            throw new LotsFileException(name + told(wrong));
        }
        return new ItemCatalogue(items);
    }

    private static String told(List<String> wrong) {
        if (wrong.size() == 1) {
            return ": " + wrong.get(0);
        }
        StringBuilder text = new StringBuilder(" has mistakes in " + wrong.size() + " items:");
        wrong.stream().limit(TOLD_MAX).forEach(one -> text.append("\n  ").append(one));
        return wrong.size() <= TOLD_MAX ? text.toString() : text.append("\n  and in ").append(wrong.size() - TOLD_MAX).append(" more").toString();
    }
}
