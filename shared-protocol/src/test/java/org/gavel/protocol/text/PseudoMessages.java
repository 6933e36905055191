package org.gavel.protocol.text;

import java.util.AbstractMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A catalogue without Latin letters, beside which any English stands out. It notes which messages were used. */
public final class PseudoMessages extends AbstractMap<String, String> {
    /** Its dates have no Latin letters either. */
    public static final Locale LOCALE = Locale.forLanguageTag("ru");

    private static final Pattern PLACEHOLDER_OR_LETTER = Pattern.compile("(\\{\\{\\w+}})|[A-Za-z]");

    private final Map<String, String> messages = new TreeMap<>();
    private final Set<Object> used = new HashSet<>();

    public PseudoMessages(Map<String, String> english) {
        english.forEach((key, message) -> messages.put(key, translate(message)));
    }

    public static String translate(String text) {
        return PLACEHOLDER_OR_LETTER.matcher(text).replaceAll(found -> found.group(1) == null ? "ж" : found.group());
    }

    public List<String> unusedKeys(String prefix) {
        return messages.keySet().stream()
                .filter(key -> key.startsWith(prefix) && !used.contains(key))
                .toList();
    }

    @Override
    public String get(Object key) {
        used.add(key);
        return messages.get(key);
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return messages.entrySet();
    }
}
