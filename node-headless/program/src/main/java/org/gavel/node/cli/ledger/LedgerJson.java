package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.OpenLead;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.Proceeds;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.wire.Json;

/** Builds the objects that the ledger's commands print with {@code --json} (docs/reference/json.md). */
final class LedgerJson {
    private LedgerJson() {}

    static JsonObject purchase(ResultRow row) {
        return Json.object(
                "auctionId", row.saleId(),
                "itemId", row.lot(),
                "title", row.title(),
                "winner", row.buyer().id(),
                "winnerName", row.buyer().label(),
                "priceCents", row.priceCents(),
                "premiumCents", row.premiumCents(),
                "owedCents", row.totalCents(),
                "seller", orNull(row.seller()),
                "paddle", paddle(row.buyer()),
                "currency", orNull(row.currency()),
                "hammerPriceCents", row.isCorrected() ? row.hammer().priceCents() : null,
                "hammerWinnerName", row.isCorrected() ? row.hammerBuyer().label() : null);
    }

    static JsonObject bill(Ledger ledger, Bill bill, GuestContacts contacts) {
        JsonObject json = Json.object(
                "paddle", paddle(bill.guest()),
                "name", orNull(bill.guest().name()),
                "guest", bill.guest().label(),
                "currency", orNull(bill.currency()),
                "owedCents", bill.totalCents(),
                "paid", bill.isPaid() && !ledger.isUnconfirmed(bill),
                "paidCents", bill.paidCents(),
                "dueCents", bill.balanceCents(),
                "collected", bill.isCollected(),
                "phone", orNull(contacts.of(bill.guest()).phone()),
                "email", orNull(contacts.of(bill.guest()).email()));
        json.add(
                "lots",
                Json.array(
                        bill.purchases(),
                        row -> Json.object(
                                "auctionId", row.saleId(),
                                "itemId", row.lot(),
                                "title", row.title(),
                                "priceCents", row.priceCents(),
                                "premiumCents", row.premiumCents(),
                                "collected", row.collected())));
        List<OpenLead> leads = ledger.leads(bill.guest());
        json.addProperty("provisional", !leads.isEmpty());
        json.add(
                "winning",
                Json.array(
                        leads,
                        lead -> Json.object(
                                "auctionId", lead.saleId(),
                                "itemId", lead.lot(),
                                "title", lead.title(),
                                "priceCents", lead.price().cents(),
                                "currency", orNull(lead.price().currency()))));
        json.add(
                "charges",
                Json.array(
                        bill.extras(),
                        extra -> Json.object(
                                "entry", extra.entry(), "title", extra.title(), "amountCents", extra.cents())));
        json.add(
                "payments",
                Json.array(
                        bill.payments(),
                        paid -> Json.object(
                                "entry",
                                paid.entry(),
                                "method",
                                paid.method().word(),
                                "amountCents",
                                paid.cents(),
                                "atMs",
                                paid.atMs())));
        return json;
    }

    static JsonObject guest(Guest guest) {
        JsonObject json = Json.object("paddle", paddle(guest), "name", orNull(guest.name()), "guest", guest.label());
        return Json.add(json, "paddles", guest.paddles());
    }

    static JsonObject total(GrandTotal total) {
        JsonObject paid = new JsonObject();
        for (PaymentMethod method : PaymentMethod.values()) {
            paid.addProperty(method.word(), total.paidByMethod().get(method));
        }
        return Json.object(
                "currency", orNull(total.currency()),
                "raisedCents", total.raisedCents(),
                "auctionCents", total.auctionCents(),
                "fixedPriceCents", total.fixedPriceCents(),
                "premiumCents", total.premiumCents(),
                "chargesCents", total.extraCents(),
                "paidCentsByMethod", paid,
                "dueCents", total.dueCents(),
                "refundDueCents", total.refundDueCents(),
                "donors", Json.array(total.donors(), LedgerJson::donor));
    }

    private static JsonObject donor(Proceeds one) {
        return Json.object(
                "seller", one.seller(), "sold", one.sold(), "unsold", one.unsold(), "priceCents", one.priceCents());
    }

    static JsonObject entry(Ledger ledger, LedgerEntry entry) {
        return Json.object(
                "entry", entry.number(),
                "kind", entry.change().getClass().getSimpleName().toLowerCase(Locale.ROOT),
                "sentence", ledger.describe(entry.change()),
                "by", entry.by().toString(),
                "byName", orNull(entry.byName()),
                "atMs", entry.atMs(),
                "reason", orNull(entry.reason()),
                "reversed", ledger.isReversed(entry.number()));
    }

    private static Integer paddle(Guest guest) {
        return guest.paddles().isEmpty() ? null : guest.paddle();
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
