package org.gavel.node.server.state;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.directory.HistoryArchive;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.PlaceholderName;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Pseudonyms;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Replaces the names of people in a snapshot of the ring, and removes the reasons, which may mention them. */
final class NameEraser {
    private static final String ERASED = "(erased)";
    private static final String MOVE_NAME = "move-name";
    /** The fields that hold a person's name, each with the fields beside it that may hold that person's ID. */
    private static final Map<String, List<String>> NAME_FIELDS = Map.of(
            "name", List.of("uid", "id", "by"),
            "byName", List.of("by"),
            "leaderName", List.of("leader"),
            "winnerName", List.of("winner"),
            "sellerName", List.of("seller"));

    private final Pseudonyms pseudonyms;

    private NameEraser(Pseudonyms pseudonyms) {
        this.pseudonyms = pseudonyms;
    }

    /** Returns why names cannot be erased yet. An auction's own log holds names until its nodes are freed. */
    static Optional<String> refusal(List<DirectoryEntry> auctions) {
        return auctions.stream()
                .filter(DirectoryEntry::isBusy)
                .findFirst()
                .map(auction -> auction.auctionId()
                        + (auction.stage().isOver()
                                ? " has just ended, and its nodes still hold its log; try again in a minute"
                                : " is still running; erase the names after it has ended"));
    }

    /** Changes the snapshot in place, and returns it. */
    static JsonObject erase(JsonObject snapshot, boolean variesCase) throws MalformedException {
        NameEraser eraser = new NameEraser(new Pseudonyms(variesCase));
        for (JsonElement element : snapshot.getAsJsonArray("auctions")) {
            JsonObject auction = element.getAsJsonObject();
            eraser.visit(auction);
            eraser.visitEncoded(auction, "result");
            eraser.visitEncoded(auction, "record");
        }
        List.of("ledger", "people", "answers").forEach(part -> eraser.visit(snapshot.get(part)));
        if (snapshot.has("external")) {
            eraser.visit(snapshot.get("external"));
        }
        if (snapshot.has("web")) {
            eraser.visit(snapshot.getAsJsonObject("web").get("guests"));
        }
        for (JsonElement command : snapshot.getAsJsonArray("operators")) {
            if (text(command.getAsJsonObject(), "said").startsWith(MOVE_NAME)) {
                command.getAsJsonObject().addProperty("said", MOVE_NAME + " " + ERASED);
            }
        }
        if (snapshot.has(HistoryArchive.FIELD)) {
            HistoryArchive histories = HistoryArchive.fromSnapshot(JsonFields.of(snapshot, "the ring's snapshot"));
            histories.eraseNames(eraser::pseudonymOf);
            snapshot.add(HistoryArchive.FIELD, histories.toJson());
        }
        return snapshot;
    }

    private String pseudonymOf(HistoryLine.Person person) {
        JsonObject named = Json.object("id", person.id().toString(), "name", person.name());
        visit(named);
        return text(named, "name");
    }

    /** Visits a field whose text is itself JSON. */
    private void visitEncoded(JsonObject parent, String field) throws MalformedException {
        if (!text(parent, field).isEmpty()) {
            JsonElement decoded = JsonFields.element(text(parent, field), "an auction's " + field);
            if (!decoded.isJsonObject()) {
                throw new MalformedException("an auction's " + field + " is not a JSON object");
            }
            visit(decoded);
            parent.addProperty(field, new String(JsonFields.bytes(decoded.getAsJsonObject()), StandardCharsets.UTF_8));
        }
    }

    private void visit(JsonElement element) {
        if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(this::visit);
        } else if (element.isJsonObject()) {
            JsonObject object = element.getAsJsonObject();
            for (String field : List.copyOf(object.keySet())) {
                String text = text(object, field);
                if (text.isEmpty()) {
                    visit(object.get(field));
                } else if (field.equals("reason")) {
                    object.addProperty(field, ERASED);
                } else if (NAME_FIELDS.containsKey(field) && !isPlaceholder(object, field)) {
                    object.addProperty(field, pseudonyms.of(text));
                }
            }
        }
    }

    /** A bidder without a name is shown by paddle or ID. The bills rely on recognising that, so it has to stay. */
    private static boolean isPlaceholder(JsonObject object, String field) {
        String name = text(object, field);
        return PlaceholderName.is(name, null)
                || NAME_FIELDS.get(field).stream()
                        .map(idField -> text(object, idField))
                        .anyMatch(id -> id.matches("[0-9a-f]{16}") && PlaceholderName.is(name, Uid.parseHex(id)));
    }

    private static String text(JsonObject object, String field) {
        JsonElement value = object.get(field);
        return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
    }
}
