package org.gavel.desktop.model.preferences;

import java.util.ArrayList;
import java.util.List;

/**
 * A preference that holds something for each of the latest auctions or sales. The text has one line for each, newest
 * last. A line holds a key and its values, separated by tabs.
 */
public record StoredLines(int linesMax) {
    /** The lots that the user has starred or bid on, by which a restarted app knows where the user was outbid. */
    public static final StoredLines LOT_MARKS = new StoredLines(5);

    private static final String TAB = "\t";

    /** Returns the values under a key, or an empty list if the key is unknown. */
    public List<String> of(String stored, String key) {
        return stored.lines()
                .filter(line -> line.startsWith(key + TAB))
                .findFirst()
                .map(line -> List.of(line.substring(key.length() + 1).split(TAB)))
                .orElse(List.of());
    }

    /** Returns the stored text with the values under this key replaced. */
    public String with(String stored, String key, List<String> values) {
        List<String> lines = new ArrayList<>(
                stored.lines().filter(line -> !line.startsWith(key + TAB)).toList());
        if (!values.isEmpty()) {
            lines.add(key + TAB + String.join(TAB, values));
        }
        return String.join("\n", lines.subList(Math.max(0, lines.size() - linesMax), lines.size()));
    }
}
