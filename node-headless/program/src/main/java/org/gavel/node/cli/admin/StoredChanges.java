package org.gavel.node.cli.admin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSyntaxException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.JournalChange;
import org.gavel.protocol.host.disk.JournalReader;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Converts one log file of a node into JSON, change by change (docs/reference/commands.md).
 *
 * @param out receives one object for each change and for each log entry
 */
record StoredChanges(Path file, Consumer<JsonObject> out) {
    /** Names the file's subject: {@code the node itself}, {@code the ring} or an auction. */
    static String subject(Path file, Map<Long, String> auctions) {
        long group = FileStore.groupOf(file);
        return group == FileStore.FACTS
                ? "the node itself"
                : group == Links.RING_GROUP
                        ? "the ring"
                        : "the auction "
                                + auctions.getOrDefault(group, "with group number " + Long.toUnsignedString(group));
    }

    /** Returns the auction IDs by group number, as the node.log beside the file lists them. It is empty without one. */
    static Map<Long, String> auctions(Path file) throws IOException {
        Map<Long, String> auctions = new HashMap<>();
        Path facts = file.resolveSibling(FileStore.FACTS_FILE);
        if (Files.exists(facts)) {
            try (JournalReader reader = JournalReader.open(facts)) {
                for (JournalChange change = reader.next(); change != null; change = reader.next()) {
                    if (change.kind() == JournalChange.Kind.FACT
                            && change.parts().size() > 1) {
                        StoredAuctions.auctionIn(change.text(0), change.text(1))
                                .ifPresent(auction -> auctions.put(auction.getKey(), auction.getValue()));
                    }
                }
            }
        }
        return auctions;
    }

    /** Reads the whole file and returns the state of its end. */
    JournalReader.End read() throws IOException {
        try (JournalReader reader = JournalReader.open(file)) {
            for (JournalChange change = reader.next(); change != null; change = reader.next()) {
                emit(change);
            }
            return reader.end();
        }
    }

    private void emit(JournalChange change) {
        switch (change.kind()) {
            case PROMISE -> emit(change, "epoch", change.first(), "logId", Long.toHexString(change.second()));
            case COMMITTED -> emit(change, "index", change.first());
            case SNAPSHOT ->
                emit(
                        change,
                        "index",
                        change.first(),
                        "state",
                        state(change.parts().get(0)));
            case FACT -> {
                String value = change.parts().size() > 1 ? change.text(1) : null;
                emit(
                        change,
                        "key",
                        change.text(0),
                        "value",
                        value,
                        "auctionId",
                        value == null
                                ? null
                                : StoredAuctions.auctionIn(change.text(0), value)
                                        .map(Map.Entry::getValue)
                                        .orElse(null));
            }
            case ENTRIES -> change.parts().forEach(this::entry);
            case FORCED -> {} // an fsync marker concerns only the disk
        }
    }

    private void emit(JournalChange change, Object... fields) {
        emit(change.kind().name().toLowerCase(Locale.ROOT), fields);
    }

    private void emit(String change, Object... fields) {
        out.accept(Json.add(Json.object("file", file.getFileName().toString(), "change", change), fields));
    }

    private void entry(byte[] bytes) {
        try {
            LogEntry entry = LogEntry.read(bytes, 0, bytes.length);
            emit(
                    "entry",
                    "epoch",
                    entry.epoch(),
                    "index",
                    entry.index(),
                    "timeMs",
                    entry.timeMs(),
                    "kind",
                    entry.kind().name().toLowerCase(Locale.ROOT),
                    "client",
                    entry.client().isNobody() ? null : entry.client().toString(),
                    "body",
                    entry.bodyLength() > 0 ? parsed(entry.body()) : null);
        } catch (MalformedException e) {
            emit("entry", TraceKind.UNREADABLE, e.getMessage());
        }
    }

    private static JsonElement state(byte[] snapshot) {
        try {
            return parsed(SnapshotImage.decode(snapshot).machine());
        } catch (MalformedException e) {
            return parsed(e.getMessage().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Parses the body as JSON without its secrets, or returns it as a string if it is not JSON. */
    private static JsonElement parsed(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        try {
            return StoredSecrets.removeFrom(JsonParser.parseString(text));
        } catch (JsonSyntaxException e) {
            return new JsonPrimitive(text);
        }
    }
}
