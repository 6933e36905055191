package org.gavel.node.cli.admin;

import static org.gavel.node.cli.admin.StoredText.text;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the entries of the ring's log that concern phones, for {@code log print}. */
final class WebEntryText {
    /** A line lists at most this many paddles or sales. */
    private static final int LISTED_MAX = 10;

    private WebEntryText() {}

    /** Describes the {@code change} of a command of the type {@code web}. */
    static String of(JsonObject change) {
        String paddle = "paddle " + text(change, "paddle");
        return switch (text(change, "kind")) {
            case "check-in" -> "check-in of " + text(change, "name") + " (" + text(change, "uid") + ")";
            case "add-tokens" -> "sign-in codes for paddles " + listed(change, "tokens", "paddle");
            case "set-contacts" -> "contact details of paddles " + listed(change, "contacts", "paddle");
            case "issue-codes" -> "short codes for paddles " + listed(change, "shortCodes", "paddle");
            case "own-code" -> "short code for a phone";
            case "sign-in" -> "sign-in to " + paddle + " with its short code";
            case "block" -> (text(change, "blocked").equals("false") ? "unblock " : "block ") + paddle;
            case "sign-out" -> "sign out " + paddle;
            case "revoke-token" -> "sign-out of a phone";
            case "web-address" -> "node " + text(change, "node") + " serves phones at " + text(change, "url");
            case "no-web-address" -> "node " + text(change, "node") + " has stopped serving phones";
            case "pictures" -> "pictures of " + listed(change, "pictures", "subject");
            default -> "web " + change;
        };
    }

    private static String listed(JsonObject change, String array, String field) {
        List<JsonElement> elements = change.has(array) && change.get(array).isJsonArray()
                ? change.getAsJsonArray(array).asList()
                : List.of();
        List<String> values = elements.stream()
                .filter(JsonElement::isJsonObject)
                .map(element -> text(element.getAsJsonObject(), field))
                .distinct()
                .toList();
        return values.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
                + (values.size() > LISTED_MAX ? " and " + (values.size() - LISTED_MAX) + " more" : "");
    }
}
