package org.gavel.protocol.auction.sale;

import com.google.gson.JsonArray;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What the ledger's entries change in a running sale. The ledger decides, and the auctioneer copies its decisions into
 * the sale's log with this command, which replaces all earlier ones.
 *
 * @param holders for each lot's number, the holders of its corrected purchases by serial number, or of a lot that takes
 *     bids by the time of its hammer
 * @param bills maps each paddle of a merged bill to the lowest paddle of that bill
 */
public record Amendments(Map<String, Map<Long, Holder>> holders, Map<Integer, Integer> bills) {
    public static final Amendments NONE = new Amendments(Map.of(), Map.of());
    /** The type of the command and of its outcome. */
    public static final String TYPE = "amend";

    /** Returns the command as it stands in the log. */
    public byte[] toBytes() {
        JsonArray lots = Json.array(
                new TreeMap<>(holders).entrySet(),
                lot -> Json.object("lot", lot.getKey(), Holder.FIELD, Holder.toJson(lot.getValue())));
        return JsonFields.bytes(Json.object("type", TYPE, "lots", lots, "bills", billsToJson(bills)));
    }

    public static Amendments fromJson(JsonFields json) throws MalformedException {
        Map<String, Map<Long, Holder>> holders = new TreeMap<>();
        for (JsonFields lot : json.list("lots", SaleWord.LOTS_MAX, one -> one)) {
            holders.put(lot.text("lot", SaleLot.NUMBER_CHARS_MAX), Holder.fromJson(lot));
        }
        return new Amendments(holders, billsFromJson(json));
    }

    /** Returns null if there are no merged bills. */
    static JsonArray billsToJson(Map<Integer, Integer> bills) {
        return bills.isEmpty()
                ? null
                : Json.array(
                        new TreeMap<>(bills).entrySet(),
                        one -> Json.object("paddle", one.getKey(), "bill", one.getValue()));
    }

    static Map<Integer, Integer> billsFromJson(JsonFields json) throws MalformedException {
        Map<Integer, Integer> bills = new TreeMap<>();
        for (JsonFields one : json.list("bills", SaleWord.PADDLE_MAX, same -> same)) {
            bills.put((int) one.number("paddle"), (int) one.number("bill"));
        }
        return bills;
    }
}
