package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.text.language.Languages;

/** Prepares the catalogue of messages for phones. */
final class PageLanguages {
    private PageLanguages() {}

    /** Returns the first language of an {@code Accept-Language} header that has a file, or else the event's. */
    static String choose(String accepted, Locale event) {
        // Browsers list their languages in the order of preference, so the weights add nothing.
        return Stream.of(((accepted == null ? "" : accepted) + "," + event.getLanguage()).split(","))
                .map(range -> range.replaceFirst("[-;].*", "").strip().toLowerCase(Locale.ROOT))
                .filter(Languages.codes()::contains)
                .findFirst()
                .orElse("en");
    }

    /** Returns a language's messages as JSON, without those of print and of the projector. */
    static byte[] catalogue(String code) {
        JsonObject json = new JsonObject();
        Languages.messages(code).forEach((key, message) -> {
            if (!key.startsWith("print.") && !key.startsWith("projector.")) {
                json.addProperty(key, message);
            }
        });
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Fills in the list of languages, and the two notices that a guest reads if the page's modules do not run. */
    static byte[] index(String template, String code) {
        String options = Languages.codes().stream()
                .map(one -> "<option value=\"" + one + "\" lang=\"" + one + "\">" + html(one, "language") + "</option>")
                .collect(Collectors.joining());
        return template.replace("{{language}}", code)
                .replace("{{languages}}", options)
                .replace("{{loading}}", html(code, "page.loading"))
                .replace("{{oldBrowser}}", html(code, "page.oldBrowser"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String html(String code, String key) {
        return Languages.messages(code)
                .get(key)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;");
    }
}
