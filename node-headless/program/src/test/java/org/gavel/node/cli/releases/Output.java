package org.gavel.node.cli.releases;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.gavel.node.cli.releases.Step.Detail;

/** Reduces output to what programs rely on, and compares it with a recording. */
final class Output {
    private static final JsonPrimitive ANY = new JsonPrimitive("*");
    /** These fields hold sentences for people, or values that differ from run to run. */
    private static final Set<String> MASKED = Set.of(
            ("reason notice sentence detail message warning group address active url token incarnation viewId timeMs"
                            + " endsAtMs soldAtMs endsInMs atMs sinceMs lastHeardMs leaderSession leaderSequence seq")
                    .split(" "));

    private static final Pattern ID = Pattern.compile("\\b\\p{XDigit}{16,32}\\b");
    /** The events of a clerk who has not joined carry the start of an ID as their name. */
    private static final Pattern SHORT_ID = Pattern.compile("\"name\":\"[0-9a-f]{4}\"");

    private static final Pattern TABLE_HEADER = Pattern.compile(" *[A-Z][A-Z -]*  [A-Z][A-Z ()/-]*");
    private static final Pattern KEPT_LINE = Pattern.compile("(exit|status|type|row|saved|event:) .*");

    private Output() {}

    /** Is a recorded value that is gone or has changed. The key is a JSON field, a kind of line, or {@code row:1}. */
    record Mismatch(String key, String description) {}

    static List<String> forPrograms(List<String> lines, Step step, String folder) {
        List<String> kept = new ArrayList<>();
        for (String printed : lines) {
            String line = printed.replace(folder, "@").replace(folder.replace("\\", "\\\\"), "@");
            if (isJson(line)) {
                String named = SHORT_ID.matcher(line).replaceAll("\"name\":\"*\"");
                kept.add(mask(JsonParser.parseString(named), step).toString());
            } else if (line.startsWith("ready ") || line.startsWith("web url=")) {
                kept.add(line.replaceAll(":\\d+", ":PORT"));
            } else if (line.startsWith("# TYPE ")) {
                kept.add("metric " + line.substring("# TYPE ".length()));
            } else if (TABLE_HEADER.matcher(line).matches()) {
                kept.add("columns " + line.strip().replaceAll("  +", " | "));
            } else if (KEPT_LINE.matcher(line).matches()) {
                kept.add(ID.matcher(line).replaceAll("*"));
            }
        }
        return step.lines(Detail.SORT).isEmpty() ? kept : kept.stream().sorted().toList();
    }

    private static boolean isJson(String line) {
        return line.startsWith("{\"");
    }

    private static JsonElement mask(JsonElement value, Step step) {
        if (value.isJsonObject()) {
            JsonObject object = value.getAsJsonObject();
            step.words(Detail.OMIT).forEach(object::remove);
            for (Map.Entry<String, JsonElement> field : object.entrySet()) {
                boolean masked = MASKED.contains(field.getKey())
                        || step.words(Detail.MASK).contains(field.getKey());
                field.setValue(masked ? ANY : mask(field.getValue(), step));
            }
        } else if (value.isJsonArray()) {
            value.getAsJsonArray().asList().replaceAll(element -> mask(element, step));
        } else if (value.isJsonPrimitive()
                && value.getAsJsonPrimitive().isString()
                && ID.matcher(value.getAsString()).find()) {
            return ANY;
        }
        return value;
    }

    /** Objects keep their order and may gain fields. Rows and tables may gain columns at their end. */
    static List<Mismatch> compare(List<String> recorded, List<String> today) {
        List<Mismatch> mismatches = new ArrayList<>();
        compare("lines", objects(recorded), objects(today), mismatches);
        for (String line : recorded) {
            if (!isJson(line) && today.stream().noneMatch(now -> now.equals(line) || now.startsWith(line + " | "))) {
                String kind = line.split(" ")[0];
                List<String> similar =
                        today.stream().filter(now -> now.startsWith(kind)).toList();
                mismatches.add(new Mismatch(
                        kind.equals("row") ? "row:" + line.split(" ")[1] : kind,
                        "'" + line + "' is not among " + similar));
            }
        }
        return mismatches;
    }

    private static JsonElement objects(List<String> lines) {
        return JsonParser.parseString(
                lines.stream().filter(Output::isJson).toList().toString());
    }

    private static void compare(String key, JsonElement recorded, JsonElement today, List<Mismatch> mismatches) {
        if (today != null && recorded.isJsonObject() && today.isJsonObject()) {
            recorded.getAsJsonObject()
                    .asMap()
                    .forEach((field, value) ->
                            compare(field, value, today.getAsJsonObject().get(field), mismatches));
        } else if (today != null
                && recorded.isJsonArray()
                && today.isJsonArray()
                && recorded.getAsJsonArray().size() == today.getAsJsonArray().size()) {
            for (int i = 0; i < recorded.getAsJsonArray().size(); i++) {
                compare(
                        key,
                        recorded.getAsJsonArray().get(i),
                        today.getAsJsonArray().get(i),
                        mismatches);
            }
        } else if (!recorded.equals(today)) {
            mismatches.add(new Mismatch(key, key + " was " + recorded + " and is " + (today == null ? "gone" : today)));
        }
    }
}
