package org.gavel.node.text.language;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the files of the catalogue of messages. Each is named after its language, such as {@code de.json}. */
public final class Languages {
    private static final Map<String, Map<String, String>> LOADED = new ConcurrentHashMap<>();

    /** A program that runs from memory cannot list a folder of its jar, so this asks for every language. */
    private static final class Shipped {
        static final List<String> CODES = Stream.of(Locale.getISOLanguages())
                .filter(code -> Languages.class.getResource(code + ".json") != null)
                .toList();
    }

    private Languages() {}

    /** Returns the codes of the languages that have a file, in alphabetical order. */
    public static List<String> codes() {
        return Shipped.CODES;
    }

    /** Returns a language's messages by their keys, or the English ones if it has no file. */
    public static Map<String, String> messages(String code) {
        return LOADED.computeIfAbsent(codes().contains(code) ? code : "en", Languages::read);
    }

    private static Map<String, String> read(String code) {
        try (InputStream file = Languages.class.getResourceAsStream(code + ".json")) {
            Map<String, String> messages = new LinkedHashMap<>();
            JsonParser.parseString(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .getAsJsonObject()
                    .asMap()
                    .forEach((key, message) -> messages.put(key, message.getAsString()));
            return Collections.unmodifiableMap(messages);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
