package org.gavel.node.cli.admin;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/** Prints one log file of a node as text, with one line for each change from {@link StoredChanges}. */
final class StoredText {
    private final Consumer<String> out;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private long lastIndex;
    private long committed = -1;

    StoredText(Consumer<String> out) {
        this.out = out;
    }

    void print(JsonObject change) {
        switch (change.get("change").getAsString()) {
            case "entry" -> entry(change);
            case "committed" -> committed = change.get("index").getAsLong();
            case "promise" ->
                line(
                        "promise",
                        "rejects leaders before epoch " + text(change, "epoch") + "; replica " + text(change, "logId"));
            case "snapshot" -> snapshot(change);
            default -> facts.put(text(change, "key"), text(change, change.has("auctionId") ? "auctionId" : "value"));
        }
    }

    /**
     * Prints only the final facts and commit index, because facts change every few seconds and the index with each bid.
     */
    void end() {
        facts.forEach((key, value) -> line("fact", key + (value.isEmpty() ? ": none" : ": " + value)));
        if (committed >= 0) {
            line("committed", "entries up to " + committed + ", as far as this node knew");
        }
    }

    private void snapshot(JsonObject change) {
        lastIndex = change.get("index").getAsLong();
        JsonObject state = change.get("state").isJsonObject() ? change.getAsJsonObject("state") : new JsonObject();
        String what = state.size() + " fields";
        if (state.has("participants")) {
            state.getAsJsonArray("participants")
                    .forEach(one -> names.put(text(one.getAsJsonObject(), "uid"), text(one.getAsJsonObject(), "name")));
            what = text(state, "state") + ", " + text(state, "bids") + " bids"
                    + (text(state, "leaderName").isEmpty()
                            ? ""
                            : ", " + Money.format(state.get("priceCents").getAsLong()) + " by "
                                    + text(state, "leaderName"));
        } else if (state.has("view") && state.getAsJsonObject("view").has("members")) {
            what = "members " + names(state.getAsJsonObject("view").getAsJsonArray("members"));
        }
        line("snapshot", "entries up to " + lastIndex + ": " + what);
    }

    private static String names(JsonArray nodes) {
        return StreamSupport.stream(nodes.spliterator(), false)
                .map(one -> text(one.getAsJsonObject(), "name"))
                .collect(Collectors.joining(", "));
    }

    private void entry(JsonObject entry) {
        if (entry.has("unreadable")) {
            line("entry", "cannot be read: " + text(entry, "unreadable"));
            return;
        }
        long index = entry.get("index").getAsLong();
        if (index <= lastIndex) {
            line("replaced", "entries from " + index + " on, by those of a later leader:");
        }
        lastIndex = index;
        line(
                text(entry, "epoch") + "." + index,
                Durations.clock(entry.get("timeMs").getAsLong()) + "  " + describe(entry));
    }

    private String describe(JsonObject entry) {
        if (!text(entry, "kind").equals("command")
                || !entry.has("client")
                || !entry.get("body").isJsonObject()) {
            return describeInternal(entry);
        }
        JsonObject body = entry.getAsJsonObject("body");
        if (text(body, "type").equals(RelayedBid.TYPE)) {
            return describeRelayed(body);
        }
        if (body.has("name")) {
            names.put(text(entry, "client"), text(body, "name"));
        }
        return command(text(body, "type"), text(body, "amountCents"), text(body, "lot"))
                + (body.has("paddle") && BidKind.ofType(text(body, "type")) != null
                        ? " for paddle " + text(body, "paddle")
                        : "")
                + " by " + names.getOrDefault(text(entry, "client"), text(entry, "client"))
                + (body.has("note") ? ": " + text(body, "note") : "");
    }

    private String describeRelayed(JsonObject body) {
        String guest = text(body, "guest");
        if (body.has("refused")) {
            return "refusal of a bid by " + names.getOrDefault(guest, guest) + ", from a phone: "
                    + text(body, "refused");
        }
        String name = text(body, "name");
        String who = name.isEmpty() ? "paddle " + text(body, "paddle") : name;
        names.put(guest, who);
        return command(text(body, "kind"), text(body, "cents"), text(body, "lot")) + " by " + who
                + (name.isEmpty() ? "" : " (" + text(body, "paddle") + ")") + ", from a phone";
    }

    private static String command(String type, String cents, String lot) {
        return type
                + (cents.matches("-?\\d{1,18}") ? " " + Money.format(Long.parseLong(cents)) : "")
                + (type.equals(BidKind.MAXIMUM.type()) ? " (secret)" : "")
                + (lot.isEmpty() ? "" : " on lot " + lot);
    }

    /** Describes an entry that the leader appended by itself, without a client's request. */
    private String describeInternal(JsonObject entry) {
        if (!entry.has("body") || !entry.get("body").isJsonObject()) {
            return text(entry, "kind");
        }
        JsonObject body = entry.getAsJsonObject("body");
        if (body.has("acceptors")
                && body.get("acceptors").isJsonArray()
                && text(entry, "kind").equals("config")) {
            JsonArray nodes = new JsonArray();
            body.getAsJsonArray("acceptors")
                    .forEach(one -> nodes.add(one.getAsJsonObject().get("node")));
            return "voters: " + names(nodes);
        }
        String type = text(body, "type");
        if (type.equals("web") && body.get("change") instanceof JsonObject change) {
            return WebEntryText.of(change);
        }
        if (type.equals(EndMaximums.TYPE)) {
            String guest = text(body, "bidder");
            return "end of the maxima of " + names.getOrDefault(guest, guest) + ", who is blocked";
        }
        body.remove("type");
        return type + (body.size() == 0 ? "" : " " + body);
    }

    static String text(JsonObject json, String field) {
        return json.has(field) && json.get(field).isJsonPrimitive()
                ? json.get(field).getAsString()
                : "";
    }

    private void line(String first, String rest) {
        out.accept("  " + first + " ".repeat(Math.max(1, 11 - first.length())) + PlainText.line(rest));
    }
}
