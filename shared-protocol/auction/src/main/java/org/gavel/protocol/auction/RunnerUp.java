package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The best bid on a lot by anybody other than its high bidder. */
public record RunnerUp(Uid bidder, long amountCents) {
    /** Stands for the runner-up of a lot on which fewer than two people have bid. */
    public static final RunnerUp NONE = new RunnerUp(Uid.NOBODY, 0);

    JsonObject addTo(JsonObject json) {
        return equals(NONE) ? json : Json.add(json, "second", bidder.toString(), "secondCents", amountCents);
    }

    static RunnerUp fromJson(JsonFields json) throws MalformedException {
        return json.has("second") ? new RunnerUp(json.uid("second"), json.number("secondCents")) : NONE;
    }
}
