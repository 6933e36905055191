package org.gavel.node.web.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.BidAnswer;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.web.PaymentNote;
import org.gavel.protocol.wire.Json;

/** Builds the JSON that guests receive. */
final class Responses {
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
                welcome.checkInClosed());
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
        return Json.add(addStatus(json, lot.status()), "correction", correction(lot.correction()));
    }

    private static JsonObject correction(LotView.Correction result) {
        return result == null
                ? null
                : Json.object(
                        "sold",
                        result.sold(),
                        "priceCents",
                        result.priceCents(),
                        "toHighBidder",
                        result.toHighBidder());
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

    private static JsonObject addStatus(JsonObject json, LotView.Status status) {
        json.addProperty("state", status.state());
        json.addProperty("priceCents", status.priceCents());
        json.addProperty("minimumCents", status.minimumCents());
        json.addProperty("bids", status.bids());
        json.addProperty("paddle", status.paddle());
        json.addProperty("calls", status.calls());
        json.addProperty("endsAtMs", status.endsAtMs());
        json.addProperty("soldAtMs", status.soldAtMs());
        json.addProperty("confirmAboveCents", status.confirmAboveCents());
        return Json.add(
                json,
                "reserveMet",
                status.reserveMet(),
                "leaderName",
                status.leaderName(),
                "buyNowCents",
                unlessZero(status.buyNowCents()),
                "fixedPrice",
                fixedPrice(status.fixedPrice()));
    }

    private static JsonObject fixedPrice(LotView.FixedPrice offer) {
        return offer == null
                ? null
                : Json.object("priceCents", offer.priceCents(), "sold", offer.sold(), "left", offer.left());
    }

    static JsonObject bids(LotView lot) {
        JsonArray bids = Json.array(
                lot.recentBids(),
                bid -> Json.object(
                        "name",
                        bid.name(),
                        "paddle",
                        bid.paddle(),
                        "amountCents",
                        bid.amountCents(),
                        "timeMs",
                        bid.timeMs()));
        return Json.object("total", lot.status().bids(), "bids", bids);
    }

    static JsonObject answer(BidAnswer answer) {
        return Json.object(
                "result", answer.result(),
                "seq", answer.seq(),
                "priceCents", answer.priceCents(),
                "minimumCents", answer.minimumCents(),
                "reason", answer.reason(),
                "reasonCode", answer.reasonCode(),
                "winning", answer.winning(),
                "maximumCents", unlessZero(answer.maximumCents()),
                "repeated", answer.repeated());
    }

    static JsonObject account(Account account) {
        JsonArray lots = Json.array(
                account.lots(),
                own -> Json.object(
                        "saleId",
                        own.saleId(),
                        "lot",
                        own.lot(),
                        "maximumCents",
                        unlessZero(own.maximumCents()),
                        "bought",
                        unlessZero(own.bought())));
        JsonArray cancelled =
                Json.array(account.cancelled(), lot -> Json.object("saleId", lot.saleId(), "lot", lot.lot()));
        return Json.object(
                "paddle",
                account.paddle(),
                "name",
                account.name(),
                "blocked",
                account.blocked(),
                "lots",
                lots,
                "bills",
                Json.array(account.bills(), Responses::bill),
                "cancelledLots",
                cancelled,
                "billsKnown",
                account.billsKnown(),
                "paymentNote",
                account.paymentNote() == null ? null : note(account.paymentNote()));
    }

    private static JsonObject note(PaymentNote note) {
        return Json.object(
                "parts",
                Json.array(note.parts(), part -> Json.object("text", part.text(), "link", part.isLink())),
                "reference",
                note.reference());
    }

    private static JsonObject bill(Account.OwnBill bill) {
        JsonArray extras = Json.array(
                bill.extras(), extra -> Json.object("title", extra.title(), "amountCents", extra.amountCents()));
        return Json.object(
                "currency", bill.currency() == null ? "" : bill.currency(),
                "decimals", bill.decimals(),
                "purchases", Json.array(bill.purchases(), Responses::purchase),
                "extras", extras,
                "priceCents", bill.priceCents(),
                "premiumCents", bill.premiumCents(),
                "extraCents", bill.extraCents(),
                "totalCents", bill.totalCents(),
                "paidCents", bill.paidCents(),
                "balanceCents", bill.balanceCents());
    }

    private static JsonObject purchase(Account.Purchase purchase) {
        return Json.object(
                "saleId",
                purchase.saleId(),
                "lot",
                purchase.lot(),
                "title",
                purchase.title(),
                "priceCents",
                purchase.priceCents(),
                "premiumCents",
                purchase.premiumCents(),
                "picture",
                purchase.picture(),
                "listedLot",
                purchase.listedLot());
    }

    private static Long unlessZero(long number) {
        return number == 0 ? null : number;
    }
}
