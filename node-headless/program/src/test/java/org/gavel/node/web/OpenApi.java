package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares responses with {@code openapi.json}: a status, an error code or a field that it does not describe fails the
 * test. It also remembers what it has seen, so that a test can show that the file describes nothing else.
 */
public final class OpenApi {
    private static final JsonObject DOCUMENT = read();
    private static final String SCHEMAS = "#/components/schemas/";

    private final Set<String> seenStatuses = ConcurrentHashMap.newKeySet();
    private final Set<String> seenFields = ConcurrentHashMap.newKeySet();

    private static JsonObject read() {
        try (InputStream in = WebNode.class.getResourceAsStream("openapi.json")) {
            return JsonParser.parseString(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .getAsJsonObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the operations under names such as {@code GET /api/v1/sales/{saleId}}. */
    public static Map<String, JsonObject> operations() {
        Map<String, JsonObject> operations = new TreeMap<>();
        DOCUMENT.getAsJsonObject("paths").asMap().forEach((path, methods) -> methods.getAsJsonObject()
                .asMap()
                .forEach((method, operation) ->
                        operations.put(method.toUpperCase(Locale.ROOT) + " " + path, operation.getAsJsonObject())));
        return operations;
    }

    /** Returns the operation's name, or null if the file has none for this request. */
    private static String operation(String method, String path) {
        String request = method + " " + path.replaceFirst("\\?.*", "");
        return operations().keySet().stream()
                .filter(name -> request.matches(name.replace("{file}", ".+").replaceAll("\\{\\w+}", "[^/]+")))
                .findFirst()
                .orElse(null);
    }

    void check(String method, String path, Phone.Answer answer) {
        String operation = operation(method, path);
        if (operation == null) {
            if (!List.of("HEAD", "OPTIONS").contains(method)) {
                assertThat(answer.status())
                        .as("%s %s is not described", method, path)
                        .isIn(400, 404, 405, 414);
                checkValue(answer.json(), follow(SCHEMAS + "Problem"), "Problem");
            }
            return;
        }
        JsonObject responses = operations().get(operation).getAsJsonObject("responses");
        String status = responses.has("" + answer.status()) ? "" + answer.status() : "default";
        seenStatuses.add(operation + " " + status);
        JsonObject response = resolve(responses.getAsJsonObject(status));
        if (response.has("x-codes")) {
            assertThat(response.getAsJsonArray("x-codes"))
                    .as("the codes of %s %s, which answered %s", operation, status, answer.text())
                    .contains(answer.json().get("code"));
        }
        JsonObject content = response.getAsJsonObject("content");
        if (content != null && !content.has("*/*")) {
            JsonObject media =
                    content.getAsJsonObject(answer.header("Content-Type").replaceFirst(";.*", ""));
            assertThat(media).as("the type of %s %s", operation, status).isNotNull();
            if (media.has("schema")) {
                checkValue(answer.json(), media.getAsJsonObject("schema"), operation);
            }
        }
    }

    void checkEvent(String path, String name, JsonObject data) {
        String operation = operation("GET", path);
        seenStatuses.add(operation + " 200");
        JsonObject schema = operations()
                .get(operation)
                .getAsJsonObject("responses")
                .getAsJsonObject("200")
                .getAsJsonObject("content")
                .getAsJsonObject("text/event-stream")
                .getAsJsonObject("x-events")
                .getAsJsonObject(name);
        assertThat(schema).as("the event '%s' of %s", name, operation).isNotNull();
        checkValue(data, schema, name);
    }

    private void checkValue(JsonElement value, JsonObject schema, String place) {
        if (schema.has("$ref")) {
            checkValue(value, resolve(schema), schema.get("$ref").getAsString().replace(SCHEMAS, ""));
            return;
        }
        JsonElement type = schema.get("type");
        assertThat(type.isJsonArray() ? type.getAsJsonArray().asList() : List.of(type))
                .as("the type of %s, which is %s", place, value)
                .contains(new JsonPrimitive(typeOf(value)));
        if (schema.has("enum")) {
            assertThat(schema.getAsJsonArray("enum")).as(place).contains(value);
        }
        if (value.isJsonArray()) {
            value.getAsJsonArray().forEach(item -> checkValue(item, schema.getAsJsonObject("items"), place));
        } else if (value.isJsonObject()) {
            checkObject(value.getAsJsonObject(), schema, place);
        }
    }

    private void checkObject(JsonObject object, JsonObject schema, String place) {
        JsonObject properties = schema.getAsJsonObject("properties");
        assertThat(object.keySet()).as("the fields of %s", place).isSubsetOf(properties.keySet());
        for (JsonElement required : schema.getAsJsonArray("required")) {
            assertThat(object.keySet()).as("the fields of %s", place).contains(required.getAsString());
        }
        object.asMap().forEach((name, value) -> {
            seenFields.add(place + "." + name);
            checkValue(value, properties.getAsJsonObject(name), place + "." + name);
        });
    }

    private static String typeOf(JsonElement value) {
        if (value instanceof JsonPrimitive primitive) {
            if (primitive.isNumber()) {
                return primitive.getAsString().matches("-?\\d+") ? "integer" : "number";
            }
            return primitive.isBoolean() ? "boolean" : "string";
        }
        if (value.isJsonNull()) {
            return "null";
        }
        return value.isJsonArray() ? "array" : "object";
    }

    private static JsonObject resolve(JsonObject object) {
        return object.has("$ref") ? follow(object.get("$ref").getAsString()) : object;
    }

    private static JsonObject follow(String reference) {
        JsonObject target = DOCUMENT;
        for (String name : reference.substring("#/".length()).split("/")) {
            target = target.getAsJsonObject(name);
        }
        return target;
    }

    /** Returns the described statuses that no response had, such as {@code GET /api/v1/me 401}. */
    public Set<String> unseenStatuses() {
        Set<String> unseen = new TreeSet<>();
        operations().forEach((name, operation) -> operation.getAsJsonObject("responses").keySet().stream()
                .filter(status -> !status.equals("default"))
                .forEach(status -> unseen.add(name + " " + status)));
        unseen.removeAll(seenStatuses);
        return unseen;
    }

    /** Returns the described fields that no response had, such as {@code Lot.seller}. */
    public Set<String> unseenFields() {
        Set<String> unseen = new TreeSet<>();
        follow(SCHEMAS).asMap().forEach((name, schema) -> {
            // Only the schemas of requests are closed.
            if (!schema.getAsJsonObject().has("additionalProperties")) {
                collectFields(schema.getAsJsonObject(), name, unseen);
            }
        });
        unseen.removeAll(seenFields);
        return unseen;
    }

    private static void collectFields(JsonObject schema, String place, Set<String> fields) {
        if (schema.has("items")) {
            collectFields(schema.getAsJsonObject("items"), place, fields);
        } else if (schema.has("properties")) {
            schema.getAsJsonObject("properties").asMap().forEach((name, property) -> {
                fields.add(place + "." + name);
                collectFields(property.getAsJsonObject(), place + "." + name, fields);
            });
        }
    }
}
