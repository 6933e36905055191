package org.gavel.node.web.api;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.NewsItem;
import org.gavel.node.web.view.SaleView;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.NumberStyle;
import org.gavel.protocol.web.PaymentNote;
import org.gavel.protocol.wire.Json;

/** Builds the JSON that guests receive. A record of the view is written as it is, without its null components. */
final class Responses {
    private static final Gson GSON = new Gson();

    private Responses() {}

    /** Adds what an arriving guest sees and has to give. */
    static JsonObject addWelcome(JsonObject json, EventView.Welcome welcome, boolean withTitle) {
        return Json.add(
                json,
                "title",
                withTitle && !welcome.title().isEmpty() ? welcome.title() : null,
                "contact",
                welcome.contact().word(),
                "checkInClosed",
                welcome.checkInClosed(),
                "erasure",
                welcome.erasure(),
                "language",
                welcome.locale().toLanguageTag(),
                "numberStyle",
                GSON.toJsonTree(NumberStyle.of(welcome.locale())));
    }

    /** Returns the fields of a sale that a beat repeats. */
    static JsonObject saleClock(SaleView sale, long timeMs) {
        return Json.object(
                "saleId", sale.saleId(),
                "seq", sale.seq(),
                "timeMs", timeMs,
                "clockRunning", sale.clockRunning(),
                "connected", sale.connected());
    }

    /** Returns a sale without its lots. */
    static JsonObject sale(SaleView sale, long timeMs) {
        JsonObject json = saleClock(sale, timeMs);
        json.addProperty("title", sale.title());
        json.addProperty("way", sale.way());
        json.addProperty("state", sale.state());
        json.addProperty("premiumPermille", sale.premiumPermille());
        json.addProperty("currency", sale.currency() == null ? "" : sale.currency());
        String currency = json.get("currency").getAsString();
        json.add("spellings", Json.array(Currencies.spellings(currency), name -> name));
        json.addProperty("thousandths", Currencies.mayHaveThousandths(currency));
        json.addProperty("decimals", sale.decimals());
        json.addProperty("takesMaximums", sale.takesMaximums());
        json.addProperty("lotCount", sale.lotCount());
        return Json.add(json, "plannedCloseMs", sale.plannedCloseMs());
    }

    static JsonObject saleWithLots(SaleView sale, long timeMs) {
        return Json.add(sale(sale, timeMs), "lots", lots(sale.lots(), lot -> true, true));
    }

    /** Returns lots with all fields that bidding changes, and with their text where {@code withText} holds. */
    static JsonArray lots(List<LotView> lots, Predicate<LotView> withText, boolean descriptions) {
        return Json.array(lots, lot -> lot(lot, withText.test(lot), descriptions));
    }

    static JsonObject lot(LotView lot, boolean withText, boolean withDescription) {
        JsonObject json = Json.object("lot", lot.lot());
        if (withText) {
            addText(json, lot.text(), withDescription);
        }
        json.asMap().putAll(fields(lot.status()).asMap());
        return Json.add(json, "correction", lot.correction());
    }

    /**
     * Writes null for what is missing, because an absent text field means that it has not changed. An empty description
     * is always written, which saves the client a request for it.
     */
    private static void addText(JsonObject json, LotView.Text text, boolean withDescription) {
        for (LotField field : LotField.values()) {
            boolean deferred = field == LotField.DESCRIPTION
                    && !withDescription
                    && !text.texts().get(field).isEmpty();
            if (field != LotField.PHOTO && !deferred) {
                json.addProperty(field.word(), text.text(field));
            }
        }
        json.addProperty("picture", text.picture());
    }

    static JsonObject fields(Record view) {
        return GSON.toJsonTree(view).getAsJsonObject();
    }

    static JsonObject account(Account account) {
        PaymentNote note = account.paymentNote();
        return Json.add(fields(account), "paymentNote", note == null ? null : note(note));
    }

    static JsonArray news(List<NewsItem> items) {
        return Json.array(
                items, item -> Json.add(fields(item), "kind", item.kind().word()));
    }

    /** Returns the fields that differ, and the names of those that are gone. */
    static JsonObject changedFields(JsonObject before, JsonObject after) {
        JsonObject changed = after.deepCopy();
        changed.entrySet().removeIf(field -> field.getValue().equals(before.get(field.getKey())));
        JsonArray removed = new JsonArray();
        before.keySet().stream().filter(name -> !after.has(name)).forEach(removed::add);
        return Json.object("changed", changed, "removed", removed);
    }

    private static JsonObject note(PaymentNote note) {
        return Json.object(
                "parts",
                Json.array(note.parts(), part -> Json.object("text", part.text(), "link", part.isLink())),
                "reference",
                note.reference());
    }

    /** Names the sales that have not answered this node yet, if there are any. */
    static void addAwaited(JsonObject json, List<String> saleIds) {
        if (!saleIds.isEmpty()) {
            json.add("awaited", Json.array(saleIds, Function.identity()));
        }
    }
}
