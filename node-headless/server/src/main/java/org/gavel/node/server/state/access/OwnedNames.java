package org.gavel.node.server.state.access;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Records who owns each name in a secured cluster. A name belongs to the key that used it first, until an operator
 * moves it. The same holds for the ID under which bids and bills are recorded. One key may own many names.
 */
public final class OwnedNames {
    /**
     * The most names that are recorded, which is enough for a school. Later users are admitted but do not own their
     * names.
     */
    public static final int NAMES_MAX = 4_096;

    private static final int KEY_CHARS_MAX = 200;

    /**
     * The owner of a name.
     *
     * @param name the name as it is displayed
     * @param uid the owner's persistent ID
     * @param key the key that identifies the person or machine
     */
    public record Owner(String name, Uid uid, String key) {
        JsonObject toJson() {
            return Json.object("name", name, "uid", uid.toString(), "key", key);
        }

        static Owner fromJson(JsonFields in) throws MalformedException {
            return new Owner(in.text("name", RingCommand.TEXT_CHARS_MAX), in.uid("uid"), in.text("key", KEY_CHARS_MAX));
        }
    }

    private final Map<String, Owner> owners = new LinkedHashMap<>();
    private final Map<Uid, String> keys = new HashMap<>();

    /** Returns the owner of the name, or null if it has none. */
    public Owner of(String name) {
        return owners.get(Names.storedKey(name));
    }

    /** Returns true if this ID belongs to a different key. */
    public boolean isOwnedByOther(Uid uid, String key) {
        String known = keys.get(uid);
        return known != null && !known.equals(key);
    }

    /** Returns true if this name belongs to a different key. */
    public boolean isOwnedByOther(String name, String key) {
        Owner owner = of(name);
        return owner != null && !owner.key().equals(key);
    }

    /** Returns why the claimant may not use the name, or nothing if it may. */
    public Optional<String> refusal(Owner claimant) {
        if (isOwnedByOther(claimant.name(), claimant.key())) {
            return Optional.of(
                    "the name '" + claimant.name()
                            + "' belongs to someone on another machine; choose another name (--as NAME), or ask the operator to move it to you with 'gavel-node move-name'");
        }
        return isOwnedByOther(claimant.uid(), claimant.key())
                ? Optional.of(
                        "'" + claimant.name()
                                + "' was copied from another machine without its key; copy the file person.key as well, or choose another name (--as NAME)")
                : Optional.empty();
    }

    /** Returns true if recording this claim would change nothing. */
    public boolean isKnown(Owner claimant) {
        Owner owner = of(claimant.name());
        return owner == null ? owners.size() >= NAMES_MAX : owner.equals(claimant);
    }

    void put(Owner claimant) {
        if (!isKnown(claimant)) {
            owners.put(Names.storedKey(claimant.name()), claimant);
            rebuildKeyIndex();
        }
    }

    private void rebuildKeyIndex() {
        keys.clear();
        owners.values().forEach(owner -> keys.put(owner.uid(), owner.key()));
    }

    JsonArray toJson() {
        return Json.array(owners.values(), Owner::toJson);
    }

    public void replaceAll(List<Owner> restored) {
        owners.clear();
        restored.forEach(owner -> owners.put(Names.storedKey(owner.name()), owner));
        rebuildKeyIndex();
    }
}
