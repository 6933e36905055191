package org.gavel.node.pictures;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.wire.Json;

/**
 * What became of the pictures of a sale or an item.
 *
 * @param subject the ID of the sale or item
 * @param pictures the picture ID of each lot that has one afterwards
 * @param lotsWithout the other lots
 * @param unchanged the lots that were given the picture which they already had
 * @param uploads the copies that were sent to web nodes
 * @param problems a line with cause and remedy for each file, lot or web node that was skipped
 */
public record PictureReport(
        String subject,
        Map<String, String> pictures,
        List<String> lotsWithout,
        int added,
        int replaced,
        int unchanged,
        int removed,
        int uploads,
        List<String> problems) {
    /** A longer list of lots would bury the rest of the line. */
    private static final int LISTED_LOTS_MAX = 12;

    /**
     * Describes the result of changes.
     *
     * @param changes the new picture ID by lot, which is empty for a removal
     */
    static PictureReport of(
            PictureTarget target,
            Map<String, String> before,
            Map<String, String> changes,
            int uploads,
            List<String> problems) {
        Map<String, String> pictures = new LinkedHashMap<>();
        List<String> without = new ArrayList<>();
        for (PictureTarget.Lot lot : target.lots()) {
            String id = changes.getOrDefault(lot.number(), before.getOrDefault(lot.number(), ""));
            if (id.isEmpty()) {
                without.add(lot.number());
            } else {
                pictures.put(lot.number(), id);
            }
        }
        int removed = 0;
        int added = 0;
        int unchanged = 0;
        for (Map.Entry<String, String> change : changes.entrySet()) {
            String old = before.get(change.getKey());
            removed += change.getValue().isEmpty() ? 1 : 0;
            added += old == null ? 1 : 0;
            unchanged += change.getValue().equals(old) ? 1 : 0;
        }
        int replaced = changes.size() - removed - added - unchanged;
        return new PictureReport(
                target.subject(), pictures, without, added, replaced, unchanged, removed, uploads, problems);
    }

    /** Returns how many lots were given a usable picture. */
    public int given() {
        return added + replaced + unchanged;
    }

    /** Returns one line, such as "evening-1: 10 of 12 lots have a picture (10 added); none for lots 3, 7". */
    public String summary() {
        return summary(subject);
    }

    /** Returns the same line with the sale or item called by this name. */
    public String summary(String name) {
        int lots = pictures.size() + lotsWithout.size();
        String state = lots == 1
                ? name + (pictures.isEmpty() ? " has no picture" : " has a picture")
                : name + ": " + pictures.size() + " of " + lots + " lots " + (pictures.size() == 1 ? "has" : "have")
                        + " a picture";
        List<String> counts = new ArrayList<>();
        count(counts, added, "added");
        count(counts, replaced, "replaced");
        count(counts, unchanged, "unchanged");
        count(counts, removed, "removed");
        return state + (counts.isEmpty() ? "" : " (" + String.join(", ", counts) + ")") + missing();
    }

    private static void count(List<String> counts, int count, String what) {
        if (count > 0) {
            counts.add(count + " " + what);
        }
    }

    private String missing() {
        if (lotsWithout.isEmpty() || pictures.isEmpty()) {
            return "";
        }
        int listed = Math.min(LISTED_LOTS_MAX, lotsWithout.size());
        return "; none for " + (listed == 1 ? "lot " : "lots ") + String.join(", ", lotsWithout.subList(0, listed))
                + (listed < lotsWithout.size() ? " and " + (lotsWithout.size() - listed) + " more" : "");
    }

    public JsonObject toJson() {
        JsonObject ids = new JsonObject();
        pictures.forEach(ids::addProperty);
        JsonObject json = Json.object("id", subject, "added", added, "replaced", replaced, "unchanged", unchanged);
        json.addProperty("removed", removed);
        json.addProperty("uploads", uploads);
        json.add("pictures", ids);
        json.add("lotsWithout", Json.array(lotsWithout, JsonPrimitive::new));
        json.add("problems", Json.array(problems, JsonPrimitive::new));
        return json;
    }
}
