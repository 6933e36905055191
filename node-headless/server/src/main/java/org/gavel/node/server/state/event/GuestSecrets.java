package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Holds the contact details and the short codes of paddles, which are in no page of the web directory. A change returns
 * the reason for its refusal, and then has no effect.
 */
public final class GuestSecrets {
    private final Map<Integer, GuestContact> contacts = new TreeMap<>();
    private final Map<Integer, ShortCode> codes = new TreeMap<>();
    private final Runnable onChange;

    GuestSecrets(Runnable onChange) {
        this.onChange = onChange;
    }

    public GuestContacts contacts() {
        return new GuestContacts(contacts);
    }

    public Optional<ShortCode> code(int paddle) {
        return Optional.ofNullable(codes.get(paddle));
    }

    /** Returns true if this is the paddle's present code. */
    public boolean accepts(int paddle, ShortCode code) {
        return code(paddle).filter(code::matches).isPresent();
    }

    boolean isEmpty() {
        return contacts.isEmpty() && codes.isEmpty();
    }

    /** Replaces the contact details of these paddles. An empty contact removes them. */
    Optional<String> setContacts(GuestContacts changes, EventPaddles paddles) {
        int count = contacts.size();
        for (Map.Entry<Integer, GuestContact> change : changes.byPaddle().entrySet()) {
            if (paddles.holder(change.getKey()).isEmpty()) {
                return GuestRegister.unknown(change.getKey());
            }
            count += (change.getValue().isEmpty() ? 0 : 1) - (contacts.containsKey(change.getKey()) ? 1 : 0);
        }
        if (count > WebLimits.CONTACTS_MAX) {
            return Optional.of("an event keeps the contact details of at most " + WebLimits.CONTACTS_MAX
                    + " paddles; remove those of guests who have not come");
        }
        changes.byPaddle()
                .forEach((paddle, contact) ->
                        contacts.compute(paddle, (key, old) -> contact.isEmpty() ? null : contact));
        onChange.run();
        return Optional.empty();
    }

    boolean hasRoomFor(GuestContact contact) {
        return contact.isEmpty() || contacts.size() < WebLimits.CONTACTS_MAX;
    }

    /** Gives a paddle a code, unless it has one that is to be kept. */
    void issue(int paddle, ShortCode code, boolean replace) {
        if (replace || !codes.containsKey(paddle)) {
            codes.put(paddle, code);
            onChange.run();
        }
    }

    void revoke(int paddle) {
        if (codes.remove(paddle) != null) {
            onChange.run();
        }
    }

    void erase() {
        if (!isEmpty()) {
            contacts.clear();
            codes.clear();
            onChange.run();
        }
    }

    /** Adds the fields that {@link #restore} reads. */
    JsonObject addTo(JsonObject snapshot) {
        return Json.add(
                snapshot,
                "contacts",
                contacts.isEmpty() ? null : contacts().toJson(),
                "shortCodes",
                codes.isEmpty() ? null : ShortCode.toJson(codes));
    }

    void restore(JsonFields snapshot) throws MalformedException {
        contacts.putAll(GuestContacts.within(snapshot).byPaddle());
        codes.putAll(ShortCode.allWithin(snapshot));
    }
}
