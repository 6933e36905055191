package org.gavel.node.verification.linearizability;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gavel.protocol.identity.Uid;

/** Maps the clients in a history to IDs. A history names a client by 16 hex digits, or by any other name or number. */
final class ClientIds {
    private static final int UID_DIGITS = 16;
    private static final int SHOWN_CHARS_MAX = 40;

    private final Map<String, Uid> uids = new HashMap<>(Map.of("", Uid.NOBODY));
    private final Map<Uid, String> names = new HashMap<>();
    private final Map<String, Uid> shortForms = new HashMap<>();
    private final Set<String> ambiguousShortForms = new HashSet<>();

    /** Returns the ID of the client with this name. The empty name is {@code Uid.NOBODY}. */
    Uid of(String text) {
        return uids.computeIfAbsent(text, this::register);
    }

    private Uid register(String text) {
        if (text.matches("[0-9a-fA-F]{16}") && !Uid.parseHex(text).isNobody()) {
            Uid uid = Uid.parseHex(text);
            if (!uid.equals(shortForms.computeIfAbsent(uid.shortForm(), s -> uid))) {
                ambiguousShortForms.add(uid.shortForm());
            }
            return uid;
        }
        Uid uid = new Uid(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
        names.put(uid, sanitize(text));
        return uid;
    }

    /** Removes control characters, which are unsafe in a terminal, and shortens the name to fit a sentence. */
    private static String sanitize(String text) {
        String plain = text.replaceAll("[\\p{Cntrl}\\p{Cf}]", "");
        return plain.length() <= SHOWN_CHARS_MAX
                ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, SHOWN_CHARS_MAX / 2)) + "...";
    }

    /**
     * Returns the client's name in the history. A hex ID is abbreviated, with its last digits added if that is
     * ambiguous.
     */
    String name(Uid uid) {
        String shortForm = uid.shortForm();
        return uid.isNobody()
                ? "nobody"
                : names.getOrDefault(
                        uid,
                        ambiguousShortForms.contains(shortForm)
                                ? shortForm + ".." + uid.toString().substring(UID_DIGITS - 4)
                                : shortForm);
    }
}
