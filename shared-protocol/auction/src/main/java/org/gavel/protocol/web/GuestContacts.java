package org.gavel.protocol.web;

import com.google.gson.JsonArray;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The contact details of some paddles. It is immutable, and the cluster gives it only to those who may be clerk. */
public record GuestContacts(Map<Integer, GuestContact> byPaddle) {
    public static final GuestContacts NONE = new GuestContacts(Map.of());

    public GuestContacts {
        byPaddle = Collections.unmodifiableMap(new TreeMap<>(byPaddle));
    }

    /** Returns the contact of a paddle, or {@link GuestContact#NONE}. */
    public GuestContact of(int paddle) {
        return byPaddle.getOrDefault(paddle, GuestContact.NONE);
    }

    /**
     * Returns the contact of a guest, or {@link GuestContact#NONE}. If the guest's paddles have different phone numbers
     * or addresses, it lists them with commas.
     */
    public GuestContact of(Guest guest) {
        return new GuestContact(joined(guest, GuestContact::phone), joined(guest, GuestContact::email));
    }

    /** Returns all phone numbers and addresses of a guest on one line, or an empty string. */
    public String text(Guest guest) {
        return String.join(", ", of(guest).parts());
    }

    private String joined(Guest guest, Function<GuestContact, String> part) {
        return guest.paddles().stream()
                .map(paddle -> PlainText.line(part.apply(of(paddle.intValue()))))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns the value of the field {@code contacts}. */
    public JsonArray toJson() {
        return Json.array(
                byPaddle.entrySet(),
                one -> Json.object(
                        "paddle", one.getKey(), "contact", one.getValue().toJson()));
    }

    /** Reads the field {@code contacts} of an object, which may be absent. */
    public static GuestContacts within(JsonFields outer) throws MalformedException {
        Map<Integer, GuestContact> read = new HashMap<>();
        for (JsonFields one : outer.objects("contacts", WebLimits.CONTACTS_MAX)) {
            read.put(WebGuest.paddleIn(one), GuestContact.within(one));
        }
        return new GuestContacts(read);
    }
}
