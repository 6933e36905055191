package org.gavel.protocol.notation;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refers to sales by their titles in sentences for people, who need an ID only to type a command. */
public final class SaleTitles {
    /** Matches a quoted command, which has several words, or else an ID, which may begin a sentence. */
    private static final Pattern COMMAND_OR_ID = Pattern.compile(
            "(?<!\\w)'[a-z-]+ [^']*'|(?<![\\w/\\\\-])('?)([A-Za-z0-9-]+-\\d+)\\1(?![\\w/\\\\-]|\\.\\w)");

    private SaleTitles() {}

    /** Returns a title as a sentence has it. */
    public static String quoted(String title) {
        return "'" + title + "'";
    }

    /** Puts titles into a message from a node or a session, which know a sale only by its ID. */
    public static String replacingIds(String message, Map<String, String> titlesById) {
        return COMMAND_OR_ID.matcher(message).replaceAll(found -> {
            String title = found.group(2) == null
                    ? ""
                    : titlesById.getOrDefault(found.group(2).toLowerCase(Locale.ROOT), "");
            return Matcher.quoteReplacement(title.isEmpty() ? found.group() : quoted(title));
        });
    }
}
