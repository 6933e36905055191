package org.gavel.protocol.auction;

import com.google.gson.JsonArray;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The guest to whom a correction has given a purchase, and who need not take part in the sale. */
public record Holder(Uid id, int paddle) {
    /** Holds a purchase that was voided. */
    public static final Holder NOBODY = new Holder(Uid.NOBODY, 0);

    public static final String FIELD = "holders";

    public static JsonArray toJson(Map<Long, Holder> bySerial) {
        return Json.array(
                new TreeMap<>(bySerial).entrySet(),
                one -> Json.object(
                        "serial", one.getKey(),
                        "id", one.getValue().id.toString(),
                        "paddle", one.getValue().paddle));
    }

    public static Map<Long, Holder> fromJson(JsonFields lot) throws MalformedException {
        Map<Long, Holder> bySerial = new TreeMap<>();
        for (JsonFields one : lot.list(FIELD, Purchases.PER_SALE_MAX, same -> same)) {
            bySerial.put(one.number("serial"), new Holder(one.uid("id"), (int) one.number("paddle")));
        }
        return bySerial;
    }
}
