package org.gavel.protocol.notation;

import java.util.regex.Pattern;
import org.gavel.protocol.text.Names;

/** Tells a lot's category from what people write into a cell to say that there is none. */
public final class Categories {
    /** Matches a {@link Names#key} without its accents. NA is missing, because it also stands for non-alcoholic. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "[-?._/ ]*|#?n ?[/.] ?[acdv]\\.?|none|null|tb[acd]"
                    + "|no category|uncategori[sz]ed|k\\. ?a\\.?|(?:keine|ohne)(?: kategorie)?|aucune?|sans categorie|s/o"
                    + "|ningun[oa]|sin categoria|nessun[oa]|senza categoria|geen(?: categorie)?|n\\.?v\\.?t\\.?|yok|kategorisiz");

    private static final Pattern MARKS = Pattern.compile("\\p{M}");

    private Categories() {}

    /** Returns the category, or an empty string for null and for a placeholder such as {@code n/a}. */
    public static String orEmpty(String written) {
        return written == null
                        || PLACEHOLDER
                                .matcher(MARKS.matcher(Names.key(written)).replaceAll(""))
                                .matches()
                ? ""
                : written;
    }
}
